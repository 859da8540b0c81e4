import { expect, it } from 'vitest';
import { formatWarnings } from '../../../src/inventory/load.js';
import { parse, problemsOf } from './read.js';

const MINIMAL = 'cluster: fams\nhosts: [192.168.1.1, 192.168.1.2, 192.168.1.3]\n';

const withUndeclared = (count: number, more = ''): string =>
  `${MINIMAL}kafka: { version: 4.4.0 }\nusers:\n  - { name: a, groups: [a], read: [${Array.from({ length: count }, (_, i) => `t${i}`).join()}] }\n${more}`;

it('reports an error that follows 100 warnings', () => {
  expect(problemsOf(withUndeclared(120, '  - { name: a }\n')).join()).toContain('duplicates the name');
});

it('counts a mirrored topic as declared', () => {
  const hosts = 'hosts: [{ address: a, roles: [controller, kafka, connect] }]';
  const standby = withUndeclared(2, 'mirror: { from: east.yaml, topics: [t0] }').replace(/hosts: .*/, hosts);
  expect(parse(standby).warnings.map(({ path }) => path)).toEqual(['users[0].read[1]']);
});

it('names the key of a warning', () => {
  expect(formatWarnings(parse(withUndeclared(1)))).toContain('users[0].read[0] (line 5): refers to a topic that is not declared');
});
