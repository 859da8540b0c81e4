// replace --replica on random histories of one partition, with the real scans, decision and executors.
// Invariants: a replica is set aside only while it is out of the ISR and an intact one leads, and deleted only once its copy is intact
// and in sync. After any kills and faults, repeating the command repairs all replicas if an intact one is in sync.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ClusterExecutorContext } from '../../../../src/apply/executors/executor.js';
import { replicaDiscardExecutor, replicaSetAsideExecutor } from '../../../../src/apply/executors/replica.js';
import { decideReplicaRepair, type ReplicaDiagnosis } from '../../../../src/flows/replace/replica-decision.js';
import { scanReplicas, type ExaminedPartition } from '../../../../src/kafka/live.js';
import type { KafkaAdmin } from '../../../../src/model/kafka-admin.js';
import type { Action } from '../../../../src/model/plan/action.js';
import { placedInstancesOf } from '../../../../src/model/queries/instances.js';
import { metadataOf } from '../../../../src/model/queries/topics.js';
import type { HostSession } from '../../../../src/model/session.js';
import { encodeRecordBatch } from '../../../../src/wire/kafka-4/batch-builder.js';
import { direct, memoryAdmin, notModelled } from '../../../backup-model/memory-admin.js';
import { MemoryCluster } from '../../../backup-model/memory-cluster.js';
import { instantClock } from '../../../support/fakes/instant-clock.js';
import { clusterFor } from '../../../support/fixtures/facts.js';
import { FUZZ_SEED, RUN_FACTOR } from '../../../support/fuzz/fuzz-limits.js';

const BROKERS = [0, 1, 2];
const resolved = clusterFor({ kafka: '4.4.0', hosts: ['a', 'b', 'c'] });
const BATCH = encodeRecordBatch([{ key: null, value: Buffer.from('x') }], 1);

class Partition {
  replicas: readonly number[] = BROKERS;
  isr: readonly number[] = BROKERS;
  leader = 0;
  readonly corrupt: Set<number>;
  readonly kept = new Set<number>();
  readonly violations: string[] = [];
  readonly admin: KafkaAdmin = {
    ...memoryAdmin(new MemoryCluster(false), direct),
    metadata: () => Promise.resolve(metadataOf([], [{ name: 't', config: {}, partitions: [this.state()] }])),
    replica: (id) => ({
      bounds: () => Promise.resolve({ from: 0, to: 1 }),
      read: () => Promise.resolve(this.corrupt.has(id) ? { kind: 'corrupt' } : { kind: 'bytes', bytes: BATCH, highWatermark: 1 }),
    }),
  };

  constructor(corrupt: readonly number[]) {
    this.corrupt = new Set(corrupt);
  }

  state(): ExaminedPartition {
    return { topic: 't', partition: 0, replicas: this.replicas, isr: this.isr, leader: this.leader, minIsr: 2, isCompacted: false };
  }

  leaveIsr(id: number): void {
    if (this.isr.length > 1) this.isr = this.isr.filter((other) => other !== id);
    if (this.leader === id) this.leader = this.replicas.find((other) => this.isr.includes(other)) ?? -1;
  }

  /** A follower checks the CRCs, so it cannot copy a corrupt leader. */
  replicate(): void {
    if (!this.corrupt.has(this.leader)) this.isr = BROKERS;
  }

  runScript(id: number, verb: string): string {
    if (verb === 'begin') this.leaveIsr(id);
    if (verb.startsWith('approve')) {
      if (this.isr.includes(id) || this.corrupt.has(this.leader)) this.violations.push(`${id} was set aside without an intact leader`);
      if (this.isr.length < 2 && verb === 'approve') this.violations.push(`${id} is empty, but eligible as leader`);
      this.kept.add(id);
      this.corrupt.delete(id);
    }
    if (verb === 'discard') {
      if (!this.isr.includes(id) || this.corrupt.has(id)) this.violations.push(`${id} was deleted without a good copy`);
      this.kept.delete(id);
    }
    return { state: 'boot ended 0', read: 'stopped' }[verb] ?? '';
  }
}

function contextOf(model: Partition, id: number): ClusterExecutorContext {
  const run: HostSession['run'] = (_script, [verb = '']) =>
    Promise.resolve({ kind: 'exit', code: 0, stdout: model.runScript(id, verb), stderr: '', truncated: false });
  const session = {
    host: '',
    label: '',
    lost: undefined,
    run,
    put: notModelled,
    follow: notModelled,
    dial: notModelled,
    close: notModelled,
  };
  const { signal } = new AbortController();
  const live = { signal, isReachable: () => true, session: () => session, dial: notModelled };
  return {
    session,
    base: '',
    bundles: {},
    cluster: { resolved, live, signal, admin: model.admin, sink: () => undefined, clock: instantClock() },
  };
}

