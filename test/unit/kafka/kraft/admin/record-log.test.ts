// Leader epochs, and the errors of fetching and producing batches as the caller sees them.
// @module-tag mvn
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  BatchNotWrittenError,
  BatchRejectedError,
  BatchTooLargeError,
  DuplicateBatchError,
  ProducerStateError,
} from '../../../../../src/model/record-log.js';
import { MalformedDataError } from '../../../../../src/wire/bytes.js';
import { crc32c } from '../../../../../src/wire/crc.js';
import { buildBatch, encodeContent } from '../../../../../src/wire/kafka-4/batch-builder.js';
import type { ProtocolStruct } from '../../../../../src/wire/kafka-4/codec.js';
import { AT } from '../../../../../src/wire/kafka-4/raw-batch.js';
import { errorCodeOf, startFakeKafka4, type FakeKafka4, type Handlers } from '../../../../support/fakes/fake-kafka-4.js';

const ORDERS = { topic: 'orders', partition: 0 };
const REQUEST = { ...ORDERS, from: 0, maxBytes: 1 << 20 };
const [GZIP, CONTROL] = [0x01, 0x30];

async function start(handlers: Handlers, deadlineMs?: number): Promise<FakeKafka4> {
  const broker = await startFakeKafka4(handlers, deadlineMs);
  onTestFinished(() => broker.stop());
  return broker;
}

function batchAt(offset: number, epoch = -1, attributes = 0, count = 1): Buffer {
  const content = encodeContent({ key: Buffer.of(0, 0, 0, 1), value: Buffer.from('v') });
  const batch = buildBatch(
    Array.from({ length: count }, (_, i) => ({ offset: offset + i, time: 1, content })),
    false,
  );
  batch.writeInt32BE(epoch, AT.epoch);
  batch.writeInt16BE(attributes, AT.attributes);
  batch.writeUInt32BE(crc32c(batch.subarray(AT.attributes)), AT.crc);
  return batch;
}

const fetchResponse = (partition: ProtocolStruct): ProtocolStruct => ({
  responses: [{ topic: 'orders', partitions: [{ lastStableOffset: 9, ...partition }] }],
});

function throttledOnce(throttleTimeMs: number): () => ProtocolStruct {
  const pending = [{ throttleTimeMs }];
  return () => pending.pop() ?? fetchResponse({ records: batchAt(0) });
}

it('lets topics tail wait for a throttle that is longer than its timeout', async () => {
  const { admin } = await start({ Fetch: throttledOnce(3100) }, 3000);
  expect(await admin.fetch(ORDERS, 0, 1000)).toMatchObject({ records: [{ offset: 0 }] });
});

it('waits beyond its timeout for a fetch response that keeps arriving', async () => {
  const records = batchAt(0);
  const broker = await startFakeKafka4({ Fetch: () => fetchResponse({ records }) }, 3000, async (socket, response) => {
    if (!response.includes(records)) socket.write(response);
    else for (const byte of response) socket.write(await sleep(3300 / response.length, Buffer.of(byte)));
  });
  onTestFinished(() => broker.stop());
  expect(await broker.admin.fetch(ORDERS, 0, 1000)).toMatchObject({ records: [{ offset: 0 }] });
});

