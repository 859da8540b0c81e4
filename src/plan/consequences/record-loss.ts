// Says which existing records a change of topic settings deletes, and which groups have not read them.
import { errorReasonOf } from '../../errors/app-error.js';
import type { GroupWithOffsets, ReadResult } from '../../model/observed.js';
import type { Consequence } from '../../model/plan/consequence.js';
import { partitionName } from '../../model/plan/replicas.js';
import { CONSOLE_GROUP_PATTERN } from '../../model/queries/consumer-lag.js';
import { isCompacted } from '../../model/queries/topics.js';
import { groupBy, sumOf } from '../../util/collections.js';
import { escapeInvisibleChars, formatCount, formatList } from '../../util/text.js';
import { countDroppedRecords, type LogInspector, type PartitionLoss, type TopicLoss } from './count-dropped.js';
import {
  describeStricterRules,
  describeTightLimits,
  dropRulesOf,
  dropsMore,
  endsUnlimitedRetention,
  type TopicSettings,
} from './drop-rules.js';

export interface SettingsChange {
  readonly topic: string;
  readonly partitions: number;
  readonly before: TopicSettings;
  readonly after: TopicSettings;
  /** Where the new settings come from or hold, if not from the topic's own configs: `a broker default`. */
  readonly origin?: string;
  /** Whether a limit gets stricter because the topic loses its own value, as when an included file is missing. */
  readonly losesOwnLimit?: boolean;
  /** False if a later step of the plan changes the settings again. */
  readonly isFinal?: boolean;
  /** Set if the topic is in another cluster than the run's own. */
  readonly cluster?: string;
}

const headOf = ({ topic, before, after, origin }: SettingsChange): string =>
  `${topic}: ${describeStricterRules(before, after)}${origin === undefined ? '' : ` (${origin})`}`;

const keyOf = ({ topic, cluster = '' }: SettingsChange): string => `topic ${topic} ${cluster}`;

const deletion = (change: SettingsChange, text: string): Consequence => ({ kind: 'deletes-data', key: keyOf(change), text });

export const unmeasuredLoss = (change: SettingsChange, reason: string): Consequence =>
  deletion(change, `${headOf(change)} may delete records. They cannot be counted (${reason}), so this counts as a loss`);

const droppedIn = ({ first, keptFrom, compacted }: PartitionLoss): number => keptFrom - first + compacted;

/** An unmeasured loss ranks above any measured one. */
const sizeOf = (loss: TopicLoss): number => (loss.ok ? sumOf([...loss.value.values()], droppedIn) : Number.MAX_SAFE_INTEGER);

/** Among changes that delete equally much today. A topic has several if its brokers' defaults differ. */
const laterRank = ({ before, after, isFinal, losesOwnLimit = false }: SettingsChange): number =>
  isFinal === false ? 0 : 1 + Number(losesOwnLimit || endsUnlimitedRetention(dropRulesOf(before), dropRulesOf(after)));

/** At most one consequence per topic, the largest loss first. */
export async function recordLosses(all: readonly SettingsChange[], logs: LogInspector): Promise<readonly Consequence[]> {
  const changes = all.filter(({ before, after }) => dropsMore(before, after));
  if (changes.length === 0) return [];
  const counted = await countDroppedRecords(
    changes.map(({ topic, partitions, before, after }) => ({
      partitions: Array.from({ length: partitions }, (_, partition) => ({ topic, partition })),
      before: dropRulesOf(before),
      after: dropRulesOf(after),
      isTiered: before['remote.storage.enable'] === 'true',
    })),
    logs,
  );
  const results = changes.flatMap((change, i) =>
    counted[i] === undefined ? [] : [{ change, loss: counted[i], size: sizeOf(counted[i]) }],
  );
  const ranked = results.toSorted((a, b) => b.size - a.size || laterRank(b.change) - laterRank(a.change));
  const worst = [...groupBy(ranked, ({ change }) => change.topic).values()].map(([largest]) => largest);
  const groups = worst.some(({ loss, size }) => loss.ok && size > 0) ? await readGroups(logs) : null;
  const readers = groups?.ok === true ? readersByTopic(groups.value) : new Map<string, readonly Reader[]>();
  return worst.flatMap(({ change, loss, size }) => {
    if (!loss.ok) return [unmeasuredLoss(change, loss.reason)];
    if (size === 0) return change.isFinal === false ? [] : laterLosses(change, recordsIn(loss.value));
    const unread =
      groups?.ok === false ? [`the groups cannot be read (${groups.reason})`] : unreadBy(readers.get(change.topic), loss.value);
    return [deletion(change, [`${headOf(change)} ${describeLoss(change, loss.value)}`, ...unread].join('; '))];
  });
}

