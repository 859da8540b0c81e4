// Which consumer groups a restore takes back together with the files of a plain program.
import { expect, it } from 'vitest';
import { groupAccessOf, programGroupsOf } from '../../../src/features/applications/model/program-groups.js';
import { applicationsOf } from '../../../src/features/applications/model/settings.js';
import { clusterWith, HOSTS } from '../../support/applications/fixtures.js';
import { groupOf } from '../../support/applications/state-host.js';
import { freshHost } from '../../support/fixtures/facts.js';

const TOPICS = new Map(['orders', 'etl-streams-counts-changelog'].map((topic) => [topic, topic]));

it.each([
  ['4.4.0', { totals: [], 'etl-a': [], 'etl-b': [HOSTS[0]], other: [HOSTS[0]] }, 'etl-a possible, etl-b own, totals own'],
  ['4.4.0', { 'etl-a': [], 'etl-b': [HOSTS[1]], 'etl-streams': [HOSTS[0]] }, 'etl-a own, etl-b fixed, etl-streams fixed, totals own'],
  ['0.8.2.1', { a: ['alpha'], b: [], 'fams-ops-fams-calculator': ['alpha'] }, 'a own, b possible, totals own'],
  ['0.8.2.1', { a: [], b: ['beta'] }, 'a own, b fixed, totals own'],
  ['0.8.2.1', { a: ['alpha'], totals: [] }, 'a possible, totals own'],
] as const)('on Kafka %s, with members on %j: %s', (kafka, members, expected) => {
  const cluster = clusterWith({ type: 'java' }, { kafka });
  const facts = new Map([[HOSTS[0], freshHost(HOSTS[0], { hostname: 'alpha' })]]);
  const groups = Object.entries<readonly string[]>(members).map(([name, hosts]) => groupOf(name, 1, hosts));
  const accesses = applicationsOf(cluster).flatMap((one) =>
    cluster.hosts.slice(0, 1).map((host) => groupAccessOf(one, cluster, host, facts)),
  );
  const claims = accesses.flatMap((access) => programGroupsOf(access, groups, TOPICS, []));
  expect(claims.map(({ name, claim }) => `${name} ${claim}`).join(', ')).toBe(expected);
});