describe.each(['admin', 'external'] as const)('fetchBatches of the %s client', (client) => {
  const fetchWith = async (partition: ProtocolStruct, from = 0) =>
    (await start({ Fetch: () => fetchResponse(partition) }))[client].log.fetchBatches({ ...REQUEST, from });

  it('reports the epochs of the first and last batch, also of skipped ones', async () => {
    const fetched = await fetchWith({ records: Buffer.concat([batchAt(0, 2, CONTROL), batchAt(1, 3), batchAt(2, 5, CONTROL)]) });
    expect([fetched.batches.length, fetched.epochs]).toEqual([1, { first: 2, last: 5 }]);
    expect(await fetchWith({ records: batchAt(0) })).not.toHaveProperty('epochs');
    expect(await fetchWith({})).not.toHaveProperty('epochs');
  });

  it('gives the broker time to read tiered records', async () => {
    const broker = await start({ Fetch: () => fetchResponse({}) });
    await broker[client].log.fetchBatches(REQUEST);
    const { maxWaitMs, minBytes } = broker.requests.find(({ api }) => api === 'Fetch')?.body ?? {};
    expect(maxWaitMs).toBeGreaterThan(1000);
    expect(minBytes).toBe(0);
  });

  it('goes on after a throttled fetch', async () => {
    const broker = await start({ Fetch: throttledOnce(10) });
    expect(await broker[client].log.fetchBatches(REQUEST)).toMatchObject({ next: 1 });
  });

  it('reports corrupt data as permanent', async () => {
    await expect(fetchWith({ records: batchAt(0).fill(7, AT.crc, AT.attributes) })).rejects.toThrow(MalformedDataError);
    await expect(fetchWith({ records: batchAt(0, 0, GZIP, 2) }, 1)).rejects.toThrow(MalformedDataError);
    await expect(fetchWith({ errorCode: errorCodeOf('CORRUPT_MESSAGE') })).rejects.toThrow(MalformedDataError);
  });

  it('names a missing permission in an error that is not retried', async () => {
    await expect(fetchWith({ errorCode: errorCodeOf('TOPIC_AUTHORIZATION_FAILED') })).rejects.toMatchObject({
      code: 'TOPIC_FAILED',
      message: 'the user lacks the Read permission on topic orders',
    });
  });
});

it('reads the current leader epochs with one request each time', async () => {
  let leaderEpoch = 3;
  const partitions = () => [{ partitionIndex: 0, leaderEpoch: leaderEpoch++ }, { partitionIndex: 1 }];
  const { external, requests } = await start({ Metadata: () => ({ topics: [{ name: 'orders', partitions: partitions() }] }) });
  expect([...(await external.log.leaderEpochs()), ...(await external.log.leaderEpochs())]).toEqual([
    ['orders/0', 3],
    ['orders/0', 4],
  ]);
  expect(requests.map(({ api }) => api)).toEqual(['ApiVersions', 'Metadata', 'Metadata']);
});

it.each([
  ['MESSAGE_TOO_LARGE', BatchTooLargeError],
  ['RECORD_LIST_TOO_LARGE', BatchTooLargeError],
  ['INVALID_RECORD', BatchRejectedError],
  ['INVALID_TIMESTAMP', BatchRejectedError],
  ['TOPIC_AUTHORIZATION_FAILED', BatchRejectedError],
  ['UNSUPPORTED_COMPRESSION_TYPE', BatchRejectedError],
  ['POLICY_VIOLATION', BatchRejectedError],
  ['NOT_ENOUGH_REPLICAS', Error],
] as const)('produceBatch classifies %s by its code', async (name, type) => {
  const partitionResponses = [{ errorCode: errorCodeOf(name), errorMessage: 'not MESSAGE_TOO_LARGE' }];
  const { admin } = await start({ Produce: () => ({ responses: [{ name: 'orders', partitionResponses }] }) });
  const error = await admin.log.produceBatch(ORDERS, batchAt(0)).catch((thrown: unknown) => thrown);
  expect([error instanceof BatchRejectedError, error instanceof BatchTooLargeError]).toEqual([type !== Error, type === BatchTooLargeError]);
  expect(String(error)).toContain(name === 'TOPIC_AUTHORIZATION_FAILED' ? 'Write permission' : `not MESSAGE_TOO_LARGE (${name})`);
});

it.each([
  ['NOT_LEADER_OR_FOLLOWER', -1, BatchNotWrittenError],
  ['NOT_LEADER_OR_FOLLOWER', 7, Error],
  ['REQUEST_TIMED_OUT', -1, Error],
  ['OUT_OF_ORDER_SEQUENCE_NUMBER', -1, ProducerStateError],
  ['UNKNOWN_PRODUCER_ID', -1, ProducerStateError],
  ['DUPLICATE_SEQUENCE_NUMBER', -1, DuplicateBatchError],
] as const)('produceBatch says whether %s with offset %i has written the batch', async (name, baseOffset, type) => {
  const partitionResponses = [{ errorCode: errorCodeOf(name), baseOffset }];
  const { admin } = await start({ Produce: () => ({ responses: [{ name: 'orders', partitionResponses }] }) });
  const error = await admin.log.produceBatch(ORDERS, batchAt(0)).catch((thrown: unknown) => thrown);
  expect(Object.getPrototypeOf(error)).toBe(type.prototype);
});
