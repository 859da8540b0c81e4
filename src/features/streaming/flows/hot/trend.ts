// Pure: computes short-term popularity trends from recent hot lists, since the daily totals only grow.
import { compareHotListRanks, type HotListRankChange } from './list-change.js';
import type { HotList, HotListEntry } from '../../../../model/streaming.js';
import type { HotListResult } from './reader.js';

export interface HotListTrend {
  readonly list: HotListResult;
  /** Each page's change in rank and popularity over the last minute, in the order of the readers' list; null if there is no list from a minute ago. */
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

/** The parts of a hot list that are needed for later comparisons. `top` is the list that readers see. */
type Sample = Pick<HotList, 'day' | 'epoch' | 'top'> & {
  readonly at: number;
  /** Popularity by page, including pages that are left out of the public list. */
  readonly totals: ReadonlyMap<string, number>;
  /** The length of the whole ranking, and the popularity of its last sampled page. */
  readonly ranked: number;
  readonly lowest: number;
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
  private last: HotList | null = null;

  /** @param list must not be older than the previous list */
  add(list: HotListResult): HotListTrend {
    const now = sampleOf(list);
    const { at } = now;
    if (this.last !== null && isReset(list, this.last)) this.samples = [];
    this.last = list;
    const last = this.samples.at(-1);
    if (last === undefined || at - last.at >= TREND_CHART_STEP_MS)
      this.samples = [...this.samples, now].filter((one) => one.at >= at - TREND_CHART_WINDOW_MS);
    const before = sampleAt(this.samples, at - GAIN_MS) ?? this.samples[0] ?? now;
    const chartedPages = now.top.slice(0, MAX_SERIES).map(({ page }) => page);
    return {
      list,
      moved: compareHotListRanks(now, sampleAt(this.samples, at - MINUTE_MS) ?? null),
      gains: now.top.map((entry) => gainOf(entry, now, before)),
      gainMs: at - before.at,
      lines: seriesOf(this.samples, chartedPages),
    };
  }
}

function sampleOf({ batchTime, day, epoch, top: all, published }: HotList): Sample {
  const ranking = all.slice(0, MAX_SAMPLE_PAGES);
  const top = published?.slice(0, MAX_SAMPLE_PAGES) ?? ranking;
  const totals = new Map([...ranking, ...top].map(({ page, popularity }) => [page, popularity]));
  return { at: Date.parse(batchTime), day, epoch, top, totals, ranked: ranking.length, lowest: ranking.at(-1)?.popularity ?? 0 };
}

/** A new day, `hot reset` or a recount: the totals do not continue the earlier ones. */
const isReset = (list: HotList, before: HotList): boolean =>
  list.day !== before.day ||
  list.records < before.records ||
  Object.entries(list.offsets).some(([partition, { from }]) => from !== (before.offsets[partition]?.from ?? from));

function gainOf({ page, popularity }: HotListEntry, now: Sample, before: Sample): PagePopularityGain {
  const then = before.totals.get(page);
  if (then !== undefined) return { by: popularity - then, atLeast: false };
  // A ranking that had free places had every page. Only a restart, and so a new epoch, changes the number of places.
  if (before.ranked === 0 || (before.ranked < now.ranked && before.epoch === now.epoch)) return { by: popularity, atLeast: false };
  return { by: Math.max(0, popularity - Math.max(0, before.lowest)), atLeast: true };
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
