// Output of `restore`: the plan, and the result with the count and checksum of each partition.
import { quotaEntityName } from '../cluster/quotas.js';
import { formatList, pluralize } from '../errors/format.js';
import { escapeInvisibleChars } from '../errors/visible-name.js';
import { formatLocalTime } from '../flows/positions.js';
import type { RestoreResult } from '../flows/restore.js';
import { formatAcl } from '../flows/restore/access.js';
import { formatTable } from '../terminal/table.js';

const MAX_LISTED = 20;

export function restorePlanLines(result: RestoreResult): readonly string[] {
  const { source, at, topics, staging, notes } = result;
  const lines = topics.map(({ name, source: original, created, newRecords, groups }) => {
    const offsets = staging || groups.length === 0 ? '' : `, and the offsets of ${formatList(groups.map(escapeInvisibleChars), 3)}`;
    return `  ${name}${name === original ? '' : ` (from ${original})`}: ${created ? 'create the topic, ' : ''}write ${pluralize(newRecords, 'record')}${offsets}`;
  });
  return [`Restore from the backup of ${source} at ${formatLocalTime(Date.parse(at))}:`, ...lines, ...accessLines(result), ...notes];
}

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