export const readGroups = (logs: LogInspector): Promise<ReadResult<readonly GroupWithOffsets[]>> =>
  logs.groups().then(
    (value) => ({ ok: true, value }),
    (error: unknown) => ({ ok: false, reason: errorReasonOf(error) }),
  );

function describeLoss({ before }: SettingsChange, byPartition: ReadonlyMap<string, PartitionLoss>): string {
  const losses = [...byPartition.values()];
  // The offsets of a compacted log have gaps.
  const bound = isCompacted(before) || losses.some(({ isUpperBound }) => isUpperBound) ? 'up to' : 'about';
  const total = recordsIn(byPartition);
  const byCompaction = losses.some(({ compacted }) => compacted > 0)
    ? ', because compaction keeps only the latest value of each key, and no record without one'
    : '';
  return `deletes ${bound} ${formatCount(sumOf(losses, droppedIn))} of ${formatCount(total)} record${total === 1 ? '' : 's'}${byCompaction}`;
}

const recordsIn = (losses: ReadonlyMap<string, PartitionLoss>): number => sumOf([...losses.values()], ({ first, end }) => end - first);

/** For a change that deletes nothing today. It needs a confirmation only if existing records were to be kept for ever, or nobody has written the new limit. */
function laterLosses(change: SettingsChange, records: number): readonly Consequence[] {
  const { before, after } = change;
  // A standby only follows its primary, where the change is confirmed.
  const wasUnlimited = endsUnlimitedRetention(dropRulesOf(before), dropRulesOf(after));
  const expires = change.cluster === undefined && (wasUnlimited || change.losesOwnLimit === true);
  const head = `${headOf(change)} deletes nothing yet, but`;
  if (expires && records > 0) {
    const count = `${isCompacted(before) ? 'up to ' : ''}${formatCount(records)} existing record${records === 1 ? '' : 's'}`;
    return [deletion(change, `${head} ${count} ${wasUnlimited ? 'that had no time limit will expire' : 'will expire sooner'}`)];
  }
  const effects = describeTightLimits(after, before);
  if (!expires && effects.length === 0) return [];
  return [
    {
      kind: 'weakens-durability',
      key: keyOf(change),
      text: `${head} ${effects.join(' and ') || `new records will expire${wasUnlimited ? '' : ' sooner'}`}`,
    },
  ];
}

interface Reader {
  readonly group: string;
  /** By partition name. */
  readonly committed: ReadonlyMap<string, number>;
}

function readersByTopic(groups: readonly GroupWithOffsets[]): ReadonlyMap<string, readonly Reader[]> {
  const readers = groups
    .filter(({ name }) => !CONSOLE_GROUP_PATTERN.test(name))
    .flatMap(({ name, partitions }) =>
      [...groupBy(partitions, ({ topic }) => topic)].map(([topic, entries]) => ({
        topic,
        group: name,
        committed: new Map(entries.map((entry) => [partitionName(entry), entry.committed ?? 0])),
      })),
    );
  return groupBy(readers, ({ topic }) => topic);
}

/** Counts only what retention deletes: after compaction, a group still gets the latest value of each key. */
function unreadBy(readers: readonly Reader[] | undefined, losses: ReadonlyMap<string, PartitionLoss>): readonly string[] {
  const behind = (readers ?? [])
    .map(({ group, committed }) => ({
      group: escapeInvisibleChars(group),
      unread: sumOf([...losses], ([name, { first, keptFrom }]) => Math.max(0, keptFrom - Math.max(first, committed.get(name) ?? 0))),
    }))
    .filter(({ unread }) => unread > 0)
    .toSorted((a, b) => b.unread - a.unread);
  const [first, ...others] = behind;
  if (first === undefined) return [];
  const more = others.map(({ group, unread }) => `${group} (${formatCount(unread)})`);
  return [
    `the group ${first.group} has not read ${formatCount(first.unread)}`,
    ...(more.length === 0 ? [] : [`also behind: ${formatList(more, 3)}`]),
  ];
}
