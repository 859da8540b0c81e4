// Formats the hot list for a terminal, with the changes since the previous list.
import { compareHotListRanks, type HotListRankChange } from '../flows/hot/list-change.js';
import type { HotListResult } from '../flows/hot/reader.js';
import { sanitizeLine } from '../../../views/terminal/sanitize.js';
import { formatTable } from '../../../views/terminal/table.js';
import { pluralize } from '../../../util/text.js';

export function formatHotList(list: HotListResult, previous: HotListResult | null, failure: string | null = null): string {
  const { foreign, published, leftOut = [] } = list;
  const shown = asShown(list);
  const changes = compareHotListRanks(shown, previous && asShown(previous));
  const rows = shown.top.map(({ rank, page, title, popularity, records, visitors }, i) => [
    String(rank),
    sanitizeLine(page, MAX_TEXT_LENGTH),
    popularity.toFixed(2),
    ...(visitors === undefined ? [] : [String(visitors)]),
    String(records),
    rankChangeText(changes[i] ?? null),
    ...(title === undefined ? [] : [sanitizeLine(title, MAX_TEXT_LENGTH)]),
  ]);
  const counts = [...(shown.top[0]?.visitors === undefined ? [] : ['VISITORS']), 'RECORDS'];
  const header = ['', 'PAGE', 'POPULARITY', ...counts, 'CHANGE', ...(published === undefined ? [] : ['TITLE'])];
  const reasons = leftOut.map(({ page, reason }) => [sanitizeLine(page, MAX_TEXT_LENGTH), sanitizeLine(reason, MAX_TEXT_LENGTH)]);
  const malformed = list.malformed === 0 ? '' : `, ${list.malformed} malformed`;
  const foreignNote = `Ignored ${pluralize(foreign, 'unrecognized record')}: another application writes to this topic.`;
  return [
    `Today's hot topics  ${list.day}  batch ${list.batchTime}  ${list.records} records${malformed}`,
    '',
    rows.length > 0 ? formatTable([header, ...rows]) : reasons.length > 0 ? 'The public list is empty.' : 'No page views today.',
    ...(reasons.length === 0 ? [] : ['', formatTable([['LEFT OUT', 'REASON'], ...reasons])]),
    ...(list.stale ? ['', `This list is ${Math.round(list.ageMs / 1000)} s old: the calculator has stopped or is falling behind.`] : []),
    ...(foreign === 0 ? [] : ['', foreignNote]),
    ...(failure === null ? [] : ['', sanitizeLine(failure, MAX_TEXT_LENGTH)]),
  ].join('\n');
}

const asShown = (list: HotListResult): HotListResult => ({ ...list, top: list.published ?? list.top });

function rankChangeText(change: HotListRankChange): string {
  if (change === null || change === 'new') return change ?? '';
  const { places, gain } = change;
  const arrow = places === 0 ? '' : places > 0 ? `up ${places}` : `down ${-places}`;
  const gainText = Math.abs(gain) < 0.005 ? '' : `${gain > 0 ? '+' : ''}${gain.toFixed(2)}`;
  return [gainText, arrow].filter((part) => part !== '').join(', ');
}

const MAX_TEXT_LENGTH = 60;