async function decide(model: Partition, broker: number, change: Partial<ReplicaDiagnosis> = {}) {
  const { instance, layout } = placedInstancesOf(resolved, 'kafka')[broker] ?? notModelled();
  return decideReplicaRepair({
    losses: [],
    host: instance.host.name,
    service: layout.service,
    replica: { topic: 't', partition: 0, broker, clusterId: '', topicId: '', logDirs: [] },
    partition: model.state(),
    replicas: await scanReplicas({ admin: model.admin, resolved }, model.state()),
    groups: [],
    isReported: false,
    isKept: model.kept.has(broker),
    sizeKb: 1024,
    freeKb: 2048,
    ...change,
  });
}

async function succeeds(action: Action, model: Partition, context: ClusterExecutorContext): Promise<boolean> {
  if (action.kind === 'replica-set-aside') return (await replicaSetAsideExecutor.run([action], context))[0]?.result === 'changed';
  if (action.kind === 'replica-discard') return (await replicaDiscardExecutor.run([action], context))[0]?.result === 'changed';
  if (action.kind === 'reassign') model.replicas = action.move.to;
  if (action.kind === 'elect') model.leader = model.isr.find((id) => id === model.replicas[0]) ?? model.leader;
  model.replicate();
  return true;
}

/** A number is a broker that drops out of the ISR. */
type Fault = 'none' | 'kill' | 'copy-rots' | number;

/** @param faults what happens before each action */
async function replace(model: Partition, broker: number, faults: readonly Fault[] = []): Promise<void> {
  const actions = (await decide(model, broker)).stages.flatMap((stage) => stage.actions);
  for (const [i, action] of actions.entries()) {
    const fault = faults[i];
    if (typeof fault === 'number') model.leaveIsr(fault);
    if (fault === 'copy-rots') model.corrupt.add(broker);
    if (fault === 'kill' || !(await succeeds(action, model, contextOf(model, broker)))) return;
  }
}

it('keeps its invariants, and converges', () => {
  const faults = fc.array(fc.oneof(fc.constant<Fault>('none'), fc.constantFrom<Fault>('kill', 'copy-rots', ...BROKERS)), { maxLength: 6 });
  const property = fc.property(fc.subarray(BROKERS), fc.array(fc.record({ broker: fc.nat(2), faults })), async (corrupt, runs) => {
    const model = new Partition(corrupt);
    for (const run of runs) await replace(model, run.broker, run.faults);
    const isRepairable = model.isr.some((id) => !model.corrupt.has(id));
    const before = [...model.corrupt, ...model.kept];
    for (const broker of BROKERS) await replace(model, broker);
    expect(model.violations).toEqual([]);
    expect([...model.corrupt, ...model.kept]).toEqual(isRepairable ? [] : before);
  });
  return fc.assert(property, { seed: FUZZ_SEED, numRuns: 150 * RUN_FACTOR });
});

it('changes nothing if all replicas are intact, unless the broker has failed on its own', async () => {
  expect(await decide(new Partition([]), 0)).toMatchObject({ stages: [], refusals: [] });
  expect((await decide(new Partition([]), 0, { isReported: true })).stages[0]?.id).toBe('replica-set-aside');
});

it('names the corrupt replicas if the host is the wrong one', async () => {
  const [refusal] = (await decide(new Partition([1]), 0)).refusals;
  expect(refusal?.message).toBe('t-0 on a is intact, but offsets 0 to 0 are unreadable on b.');
  expect(refusal?.todo.join()).toContain('"fams-ops replace b --replica t-0"');
});

it('refuses to fill the disk', async () => {
  expect((await decide(new Partition([0]), 0, { freeKb: 1024 })).refusals).toMatchObject([{ code: 'HOST_UNFIT' }]);
});

it('gives up no records while a replica cannot be read', async () => {
  const replicas = [
    { broker: 0, host: 'a', failure: null, unreadable: [{ from: 0, to: 1 }], end: 1 },
    { broker: 1, host: 'b', failure: 'connection refused', unreadable: [], end: 0 },
  ];
  expect((await decide(new Partition([0]), 0, { replicas })).refusals).toMatchObject([{ code: 'NOT_READY' }]);
});
