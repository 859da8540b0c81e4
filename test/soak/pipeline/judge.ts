// Compares what fams-ops has reported about the connectors with what the databases show. Times are in ms since the soak began.
import type { End } from './inventory.js';

/** One run of `fams-ops connectors`. `statuses` is empty if it has failed, which is no claim of health. */
export interface Report {
  readonly from: number;
  readonly to: number;
  readonly statuses: Readonly<Partial<Record<string, { readonly status: string; readonly message: string }>>>;
}

/** When each connector was seen to have delivered something new, in order. */
export type Deliveries = Readonly<Record<End, readonly number[]>>;

const REPORT_WITHIN_MS = 120_000;
const RESUME_WITHIN_MS = 60_000;
const STEADY_MS = 60_000;
const LONGEST_STEADY_GAP_MS = 15_000;
/** The slot confirms records up to two samples after the sink has written them. */
const SLOT_DELAY_SAMPLES = 2;

/** Since when the connector has had input without delivering it; Infinity if it has none. The source always has heartbeats. */
function stalledSince(end: End, deliveries: Deliveries, { to }: Report): number {
  const last = deliveries[end].findLast((at) => at <= to) ?? Infinity;
  return end === 'source' ? last : (deliveries.source.filter((at) => at > last)[SLOT_DELAY_SAMPLES] ?? Infinity);
}

/** Whether the last of `reports` follows a reported outage. A task that has just started is ok before its database sees a delivery. */
function isRecovery(end: End, deliveries: Deliveries, reports: readonly Report[], since: number): boolean {
  const outage = reports.findLastIndex(({ to, statuses }) => to > since && statuses[end]?.status !== 'ok');
  const firstOk = outage === -1 ? undefined : reports[outage + 1];
  return firstOk !== undefined && deliveries[end].some((at) => at > firstOk.to && at <= firstOk.to + RESUME_WITHIN_MS);
}

function isSteady(times: readonly number[], { from, to }: Report): boolean {
  const [start, end] = [from - STEADY_MS, to + LONGEST_STEADY_GAP_MS];
  const points = [start, ...times.filter((at) => at > start && at < end), end];
  return points.every((at, i) => at - (points[i - 1] ?? at) <= LONGEST_STEADY_GAP_MS);
}

const causeOf = (message = ''): string => message.replace(/\d+/g, '');

export function judgeReports(deliveries: Deliveries, reports: readonly Report[]): readonly string[] {
  return (['source', 'sink'] as const).flatMap((end) => {
    const isFalseAlarm = (report: Report | undefined): boolean =>
      report !== undefined && ['warn', 'crit'].includes(report.statuses[end]?.status ?? '') && isSteady(deliveries[end], report);
    return reports.flatMap((report, i) => {
      const { status = '', message = '' } = report.statuses[end] ?? {};
      const since = stalledSince(end, deliveries, report);
      const [when, stalledMs] = [`after ${Math.round(report.from / 1000)} s`, report.from - since];
      if (status === 'ok' && stalledMs > REPORT_WITHIN_MS && !isRecovery(end, deliveries, reports.slice(0, i + 1), since))
        return [`${when}, the ${end} was ok, but had delivered nothing for ${Math.round(stalledMs / 1000)} s`];
      // A single report may fail to reach a worker, as when its SSH connection is cut. The next may catch a brief stop by `provision`.
      return isFalseAlarm(report) && isFalseAlarm(reports[i - 1]) && causeOf(message) === causeOf(reports[i - 1]?.statuses[end]?.message)
        ? [`${when}, the ${end} was delivering, but was ${status}: ${message}`]
        : [];
    });
  });
}

/** @param source the rows as `ID|CONTENT` */
export function compareRows(source: readonly string[], copy: readonly string[]): readonly string[] {
  const [sourceRows, copiedRows] = [new Set(source), new Set(copy)];
  const describe = (rows: readonly string[], what: string): readonly string[] =>
    rows.length === 0 ? [] : [`${rows.length} rows ${what}, such as ${rows.slice(0, 3).join(', ')}`];
  return [
    ...describe(
      source.filter((row) => !copiedRows.has(row)),
      'are missing or different in the copy',
    ),
    ...describe(
      copy.filter((row) => !sourceRows.has(row)),
      'of the copy are not in the source',
    ),
  ];
}
