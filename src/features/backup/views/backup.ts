// Output of `backup`.
import { pluralize } from '../../../util/text.js';
import { lostRecordLines, type BackupResult } from '../flows/backup/summary.js';
import { formatDecimalBytes } from '../../../util/units.js';
import { formatTable } from '../../../views/terminal/table.js';
import { formatLocalTime } from '../../../util/local-time.js';
import { sumOf } from '../../../util/collections.js';

export const backupProblemLines = (result: BackupResult): readonly string[] => [
  ...result.missing.map((reason) => `The backup is partial. ${reason}`),
  ...lostRecordLines(result),
];

export const formatIsoTime = (iso: string): string => formatLocalTime(Math.min(Date.parse(iso), LAST_PRINTABLE_TIME));

/** A producer can set any timestamp. */
const LAST_PRINTABLE_TIME = Date.UTC(9999, 11, 30);

/** The closing line has the time zone. */
const withoutZone = (iso: string | undefined): string => (iso === undefined ? '-' : formatIsoTime(iso).slice(0, -' +00:00'.length));

const onCluster = (name: string, cluster: string | undefined): string => (cluster === undefined ? name : `${name} on ${cluster}`);

function applicationLines({ applications, checkedFiles }: BackupResult): readonly string[] {
  const unlessCheck = (cell: string): readonly string[] => (checkedFiles === null ? [cell] : []);
  const rows = applications.map(({ name, cluster, checkpoints, savedAt, bytes, newBytes }) => [
    onCluster(name, cluster),
    String(checkpoints),
    withoutZone(savedAt),
    ...unlessCheck(formatDecimalBytes(newBytes)),
    formatDecimalBytes(bytes),
  ]);
  return rows.length === 0 ? [] : [formatTable([['APPLICATION', 'CHECKPOINTS', 'NEWEST', ...unlessCheck('NEW'), 'SIZE'], ...rows]), ''];
}

export function formatBackupResult(result: BackupResult): string {
  const { topics, checkedFiles, prunedBytes, directory, source, at } = result;
  const isCheck = checkedFiles !== null;
  const rows = topics.map(({ name, cluster, copy, state, lastBackup, timeRange, partitions, records, newRecords, bytes, groups }) => [
    onCluster(name, cluster) + (state === 'latest' ? '' : ` (${state})`),
    ...[partitions, records, ...(isCheck ? [] : [newRecords])].map(String),
    formatDecimalBytes(bytes),
    String(groups.length),
    ...(isCheck ? [copy, ...[timeRange?.from, timeRange?.to, lastBackup].map(withoutZone)] : []),
  ]);
  const head = [
    'TOPIC',
    'PARTITIONS',
    'RECORDS',
    ...(isCheck ? [] : ['NEW']),
    'SIZE',
    'GROUPS',
    ...(isCheck ? ['COPY', 'FIRST RECORD', 'LAST RECORD', 'LAST BACKUP'] : []),
  ];
  const total = (key: 'newRecords' | 'newBytes'): number => sumOf(topics, (topic) => topic[key]);
  const closing =
    checkedFiles === null
      ? `Added ${pluralize(total('newRecords'), 'record')} (${formatDecimalBytes(total('newBytes'))}) to ${directory}${prunedBytes === 0 ? '' : ` and pruned ${formatDecimalBytes(prunedBytes)}`}.`
      : `Verified ${pluralize(checkedFiles, 'file')}. The last backup run of ${source} was at ${formatIsoTime(at)}.`;
  return [
    ...(rows.length === 0 ? [] : [formatTable([head, ...rows]), '']),
    ...applicationLines(result),
    ...result.notes,
    closing,
    ...backupProblemLines(result),
  ].join('\n');
}
