// The dashboard's hot list, which is the list that `hot` prints: with `publish.site`, the public one.
import type { HotListTrend } from '../../registry/hot-list.js';
import type { HotListEntryView, HotListView } from './events.js';
import { roundToHundredths, sanitizeDisplayName, sanitizeDisplayText } from './sections.js';

const MAX_PAGES = 50;

export function toHotListView({ list, moved, gains, gainMs }: HotListTrend): HotListView {
  const { batchTime, stale, day, records, malformed, foreign, leftOut = [] } = list;
  const shown = list.published ?? list.top;
  const rows = shown
    .slice(0, MAX_PAGES)
    .map(({ page, title, rank, popularity, clicks, visitors }, i): readonly [string, HotListEntryView] => {
      const { by = 0, atLeast = false } = gains[i] ?? {};
      const change = moved[i] ?? null;
      const row = {
        page: sanitizeDisplayName(page),
        ...(title !== undefined && { title: sanitizeDisplayName(title) }),
        rank,
        total: roundToHundredths(popularity),
        gain: roundToHundredths(by),
        ...(atLeast && { atLeast }),
        clicks,
        ...(visitors !== undefined && { visitors }),
        ...(change !== null && { moved: change === 'new' ? change : change.places }),
      };
      return [page, row];
    });
  return {
    batchTime: Date.parse(batchTime),
    ...(stale && { stale }),
    day: sanitizeDisplayText(day),
    records,
    malformed,
    foreign,
    gainMs,
    rows: Object.fromEntries(rows),
    more: shown.length - rows.length,
    leftOut: leftOut
      .slice(0, MAX_PAGES)
      .map(({ page, reason }) => ({ page: sanitizeDisplayName(page), reason: sanitizeDisplayName(reason) })),
  };
}
