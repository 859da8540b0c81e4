// Output of `groups`: a table of consumer groups, followed by notes. Columns without useful values are omitted.
import { formatOpenTransactions } from '../model/queries/transactions.js';
import { escapeInvisibleChars, pluralize, formatList } from '../util/text.js';
import type { GroupsResult } from '../flows/groups.js';
import type { GroupSummary } from '../flows/groups/summary.js';
import { formatTableWithLongNames } from './terminal/table.js';
import { colorize } from './terminal/terminal.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';
import { ageText, localTimeText } from './groups/times.js';
import { formatAbbreviatedCount } from './topics/format.js';
import { STATUS_COLOURS, stdoutWidth } from './verdict.js';

const MAX_TOPICS = 3;
const MAX_REASONS = 4;
const HEAD = ['GROUP', 'TYPE', 'MEMBERS', 'TOPICS', 'LAG', 'TIME LAG', 'OFFSET STORAGE', 'STATE'];

export function formatConsumerGroups(result: GroupsResult, columns = stdoutWidth()): string {
  const { topic, groups, console, calculators, missing, notedSince, transactions } = result;
  const isShown: Readonly<Record<string, boolean>> = {
    TYPE: groups.some(({ type }) => type !== null),
    'TIME LAG': groups.some(({ behindMs }) => behindMs !== null && behindMs > 0),
    'OFFSET STORAGE': new Set(groups.flatMap(({ storage }) => storage ?? [])).size > 1,
  };
  const shownCells = (row: readonly string[]): readonly string[] => row.filter((_, i) => isShown[HEAD[i] ?? ''] ?? true);
  const groupRows = groups.map((group) => [
    escapeInvisibleChars(group.name),
    group.type ?? '-',
    group.members === null ? '-' : String(group.members),
    formatList([...group.topics, ...group.goneTopics.map((name) => `${name} (deleted)`)], MAX_TOPICS) || '-',
    lagText(group),
    group.behindMs === null ? '-' : ageText(group.behindMs),
    group.storage ?? '-',
    listedState(group),
  ]);
  const calculatorRows = calculators.map((job) => {
    const lag = job.lag === null ? '-' : formatAbbreviatedCount(job.lag);
    return [`calculator on ${job.host}`, '-', '1', job.topic, lag, '-', 'snapshots', 'see "fams-ops hot"'];
  });
  const rows = [...groupRows, ...calculatorRows];
  const scope = topic === null ? '' : ` for ${topic}`;
  const empty = missing.length > 0 ? 'Could not read any consumer groups.' : `No consumer group has committed offsets${scope}.`;
  const list = rows.length === 0 ? empty : formatTableWithLongNames([HEAD, ...rows].map(shownCells), columns);
  const notes = [...notesOf(groups, console, missing), ...formatOpenTransactions(transactions), ...timeLagNote(groups, notedSince)];
  return [list, ...[...notes, UNLISTED_NOTE].map((note) => wrapWithHangingIndent('', note, columns))].join('\n');
}

function notesOf(groups: readonly GroupSummary[], console: GroupsResult['console'], missing: readonly string[]): readonly string[] {
  const { reading, ended } = console;
  const consoles = [...(reading > 0 ? [`${reading} active`] : []), ...(ended > 0 ? [`${ended} inactive`] : [])];
  const reasons = [...new Set(groups.flatMap(({ unreadReasons }) => unreadReasons))];
  return [
    ...reasons.slice(0, MAX_REASONS).map((reason) => `Could not read some partitions: ${reason}`),
    ...(reasons.length > MAX_REASONS ? [`Run "fams-ops groups --json" to see ${reasons.length - MAX_REASONS} more errors.`] : []),
    ...groups.flatMap(stallNotes),
    ...groups.flatMap(consumerLagNotes),
    ...(consoles.length === 0 ? [] : [`Console consumer groups (not listed): ${consoles.join(', ')}.`]),
    ...missing,
  ];
}

export const stallNotes = ({ name, message, stall }: GroupSummary): readonly string[] =>
  stall === undefined ? [] : [`${escapeInvisibleChars(name)}: ${message}.${stall.cause === 'rebalancing' ? ` ${stall.fix}` : ''}`];

/** Returns notes on why a group's lag differs from the number of records it will read: uncommitted partitions, transaction markers. */
export function consumerLagNotes({ name, type, withoutOffset, recordsWithoutOffset, markerLag }: GroupSummary): readonly string[] {
  const setting = type === 'share' ? 'share.auto.offset.reset' : 'auto.offset.reset';
  const group = escapeInvisibleChars(name);
  const records = pluralize(recordsWithoutOffset, 'record');
  const held = recordsWithoutOffset === 0 ? '' : ` They hold ${records}; ${setting} decides whether the group reads them.`;
  const offsetNote = `${group} has no committed offset for ${withoutOffset} of its partitions, so the lag excludes them.${held}`;
  const markerNote = `${group}: ${markerLag} of its lag is transaction markers and aborted records, not unread records.`;
  return [...(withoutOffset === 0 ? [] : [offsetNote]), ...(markerLag === 0 ? [] : [markerNote])];
}

const UNLISTED_NOTE = "Applications that do not commit offsets, such as Spark's direct stream, are not listed.";

/** Returns a note that explains why time lag is missing, if any group has lag in records but no time lag. */
function timeLagNote(groups: readonly GroupSummary[], sampledSince: string | null): readonly string[] {
  if (!groups.some(({ lag, behindMs }) => lag !== null && lag > 0 && behindMs === null)) return [];
  if (sampledSince === null) return ['Time lag is not available: no host has collected offset samples yet.'];
  return [`Time lag is only available for records written since ${localTimeText(sampledSince)}.`];
}

/** Adds "at least" if the total excludes some partitions. */
export const lagText = ({ lag, partitionsUnread, recordsWithoutOffset }: GroupSummary): string =>
  lag === null ? '-' : `${partitionsUnread + recordsWithoutOffset > 0 ? 'at least ' : ''}${formatAbbreviatedCount(lag)}`;

function listedState(group: GroupSummary): string {
  const unread = formatUnreadablePartitions(group);
  return unread === null ? groupStateText(group) : colorize('stdout', STATUS_COLOURS[group.status], unread);
}

/** Returns "N partitions could not be read" if that is why the group's state is unknown; otherwise null. */
export const formatUnreadablePartitions = ({ state, partitionsUnread }: GroupSummary): string | null =>
  state === 'unknown' && partitionsUnread > 0 ? `${pluralize(partitionsUnread, 'partition')} could not be read` : null;

export function groupStateText({ status, state, message, since, stall }: GroupSummary): string {
  const stalled = stall?.cause === 'rebalancing' ? 'rebalancing loop' : stall?.cause === 'transaction' ? 'blocked' : 'stalled';
  const labels = {
    'keeps-up': 'keeping up',
    'not-running': 'not running',
    slow: 'falling behind',
    stalled: since === null ? stalled : `${stalled} since ${localTimeText(since)}`,
    stopped: since === null ? 'stopped' : `stopped; last commit ${localTimeText(since)}`,
  };
  const text = Object.hasOwn(labels, state) ? labels[state as keyof typeof labels] : message;
  return status === 'ok' ? text : colorize('stdout', STATUS_COLOURS[status], text);
}
