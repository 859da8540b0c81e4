// The errors of fetching and producing batches on Kafka 0.8, as the caller sees them.
import { expect, it, onTestFinished } from 'vitest';
import { metadataOf } from '../../../../../src/model/queries/topics.js';
import { LeaderRouter } from '../../../../../src/kafka/live/leader-router.js';
import { kafka08RecordLog } from '../../../../../src/kafka/zk/admin/record-log.js';
import { fetchRecords } from '../../../../../src/kafka/zk/admin/records.js';
import {
  BatchNotWrittenError,
  BatchRejectedError,
  BatchTooLargeError,
  UnacknowledgedBatchError,
} from '../../../../../src/model/record-log.js';
import { ByteWriter, MalformedDataError } from '../../../../../src/wire/bytes.js';
import { KAFKA_ERROR } from '../../../../../src/wire/kafka-0.8/error-names.js';
import { encodeRecordBatch } from '../../../../../src/wire/kafka-4/batch-builder.js';
import { messageSet } from '../../../../support/fakes/message-set.js';
import { respond, startFakeBroker } from '../../../wire/kafka-0.8/fake-broker.js';

const ORDERS = { topic: 'orders', partition: 0 };
const RECORD = { offset: 0, key: null, value: Buffer.from('value') };

function unused(): never {
  throw new Error('not needed');
}

/** @param set makes it a Fetch response instead of a Produce response */
async function leaderThatReturns(error: number, set?: Buffer, offset = 1n) {
  const writer = new ByteWriter().i32(1).string16('orders').i32(1).i32(0).i16(error).i64(offset);
  const body = (set === undefined ? writer : writer.bytes32(set)).toBuffer();
  const broker = await startFakeBroker((socket, header) => respond(socket, header, body));
  onTestFinished(() => broker.stop());
  const orders = { name: 'orders', config: {}, partitions: [{ partition: 0, leader: 0, replicas: [0], isr: [0] }] };
  const leaders = new LeaderRouter(() => Promise.resolve(metadataOf([{ id: 0, host: '127.0.0.1', port: broker.port }], [orders])));
  const live = { signal: new AbortController().signal, isReachable: () => true, session: unused, dial: broker.dial };
  const context = { resolved: { servers: [], chroot: '' }, live, deadlineMs: 20_000 };
  return { leaders, context, log: kafka08RecordLog(leaders, context, { ids: unused, leaderEpochs: unused }) };
}

it.each([
  ['messageTooLarge', BatchTooLargeError],
  ['recordListTooLarge', BatchTooLargeError],
  ['invalidMessage', BatchRejectedError],
  ['notEnoughReplicas', Error],
] as const)('produceBatch classifies %s', async (name, type) => {
  const { log } = await leaderThatReturns(KAFKA_ERROR[name]);
  const error = await log.produceBatch(ORDERS, encodeRecordBatch([RECORD], 1)).catch((thrown: unknown) => thrown);
  expect([error instanceof BatchRejectedError, error instanceof BatchTooLargeError]).toEqual([type !== Error, type === BatchTooLargeError]);
  expect(String(error)).toContain(name);
});

it.each([
  ['a CRC mismatch', messageSet([RECORD]).fill(1, 12, 16)],
  ['an invalid message size', messageSet([RECORD]).fill(0, 8, 12)],
])('fetchBatches reports %s as permanent', async (_name, set) => {
  const { log } = await leaderThatReturns(0, set);
  await expect(log.fetchBatches({ ...ORDERS, from: 0, maxBytes: 1000 })).rejects.toThrow(MalformedDataError);
});

it('reports a malformed log to topics tail as an expected failure', async () => {
  const { leaders, context } = await leaderThatReturns(0, messageSet([RECORD]).fill(0, 8, 12));
  await expect(fetchRecords(leaders, context, ORDERS, 0, 1000)).rejects.toMatchObject({ code: 'WIRE_FAILED' });
});

it.each([
  ['notLeaderForPartition', -1n, BatchNotWrittenError],
  ['notLeaderForPartition', 7n, UnacknowledgedBatchError],
  ['requestTimedOut', 7n, UnacknowledgedBatchError],
] as const)('produceBatch says whether %s with offset %s has written the batch', async (name, offset, type) => {
  const { log } = await leaderThatReturns(KAFKA_ERROR[name], undefined, offset);
  await expect(log.produceBatch(ORDERS, encodeRecordBatch([RECORD], 1))).rejects.toThrow(type);
});
