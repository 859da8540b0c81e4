// The preferred leader election moves leadership in growing batches, and ends only when the new leaders accept requests.
import { expect, it } from 'vitest';
import { preferredElectionExecutor } from '../../../src/apply/executors/elect.js';
import type { ClusterExecutorContext } from '../../../src/apply/executors/executor.js';
import type { KafkaAdmin } from '../../../src/model/kafka-admin.js';
import { partitionName } from '../../../src/model/plan/replicas.js';
import { topic } from '../../support/fixtures/evidence.js';

const TAKEOVER_MS = 400;

interface Faults {
  /** The number of election requests that the controller loses, starting with the first. */
  readonly dropped?: number;
  /** A partition whose leader never changes. */
  readonly stuck?: number;
  /** The new leader never responds. */
  readonly silent?: boolean;
}

/** Simulates a restarted broker 0, which is the preferred replica of every partition and takes TAKEOVER_MS to become a leader. */
async function elect(partitions: number, { dropped = 0, stuck, silent = false }: Faults = {}) {
  let now = 0;
  const electedAt = new Map<number, number>();
  const batches: number[] = [];
  let mostUnavailable = 0;
  const isServed = (partition: number): boolean => !silent && now - (electedAt.get(partition) ?? Infinity) >= TAKEOVER_MS;
  const unavailable = (): number => [...electedAt.keys()].filter((partition) => !isServed(partition)).length;
  const replicas = [0, 1];
  const admin: Pick<KafkaAdmin, 'metadata' | 'electPreferred' | 'listOffsets'> = {
    metadata: () => {
      const states = Array.from({ length: partitions }, (_, partition) => ({
        partition,
        leader: electedAt.has(partition) ? 0 : 1,
        replicas,
        isr: replicas,
      }));
      const brokers = replicas.map((id) => ({ id, host: `n${id}`, port: 9092 }));
      const topics = [{ name: 'orders', config: topic('orders', partitions, 2).config, partitions: states }];
      return Promise.resolve({ controller: 1, controllerEpoch: 1, deleting: [], reassigning: [], electing: [], brokers, topics });
    },
    electPreferred: (batch) => {
      if (batches.push(batch.length) > dropped) for (const { partition } of batch) if (partition !== stuck) electedAt.set(partition, now);
      mostUnavailable = Math.max(mostUnavailable, unavailable());
      return Promise.resolve(true);
    },
    listOffsets: (batch) =>
      Promise.resolve(
        new Map(
          batch.map((one) => [partitionName(one), isServed(one.partition) ? { ok: true, value: 0 } : { ok: false, reason: 'not leader' }]),
        ),
      ),
  };
  const sleep = (ms: number): Promise<void> => {
    now += ms;
    return Promise.resolve();
  };
  const cluster = { admin, signal: new AbortController().signal, sink: () => undefined, clock: { now: () => now, sleep } };
  const action = { id: 'x', host: 'n0', component: 'kafka', summary: '', risks: [], kind: 'elect' } as const;
  const [outcome] = await preferredElectionExecutor.run([action], { cluster } as unknown as ClusterExecutorContext);
  return { outcome, batches, mostUnavailable, unavailable: unavailable(), elected: electedAt.size };
}

it('doubles the batch size, and sends a batch only after the previous one is served', async () => {
  expect(await elect(19)).toEqual({
    outcome: { result: 'changed' },
    batches: [1, 2, 4, 8, 4],
    mostUnavailable: 8,
    unavailable: 0,
    elected: 19,
  });
});

it('needs 14 requests for 10,000 partitions', async () => {
  expect((await elect(10_000)).batches).toHaveLength(14);
});

it('changes nothing if the leaders are balanced', async () => {
  expect(await elect(0)).toMatchObject({ outcome: { result: 'ok' }, batches: [] });
});

it('repeats requests that a controller failover dropped', async () => {
  expect(await elect(19, { dropped: 2 })).toMatchObject({ outcome: { result: 'changed' }, elected: 19 });
});

it('elects the other partitions before it times out on one that does not move', async () => {
  expect(await elect(19, { stuck: 0 })).toMatchObject({ outcome: { result: 'failed', error: { code: 'GATE_TIMEOUT' } }, elected: 18 });
});

it('finishes if the new leader does not respond to offset requests', async () => {
  expect(await elect(19, { silent: true })).toMatchObject({ outcome: { result: 'changed' }, elected: 19 });
});
