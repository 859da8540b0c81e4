// Hourly write rates, and throughput compared with yesterday.
import { describe, expect, it } from 'vitest';
import { parseOffsetSamples } from '../../../../../src/model/queries/offset-samples/ring-parser.js';
import { mergeOffsetSamples } from '../../../../../src/model/queries/offset-samples/merge.js';
import { throughputOf, writeRateOf, totalWriteRate } from '../../../../../src/model/queries/offset-samples/rate.js';
import type { OffsetSamples } from '../../../../../src/model/offset-samples.js';

const pages = { topic: 'pages', partition: 0 };
const HOUR = 3_600_000;

/** Samples of pages/0 every five minutes, starting at `from`. */
function samplesOf(states: readonly (readonly [end: number, kib: number])[], from = 0): OffsetSamples {
  const lines = states.map(([end, kib], i) => `@${from + i * 300} pages-0:${end}:${kib} .\n`);
  return mergeOffsetSamples([parseOffsetSamples('a', `ring 300\nmarks 0 1\nother-0 0 0\n@0 .\n${lines.join('')}`)]);
}

describe('the write rate', () => {
  it.each<[string, readonly (readonly [number, number])[], { records: number; written: number; growth: number } | null]>([
    [
      'of a growing topic',
      [
        [0, 0],
        [100, 10],
        [200, 20],
        [300, 30],
      ],
      { records: 1200, written: 122_880, growth: 122_880 },
    ],
    [
      'while retention deletes segments',
      [
        [0, 90],
        [100, 100],
        [200, 10],
        [300, 20],
      ],
      { records: 1200, written: 122_880, growth: -286_720 },
    ],
    [
      'of an idle topic',
      [
        [5, 7],
        [5, 7],
        [5, 7],
      ],
      { records: 0, written: 0, growth: 0 },
    ],
    [
      'since a topic was recreated',
      [
        [9000, 900],
        [0, 0],
        [100, 10],
        [200, 20],
      ],
      { records: 1200, written: 122_880, growth: 122_880 },
    ],
    [
      'is unknown after only five minutes',
      [
        [0, 0],
        [100, 10],
      ],
      null,
    ],
  ])('%s', (_, states, expected) => {
    const rate = writeRateOf(samplesOf(states), pages, 0, HOUR);
    if (expected === null) expect(rate).toBeNull();
    else expect(rate).toMatchObject({ ...expected, to: (states.length - 1) * 300_000 });
  });

  it('of a topic counts the partitions without samples', () => {
    const samples = samplesOf([
      [0, 0],
      [10, 1],
      [20, 2],
    ]);
    expect(totalWriteRate(samples, [pages, { topic: 'pages', partition: 1 }], 0, HOUR)).toMatchObject({ records: 120, unknown: 1 });
    expect(totalWriteRate(samples, [{ topic: 'gone', partition: 0 }], 0, HOUR)).toBeNull();
  });
});

describe('throughput', () => {
  /** 25 hours of samples: `then` records per five minutes, and `now` in the last hour. */
  const day = (then: number, now: number): OffsetSamples => {
    let end = 0;
    return samplesOf(Array.from({ length: 25 * 12 + 1 }, (_, i) => [(end += i > 24 * 12 ? now : then), 1] as const));
  };

  it('is compared with the same hour yesterday', () => {
    expect(throughputOf(day(600, 300), [pages], 25 * HOUR)).toEqual({ now: 1, yesterday: 2 });
  });

  it('is unknown for yesterday if the samples do not reach back that far', () => {
    expect(
      throughputOf(
        samplesOf([
          [0, 0],
          [300, 1],
          [600, 2],
        ]),
        [pages],
        HOUR / 6,
      ),
    ).toEqual({ now: 1, yesterday: null });
  });
});
