// Refusals for unmanaged data directories and for a quorum that has lost its data.
import { describe, expect, it } from 'vitest';
import type { DirFacts, HostFacts } from '../../../../src/model/facts.js';
import { emptyQuorumRefusals } from '../../../../src/plan/refusals/data.js';
import { checkInstanceDirs } from '../../../../src/plan/refusals/directories.js';
import { clusterFor, dirOf, fresh, provisioned } from '../../../support/fixtures/facts.js';
import { textOf } from '../../../support/faults/moved-data.js';

const THREE = clusterFor({ hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] });
const ZK = '/home/fams/zk_data';
const LOGS = '/home/fams/kafka-logs';

const withDirs = (from: ReadonlyMap<string, HostFacts>, dirs: Readonly<Record<string, Readonly<Record<string, DirFacts>>>>) =>
  new Map([...from].map(([name, facts]) => [name, { ...facts, dirs: { ...facts.dirs, ...dirs[name] } }]));

const refusals = (facts: ReadonlyMap<string, HostFacts>): string =>
  textOf([...checkInstanceDirs(THREE, facts), ...emptyQuorumRefusals(THREE, facts)]);

describe('data directory refusals', () => {
  it('allows fresh and provisioned hosts', () => {
    expect(refusals(fresh(THREE))).toBe('allowed');
    expect(refusals(provisioned(THREE))).toBe('allowed');
    expect(refusals(withDirs(fresh(THREE), { '10.0.0.1': { [LOGS]: dirOf(['lost+found']) } }))).toBe('allowed');
  });

  it('refuses a non-empty directory without an identity file, and a path that is a file', () => {
    expect(refusals(withDirs(fresh(THREE), { '10.0.0.2': { [ZK]: dirOf(['version-2', 'myid']) } }))).toMatch(
      /zk_data on 10\.0\.0\.2 contains .*version-2/,
    );
    expect(refusals(withDirs(fresh(THREE), { '10.0.0.2': { [LOGS]: { kind: 'other', what: 'a file', disk: null } } }))).toMatch(/a file/);
  });

  it('refuses an ensemble with an empty majority if brokers have data', () => {
    const record = JSON.stringify({ schemaVersion: 1, cluster: 'fams', component: 'zookeeper', id: 1 });
    const empty = { [ZK]: dirOf(['fams-ops.json'], { identity: record }) };
    const one = withDirs(provisioned(THREE), { '10.0.0.1': empty });
    const two = withDirs(provisioned(THREE), { '10.0.0.1': empty, '10.0.0.2': empty });
    expect(refusals(one)).toBe('allowed');
    expect(refusals(two)).toMatch(/zookeeper has none on 10\.0\.0\.1, 10\.0\.0\.2/);
  });
});
