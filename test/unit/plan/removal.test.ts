// The files that destroy removes and keeps.
import { describe, expect, it } from 'vitest';
import { BASE_DIR_ENTRY_PATTERN } from '../../../src/service-files/paths.js';
import { specs } from '../../support/fixtures/specs.js';
import type { HostFacts } from '../../../src/model/facts.js';
import { planDirectoryRemoval } from '../../../src/plan/removal.js';
import { clusterFor, dirOf, provisioned } from '../../support/fixtures/facts.js';

const HOST = '10.0.0.1';
const ALL = specs.map(({ name }) => name);
const ONE = clusterFor({ hosts: [{ address: HOST, roles: ALL }] });
const HOME = '/home/fams';
const BASE = `${HOME}/.fams-ops/fams`;
const [KAFKA, SPARK, JOBS] = [`${HOME}/kafka_2.10-0.8.2.1`, `${HOME}/spark-1.3.1`, `${BASE}/jobs`];
const [ZK, LOGS] = [`${HOME}/zk_data`, `${HOME}/kafka-logs`];

const changed = (change: (facts: HostFacts) => Partial<HostFacts>) =>
  new Map([...provisioned(ONE)].map(([name, facts]) => [name, { ...facts, ...change(facts) }]));
const plan = (facts: ReadonlyMap<string, HostFacts>, withData = true) => planDirectoryRemoval(ONE, facts, withData);
const paths = (facts: ReadonlyMap<string, HostFacts>, withData = true): readonly string[] =>
  plan(facts, withData).stages.flatMap(({ actions }) => actions.flatMap((action) => (action.kind === 'remove' ? [action.path] : [])));

describe('planRemoval', () => {
  it('removes software, then data if requested, then the base directory', () => {
    expect(paths(provisioned(ONE), false)).toEqual([KAFKA, SPARK, JOBS, BASE]);
    expect(paths(provisioned(ONE))).toEqual([KAFKA, SPARK, JOBS, ZK, LOGS, BASE]);
    expect(plan(provisioned(ONE)).notes).toEqual([]);
  });

  it('passes the ownership proof and resolved path of each directory to the host', () => {
    const identity = '{"id": 1}';
    const facts = changed(({ dirs }) => ({ dirs: { ...dirs, [ZK]: dirOf(['fams-ops.json'], { identity }) }, links: { [ZK]: '/disk/zk' } }));
    const removals = plan(facts).stages.flatMap(({ actions }) => actions);
    expect(removals).toContainEqual(
      expect.objectContaining({
        path: ZK,
        real: '/disk/zk',
        proof: { of: 'data', record: identity, names: expect.stringContaining('version-2') as string },
      }),
    );
    expect(removals).toContainEqual(
      expect.objectContaining({ path: KAFKA, real: KAFKA, proof: { of: 'software', record: `${BASE}/bundles/kafka.record` } }),
    );
    expect(removals).toContainEqual(
      expect.objectContaining({ path: BASE, proof: { of: 'base', names: `${BASE_DIR_ENTRY_PATTERN}|^checkpoints$`, withData: true } }),
    );
  });

  it('notes data directories that are no longer in the inventory', () => {
    const other = '/disk2/kafka';
    const facts = changed(({ dirs }) => ({ dirs: { ...dirs, [other]: dirOf(['orders-0']) } }));
    const former = { id: 0, address: HOST, ports: {}, dataDirs: [LOGS, other], quorumMembers: new Map<string, string>(), chroot: '' };
    const placed = ONE.placed.map((one) => (one.instance.component === 'kafka' ? { ...one, onDisk: former } : one));
    for (const withData of [true, false])
      expect(planDirectoryRemoval({ ...ONE, placed }, facts, withData).notes).toEqual([
        `${other} on ${HOST} is kept with its kafka data: it is not in the inventory`,
      ]);
  });

  it('keeps data without an identity file', () => {
    expect(
      paths(changed(({ dirs }) => ({ dirs: { ...dirs, [LOGS]: dirOf(['orders-0']), [ZK]: { kind: 'absent', disk: null } } }))),
    ).toEqual([KAFKA, SPARK, JOBS, BASE]);
  });

  it('notes unmanaged files in a data directory', () => {
    const kafkaFiles = [
      'fams-ops.json',
      'a.b_c-12',
      '.lock',
      'meta.properties',
      'recovery-point-offset-checkpoint',
      'cleaner-offset-checkpoint.tmp',
    ];
    const withEntries = (names: readonly string[]) =>
      changed(({ dirs }) => ({
        dirs: { ...dirs, [LOGS]: dirOf([...kafkaFiles, '.kafka_cleanshutdown', 'lost+found', ...names], { identity: '{}' }) },
      }));
    expect(plan(withEntries([])).notes).toEqual([]);
    expect(plan(withEntries(['README', 'photos'])).notes).toEqual([
      `${LOGS} on ${HOST} is kept because it contains files that fams-ops did not create: README, photos`,
    ]);
    expect(plan(withEntries(['README']), false).notes).toEqual([]);
  });

  it('keeps unmanaged, shared and symlinked software, with a note', () => {
    const facts = changed(({ bundles }) => ({
      bundles: { ...bundles, [SPARK]: { kind: 'foreign' } },
      occupancy: { [KAFKA]: { tenants: [{ cluster: 'shop', digest: 'd', same: true }], strangers: [], users: [] } },
      links: { [JOBS]: '/opt/jobs' },
    }));
    expect(paths(facts, false)).toEqual([BASE]);
    expect(plan(facts).notes).toEqual([
      `${KAFKA} on ${HOST} is kept: cluster "shop" uses it`,
      `${SPARK} on ${HOST} is kept: it was not installed by fams-ops`,
      `${JOBS} on ${HOST} is kept: it resolves to /opt/jobs, and fams-ops does not follow symlinks`,
    ]);
  });

  it('recognizes every entry that a layout creates in the base directory', () => {
    const all = ONE.placed.flatMap(({ layout }) => [
      ...layout.dirs.map(({ path }) => path),
      ...layout.files.map(({ path }) => path),
      ...layout.bundles.flatMap(({ dir, record, digestFile }) => [dir, record, digestFile]),
      ...(layout.stateFile === null ? [] : [layout.stateFile]),
    ]);
    const names = all.filter((path) => path.startsWith(`${BASE}/`)).map((path) => path.slice(BASE.length + 1).split('/')[0]);
    expect([...new Set(names)].filter((name) => !new RegExp(BASE_DIR_ENTRY_PATTERN).test(name ?? ''))).toEqual([]);
  });
});
