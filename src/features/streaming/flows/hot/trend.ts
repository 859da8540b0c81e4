// Pure: computes short-term popularity trends from recent hot lists, since the daily totals only grow.
import { compareHotListRanks, type HotListRankChange } from './list-change.js';
import type { HotList } from '../../../../model/streaming.js';
import type { HotListResult } from './reader.js';

export interface HotListTrend {
  readonly list: HotListResult;
  /** Each page's change in rank and popularity over the last minute, in list order; null if there is no list from a minute ago. */
  readonly moved: readonly HotListRankChange[];
  /** Popularity that each page has gained within `gainMs`. */
  readonly gains: readonly PagePopularityGain[];
  /** Window over which popularity gains are measured: five minutes, or less until that much history is available. */
  readonly gainMs: number;
  /** Chart series by top-ranked page: maps a time in epoch seconds to the popularity gained in the preceding minute. */
  readonly lines: ReadonlyMap<string, ReadonlyMap<number, number>>;
}

export interface PagePopularityGain {
  readonly by: number;
  /** True if `by` is a lower bound: the page was not in the earlier ranking, so its popularity was at most that of the last entry. */
  readonly atLeast: boolean;
}

/** The parts of a hot list that are needed for later comparisons. */
type Sample = Pick<HotList, 'day' | 'top'> & {
  readonly at: number;
  /** Popularity by page. */
  readonly totals: ReadonlyMap<string, number>;
};

const MINUTE_MS = 60_000;
const GAIN_MS = 5 * MINUTE_MS;
/** Time range of the chart, and the interval between its points. */
export const TREND_CHART_WINDOW_MS = 30 * MINUTE_MS;
export const TREND_CHART_STEP_MS = 15_000;
/** Pages kept per sample; a list may have thousands. */
const MAX_SAMPLE_PAGES = 50;
const MAX_SERIES = 10;

export class HotListHistory {
  private samples: readonly Sample[] = [];

  /** @param list must be newer than the previous list */
  add(list: HotListResult): HotListTrend {
    const at = Date.parse(list.batchTime);
    const top = list.top.slice(0, MAX_SAMPLE_PAGES);
    const now: Sample = { at, day: list.day, top, totals: new Map(top.map(({ page, popularity }) => [page, popularity])) };
    const last = this.samples.at(-1);
    if (last === undefined || at - last.at >= TREND_CHART_STEP_MS)
      this.samples = [...this.samples, now].filter((one) => one.at >= at - TREND_CHART_WINDOW_MS);
    const today = this.samples.filter(({ day }) => day === list.day);
    const before = sampleAt(today, at - GAIN_MS) ?? today[0] ?? now;
    const chartedPages = list.top.slice(0, MAX_SERIES).map(({ page }) => page);
    return {
      list,
      moved: compareHotListRanks(list, sampleAt(today, at - MINUTE_MS) ?? null),
      gains: list.top.map(({ page, popularity }) => gainOf(popularity, before.totals.get(page), before)),
      gainMs: at - before.at,
      lines: seriesOf(today, chartedPages),
    };
  }
}

function gainOf(now: number, then: number | undefined, { top }: Sample): PagePopularityGain {
  if (then !== undefined) return { by: now - then, atLeast: false };
  return { by: Math.max(0, now - Math.max(0, top.at(-1)?.popularity ?? 0)), atLeast: true };
}

const sampleAt = (samples: readonly Sample[], at: number): Sample | undefined => samples.findLast((sample) => sample.at <= at);

function seriesOf(samples: readonly Sample[], pages: readonly string[]): HotListTrend['lines'] {
  const points = samples.flatMap((sample) => {
    const before = sampleAt(samples, sample.at - MINUTE_MS);
    // Skip points with no sample from about a minute earlier, as after an outage of the calculator (the Spark job that ranks pages).
    if (before === undefined || sample.at - before.at > MINUTE_MS + 2 * TREND_CHART_STEP_MS) return [];
    return [{ second: Math.round(sample.at / 1000), is: sample.totals, was: before.totals, minutes: (sample.at - before.at) / MINUTE_MS }];
  });
  const gainsOf = (page: string): ReadonlyMap<number, number> =>
    new Map(
      points.flatMap(({ second, is, was, minutes }) => {
        const [now, then] = [is.get(page), was.get(page)];
        return now === undefined || then === undefined ? [] : [[second, (now - then) / minutes] as const];
      }),
    );
  return new Map(pages.map((page) => [page, gainsOf(page)]));
}
