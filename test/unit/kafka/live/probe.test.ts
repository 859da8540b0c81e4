import { expect, it } from 'vitest';
import { PROBE_TOPIC } from '../../../../src/model/queries/internal-topics.js';
import { probePartitions, probePartitionsWithRetry, type ProbeRecordSender } from '../../../../src/kafka/live/probe.js';
import type { BrokerMetadata } from '../../../../src/model/observed.js';
import { metadata, metadataOf, resolvedCluster, topic } from '../../../support/fixtures/evidence.js';

const resolved = resolvedCluster({ topics: [topic(PROBE_TOPIC)] });
const [first = '', ...others] = resolved.cluster.hosts.map(({ name }) => name);
const healthy = metadataOf(metadata(resolved));
const TIMES = { ackMs: 1, ms: 2 };

/** The healthy metadata with another leader for partition 0. */
const ledBy = (leader: number): BrokerMetadata => ({
  ...healthy,
  topics: healthy.topics.map((one) => ({
    ...one,
    partitions: one.partitions.map((state) => (state.partition === 0 ? { ...state, leader } : state)),
  })),
});

const partitionsBy = async (answer: BrokerMetadata, send: ProbeRecordSender, reachable = [first, ...others]) =>
  (await probePartitions(resolved, { metadata: answer, reachable }, send)).partitions;

it('sends one record to the leader of each partition', async () => {
  const sent: (readonly [string, number])[] = [];
  const trips = await partitionsBy(healthy, ({ host }, partition) => {
    sent.push([host, partition]);
    return Promise.resolve(TIMES);
  });
  expect(trips).toEqual(healthy.topics[0]?.partitions.map(({ partition, leader }) => ({ partition, leader, ok: true, ...TIMES })));
  expect(new Set(sent.map(([host]) => host))).toEqual(new Set([first, ...others]));
});

it('reports per partition why nothing was sent', async () => {
  const [state] = healthy.topics[0]?.partitions ?? [];
  const reasonFor = async (answer: BrokerMetadata, reachable?: string[]): Promise<unknown> => {
    const trips = (await partitionsBy(answer, () => Promise.resolve(TIMES), reachable)) ?? [];
    expect(trips.filter(({ ok }) => ok)).toHaveLength(2);
    return trips.find(({ ok }) => !ok);
  };
  await expect(reasonFor(ledBy(-1))).resolves.toMatchObject({ partition: 0, reason: 'the partition has no leader' });
  await expect(reasonFor(ledBy(9))).resolves.toMatchObject({ leader: 9, reason: 'the broker is not registered' });
  const leaderHost = resolved.cluster.hosts.find(
    ({ address }) => address === healthy.brokers.find(({ id }) => id === state?.leader)?.host,
  )?.name;
  const reachable = [first, ...others].filter((host) => host !== leaderHost);
  await expect(reasonFor(healthy, reachable)).resolves.toMatchObject({ reason: "the broker's host cannot be reached" });
  const brokers = healthy.brokers.map((broker) => (broker.id === state?.leader ? { ...broker, host: '10.9.9.9' } : broker));
  await expect(reasonFor({ ...healthy, brokers })).resolves.toMatchObject({ reason: expect.stringContaining('10.9.9.9') as string });
});

it('refreshes the metadata once and retries when the leader has moved', async () => {
  const [before, after] = [ledBy(0), ledBy(1)];
  const trip = (answer: BrokerMetadata) =>
    probePartitions(resolved, { metadata: answer, reachable: [first, ...others] }, ({ id }, partition) =>
      partition === 0 && id === 0 ? Promise.reject(new Error('not the leader')) : Promise.resolve(TIMES),
    );
  const outcomes = async (now: () => Promise<BrokerMetadata>) =>
    (await probePartitionsWithRetry(before, now, trip)).partitions?.map(({ ok }) => ok);
  await expect(outcomes(() => Promise.resolve(after))).resolves.toEqual([true, true, true]);
  await expect(outcomes(() => Promise.resolve(before))).resolves.toEqual([false, true, true]);
  await expect(outcomes(() => Promise.reject(new Error('no broker is responding')))).resolves.toEqual([false, true, true]);
});
