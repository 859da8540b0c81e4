// A change of log.dirs on Kafka 4, and the wrong diagnoses that must not pass for an empty or a lost directory.
import { describe, expect, it } from 'vitest';
import { requireDroppedLogDirsEmpty } from '../../../../src/apply/executors/log-dir-cleanup.js';
import { decideLogDirMoves } from '../../../../src/flows/reassign/log-dirs.js';
import { findLostLogDirs, lostPartitions, requireNotEligibleAsLeader } from '../../../../src/flows/replace/lost-log-dirs.js';
import { kafkaLogDirs } from '../../../../src/kafka/kraft/checks/log-dirs.js';
import { logDirs as logDirsSource } from '../../../../src/kafka/live/node-sources.js';
import { facts as factsSource } from '../../../../src/model/checks/check.js';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../../src/model/checks/evidence.js';
import type { DirFacts } from '../../../../src/model/facts.js';
import type { KafkaAdmin } from '../../../../src/model/kafka-admin.js';
import type { ClusterMetadata, PartitionState } from '../../../../src/model/observed.js';
import { placedInstancesOf } from '../../../../src/model/queries/instances.js';
import type { ObservedCluster, PlacedInstance } from '../../../../src/model/resolved.js';
import { addedLogDirNotes, withRetiringDirs } from '../../../../src/plan/log-dirs/retirement.js';
import { checkInstanceDirs } from '../../../../src/plan/refusals/directories.js';
import { resolveCluster } from '../../../../src/plan/resolve/resolve.js';
import { hostDisk } from '../../../../src/verify/checks/disk.js';
import { diskUsageSource } from '../../../../src/verify/disk-usage.js';
import { hostIdentity } from '../../../../src/verify/checks/identity.js';
import { evaluateChecks } from '../../../../src/verify/judge.js';
import { LogDirBroker } from '../../../support/fakes/log-dir-broker.js';
import { absent, changed, emptyDir, HOSTS, logDirs, outcome, record, textOf } from '../../../support/faults/moved-data.js';
import { metadata, read } from '../../../support/fixtures/evidence.js';
import { clusterFor, dirOf, DISK, provisioned } from '../../../support/fixtures/facts.js';
import { kraftCluster, kraftFacts, stagesFor, type KraftOptions } from '../../../support/fixtures/kraft-facts.js';

const PACE = { maxBytes: 1e9, pauseAboveMs: null };
const inventory = (dirs: readonly string[]): KraftOptions => ({ hosts: [{ address: 'a', ...logDirs(dirs) }, 'b', 'c'] });
const own = (...entries: readonly string[]): DirFacts => dirOf(['meta.properties', ...entries], { identity: record('kafka', 0) });
const deployed = kraftFacts(kraftCluster(inventory(['/1', '/2'])).resolved);

/** Broker 0 on host a was started with /1 and /2. */
function observe(wanted: readonly string[], dirs: Readonly<Record<string, DirFacts>> = {}, isStopped = false): ObservedCluster {
  const all = { '/1': own('__cluster_metadata-0', 't-0'), '/2': own('t-1'), '/3': absent, ...dirs };
  const cluster = kraftCluster(inventory(wanted), changed(deployed, { dirs: all, off: isStopped ? ['kafka'] : [] }, ['a']));
  // The fixture's certificates are placeholders, which would be planned as rejected.
  return { ...cluster, resolved: { ...cluster.resolved, trust: null }, metadata: { ok: true, value: metadata(cluster.resolved) } };
}

function brokerOf({ resolved }: ObservedCluster): PlacedInstance {
  const [broker] = placedInstancesOf(resolved, 'kafka');
  if (broker === undefined) throw new Error('no broker');
  return broker;
}

const refusalOf = ({ resolved, facts }: ObservedCluster): string => textOf(checkInstanceDirs(resolved, facts));
const brokerWithReplicaIn = (path: string): LogDirBroker =>
  new LogDirBroker([{ sizeBytes: 1e9, otherBytes: 0, paths: ['/1', '/2'] }], [{ path, bytes: 1 }]);

