// The dashboard's produce rate series: polled while someone is watching, and taken from offset samples before that.
import { describe, expect, it } from 'vitest';
import { parseOffsetSamples } from '../../../../src/model/queries/offset-samples/ring-parser.js';
import { mergeOffsetSamples } from '../../../../src/model/queries/offset-samples/merge.js';
import {
  produceRateSeries,
  produceRatesFromSamples,
  appendProduceRatePoint,
  recentProduceRate,
} from '../../../../src/flows/web/produce-rates.js';

const NONE = new Map<string, ReadonlyMap<number, number>>();

describe('produce rate series', () => {
  const topics = (rate: number) => Array.from({ length: 100 }, (_, i) => ({ name: `t${i}`, perSecond: i === 7 ? rate : i / 1000 }));

  it('use no more memory after a day than after three hours', () => {
    let points: ReturnType<typeof appendProduceRatePoint> = [];
    const sizes = [3 * 3600, 86_400].map((end) => {
      for (let at = points.at(-1)?.at ?? 0; at <= end; at += 30) points = appendProduceRatePoint(points, topics(at), at);
      return points.reduce((sum, { rates }) => sum + rates.size, 0);
    });
    expect(sizes[1]).toBeLessThanOrEqual(sizes[0] ?? 0);
    expect(produceRateSeries(points, NONE).get('t7')?.size).toBe(points.length);
  });

  it('have a gap where the rate was unknown', () => {
    const points = appendProduceRatePoint([], [{ name: 't', perSecond: 5 }], 0);
    expect(appendProduceRatePoint(points, [{ name: 't', perSecond: null }], 60)).toBe(points);
    expect(produceRateSeries(appendProduceRatePoint(points, [{ name: 't', perSecond: 6 }], 617), NONE)).toEqual(
      new Map([
        [
          't',
          new Map([
            [0, 5],
            [600, 6],
          ]),
        ],
      ]),
    );
  });

  it('use offset samples before the first poll, and polled rates after it', () => {
    const sampled = new Map([
      [
        't',
        new Map([
          [0, 1],
          [14_340, 2],
          [14_400, 3],
        ]),
      ],
      ['quiet', new Map([[14_400, 0]])],
    ]);
    expect([...produceRateSeries([], sampled).keys()]).toEqual(['t']);
    expect([...(produceRateSeries(appendProduceRatePoint([], [{ name: 't', perSecond: 9 }], 14_430), sampled).get('t') ?? [])]).toEqual([
      [14_340, 2],
      [14_400, 9],
    ]);
  });
});

it('uses a sampled rate as the current one only if it is recent', () => {
  const sampled = new Map([
    [0, 4],
    [60, 5],
  ]);
  expect([130, 600].map((second) => recentProduceRate(sampled, second))).toEqual([5, null]);
  expect(recentProduceRate(undefined, 130)).toBeNull();
});

describe('per-minute rates from offset samples', () => {
  const state = (partition: number) => ({ partition, leader: 0, replicas: [0], isr: [0] });
  const ratesOf = (samples: string, partitions: number): readonly (readonly [number, number])[] => [
    ...produceRatesFromSamples(
      { name: 't', partitions: Array.from({ length: partitions }, (_, i) => state(i)) },
      mergeOffsetSamples([parseOffsetSamples('n1', `ring 60\nmarks 6000 2\nt-0 0 0\nt-1 0 0\n@0 .\n${samples}`)]),
    ),
  ];

  it.each([
    [
      'sum all partitions',
      '@60 1:60:1 .\n@120 1:120:1 2:120:1 .\n',
      [
        [6060, 1],
        [6120, 3],
      ],
    ],
    [
      'omit minutes without samples',
      '@60 1:60:1 .\n@600 1:9000:1 .\n@660 1:9060:1 .\n',
      [
        [6060, 1],
        [6660, 1],
      ],
    ],
    [
      'omit the minute in which the topic was recreated',
      '@60 1:60:1 .\n@120 1:0:1 .\n@180 1:30:1 .\n',
      [
        [6060, 1],
        [6180, 0.5],
      ],
    ],
  ])('%s', (_, samples, expected) => {
    expect(ratesOf(samples, 2)).toEqual(expected);
  });

  it('are empty if a partition has no samples', () => {
    expect(ratesOf('@60 1:60:1 .\n', 3)).toEqual([]);
  });

  it('fill in each minute between samples that are further apart', () => {
    const samples = mergeOffsetSamples([parseOffsetSamples('n1', 'ring 300\nmarks 6000 1\nt-0 0 0\n@0 .\n@300 1:600:1 .\n')]);
    expect([...produceRatesFromSamples({ name: 't', partitions: [state(0)] }, samples)]).toEqual(
      [6060, 6120, 6180, 6240, 6300].map((at) => [at, 2]),
    );
  });
});
