// Refusals for data directories that overlap other paths through symlinks, or that contain unmanaged files.
import { describe, expect, it } from 'vitest';
import type { HostFacts } from '../../../../src/model/facts.js';
import { unmanagedDataRefusals } from '../../../../src/plan/refusals/data.js';
import { checkInstanceDirs } from '../../../../src/plan/refusals/directories.js';
import { overlappingDirRefusals } from '../../../../src/plan/refusals/symlinks.js';
import { clusterFor, dirOf, fresh, provisioned } from '../../../support/fixtures/facts.js';
import { textOf } from '../../../support/faults/moved-data.js';

const HOST = '10.0.0.1';
const ONE = clusterFor({ hosts: [HOST] });
const ZK = '/home/fams/zk_data';
const LOGS = '/home/fams/kafka-logs';

/** Symlink targets for a home directory on another disk. */
const LINKED_HOME = Object.fromEntries(
  ['', '/.ssh', '/.fams-ops', '/.fams-ops/fams', '/kafka_2.10-0.8.2.1'].map((path) => [`/home/fams${path}`, `/big/fams${path}`]),
);

const withLinks = (from: ReadonlyMap<string, HostFacts>, links: Readonly<Record<string, string>>) =>
  new Map([...from].map(([name, facts]) => [name, { ...facts, links }]));

describe('symlinked directories', () => {
  it.each([
    [{ [ZK]: '/' }, /zk_data on 10\.0\.0\.1 resolves to \/, which is \/ \(the root directory\)/],
    [{ [ZK]: '/home/fams' }, /resolves to \/home\/fams, which is \/home\/fams \(the home directory\)/],
    [{ [ZK]: '/home' }, /resolves to \/home, which is a parent of \/home\/fams/],
    [{ [ZK]: '/big/fams', ...LINKED_HOME }, /resolves to \/big\/fams, which is \/home\/fams \(the home/],
    [{ [ZK]: '/home/fams/.ssh' }, /which is \/home\/fams\/\.ssh \(the SSH keys\)/],
    [{ [ZK]: '/keys', '/home/fams/.ssh': '/keys' }, /which is \/home\/fams\/\.ssh/],
    [{ [ZK]: '/home/fams/.fams-ops/fams' }, /inside \/home\/fams\/\.fams-ops/],
    [{ [ZK]: '/home/fams/kafka_2.10-0.8.2.1/zk' }, /inside \/home\/fams\/kafka_2\.10-0\.8\.2\.1 \(software\)/],
    [
      { [LOGS]: ZK },
      /kafka-logs on 10\.0\.0\.1 resolves to \/home\/fams\/zk_data, which is \/home\/fams\/zk_data \(a data directory of zookeeper\)/,
    ],
    [{ [LOGS]: '/disk/a', [ZK]: '/disk' }, /resolves to \/disk\/a, which is inside \/home\/fams\/zk_data/],
  ])('refuses %j for both provision and data removal', (links, message) => {
    const facts = withLinks(provisioned(ONE), links);
    expect(textOf(checkInstanceDirs(ONE, facts))).toMatch(message);
    expect(textOf(overlappingDirRefusals(ONE.cluster, ONE.placed, facts))).toMatch(message);
  });

  it('allows a symlink to a dedicated disk, and a symlinked home', () => {
    for (const links of [{ [ZK]: '/disk/zk', [LOGS]: '/disk/kafka' }, LINKED_HOME])
      expect(textOf(checkInstanceDirs(ONE, withLinks(provisioned(ONE), links)))).toBe('allowed');
  });

  it('refuses a symlinked fams-ops directory', () => {
    const facts = withLinks(fresh(ONE), { '/home/fams/.fams-ops/fams': '/home/fams' });
    expect(textOf(checkInstanceDirs(ONE, facts))).toMatch(/\.fams-ops\/fams on 10\.0\.0\.1 resolves to \/home\/fams/);
  });
});

describe('unmanagedDataRefusals', () => {
  const refusals = (facts: ReadonlyMap<string, HostFacts>): string =>
    textOf(ONE.placed.flatMap((placed) => unmanagedDataRefusals(placed, facts)));
  const withEntries = (path: string, names: readonly string[], identity: string | null) =>
    new Map(
      [...provisioned(ONE)].map(([name, facts]) => [name, { ...facts, dirs: { ...facts.dirs, [path]: dirOf(names, { identity }) } }]),
    );
  const record = JSON.stringify({ schemaVersion: 1, cluster: 'fams', component: 'kafka', id: 0 });

  it('refuses a non-empty directory unless it has an identity file', () => {
    expect(refusals(provisioned(ONE))).toBe('allowed');
    expect(refusals(withEntries(LOGS, ['photos', 'orders-0'], null))).toMatch(
      /contains something that fams-ops did not create: photos, orders-0/,
    );
    expect(refusals(withEntries(LOGS, ['photos', 'orders-0', 'fams-ops.json'], record))).toBe('allowed');
  });

  it('allows an empty directory', () => {
    expect(refusals(withEntries(LOGS, ['lost+found'], null))).toBe('allowed');
  });
});
