import { PROBE_TOPIC } from '../../../model/queries/own-names.js';
import { produceMessages, fetchMessages } from '../../../wire/kafka-0.8/queries.js';
import type { ProbeRecordSenderFactory } from '../../live/probe.js';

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
