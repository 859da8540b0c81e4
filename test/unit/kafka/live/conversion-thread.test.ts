// Message sets that are large enough to be converted on a second thread.
import { Worker } from 'node:worker_threads';
import { expect, it, vi } from 'vitest';
import { convertMessageSet } from '../../../../src/kafka/live/conversion-thread.js';
import { MalformedDataError } from '../../../../src/wire/bytes.js';
import { decodeRecordBatches } from '../../../../src/wire/kafka-4/record-batch.js';
import { messageSet } from '../../../support/fakes/message-set.js';

const COUNT = 3000;
const textOf = (offset: number): string => `${offset} `.padEnd(offset % 1100, 'x');
const largeSet = (first: number): Buffer =>
  messageSet(Array.from({ length: COUNT }, (_, i) => ({ offset: first + i, key: null, value: Buffer.from(textOf(first + i)) })));

it('returns to each caller its own records, from the requested offset on and with their substitute timestamps', async () => {
  await Promise.all(
    [0, 50_000, 100_000].map(async (first) => {
      const substituteTimes = [
        { endOffset: first + 100, timestamp: 1000 },
        { endOffset: Infinity, timestamp: 2000 },
      ];
      const { batches, next } = await convertMessageSet(largeSet(first), { from: first + 7, substituteTimes });
      const { records } = decodeRecordBatches(Buffer.concat(batches), []);
      const offsets = Array.from({ length: COUNT - 7 }, (_, i) => first + 7 + i);
      expect([batches.length, next]).toEqual([2, first + COUNT]);
      expect(records.map(({ offset, time, value }) => [offset, time, value?.toString()])).toEqual(
        offsets.map((offset) => [offset, offset < first + 100 ? 1000 : 2000, textOf(offset)]),
      );
    }),
  );
});

it("leaves the caller's buffer intact", async () => {
  const set = largeSet(0);
  await convertMessageSet(set, { from: 0 });
  expect(set.length).toBe(largeSet(0).length);
});

it('reports a malformed set and a corrupt message', async () => {
  await expect(convertMessageSet(largeSet(0).fill(0, 8, 12), { from: 0 })).rejects.toThrow(MalformedDataError);
  const { unreadable } = await convertMessageSet(largeSet(0).fill(1, 12, 16), { from: 0 });
  expect(unreadable).toEqual([{ offset: 0, reason: 'CRC mismatch' }]);
});

it('converts on the main thread after the second thread has failed', async () => {
  // The query gives a separate instance of the module, so that the other tests keep their thread.
  const fresh = await vi.importActual<{ convertMessageSet: typeof convertMessageSet }>(
    '../../../../src/kafka/live/conversion-thread.ts?failing',
  );
  const post = vi.spyOn(Worker.prototype, 'postMessage').mockImplementation(function (this: Worker) {
    setImmediate(() => {
      this.emit('error', new Error('out of memory'));
      void this.terminate();
    });
  });
  await expect(fresh.convertMessageSet(largeSet(0), { from: 0 })).rejects.toThrow('out of memory');
  expect(await fresh.convertMessageSet(largeSet(0), { from: 0 })).toMatchObject({ next: COUNT });
  expect(post).toHaveBeenCalledOnce();
});
