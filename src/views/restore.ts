// Output of `restore`: the plan, and the result with the count and checksum of each partition.
import { quotaEntityName } from '../cluster/quotas.js';
import { formatList, pluralize } from '../errors/format.js';
import { escapeInvisibleChars } from '../errors/visible-name.js';
import type { RestoreResult } from '../flows/restore.js';
import { formatAcl } from '../flows/restore/access.js';
import { formatDecimalBytes } from '../plan/replicas/stages.js';
import { formatTable } from '../terminal/table.js';
import { formatIsoTime } from './backup.js';

const MAX_LISTED = 20;

export function restorePlanLines(result: RestoreResult): readonly string[] {
  const { source, topics, staging, notes } = result;
  const lines = topics.flatMap(({ name, source: original, copy, lastBackup, timeRange, created, groups, ...counts }) => {
    const offsets = staging || groups.length === 0 ? '' : `, and the offsets of ${formatList(groups.map(escapeInvisibleChars), 3)}`;
    const range = timeRange === null ? '' : ` from ${formatIsoTime(timeRange.from)} to ${formatIsoTime(timeRange.to)}`;
    return [
      `  ${name}${name === original ? '' : ` (from ${original})`}: ${created ? 'create the topic, ' : ''}write ${amount(counts.newRecords, counts.newBytes)}${offsets}`,
      `    copy ${copy}, last backed up at ${formatIsoTime(lastBackup)}: ${amount(counts.records, counts.bytes)}${range}`,
    ];
  });
  return [`Restore from the backup of ${source}:`, ...lines, ...accessLines(result), ...notes];
}

const amount = (records: number, bytes: number): string => `${pluralize(records, 'record')} (${formatDecimalBytes(bytes)})`;

function accessLines({ access: { acls, quotas, restored }, applied }: RestoreResult): readonly string[] {
  const entries = [...acls.map(formatAcl), ...quotas.map((quota) => `Quota of ${quotaEntityName(quota)}: ${JSON.stringify(quota.values)}`)];
  if (entries.length === 0) return [];
  const more = entries.length > MAX_LISTED ? [`and ${entries.length - MAX_LISTED} more; --json lists them all`] : [];
  const outcome = restored ? `${applied ? 'were' : 'will be'} restored` : 'are restored only with --acls';
  return [
    `These ACLs and quotas are not in the inventory and ${outcome}:`,
    ...[...entries.slice(0, MAX_LISTED), ...more].map((entry) => `  ${escapeInvisibleChars(entry)}`),
  ];
}

export function restoreResultLines(result: RestoreResult): readonly string[] {
  const { topics, groups, staging, notes } = result;
  const rows = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partition, records, checksum }) => [`${name}/${partition}`, String(records), checksum]),
  );
  const namesOf = (wanted: string): string =>
    formatList(
      groups.filter(({ outcome }) => outcome === wanted).map(({ name }) => escapeInvisibleChars(name)),
      MAX_LISTED,
    );
  const [restored, running] = [namesOf('restored'), namesOf('running')];
  return [
    formatTable([['PARTITION', 'RECORDS', 'CRC-32'], ...rows]),
    '',
    `Wrote ${pluralize(
      topics.reduce((sum, { newRecords }) => sum + newRecords, 0),
      'record',
    )}. Every partition was read back and matches the backup.`,
    ...(restored === '' ? [] : [`Restored the offsets of ${restored}.`]),
    ...(running === ''
      ? []
      : [`Did not restore the offsets of running groups: ${running}. Stop their consumers and run the same command again.`]),
    ...accessLines(result),
    ...notes,
    ...(staging ? ['Retention and compaction stay off. Finish with the same command without --staging.'] : []),
  ];
}
