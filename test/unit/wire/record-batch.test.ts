// Record batches, compared with the independent implementation in kafkajs.
import * as fc from 'fast-check';
import { createRequire } from 'node:module';
import { describe, expect, it } from 'vitest';
import { encodeRecordBatch } from '../../../src/wire/kafka-4/batch-builder.js';
import { decodeRecordBatches, startsWithTransactionMarker } from '../../../src/wire/kafka-4/record-batch.js';

const require = createRequire(import.meta.url);
interface Encoded {
  readonly buffer: Buffer;
}
interface Batch {
  readonly firstOffset: string;
  readonly firstTimestamp: number;
  readonly maxTimestamp: number;
  readonly lastOffsetDelta: number;
  readonly producerId: string;
  readonly transactional: boolean;
  readonly records: readonly Encoded[];
}
const { RecordBatch } = require('kafkajs/src/protocol/recordBatch/v0') as { RecordBatch: (batch: Batch) => Promise<Encoded> };
const encode = require('kafkajs/src/protocol/recordBatch/record/v0') as (record: object) => Encoded;
const crc32c = require('kafkajs/src/protocol/recordBatch/crc32C') as (bytes: Buffer) => number;

const TIME = Date.parse('2026-12-24T12:00:00Z');
/** Byte positions within a batch. */
const AT = { crc: 17, attributes: 21 };
const CONTROL = 0x20;

/** @param producer the transactional producer id, or -1 */
async function batch(offset: number, producer: number, ...values: readonly string[]): Promise<Buffer> {
  const { buffer } = await RecordBatch({
    firstOffset: String(offset),
    firstTimestamp: TIME,
    maxTimestamp: TIME,
    lastOffsetDelta: values.length - 1,
    producerId: String(producer),
    transactional: producer >= 0,
    records: values.map((value, offsetDelta) => encode({ offsetDelta, timestampDelta: 0, key: null, value: Buffer.from(value) })),
  });
  return buffer;
}

/** A transaction marker. */
async function marker(offset: number, producer: number): Promise<Buffer> {
  const bytes = await batch(offset, producer, 'mark');
  bytes.writeInt16BE(bytes.readInt16BE(AT.attributes) | CONTROL, AT.attributes);
  bytes.writeUInt32BE(crc32c(bytes.subarray(AT.attributes)), AT.crc);
  return bytes;
}

const valuesIn = ({ records }: ReturnType<typeof decodeRecordBatches>): readonly string[] =>
  records.map(({ value }) => value?.toString() ?? '');

describe('record batches', () => {
  it('round-trip any records', async () => {
    const bytes = fc.option(fc.uint8Array({ maxLength: 50 }).map((array) => Buffer.from(array)));
    await fc.assert(
      fc.property(fc.array(fc.record({ key: bytes, value: bytes }), { minLength: 1, maxLength: 20 }), (records) => {
        const read = decodeRecordBatches(encodeRecordBatch(records, TIME));
        expect(read).toEqual({
          records: records.map((record, offset) => ({ ...record, offset, headers: [], time: TIME })),
          unreadable: [],
          next: records.length,
        });
      }),
      { numRuns: 200, seed: 1 },
    );
  });

  it('are read as kafkajs writes them', async () => {
    expect(decodeRecordBatches(Buffer.concat([await batch(5, -1, 'a', 'b'), await batch(7, -1, 'c')]))).toMatchObject({
      records: [{ offset: 5 }, { offset: 6 }, { offset: 7, key: null, time: TIME }],
      next: 8,
    });
  });

  it('are written as kafkajs writes them', async () => {
    const ours = encodeRecordBatch(
      ['a', 'b'.repeat(300)].map((value) => ({ key: null, value: Buffer.from(value) })),
      TIME,
    );
    const theirs = await batch(0, -1, 'a', 'b'.repeat(300));
    // Without a producer id, kafkajs writes 0 for the leader epoch, the producer epoch and the sequence, and Java writes -1.
    theirs
      .fill(0xff, 12, 16)
      .fill(0xff, 51, 57)
      .writeUInt32BE(crc32c(theirs.subarray(AT.attributes)), AT.crc);
    expect(ours).toEqual(theirs);
  });

  it('in an older format are reported as unreadable, and do not hide the next batch', async () => {
    const old = (await batch(4, -1, 'a')).fill(1, 16, 17);
    const read = decodeRecordBatches(Buffer.concat([old, await batch(5, -1, 'b')]));
    expect([read.unreadable.map(({ offset }) => offset), valuesIn(read)]).toEqual([[4], ['b']]);
  });

  it('keep their headers', async () => {
    const headers = { reason: ['late', Buffer.of(0, 255)] };
    const { buffer } = await RecordBatch({
      firstOffset: '0',
      firstTimestamp: TIME,
      maxTimestamp: TIME,
      lastOffsetDelta: 0,
      producerId: '-1',
      transactional: false,
      records: [encode({ offsetDelta: 0, timestampDelta: 0, key: null, value: null, headers })],
    });
    expect(decodeRecordBatches(buffer).records[0]?.headers).toEqual([
      { key: 'reason', value: Buffer.from('late') },
      { key: 'reason', value: Buffer.of(0, 255) },
    ]);
  });

  it('are distinguished from transaction markers by their first bytes', async () => {
    const starts = [await marker(0, 7), await batch(0, 7, 'a'), Buffer.alloc(0)].map((bytes) =>
      startsWithTransactionMarker(bytes.subarray(0, 30)),
    );
    expect(starts).toEqual([true, false, false]);
  });

  it('of an aborted transaction are skipped, but not those of other producers or of the next transaction', async () => {
    const log = [
      ...[await batch(0, 7, 'aborted'), await batch(1, 8, 'committed'), await batch(2, -1, 'no transaction'), await marker(3, 7)],
      ...[await batch(4, 7, 'the next one'), await marker(5, 7), await marker(6, 8)],
    ];
    const read = decodeRecordBatches(Buffer.concat(log), [{ producerId: 7, firstOffset: 0 }]);
    expect([valuesIn(read), read.next]).toEqual([['committed', 'no transaction', 'the next one'], 7]);
  });
});
