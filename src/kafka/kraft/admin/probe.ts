// Round-trip probe: produces a record to a partition leader and fetches it back.
import { PROBE_TOPIC } from '../../../model/queries/internal-topics.js';
import { produceRecord } from '../../../wire/kafka-4/produce.js';
import type { ProbeRecordSenderFactory } from '../../live/probe.js';
import { loadAdminCredentials } from './admin-certificate.js';
import { withNodeConnection, withBroker, type AdminContext } from './connections.js';
import { readRecord } from './records.js';
import type { ClusterMetadata } from '../../../model/observed.js';

export const kraftProbeSender: ProbeRecordSenderFactory = (resolved, live, deadlineMs) => (leader, partition, text) => {
  const context = { resolved, live, deadlineMs, access: () => loadAdminCredentials(resolved, live) };
  return withNodeConnection(context, leader.host, leader.port, async (broker) => {
    const startedAt = performance.now();
    const written = await produceRecord(broker, PROBE_TOPIC, partition, text);
    const ackMs = performance.now() - startedAt;
    if (!written.ok) throw new Error(`its leader returned ${written.reason}`);
    const read = await readRecord(broker, { topic: PROBE_TOPIC, partition }, written.value);
    if (!read.ok) throw new Error(`the record was acknowledged at offset ${written.value} but could not be read back: ${read.reason}`);
    if (read.value !== text) throw new Error(`the record was acknowledged at offset ${written.value}, but the leader does not have it`);
    return { ackMs, ms: performance.now() - startedAt };
  });
};

// Measures acks=all produce latency, the backpressure signal for operations that put load on the brokers.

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
