// Timestamps above 2^53, as a producer writes them that uses nanoseconds, in a batch with ordinary ones.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildBatch, encodeContent } from '../../../src/wire/kafka-4/batch-builder.js';
import { AT, rawRecordsOf } from '../../../src/wire/kafka-4/raw-batch.js';

const content = encodeContent({ key: null, value: null });
const batchOf = (times: readonly number[]): Buffer => buildBatch(times.map((time, offset) => ({ offset, time, content })));

it('do not change the timestamps of other records, however they are batched', async () => {
  const time = fc.oneof(fc.bigInt(0n, 2n ** 42n), fc.bigInt(0n, 2n ** 63n - 1n)).map(Number);
  await fc.assert(
    fc.property(fc.array(time, { minLength: 1, maxLength: 5 }), (times) => {
      expect(rawRecordsOf(batchOf(times)).map((record) => record.time)).toEqual(times);
    }),
    { seed: 1 },
  );
});

it('are added to their deltas before they are rounded', () => {
  const batch = batchOf([2 ** 60, 1_700_000_000_000]);
  batch.writeBigInt64BE(2n ** 60n + 7n, AT.baseTime);
  expect(rawRecordsOf(batch)[1]?.time).toBe(1_700_000_000_007);
});
