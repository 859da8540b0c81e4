// Target offsets of a reset stay within the log and never skip a record at or after the requested time.
import { expect, it } from 'vitest';
import { narrowOffsetBounds, planOffsetReset } from '../../../../src/flows/groups/reset-offsets.js';
import type { OffsetSamples } from '../../../../src/model/offset-samples.js';
import { parseSeekPosition } from '../../../../src/model/seek-position.js';

const PARTITION = {
  topic: 't',
  partition: 0,
  owner: null,
  committed: 500,
  committedAt: null,
  storage: 'zookeeper' as const,
  reason: '',
  earliest: 100,
  latest: 900,
};
const BOUNDS = { earliest: 300, latest: 400 };

it.each([
  ['earliest', 100, null],
  ['oldest', 100, null],
  ['latest', 900, null],
  ['end', 900, null],
  ['700', 700, null],
  ['99', 100, 99],
  ['5000', 900, 5000],
  ['-100', 400, null],
  ['+1', 501, null],
  ['-1000', 100, -500],
  ['+1000', 900, 1500],
  ['09:00', 300, null],
  ['-1h', 300, null],
])('%s resolves to offset %i', (position, offset, asked) => {
  expect(planOffsetReset(PARTITION, parseSeekPosition(position, Date.now()), BOUNDS)).toMatchObject({ from: 500, offset, asked });
});

it('has no target for a shift without a committed offset, or for a time without offset bounds', () => {
  expect(planOffsetReset({ ...PARTITION, committed: null }, parseSeekPosition('-100', 0), null)).toBeNull();
  expect(planOffsetReset(PARTITION, parseSeekPosition('09:00', Date.now()), null)).toBeNull();
});

/** One offset sample per time unit, with the given log end offsets. */
const samplesOf = (ends: readonly number[]): OffsetSamples => ({
  since: 0,
  until: null,
  missing: new Map(),
  writtenAt: () => null,
  endAt: (_partition, at) => ends[Math.floor(at)] ?? null,
  series: (_partition, from) => ends.flatMap((end, at) => (at >= from ? [{ at, end, bytes: 0, afterGap: false }] : [])),
});

it('narrows the offset bounds of a time with offset samples, unless the topic was recreated', () => {
  const partition = { topic: 't', partition: 0 };
  expect(narrowOffsetBounds({ earliest: 0, latest: 500 }, partition, 2.5, 5, samplesOf([300, 310, 320, 330, 340]))).toEqual({
    earliest: 320,
    latest: 330,
  });
  expect(narrowOffsetBounds({ earliest: 325, latest: 328 }, partition, 2.5, 5, samplesOf([300, 310, 320, 330, 340]))).toEqual({
    earliest: 325,
    latest: 328,
  });
  expect(narrowOffsetBounds({ earliest: 0, latest: 500 }, partition, 2.5, 5, samplesOf([300, 310, 320, 5, 15]))).toEqual({
    earliest: 0,
    latest: 500,
  });
  expect(narrowOffsetBounds({ earliest: 0, latest: 500 }, partition, 2.5, 5, samplesOf([]))).toEqual({ earliest: 0, latest: 500 });
});

it('keeps an offset that the broker found by timestamp, whenever the record was appended', () => {
  const exact = { earliest: 305, latest: 305 };
  expect(narrowOffsetBounds(exact, { topic: 't', partition: 0 }, 2.5, 5, samplesOf([300, 310, 320, 330, 340]))).toEqual(exact);
});