describe('a directory that has left the inventory', () => {
  it.each(['t-1', 't-0.0a1b-future'])('is refused while it holds %s', (entry) => {
    expect(refusalOf(observe(['/1'], { '/2': own(entry) }))).toMatch(/^DATA_REFUSED[^]*holds 1 replica[^]*"fams-ops rebalance"/);
  });

  it('is dropped once empty, with the config written just before the restart and the cleanup after it', () => {
    const observed = observe(['/2'], { '/1': own('__cluster_metadata-0', 't-0.0a1b-delete') });
    expect(refusalOf(observed)).toBe('allowed');
    const steps = stagesFor(observed).flatMap(({ id, actions }) => actions.map((action) => `${id} ${action.id.split('/').at(-1) ?? ''}`));
    expect(steps.filter((step) => /server\.properties|kafka\.run|restart|cleanup/.test(step))).toEqual([
      'roll:kafka server.properties',
      'roll:kafka kafka.run',
      'roll:kafka service-restart',
      'log-dir-cleanup 1',
    ]);
  });

  it('stops the rolling restart if it has gained a replica since the plan', async () => {
    const observed = observe(['/1'], { '/2': own() });
    const files = stagesFor(observed).flatMap(({ id, actions }) => (id === 'roll:kafka' ? actions : []));
    const check = (path: string, written = files): Promise<void> => {
      const admin: Partial<KafkaAdmin> = { logDirMoves: brokerWithReplicaIn(path) };
      return requireDroppedLogDirsEmpty('a', written, { resolved: observed.resolved, admin: admin as KafkaAdmin });
    };
    await expect(check('/2')).rejects.toThrow('/2 on a is no longer in the inventory, but holds 1 replica (t/0)');
    await expect(check('/1')).resolves.toBeUndefined();
    await expect(check('/2', [])).resolves.toBeUndefined();
  });

  it.each<[string, DirFacts]>([
    ['an empty mount point', emptyDir],
    ['absent', absent],
    ['unreadable', { kind: 'other', what: 'a directory that cannot be read', disk: null }],
    ["another cluster's", dirOf([], { identity: record('kafka', 0).replace('fams', 'other') })],
    ["another broker's", dirOf([], { identity: record('kafka', 7) })],
  ])('does not pass as empty if it is %s', async (_, dir) => {
    for (const isStopped of [false, true])
      expect(refusalOf(observe(['/1'], { '/2': dir }, isStopped))).toMatch(/^DATA_REFUSED[^]*mount it/);
    const decision = await decideLogDirMoves(observe(['/1'], { '/2': dir }), brokerWithReplicaIn('/2'), PACE);
    expect(decision).toMatchObject({ stages: [], refusals: [{ code: 'DATA_REFUSED' }] });
  });

  it('is not emptied for a typo', async () => {
    const observed = observe(['/1', '/3']);
    expect(refusalOf(observed)).toMatch(/set log\.dirs: \/1,\/2\.[^]*first provision with log\.dirs: \/1,\/2,\/3\./);
    expect((await decideLogDirMoves(observed, brokerWithReplicaIn('/2'), PACE)).stages).toEqual([]);
  });

  it.each(['/1', '/2'])('does not prevent the repair of a replica if only %s stays', (path) => {
    const observed = observe([path]);
    const { resolved, facts } = observed;
    expect(checkInstanceDirs(resolved, facts, [withRetiringDirs(brokerOf(observed), facts, resolved)])).toEqual([]);
  });

  it('has its free space checked until it is empty', () => {
    const remedies = (freeKb: number, entry: string): readonly string[] => {
      const { resolved, facts } = observe(['/1'], { '/2': { ...own(entry), disk: { ...DISK, mount: '/2', sizeKb: 100e6, freeKb } } });
      const evidence = buildCheckEvidence([
        perHostEvidenceEntry(factsSource, new Map([...facts].map(([name, host]) => [name, read(host)]))),
        perHostEvidenceEntry(diskUsageSource, new Map([['a', read(new Map())]])),
      ]);
      const findings = hostDisk.judge({ evidence, resolved, hosts: ['a'], placed: resolved.placed });
      return findings.filter(({ status }) => status === 'crit').map(({ fix }) => fix);
    };
    expect(remedies(2e6, 't-1')).toEqual([expect.stringContaining('"fams-ops rebalance"')]);
    expect(remedies(0, 't-1')).toEqual([expect.stringContaining('Set log.dirs: /1,/2 again')]);
    expect(remedies(2e6, 't-1.0a1b-delete')).toEqual([]);
  });

  it('needs a directory that the broker already uses', () => {
    expect(refusalOf(observe(['/3']))).toContain('first provision with log.dirs: /1,/2,/3.');
  });
});

describe('a new directory', () => {
  it('comes with the advice to rebalance', () => {
    const { resolved, facts } = observe(['/1', '/2', '/3']);
    expect(addedLogDirNotes(resolved, facts)).toEqual([expect.stringMatching(/\/3: .*"fams-ops rebalance"/)]);
  });

  it('is refused if Kafka would not start with it', () => {
    expect(refusalOf(observe(['/3', '/1', '/2']))).toContain('Set log.dirs: /1,/3,/2.');
    for (const entry of ['__cluster_metadata-0', 't-1'])
      expect(refusalOf(observe(['/1', '/2', '/3'], { '/3': own(entry) }))).toContain(`now keeps elsewhere: ${entry}.`);
  });
});

