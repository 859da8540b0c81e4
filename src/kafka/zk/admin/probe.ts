import { PROBE_TOPIC } from '../../../model/queries/internal-topics.js';
import { produceMessages, fetchMessages } from '../../../wire/kafka-0.8/queries.js';
import { probePartitions, type ProbeRecordSenderFactory } from '../../live/probe.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { instancesOf, KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { readBrokerMetadata } from './ensemble.js';

const FETCH_BYTES = 4096;

export const zkProbeSender: ProbeRecordSenderFactory = (_, live, deadlineMs) => async (leader, partition, text) => {
  // Start timing once connected, so that connection setup is not counted as broker latency.
  let startedAt = Infinity;
  const dial = async () => {
    const connection = await live.dial(leader.host, leader.port, deadlineMs);
    startedAt = Math.min(startedAt, performance.now());
    return connection;
  };
  const target = { topic: PROBE_TOPIC, partition };
  const options = { host: leader.host, deadlineMs: deadlineMs / 2, signal: live.signal };
  const offset = await produceMessages(dial, target, [{ key: null, value: Buffer.from(text) }], options);
  const ackMs = performance.now() - startedAt;
  const messages = await fetchMessages(dial, { ...target, offset, maxBytes: FETCH_BYTES }, options);
  if (messages[0]?.value?.toString() !== text)
    throw new Error(`the record was acknowledged at offset ${offset}, but the leader did not return it`);
  return { ackMs, ms: performance.now() - startedAt };
};

// Measures produce latency with acks=all, which is the backpressure signal for operations that put load on the brokers.

const REQUEST_TIMEOUT_MS = 6000;
const PROBE_MS = 12_000;

/** The latency of the slowest partition of the probe topic, or null if a record was not acknowledged. */
export async function measureZkProduceLatency(resolved: ResolvedCluster, live: LiveCluster): Promise<number | null> {
  const brokers = instancesOf(resolved, KAFKA_COMPONENT).filter(({ host }) => live.isReachable(host.name));
  const answers = brokers.map(async (broker) => {
    const answer = await readBrokerMetadata(broker, live, REQUEST_TIMEOUT_MS);
    // A broker that has just started responds first but lists no topics, which must not count as zero latency.
    if (answer.brokers.length === 0) throw new Error('the broker has no metadata yet');
    return answer;
  });
  const answer = await Promise.any(answers).catch(() => null);
  if (answer === null) return null;
  const reachable = brokers.map(({ host }) => host.name);
  const { partitions } = await probePartitions(resolved, { metadata: answer, reachable }, zkProbeSender(resolved, live, PROBE_MS));
  const times = (partitions ?? []).map((partition) => (partition.ok ? partition.ackMs : null));
  return times.reduce<number | null>((max, ms) => (max === null || ms === null ? null : Math.max(max, ms)), 0);
}
