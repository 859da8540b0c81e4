import { sanitizeLine } from '../../../views/terminal/sanitize.js';
import { formatTable } from '../../../views/terminal/table.js';
import type { FeedResult } from '../flows/feed.js';
import type { FeedPreview } from '../flows/feed/summary.js';
import { formatRecordCounts } from '../hot-list/record-counts.js';

const MAX_PAGE_LENGTH = 70;
const MAX_LINE_LENGTH = 400;

export function formatFeedResult(result: FeedResult): string {
  const { preview, malformed, planOnly } = result;
  const seconds = result.ms / 1000;
  const rate = Math.round(result.acknowledged / Math.max(seconds, 0.001));
  const rows = [
    planOnly
      ? `Read ${result.lines} lines, and sent nothing.`
      : `Delivered ${result.acknowledged} of ${result.sent} records to ${result.topic} from ${result.host} in ${seconds.toFixed(1)} s (${rate}/s).`,
    ...(result.failed > 0 ? [`${result.failed} failed: not accepted by the brokers.`] : []),
    ...(result.unanswered > 0 ? [`${result.unanswered} got no response and may or may not have been written.`] : []),
    ...(malformed > 0 && !planOnly ? [`Skipped ${malformed} of ${result.lines} lines: not valid page-view events.`] : []),
    ...(result.interrupted ? [`Interrupted after line ${result.lines}. The remaining lines were not sent.`] : []),
    ...(preview === null ? [] : previewLines(preview, malformed)),
  ];
  return rows.join('\n');
}

function previewLines({ day, top, sample = {}, examples = {}, ...counts }: FeedPreview, malformed: number): readonly string[] {
  const title = counts.late > 0 ? 'PAGE (WITH LATE RECORDS)' : 'PAGE';
  const rows = top.map(({ page, clicks, visitors }) => [
    ...(visitors === undefined ? [] : [String(visitors)]),
    String(clicks),
    sanitizeLine(page, MAX_PAGE_LENGTH),
  ]);
  return [
    `By the inventory's rules: ${formatRecordCounts({ ...counts, malformed })}.`,
    ...(counts.late > 0 ? [`Late records are from before ${day}, and do not count for today.`] : []),
    ...(rows.length === 0 ? [] : ['', formatTable([[...(top[0]?.visitors === undefined ? [] : ['VISITORS']), 'CLICKS', title], ...rows])]),
    ...section('One line, as it was read:', sample),
    ...section('The first line for each reason:', examples),
  ];
}

function section(title: string, texts: Readonly<Record<string, string>>): readonly string[] {
  const rows = Object.entries(texts).map(
    ([name, text]) => `  ${name.padEnd(11)} ${text === '' ? '(none)' : sanitizeLine(text, MAX_LINE_LENGTH)}`,
  );
  return rows.length === 0 ? [] : ['', title, ...rows];
}
