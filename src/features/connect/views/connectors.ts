// Output of `connectors` and its subcommands.
import { formatList, escapeInvisibleChars } from '../../../util/text.js';
import type { ConnectorDetails, ConnectorsResult } from '../flows/connectors.js';
import { formatTable } from '../../../views/terminal/table.js';
import { colorize } from '../../../views/terminal/terminal.js';
import { ageText } from '../../../views/groups/times.js';
import { formatAbbreviatedCount } from '../../../views/topics/format.js';
import { STATUS_COLOURS } from '../../../views/verdict.js';
import type { ConnectorSummary } from '../checks/health/summary.js';
import { sum } from '../../../util/collections.js';

const countText = (count: number | null): string => (count === null ? '-' : formatAbbreviatedCount(count));

const statusText = ({ status }: ConnectorSummary): string => colorize('stdout', STATUS_COLOURS[status], status);

const healthLines = ({ name, message, fix }: ConnectorSummary): readonly string[] => [
  `${escapeInvisibleChars(name)}: ${message}`,
  ...(fix === '' ? [] : [`  ${fix}`]),
];

function rowOf(connector: ConnectorSummary): readonly string[] {
  const { name, type, state, tasks, lag, dropped, deadLettered } = connector;
  const counts = tasks.flatMap(({ records }) => records ?? []);
  return [
    escapeInvisibleChars(name),
    type,
    state,
    statusText(connector),
    `${tasks.filter((task) => task.state === 'running').length}/${tasks.length}`,
    countText(counts.length === 0 ? null : sum(counts)),
    countText(lag),
    countText(dropped),
    countText(deadLettered),
    formatList([...new Set(tasks.flatMap(({ worker }) => worker ?? []))], 3) || '-',
  ];
}

export function formatConnectors({ connectors, missing }: ConnectorsResult): string {
  const table = formatTable([
    ['CONNECTOR', 'TYPE', 'STATE', 'HEALTH', 'TASKS', 'RECORDS', 'LAG', 'SKIPPED', 'DEAD-LETTERED', 'WORKERS'],
    ...connectors.map(rowOf),
  ]);
  const notes = [
    ...connectors.filter(({ status }) => status !== 'ok').flatMap(healthLines),
    ...(missing.length === 0 ? [] : [`Not created yet: ${formatList(missing)}. Run "fams-ops provision".`]),
  ];
  return [connectors.length === 0 ? 'There are no connectors.' : table, notes.join('\n')].filter((part) => part !== '').join('\n\n');
}

export function formatConnectorDetails(connector: ConnectorDetails): string {
  const { name, type, state, version, lag, dropped, deadLettered, tasks, offsets, offsetsError, config, message, fix } = connector;
  const rows = tasks.map(({ id, state: taskState, worker, records, idleMs, restarts, lastError }) => [
    String(id),
    taskState,
    worker ?? '-',
    countText(records),
    idleMs === null ? '-' : ageText(idleMs),
    String(restarts),
    lastError ?? '-',
  ]);
  const section = (title: string, lines: readonly string[]): string => [title, ...lines.map((line) => `  ${line}`)].join('\n');
  const offsetLines = offsets?.map(({ partition, offset }) => `${JSON.stringify(partition)}  ${JSON.stringify(offset)}`) ?? [
    offsetsError ?? '',
  ];
  return [
    [
      `Connector ${escapeInvisibleChars(name)}: ${type}, ${state}${lag === null ? '' : `, consumer lag ${lag}`}`,
      `Plugin: ${config['connector.class'] ?? '-'}${version === null ? '' : `, version ${version}`}`,
      ...(dropped + deadLettered === 0 ? [] : [`Records skipped: ${dropped}; dead-lettered: ${deadLettered}`]),
      `${statusText(connector)}: ${message}`,
      ...(fix === '' ? [] : [`  ${fix}`]),
    ].join('\n'),
    ...(rows.length === 0 ? [] : [formatTable([['TASK', 'STATE', 'WORKER', 'RECORDS', 'IDLE', 'RESTARTS', 'LAST ERROR'], ...rows])]),
    section('Offsets', offsetLines.length === 0 ? ['none'] : offsetLines),
    section(
      'Config',
      Object.entries(config)
        .map(([key, value]) => `${key}=${value}`.replaceAll('\n', '\\n'))
        .toSorted(),
    ),
  ].join('\n\n');
}

export const formatConnectorChange = (connector: ConnectorSummary, done: string): string => `${done} ${healthLines(connector).join('\n')}`;
