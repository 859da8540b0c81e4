// The inventory's connection and ssh keys.
import { expect, it } from 'vitest';
import { toAppError } from '../../../src/errors/app-error.js';
import { parseInventory } from '../../../src/inventory/parse.js';
import type { Cluster } from '../../../src/model/cluster.js';
import { componentSpecs } from '../../../src/registry/specs.js';

const parse = (text: string): Cluster =>
  parseInventory(`cluster: fams\n${text}\n`, '/fams.yaml', { home: '/home/operator', specs: componentSpecs }).cluster;

function problemsOf(text: string): readonly string[] {
  try {
    parse(`${text}\nhosts: [a, b, c]`);
    return [];
  } catch (error) {
    return toAppError(error)
      .problems.filter(({ path }) => path.startsWith('ssh'))
      .map(({ line, path }) => `${line} ${path}`);
  }
}

it('takes the default home from the service account', () => {
  const { hosts } = parse('ssh: { user: admin, runAs: kafka }\nhosts: [a, b, { address: c, ssh: { runAs: null } }]');
  expect(hosts.map(({ home }) => home)).toEqual(['/home/kafka', '/home/kafka', '/home/admin']);
});

it.each([
  ['openssh', 'user', '-oProxyCommand=id'],
  ['openssh', 'jump', '-oProxyCommand=id'],
  ['openssh', 'runAs', '-s'],
  ['openssh', 'identityFile', '/a/${HOME}'],
  ['openssh', 'knownHostsFile', '/a" "/b'],
  ['local', 'runAs', 'fams'],
])('with connection: %s, refuses %s: %s once, at its line', (connection, key, value) => {
  expect(problemsOf(`connection: ${connection}\nssh: { ${key}: '${value}' }`)).toEqual([`3 ssh.${key}`]);
});
