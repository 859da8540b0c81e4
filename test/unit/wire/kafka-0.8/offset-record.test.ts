// Records of __consumer_offsets, as the brokers write them.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ByteWriter } from '../../../../src/wire/bytes.js';
import { readOffsetCommitRecord } from '../../../../src/wire/kafka-0.8/offset-record.js';

const keyOf = (group: string, topic: string, partition: number, version = 0): Buffer =>
  new ByteWriter().i16(version).string16(group).string16(topic).i32(partition).toBuffer();
const valueOf = (offset: number, at: number): Buffer =>
  new ByteWriter().i16(0).i64(BigInt(offset)).string16('anything').i64(BigInt(at)).toBuffer();

it('parses the group, partition, offset and commit time', async () => {
  const number = fc.nat({ max: 2 ** 31 - 1 });
  await fc.assert(
    fc.property(fc.string(), fc.string(), number, number, number, (group, topic, partition, offset, at) => {
      expect(readOffsetCommitRecord(keyOf(group, topic, partition), valueOf(offset, at))).toEqual({
        group,
        topic,
        partition,
        committed: { offset, at },
      });
    }),
    { seed: 1, numRuns: 50 },
  );
});

it('treats a tombstone or the offset -1 as a deleted offset', () => {
  const removed = { group: 'g', topic: 't', partition: 0, committed: null };
  expect(readOffsetCommitRecord(keyOf('g', 't', 0), null)).toEqual(removed);
  expect(readOffsetCommitRecord(keyOf('g', 't', 0), valueOf(-1, 5))).toEqual(removed);
});

it('ignores truncated records and other record types', () => {
  expect(readOffsetCommitRecord(keyOf('g', 't', 0, 2), valueOf(1, 1))).toBeNull();
  expect(readOffsetCommitRecord(null, valueOf(1, 1))).toBeNull();
  expect(readOffsetCommitRecord(keyOf('g', 't', 0).subarray(0, 5), valueOf(1, 1))).toBeNull();
  expect(readOffsetCommitRecord(keyOf('g', 't', 0), valueOf(1, 1).subarray(0, 12))).toBeNull();
});
