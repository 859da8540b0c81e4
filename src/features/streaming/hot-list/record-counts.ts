import { sum } from '../../../util/collections.js';

/** Record counts by outcome. The reasons are the labels in Skip.java. */
export interface RecordCounts {
  readonly counted: number;
  readonly filtered: Readonly<Record<string, number>>;
  readonly late: number;
  readonly malformed: number;
}

/** The most frequent reason comes first. */
export function formatFilterReasons(filtered: RecordCounts['filtered']): string {
  const reasons = Object.entries(filtered).toSorted((a, b) => b[1] - a[1]);
  return reasons.map(([reason, count]) => `${count} ${reason}`).join(', ');
}

export function formatRecordCounts({ counted, filtered, late, malformed }: RecordCounts): string {
  const total = sum(Object.values(filtered));
  return `${counted} counted, ${total} filtered${total === 0 ? '' : ` (${formatFilterReasons(filtered)})`}, ${late} late, ${malformed} malformed`;
}
