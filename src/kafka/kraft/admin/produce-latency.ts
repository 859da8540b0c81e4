// Measures acks=all produce latency, the backpressure signal for operations that put load on the brokers.
import type { ClusterMetadata } from '../../../model/observed.js';
import { produceRecord } from '../../../wire/kafka-4/produce.js';
import { PROBE_TOPIC } from '../../../model/queries/own-names.js';
import { withBroker, type AdminContext } from './connections.js';

/** Produce latency of the slowest probe topic partition, in ms; null if any record was not acknowledged. */
export async function measureProduceLatency(context: AdminContext, { topics }: ClusterMetadata): Promise<number | null> {
  const partitions = topics.find(({ name }) => name === PROBE_TOPIC)?.partitions ?? [];
  const times = await Promise.all(
    partitions.map(({ partition, leader }) =>
      withBroker(context, leader, async (broker) => {
        const startedAt = performance.now();
        return (await produceRecord(broker, PROBE_TOPIC, partition, 'fams-ops')).ok ? performance.now() - startedAt : null;
      }).catch(() => null),
    ),
  );
  return times.reduce<number | null>((max, ms) => (max === null || ms === null ? null : Math.max(max, ms)), 0);
}
