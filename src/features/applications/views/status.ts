// The table of applications in `status` and `applications`.
import { formatCount } from '../../../util/text.js';
import { formatDecimalBytes } from '../../../util/units.js';
import { durationText } from '../../../views/duration.js';
import { toSingleLine } from '../../../views/terminal/sanitize.js';
import { formatTable } from '../../../views/terminal/table.js';
import type { ApplicationSummary } from '../checks/summary.js';

const count = (value: number | null): string => (value === null ? '-' : formatCount(Math.round(value)));

const bytes = (value: number | null = null): string => (value === null ? '-' : formatDecimalBytes(value));

export const stateLabelOf = ({ state, crashLoop, isReady }: ApplicationSummary): string =>
  crashLoop !== null ? 'crashing' : state === 'running' && !isReady ? 'unready' : state;

export const formatApplications = ({ applications }: { readonly applications: readonly ApplicationSummary[] }): string =>
  applications.length === 0 ? 'This cluster runs no applications.' : applicationStatusLines(applications, detailsOf).slice(1).join('\n');

export function applicationStatusLines(applications: readonly ApplicationSummary[], notesFor = notesOf): readonly string[] {
  if (applications.length === 0) return [];
  const rows = applications.map((application) => {
    const { name, host, resources, recordsPerSecond, batchMs, lag } = application;
    return [
      name,
      host,
      stateLabelOf(application),
      resources === null ? '-' : `${Math.round(resources.cpu * 100)}%`,
      bytes(resources?.memoryBytes),
      bytes(resources?.diskBytes),
      count(recordsPerSecond),
      batchMs === null ? '-' : durationText(batchMs),
      count(lag),
    ];
  });
  const [title = '', ...lines] = formatTable([
    ['APPLICATION', 'HOST', 'STATE', 'CPU', 'MEMORY', 'DISK', 'RECORDS/S', 'BATCH', 'LAG'],
    ...rows,
  ]).split('\n');
  return [
    '',
    title,
    ...lines.flatMap((line, i) => [
      line,
      ...applications
        .slice(i, i + 1)
        .flatMap(notesFor)
        .map((note) => `    ${toSingleLine(note)}`),
    ]),
  ];
}

/** The table of services has the reason why one is not running. */
export const notesOf = (application: ApplicationSummary): readonly string[] => [
  ...(application.crashLoop === null ? [] : [application.crashLoop]),
  ...(application.reason && ['held', 'running'].includes(application.state) ? [application.reason] : []),
  ...(application.schedule?.failure === undefined ? [] : [`its last run has failed: ${application.schedule.failure}`]),
  ...(application.schedule && application.state === 'waiting' ? [`next run: ${application.schedule.nextAt}`] : []),
  ...(application.failedUpdate ? [`an earlier version runs, because the last update has failed: ${application.failedUpdate}`] : []),
];

const detailsOf = (application: ApplicationSummary): readonly string[] => [
  ...new Set([...(application.reason === null || application.crashLoop !== null ? [] : [application.reason]), ...notesOf(application)]),
  ...(application.schedule?.succeededAt === undefined ? [] : [`last successful run: ${application.schedule.succeededAt}`]),
  ...(application.queryCheckpoints.length === 0 ? [`checkpoint: ${application.checkpoint}`] : []),
  ...application.queryCheckpoints.map(
    ({ location, isTemporary }) => `checkpoint: ${location}${isTemporary ? ' (warning: a temporary directory)' : ''}`,
  ),
  ...(application.webUrl === null ? [] : [`Spark UI: ${application.webUrl}`]),
];
