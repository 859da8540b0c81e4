// Tests how reading an offset range ends: at its end, at the last stable offset, or with a fetch that does not advance.
import { expect, it } from 'vitest';
import { readRange, type RangeRead } from '../../../src/model/read-range.js';

type Options = Partial<RangeRead<{ next: number; end: number }>>;

/** Reads offsets 0 to 10 of a log that returns three offsets per fetch, and nothing from `stall` on. */
async function nextOffsets(stall: number, end: number, options: Options = {}): Promise<readonly number[]> {
  const fetch = (at: number) => Promise.resolve({ next: Math.min(at + 3, stall), end });
  const offsets: number[] = [];
  for await (const { next } of readRange({ name: 'orders-0', from: 0, to: 10, fetch, ...options })) offsets.push(next);
  return offsets;
}

it('stops after the fetch that reaches the end of the range', async () => {
  expect(await nextOffsets(100, 100)).toEqual([3, 6, 9, 12]);
});

it('stops at the last stable offset only if the caller allows it', async () => {
  expect(await nextOffsets(5, 5, { mayEndEarly: true })).toEqual([3, 5]);
  await expect(nextOffsets(5, 5)).rejects.toMatchObject({ code: 'WIRE_FAILED' });
});

it.each([true, false])('fails if a fetch does not advance although the log has more (mayEndEarly: %s)', async (mayEndEarly) => {
  await expect(nextOffsets(5, 100, { mayEndEarly })).rejects.toThrow('The leader of orders-0 returned no records at offset 5');
});

it('retries a fetch that does not advance', async () => {
  const nexts = [0, 10];
  const fetch = () => Promise.resolve({ next: nexts.shift() ?? 0, end: 10 });
  expect(await nextOffsets(0, 0, { fetch, retrier: { run: (request) => request().catch(request) } })).toEqual([10]);
});
