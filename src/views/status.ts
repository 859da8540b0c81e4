// Output of `status`: the role in a pair, a table of services that fits 80 columns, then Spark, the jobs and the web UIs.
import { pluralize } from '../util/text.js';
import type { SparkStatus } from '../registry/live.js';
import type { StreamingJobStatus, ServiceStatus, StatusResult } from '../flows/status.js';
import { formatTable, displayWidth } from './terminal/table.js';
import { toSingleLine } from './terminal/sanitize.js';
import { terminalWidthOf } from './terminal/terminal.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';
import { webUiLines } from './web-uis.js';
import { FEATURES } from '../registry/views.js';
import { durationText } from './duration.js';
import { sum } from '../util/collections.js';
import { formatFilterReasons } from '../registry/streaming.js';

/** @param columns terminal width; 0 disables wrapping */
export function formatClusterStatus(result: StatusResult, columns = terminalWidthOf('stdout')): string {
  const { services, consoles } = result;
  const head = ['HOST', 'COMPONENT', 'ID', 'STATE', 'VERSION', 'PID', 'SINCE (UTC)', 'BOOT'];
  const rows = services.map((service) => [
    service.host,
    service.component,
    service.id === null ? '-' : String(service.id),
    service.state,
    service.version ?? '-',
    service.pid === null ? '-' : String(service.pid),
    service.startedAt === null ? '-' : utcText(service.startedAt).slice(0, 'YYYY-MM-DD hh:mm'.length),
    service.state === 'unknown' || service.state === 'absent' ? '-' : (service.bootedBy ?? 'off'),
  ]);
  const [title = '', ...lines] = formatTable([head, ...rows]).split('\n');
  const serviceLines = lines.map((line, i) => withNote(line, noteOf(services[i]), columns));
  const webUis = webUiLines(consoles);
  const firstLines = FEATURES.flatMap((feature) => feature.statusLinesOf?.(result) ?? []);
  const features = firstLines.flatMap((line) => [wrapWithHangingIndent('', line, columns), '']);
  return [
    ...features,
    title,
    ...serviceLines,
    ...FEATURES.flatMap((feature) => feature.statusTablesOf?.(result) ?? []),
    ...formatStreamingStatus(result),
    ...(webUis.length === 0 ? [] : ['', ...webUis]),
  ].join('\n');
}

/** A service's restart count and the reason for its state. Most services have neither, so they get no table column. */
const noteOf = (service: ServiceStatus | undefined): string =>
  [...(service?.restarts ? [pluralize(service.restarts, 'restart')] : []), ...(service?.reason ? [service.reason] : [])].join('; ');

function withNote(line: string, note: string, columns: number): string {
  if (note === '') return line;
  const beside = `${line}  ${toSingleLine(note)}`;
  return columns === 0 || displayWidth(beside) <= columns ? beside : `${line}\n${wrapWithHangingIndent('    ', note, columns)}`;
}

/** Formats the status of Spark, the calculator job and the producer, omitting any that were not launched. */
export function formatStreamingStatus({ job, producer, spark }: Pick<StatusResult, 'job' | 'producer' | 'spark'>): readonly string[] {
  return [
    ...(spark === null ? [] : ['', ...sparkLines(spark, job)]),
    ...(job === null ? [] : ['', ...calculatorLines(job)]),
    ...(producer === null ? [] : ['', ...producerLines(producer)]),
  ];
}

function sparkLines(
  { masters, workersAlive, cores, coresUsed, applications }: SparkStatus,
  job: StreamingJobStatus | null,
): readonly string[] {
  const states = masters.map(({ host, status, reason }) => `${host} ${status ?? `not responding (${reason})`}`).join(', ');
  const usage = masters.some(({ status }) => status === 'ALIVE')
    ? `; ${pluralize(workersAlive, 'worker')}, ${coresUsed} of ${pluralize(cores, 'core')} in use`
    : '; no active master';
  return [
    `Spark: master ${states}${usage}`,
    ...applications.map(({ id, name, state, since, cores, driver }) => {
      const from = since === null ? '' : ` since ${utcText(since)}`;
      const where = driver === null ? '' : `, driver on ${driver}`;
      return row(id, `${name}, ${stateText(id, state, job)}; ${pluralize(cores, 'core')}${from}${where}`);
    }),
  ];
}

/** After a recovery, the Spark master reports WAITING for an application that never stopped running. */
const stateText = (id: string, state: string, job: StreamingJobStatus | null): string =>
  state === 'WAITING' && job?.state === 'counting' && job.appId === id ? 'processing (the master reports WAITING)' : state;

function calculatorLines(job: StreamingJobStatus): readonly string[] {
  const { batchTime, batchMs, intervalMs, delayMs, lag, records, malformed, pages, snapshotAt, snapshotOffset, epoch, at } = job;
  const { late = 0, filtered = {} } = job;
  const totalLag = lag && sum(Object.values(lag));
  const staleSuffix = job.state === 'counting' ? '' : ' at that time';
  return [
    head('Calculator', job),
    ...(batchTime === undefined
      ? []
      : [
          row('last batch', `${utcText(batchTime)}, processed in ${durationText(batchMs)} (interval ${durationText(intervalMs)})`),
          row('delay', `${durationText(delayMs)} from batch time to completion`),
        ]),
    ...(totalLag === undefined ? [] : [row('lag', `${totalLag === 0 ? 'none' : pluralize(totalLag, 'record')}${staleSuffix}`)]),
    ...(records === undefined
      ? []
      : [
          row(
            'today',
            `${pluralize(records, 'record')} for ${pluralize(pages ?? 0, 'page')}, ${malformed ?? 0} malformed${late === 0 ? '' : `, ${late} late`}`,
          ),
        ]),
    ...(Object.keys(filtered).length === 0 ? [] : [row('filtered', formatFilterReasons(filtered))]),
    ...(snapshotAt === undefined
      ? []
      : [
          row(
            'snapshot',
            `${durationText(Math.max(0, Date.parse(at) + job.ageMs - Date.parse(snapshotAt)))} old (${utcText(snapshotAt)}), offset ${snapshotOffset ?? '?'}, epoch ${epoch ?? '?'}`,
          ),
        ]),
  ];
}

function producerLines(job: StreamingJobStatus): readonly string[] {
  const { sent, acknowledged, failed, perSecond } = job;
  const orUnknown = (number: number | undefined): string => (number === undefined ? '?' : String(number));
  return [
    head('Producer', job),
    row('rate', `${orUnknown(perSecond)} records/s`),
    row('records', `${orUnknown(acknowledged)} of ${orUnknown(sent)} acknowledged, ${orUnknown(failed)} failed`),
  ];
}

const row = (name: string, text: string): string => `  ${name.padEnd(12)}${name.length < 12 ? '' : '  '}${text}`;

const head = (name: string, { host, state, reason, ageMs }: StreamingJobStatus): string =>
  `${name} on ${host}: ${state}${reason === undefined ? '' : `, ${reason}`} (reported ${durationText(ageMs)} ago)`;

/** Formats as `2026-11-22 21:09:02 UTC`. */
const utcText = (iso: string): string => iso.replace('T', ' ').replace(/(\.\d+)?Z$/, ' UTC');
