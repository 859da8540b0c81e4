// Output of `backup`.
import { pluralize } from '../errors/format.js';
import { lostRecordLines, type BackupResult } from '../flows/backup/summary.js';
import { formatLocalTime } from '../flows/positions.js';
import { formatDecimalBytes } from '../plan/replicas/stages.js';
import { formatTable } from '../terminal/table.js';

export const backupProblemLines = (result: BackupResult): readonly string[] => [
  ...result.missing.map((reason) => `The backup is partial. ${reason}`),
  ...lostRecordLines(result),
];

export function formatBackupResult(result: BackupResult): string {
  const { topics, checkedFiles, prunedBytes, directory, source, at } = result;
  const rows = topics.map(({ name, current, lastBackup, partitions, records, newRecords, bytes, groups }) => [
    current ? name : `${name} (until ${formatLocalTime(Date.parse(lastBackup))})`,
    ...[partitions, records, ...(checkedFiles === null ? [newRecords] : [])].map(String),
    formatDecimalBytes(bytes),
    String(groups.length),
  ]);
  const head = ['TOPIC', 'PARTITIONS', 'RECORDS', ...(checkedFiles === null ? ['NEW'] : []), 'SIZE', 'GROUPS'];
  const total = (key: 'newRecords' | 'newBytes'): number => topics.reduce((sum, topic) => sum + topic[key], 0);
  const closing =
    checkedFiles === null
      ? `Added ${pluralize(total('newRecords'), 'record')} (${formatDecimalBytes(total('newBytes'))}) to ${directory}${prunedBytes === 0 ? '' : ` and pruned ${formatDecimalBytes(prunedBytes)}`}.`
      : `Verified ${pluralize(checkedFiles, 'file')}. The last backup of ${source} was at ${formatLocalTime(Date.parse(at))}.`;
  return [...(rows.length === 0 ? [] : [formatTable([head, ...rows]), '']), ...result.notes, closing, ...backupProblemLines(result)].join(
    '\n',
  );
}
