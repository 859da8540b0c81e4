// Round-trip probe: produces a record to a partition leader and fetches it back.
import { PROBE_TOPIC } from '../../../model/queries/own-names.js';
import { produceRecord } from '../../../wire/kafka-4/produce.js';
import type { ProbeRecordSenderFactory } from '../../live/probe.js';
import { loadAdminCredentials } from './admin-certificate.js';
import { withNodeConnection } from './connections.js';
import { readRecord } from './records.js';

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
