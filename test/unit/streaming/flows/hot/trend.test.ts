// Gains, chart lines and rank changes, computed from the hot lists that the calculator publishes.
import { describe, expect, it } from 'vitest';
import {
  HotListHistory,
  TREND_CHART_WINDOW_MS,
  TREND_CHART_STEP_MS,
  type HotListTrend,
} from '../../../../../src/features/streaming/flows/hot/trend.js';
import { BEGIN, listAt } from '../../../views/web/hot-lists.js';

/** Adds a hot list every two seconds and returns the last trend. */
function trendAfter(
  seconds: number,
  pagesAt: (second: number) => Readonly<Record<string, number>>,
  history = new HotListHistory(),
): HotListTrend {
  let trend = history.add(listAt(0, pagesAt(0)));
  for (let second = 2; second <= seconds; second += 2) trend = history.add(listAt(second, pagesAt(second)));
  return trend;
}

describe('the hot trend', () => {
  it('reports gains over the last five minutes, or since the first list', () => {
    const pages = (second: number) => ({ a: 1000 + second / 10, b: second });
    expect(trendAfter(60, pages)).toMatchObject({ gainMs: 60_000, gains: [{ by: 6 }, { by: 60 }] });
    expect(trendAfter(600, pages)).toMatchObject({ gainMs: 312_000, gains: [{ by: expect.closeTo(31.2) as number }, { by: 312 }] });
  });

  it('reports rank changes over the last minute, and marks new pages', () => {
    const pages = (second: number) => (second < 100 ? { a: 10, b: 5 } : { b: 20, a: 10, c: 1 });
    expect(trendAfter(102, pages).moved).toEqual([{ places: 1, gain: 15 }, { places: -1, gain: 0 }, 'new']);
    // A new page had at most the popularity of the last listed page, so its gain is a lower bound.
    expect(trendAfter(102, (second) => (second < 100 ? { a: 10, b: 5 } : { c: 50, a: 10 })).gains[0]).toEqual({
      by: 45,
      atLeast: true,
    });
    expect(trendAfter(30, pages).moved).toEqual([null, null]);
  });

  it('knows the whole gain of a new page if the earlier list had free places', () => {
    expect(trendAfter(102, (second) => (second < 100 ? { a: 10 } : { c: 50, a: 10 })).gains[0]).toEqual({ by: 50, atLeast: false });
  });

  it.each([
    ['has fewer records', { records: 0 }],
    ['begins at other offsets', { offsets: { 0: { from: 70, next: 170 } } }],
  ])('starts anew after a reset, whose list %s', (_, change) => {
    const history = new HotListHistory();
    history.add(listAt(0, { a: 900, b: 800 }, { offsets: { 0: { from: 0, next: 70 } } }));
    history.add(listAt(20, {}, { epoch: 4, ...change }));
    expect(history.add(listAt(22, { c: 7, a: 2 }, { epoch: 4 })).gains).toEqual([
      { by: 7, atLeast: false },
      { by: 2, atLeast: false },
    ]);
  });

  it('resets each day', () => {
    const history = new HotListHistory();
    trendAfter(120, () => ({ a: 900 }), history);
    const nextDay = history.add(listAt(122, { a: 1 }, { day: '2026-11-24' }));
    expect(nextDay).toMatchObject({ gains: [{ by: 0 }], moved: [null], gainMs: 0 });
  });

  it('charts the gain per minute of the top pages, with a gap where no lists were published', () => {
    const history = new HotListHistory();
    trendAfter(120, (second) => ({ a: second }), history);
    for (const second of [1000, 1015, 1030, 1045, 1060]) history.add(listAt(second, { a: second }));
    const line = history.add(listAt(1075, { a: 1075 })).lines.get('a') ?? new Map<number, number>();
    expect(new Set([...line.values()].map(Math.round))).toEqual(new Set([60]));
    expect([...line.keys()].map((at) => at - BEGIN / 1000)).toEqual([64, 80, 96, 112, 1060, 1075]);
  });

  it('uses no more memory after a day than after an hour', () => {
    const history = new HotListHistory();
    const many = Object.fromEntries(Array.from({ length: 1000 }, (_, i) => [`page${i}`, 1000 - i]));
    const sizes = [3600, 86_400].map((end, i) => {
      for (let second = i === 0 ? 0 : 3600; second < end; second += 60) history.add(listAt(second, many));
      return JSON.stringify(history, (_, value: unknown) => (value instanceof Map ? [...value] : value)).length;
    });
    expect(sizes[1]).toBeLessThanOrEqual(1.01 * (sizes[0] ?? 0));
    expect(TREND_CHART_WINDOW_MS / TREND_CHART_STEP_MS).toBeLessThanOrEqual(120);
  });
});
