// Formats topic statistics. Partial totals are marked "at least", and unknown values are a dash.
import type { TopicSummary } from '../../flows/topics/summary.js';
import { formatDecimalBytes } from '../../util/units.js';

const MILLION = 1_000_000;

/** Formats as `987654` or `13.7 M`. */
export const formatAbbreviatedCount = (count: number): string =>
  count < MILLION ? String(count) : `${(count / MILLION).toFixed(count < 100 * MILLION ? 1 : 0)} M`;

type CountedTopic = Pick<TopicSummary, 'records' | 'partitionsUnread' | 'retention'>;

/** Compaction inflates the record count and unreadable partitions lower it, so with both it is neither an upper nor a lower bound. */
export function recordCountBoundOf({ records, partitionsUnread, retention }: CountedTopic): 'exact' | 'at least' | 'at most' | 'none' {
  const compacted = (retention.cleanup === 'compact' || retention.compacted === true) && records !== null && records > 0;
  if (compacted) return partitionsUnread > 0 ? 'none' : 'at most';
  return partitionsUnread > 0 ? 'at least' : 'exact';
}

export function formatTopicRecordCount(topic: CountedTopic): string {
  const bound = recordCountBoundOf(topic);
  if (topic.records === null || bound === 'none') return '-';
  return `${bound === 'exact' ? '' : `${bound} `}${formatAbbreviatedCount(topic.records)}`;
}

export const formatByteTotal = (bytes: number | null, missing: number): string =>
  bytes === null || (bytes === 0 && missing > 0) ? '-' : `${missing > 0 ? 'at least ' : ''}${formatDecimalBytes(bytes)}`;

const UNITS = [
  [86_400_000, 'day'],
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1000, 's'],
] as const;
const CENTURY_MS = 100 * 365 * 86_400_000;

/** Uses the largest unit that is exact: `7 days`, `36 h`. */
export function exactDurationText(ms: number): string {
  if (ms >= CENTURY_MS) return 'unlimited';
  const [size, unit] = UNITS.find(([length]) => ms >= length && ms % length === 0) ?? [1, 'ms'];
  const count = ms / size;
  return `${count} ${unit}${unit === 'day' && count !== 1 ? 's' : ''}`;
}

export function retentionText({ cleanup, compacted, ms, bytes }: TopicSummary['retention']): string {
  if (cleanup === 'compact' || (compacted === true && ms === null && bytes === null)) return 'compacted';
  if (ms === null && bytes === null) return 'unlimited';
  const limits = [
    ...(compacted === true ? ['compacted'] : []),
    ...(ms === null || (ms >= CENTURY_MS && bytes !== null) ? [] : [exactDurationText(ms)]),
    ...(bytes === null ? [] : [`${formatDecimalBytes(bytes)} per partition`]),
  ];
  return limits.join(', ');
}
