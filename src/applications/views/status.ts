// The table of applications in `status`.
import { formatCount } from '../../util/text.js';
import { durationText } from '../../views/duration.js';
import { toSingleLine } from '../../views/terminal/sanitize.js';
import { formatTable } from '../../views/terminal/table.js';
import type { ApplicationSummary } from '../checks/summary.js';

const count = (value: number | null): string => (value === null ? '-' : formatCount(Math.round(value)));

export function applicationStatusLines(applications: readonly ApplicationSummary[]): readonly string[] {
  if (applications.length === 0) return [];
  const rows = applications.map(({ name, host, state, recordsPerSecond, batchMs, lag }) => [
    name,
    host,
    state,
    count(recordsPerSecond),
    batchMs === null ? '-' : durationText(batchMs),
    count(lag),
  ]);
  const [title = '', ...lines] = formatTable([['APPLICATION', 'HOST', 'STATE', 'RECORDS/S', 'BATCH', 'LAG'], ...rows]).split('\n');
  return ['', title, ...lines.flatMap((line, i) => [line, ...notesOf(applications[i]).map((note) => `    ${toSingleLine(note)}`)])];
}

/** The table of services has the reason why one is not running. */
const notesOf = (application: ApplicationSummary | undefined): readonly string[] => [
  ...(application?.reason && ['held', 'running'].includes(application.state) ? [application.reason] : []),
  ...(application?.failedUpdate ? [`an earlier version runs, because the last update has failed: ${application.failedUpdate}`] : []),
];
