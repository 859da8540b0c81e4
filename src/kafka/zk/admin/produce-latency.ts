// Measures produce latency with acks=all, which is the backpressure signal for operations that put load on the brokers.
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { instancesOf } from '../../../model/queries/instances.js';
import { KAFKA_COMPONENT } from '../../../model/queries/brokers.js';
import { probePartitions } from '../../live/probe.js';
import { readBrokerMetadata } from './ensemble.js';
import { zkProbeSender } from './probe.js';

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
