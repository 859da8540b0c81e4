// Output of `restore`: the plan, and the result with the count and checksum of each partition.
import { quotaEntityName } from '../../../model/queries/quotas.js';
import { formatList, pluralize, escapeInvisibleChars } from '../../../util/text.js';
import type { RestoreResult } from '../flows/restore.js';
import { formatAcl } from '../../../model/queries/acls.js';
import { formatDecimalBytes } from '../../../util/units.js';
import { formatTable } from '../../../views/terminal/table.js';
import { formatIsoTime } from './backup.js';
import { sumOf } from '../../../util/collections.js';

const MAX_LISTED = 20;

export function restorePlanLines(result: RestoreResult): readonly string[] {
  const { source, until, topics, staging, notes } = result;
  const lines = topics.flatMap(({ name, source: original, copy, lastBackup, timeRange, created, groups, ...counts }) => {
    const offsets = staging || groups.length === 0 ? '' : `, and the offsets of ${formatList(groups.map(escapeInvisibleChars), 3)}`;
    const range = timeRange === null ? '' : ` from ${formatIsoTime(timeRange.from)} to ${formatIsoTime(timeRange.to)}`;
    return [
      `  ${name}${name === original ? '' : ` (from ${original})`}: ${created ? 'create the topic, ' : ''}write ${amount(counts.newRecords, counts.newBytes)}${offsets}`,
      `    copy ${copy}, last backed up at ${formatIsoTime(lastBackup)}: ${amount(counts.records, counts.bytes)}${range}`,
    ];
  });
  return [
    `Restore from the backup of ${source}${until === null ? '' : ` until ${formatIsoTime(until)}`}:`,
    ...lines,
    ...applicationLines(result),
    ...accessLines(result),
    ...notes,
  ];
}

function applicationLines({ applications, applied }: RestoreResult): readonly string[] {
  const lines = applications.flatMap(({ name, checkpoint, savedAt, warnings }) => {
    const outcomes = {
      restored: `gets its checkpoint of ${savedAt === null ? '' : formatIsoTime(savedAt)}`,
      translated: 'keeps its checkpoint, with translated offsets',
      unchanged: 'gets no checkpoint from this restore',
      failed: 'could not get its checkpoint',
    };
    return [`Application ${name} ${outcomes[checkpoint]}.`, ...warnings.map((warning) => `  ${warning}`)];
  });
  const waiting = applications.filter(({ checkpoint }) => applied && ['restored', 'translated'].includes(checkpoint));
  return waiting.length === 0 ? lines : [...lines, `Run "fams-ops launch" to continue ${formatList(waiting.map(({ name }) => name))}.`];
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
  const { topics, groups, connectors, staging, notes } = result;
  if (topics.length === 0) return ['No topic was restored.', ...applicationLines(result), ...accessLines(result), ...notes];
  const rows = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partition, records, checksum }) => [`${name}/${partition}`, String(records), checksum]),
  );
  const namesOf = (wanted: string, hasOffsets: boolean): string =>
    formatList(
      groups
        .filter(({ outcome, offsets }) => outcome === wanted && offsets.length > 0 === hasOffsets)
        .map(({ name }) => escapeInvisibleChars(name)),
      MAX_LISTED,
    );
  const [restored, settled, running] = [namesOf('restored', true), namesOf('restored', false), namesOf('running', false)];
  return [
    formatTable([['PARTITION', 'RECORDS', 'CRC-32'], ...rows]),
    '',
    `Wrote ${pluralize(
      sumOf(topics, ({ newRecords }) => newRecords),
      'record',
    )}. Every partition was read back and matches the backup.`,
    ...(restored === '' ? [] : [`Restored the offsets of ${restored}.`]),
    ...(connectors.length === 0
      ? []
      : [`Restored the offsets of ${formatList(connectors)}. Set each state to running, and run "fams-ops provision".`]),
    ...(settled === '' ? [] : [`These groups already had their offsets: ${settled}.`]),
    ...(running === ''
      ? []
      : [
          `Did not restore the offsets of running groups: ${running}. Stop their consumers and run the same command again. A group without members counts as running for up to 5 minutes after its last commit.`,
        ]),
    ...applicationLines(result),
    ...accessLines(result),
    ...notes,
    ...(staging ? ['Retention and compaction stay off. Finish with the same command without --staging.'] : []),
  ];
}