describe('replace', () => {
  const withPartition = (state: Partial<PartitionState>, brokers: readonly number[]): ClusterMetadata =>
    metadata(observe(['/1']).resolved, {
      brokers: brokers.map((id) => ({ id, host: '', port: 0 })),
      topics: [{ name: 't', config: {}, partitions: [{ partition: 1, leader: -1, replicas: [0, 1], isr: [], ...state }] }],
    });

  it.each(['/1', '/1,/2'])('with log.dirs %s, gives up a directory of a running broker only if it is offline', async (dirs) => {
    const observed = observe(dirs.split(','));
    const lostWith = (error: string | null): Promise<readonly string[]> =>
      findLostLogDirs(brokerOf(observed), observed, { logDirs: () => Promise.resolve([{ path: '/2', error }]) });
    expect(await lostWith(null)).toEqual([]);
    expect(await lostWith('KAFKA_STORAGE_ERROR')).toEqual(['/2']);
  });

  it('starts no empty replica that Kafka still counts as complete', () => {
    const replaceWith = (dirs: readonly string[], isr: readonly number[]) => (): void =>
      requireNotEligibleAsLeader({ ...brokerOf(observe(dirs)), lostDirs: ['/2'] }, withPartition({ isr, minIsr: 2 }, [0, 1, 2]));
    expect(replaceWith(['/1'], [1])).toThrow('could become the leader');
    expect(replaceWith(['/1'], [1, 2])).not.toThrow();
    expect(replaceWith(['/1', '/2'], [1])).not.toThrow();
    expect(replaceWith(['/1', '/3'], [1])).not.toThrow();
  });

  it('refuses while the missing disk may have the only good replica', () => {
    const running = brokerOf(observe(['/1']));
    const last = withPartition({ eligibleLeaders: [0] }, [0, 1]);
    expect(() => lostPartitions(running, new Set(), last)).toThrow('(t/1) with no other in-sync replica');
    expect(lostPartitions(running, new Set(['t/1']), last).topics).toMatchObject([{ partitions: [] }]);
    expect(lostPartitions(running, new Set(), withPartition({ isr: [1] }, [0, 1])).topics[0]?.partitions).toHaveLength(1);
    const otherIsDown = withPartition({ eligibleLeaders: [0, 1] }, [2]);
    expect(() => lostPartitions(brokerOf(observe(['/1'], {}, true)), new Set(), otherIsDown)).toThrow('no other in-sync replica');
  });
});

it('points from a filling disk to rebalance only if that makes room', () => {
  const firstStep = (otherFreeKb: number, topicKb: number): string | undefined => {
    const on = (mount: string, freeKb: number): DirFacts => ({ ...own(), disk: { ...DISK, mount, sizeKb: 100e6, freeKb } });
    const { resolved, facts } = observe(['/1', '/2'], { '/1': on('/1', 8e6), '/2': on('/2', otherFreeKb) });
    const usage = new Map([
      ['/1', { usedKb: 92e6, kafkaKb: topicKb, kafkaFiles: 1, kbByTopic: new Map([['t', topicKb]]), strayKb: 0, compacted: [] }],
    ]);
    const evidence = buildCheckEvidence([
      perHostEvidenceEntry(factsSource, new Map([...facts].map(([name, host]) => [name, read(host)]))),
      perHostEvidenceEntry(diskUsageSource, new Map([['a', read(usage)]])),
    ]);
    const findings = hostDisk.judge({ evidence, resolved, hosts: ['a'], placed: resolved.placed });
    return findings.find(({ status }) => status === 'warn')?.commands[0]?.argv[1];
  };
  expect(firstStep(90e6, 90e6)).toBe('rebalance');
  expect(firstStep(11e6, 90e6)).toBe('topics');
  expect(firstStep(90e6, 1e6)).toBe('exec');
});

it('reports an unmounted disk as the cause of its offline directory', () => {
  const { resolved, facts } = observe(['/1', '/2'], { '/2': emptyDir });
  const offline = [{ path: '/2', error: 'KAFKA_STORAGE_ERROR' }];
  const evidence = buildCheckEvidence([
    perHostEvidenceEntry(factsSource, new Map([...facts].map(([name, host]) => [name, read(host)]))),
    perHostEvidenceEntry(logDirsSource, new Map([...facts.keys()].map((name) => [name, read(name === 'a' ? offline : [])]))),
  ]);
  const problems = evaluateChecks([hostIdentity, kafkaLogDirs], { evidence, ms: {} }, resolved).filter(({ status }) => status !== 'ok');
  expect(problems.map(({ causedBy }) => causedBy?.id)).toEqual([undefined, 'host.identity']);
  expect(problems[0]?.fix).toContain('"fams-ops replace a"');
});

it('says that Kafka 0.8 cannot move replicas between log directories', async () => {
  const two = clusterFor({ hosts: HOSTS, ...logDirs(['/1', '/2']) });
  const facts = provisioned(two);
  expect(outcome({ hosts: HOSTS, ...logDirs(['/1']) }, facts)).toMatch(/Kafka 0\.8\.2\.1 cannot move replicas.*"fams-ops drain /);
  const resolved = resolveCluster(two.cluster, two.bundles, facts);
  const { notes } = await decideLogDirMoves({ resolved, facts, metadata: { ok: false, reason: '' } }, undefined, PACE);
  expect(notes.join()).toContain('that needs Kafka 4');
});
