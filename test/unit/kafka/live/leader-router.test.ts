// Routing to partition leaders: which failures are retried, for how long, and how often the metadata is read.
import { expect, it } from 'vitest';
import { metadataOf } from '../../../../src/model/queries/topics.js';
import { LeaderRouter, type LeaderResult, type PartitionLeaderRequest } from '../../../../src/kafka/live/leader-router.js';
import type { ClusterMetadata } from '../../../../src/model/observed.js';
import { partitionName, type PartitionId } from '../../../../src/model/plan/replicas.js';

const NOT_READY = { ok: false, reason: 'not ready', retriable: true } as const;
const PATIENT = { stallMs: 600_000 };

const partitionsUpTo = (count: number): readonly PartitionId[] =>
  Array.from({ length: count }, (_, partition) => ({ topic: 'orders', partition }));

function ledBy(leader: number, count = 1): ClusterMetadata {
  const partitions = partitionsUpTo(count).map(({ partition }) => ({ partition, leader, replicas: [0, 1], isr: [0, 1] }));
  return metadataOf([], [{ name: 'orders', config: {}, partitions }]);
}

const respond =
  (resultOf: (broker: number, partition: number) => LeaderResult<number>): PartitionLeaderRequest<number> =>
  (broker, led) =>
    Promise.resolve(new Map(led.map((one) => [partitionName(one), resultOf(broker, one.partition)])));

it('asks again only for the partitions that have failed, for as long as more of them succeed', async () => {
  const asked: number[] = [];
  // The pauses add up to more than stallMs.
  const router = new LeaderRouter(() => Promise.resolve(ledBy(0, 5)), undefined, { stallMs: 200 });
  const results = await router.request(partitionsUpTo(5), (broker, led, metadata) => {
    asked.push(led.length);
    return respond((_, partition) => (partition < asked.length ? { ok: true, value: partition } : NOT_READY))(broker, led, metadata);
  });
  expect(asked).toEqual([5, 4, 3, 2, 1]);
  expect([...results.values()]).toEqual([0, 1, 2, 3, 4].map((value) => ({ ok: true, value })));
});

it('returns a retriable error that lasts, with the results of the other partitions', async () => {
  const router = new LeaderRouter(() => Promise.resolve(ledBy(0, 2)), undefined, { stallMs: 100 });
  const send = respond((_, partition) => (partition === 0 ? NOT_READY : { ok: true, value: 7 }));
  expect([...(await router.request(partitionsUpTo(2), send)).values()]).toEqual([NOT_READY, { ok: true, value: 7 }]);
});

it.each([
  ['has moved', ledBy(1), { ok: true, value: 1 }],
  ['is gone', ledBy(-1), { ok: false, reason: 'the partition has no leader' }],
  ['has lost the topic', metadataOf([], []), { ok: false, reason: 'the partition does not exist' }],
])('stops waiting once the metadata says that the leader %s', async (_title, current, expected) => {
  const router = new LeaderRouter(() => Promise.resolve(current), ledBy(0), PATIENT);
  const send = respond((broker) => (broker === 0 ? NOT_READY : { ok: true, value: broker }));
  expect([...(await router.request(partitionsUpTo(1), send)).values()]).toEqual([expected]);
});

it('does not wait for a broker that is down', async () => {
  let requests = 0;
  const router = new LeaderRouter(() => Promise.resolve(ledBy(0)), undefined, PATIENT);
  const results = await router.request(partitionsUpTo(1), () => Promise.reject(new Error(`refused ${(requests += 1)}`)));
  expect([...results.values()]).toEqual([{ ok: false, reason: 'refused 1' }]);
});

it('reads the metadata twice for a thousand concurrent requests whose leader has moved', async () => {
  let reads = 0;
  const router = new LeaderRouter(() => Promise.resolve(ledBy(reads++ === 0 ? 0 : 1, 1000)), undefined, PATIENT);
  const send = respond((broker) => (broker === 0 ? NOT_READY : { ok: true, value: broker }));
  const results = await Promise.all(partitionsUpTo(1000).map((one) => router.request([one], send)));
  expect([reads, results.flatMap((one) => [...one.values()]).filter(({ ok }) => ok).length]).toEqual([2, 1000]);
});
