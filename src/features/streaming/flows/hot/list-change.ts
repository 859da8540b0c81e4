import type { HotList } from '../../../../model/streaming.js';

/** Gain in rank and popularity; `new` if the page was not in the earlier list; null if there is no list to compare with. */
export type HotListRankChange = { readonly places: number; readonly gain: number } | 'new' | null;

type Ranking = Pick<HotList, 'day' | 'top'>;

/** Returns one entry per page of `list`, in order. Totals reset daily, so lists from different days are not compared. */
export function compareHotListRanks(list: Ranking, before: Ranking | null): readonly HotListRankChange[] {
  if (before?.day !== list.day) return list.top.map(() => null);
  const earlierRows = new Map(before.top.map((row) => [row.page, row]));
  return list.top.map(({ page, rank, popularity }) => {
    const earlier = earlierRows.get(page);
    return earlier === undefined ? 'new' : { places: earlier.rank - rank, gain: popularity - earlier.popularity };
  });
}
