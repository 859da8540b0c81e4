// The keys of a service, the script of `before`, and the saved files of each instance.
import { expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import { matchSavedInstances } from '../../../src/features/applications/flows/restore/instances.js';
import { checkpointIdOf } from '../../../src/features/applications/model/checkpoint.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { clusterWith, HOSTS, totalsOf } from '../../support/applications/fixtures.js';

function problemsOf(keys: object): string {
  try {
    clusterWith({ type: 'java', ...keys });
    return '';
  } catch (error) {
    return error instanceof AppError ? error.problems.map(({ message }) => message).join() : String(error);
  }
}

it.each([
  [{ hosts: HOSTS, host: HOSTS[0] }, 'cannot be combined with hosts'],
  [{ hosts: [HOSTS[0], HOSTS[0]] }, 'is listed twice'],
  [{ hosts: HOSTS, every: '1h' }, 'each host would run the job'],
  [{ ready: { port: 9093 } }, 'is also the port of kafka'],
  [{ ready: { port: 80, path: 'health' } }, 'is not the path of a URL'],
])('refuses %j', (keys, problem) => expect(problemsOf(keys)).toContain(problem));

it.each([
  [{}, 'on-failure'],
  [{ hosts: HOSTS }, 'always'],
  [{ ready: { port: 3000 } }, 'always'],
  [{ hosts: HOSTS, restart: 'on-failure' }, 'on-failure'],
])('with %j, restart is %s', (keys, restart) => {
  expect(clusterWith({ type: 'java', ...keys }).applications).toMatchObject([{ restart }]);
});

it("runs before with a Python application's own interpreter", () => {
  const keys = { type: 'python', file: 'a.py', python: '/opt/python', before: ['python', 'manage.py'] };
  const { placed, paths } = totalsOf(resolveClusterFromInventory(clusterWith(keys)));
  expect(placed.layout.files.find(({ path }) => path === paths.beforeScript)?.text).toContain('set -- /opt/python manage.py\n');
});

it.each([
  ['a b', 'api api_2'],
  ['b a', 'api_2 api'],
  ['b', 'api_2'],
  ['c a', 'api_2 api'],
  ['c d e', 'api api_2 api_3'],
])('restores the instances of hosts a and b to %s as %s', (hosts, ids) => {
  const own = hosts.split(' ').map((host, i) => ({ id: checkpointIdOf('api', i), next: { host } }));
  const saved = ['a', 'b'].map((host, i) => ({ id: checkpointIdOf('api', i), host }));
  expect(matchSavedInstances(own, saved).join(' ')).toBe(ids);
});
