// The notes on a topic in the restore plan: missing records, and configs that will differ from the source.
import { compactionOf, effectiveConfigOf } from '../../model/copies.js';
import { sumOver, type TopicCopy } from '../../model/manifest.js';
import { startOffsetOf } from '../../model/restore-record.js';
import { isRestoreUnfinished, isStaging } from '../../../../model/queries/topics.js';
import { retentionOf } from '../../../../model/queries/topic-settings.js';
import type { Topic } from '../../../../model/cluster.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { readableSetting } from '../../../../plan/consequences/drop-rules.js';
import { pluralize } from '../../../../util/text.js';
import { decodeContent, type RawRecord } from '../../../../wire/kafka-4/raw-batch.js';
import { gapNotes } from '../backup/gaps.js';
import { finalSettingsOf, layoutOf } from './final-config.js';
import type { TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';
import { formatLocalTime } from '../../../../util/local-time.js';
import { sumOf } from '../../../../util/collections.js';

type Notes = readonly (string | false)[];
const present = (notes: Notes): readonly string[] => notes.filter((note) => note !== false);

/** Why the copy may lack records that Kafka had at its last backup. */
export const copyProblems = ({ topic, directory, failures, isUnfinished }: TopicCopy): readonly string[] =>
  failures.length === 0 && isUnfinished === true ? [`No backup has completed copy ${directory} of ${topic}.`] : failures;

/** No later round of a migration adds the acknowledged records that follow an open transaction. */
export const lastRoundProblems = ({ copy, state }: TopicRestore): readonly string[] =>
  state !== undefined && isStaging(state) && !isRestoreUnfinished(state) && sumOver(copy, 'heldBack') > 0
    ? [`A transaction was open in ${copy.topic}. Once it has ended, run "fams-ops backup" and this command again.`]
    : [];

export function missingRecordNotes({ name, copy, partitions }: TopicRestore): readonly string[] {
  const [pruned, lost, heldBack] = [sumOver(copy, 'pruned'), sumOver(copy, 'lost'), sumOver(copy, 'heldBack')];
  const deleted = sumOf(partitions, ({ first, to, verified }) => Math.max(0, Math.min(first, to) - startOffsetOf(verified)));
  const added = sumOf(partitions, ({ from, to }) => Math.max(0, from - to));
  return present([
    pruned > 0 && `The backup lacks the first ${pluralize(pruned, 'record')} of ${copy.topic}, which --keep has pruned.`,
    lost > 0 &&
      `The backup lacks up to ${pluralize(lost, 'record')} of ${copy.topic} that retention or a purge deleted between two backups.`,
    ...gapNotes(copy),
    heldBack > 0 &&
      `The backup lacks the last ${pluralize(heldBack, 'offset')} of ${copy.topic}, because a transaction was open. Back up again if you need them.`,
    deleted > 0 &&
      `Kafka has deleted ${pluralize(deleted, 'record')} that an earlier run restored into ${name}. They are written again only if you delete the topic first.`,
    added > 0 && `${name} is already restored, and other producers have added ${pluralize(added, 'record')} since. They stay.`,
  ]);
}

/** Kafka does not record why a log start offset has advanced, so a purge cannot be told from retention. */
export async function purgedRecordNotes(
  { name, copy, partitions }: TopicRestore,
  copies: readonly TopicCopy[],
  { ids, admin }: RestoreTarget,
): Promise<readonly string[]> {
  const { topic, topicId } = copy;
  const isOnTarget = topicId !== null && ids.topics.get(topic) === topicId;
  const sources = partitions.map(({ partition }) => ({ topic, partition }));
  const starts = isOnTarget && name !== topic ? await admin.listOffsets(sources, 'first') : undefined;
  const ofTopic = copies.filter((one) => one.directory === copy.directory || (topicId !== null && one.topicId === topicId));
  let count = 0;
  for (const { partition, reader, base, first, from, to } of partitions) {
    const read = starts?.get(partitionName({ topic, partition }));
    const current = read?.ok === true ? read.value : isOnTarget && name === topic ? first : 0;
    const start = Math.max(current, ...ofTopic.map((one) => one.partitions[partition]?.logStarts?.at(-1)?.offset ?? 0));
    if (start > 0 && from < to) count += Math.max(0, Math.min(to, base + ((await reader.indexesOf([start])).get(start) ?? 0)) - from);
  }
  return present([
    count > 0 &&
      `This brings back ${pluralize(count, 'record')} of ${topic} that a purge or retention had deleted. If they must stay erased, run "fams-ops topics purge ${name} --before TIME" afterwards.`,
  ]);
}

/** @param other the copy that was the second choice for `until` */
export async function untilNotes(
  { copy, partitions }: TopicRestore,
  until: number,
  other: TopicCopy | undefined,
): Promise<readonly string[]> {
  const omitted = sumOf(partitions, ({ reader, base, to }) => reader.records - (to - base));
  let older = 0;
  let mayBeCompacted = false;
  for (const { reader, base, to } of partitions) {
    older += await reader.countNotAfter(until, to - base);
    // Only a file that was written later can lack a value that was current at the time.
    let start = 0;
    for (const { from, next, records, writtenAt } of reader.segments) {
      mayBeCompacted ||= start <= to - base && writtenAt > until && records < next - from;
      start += records;
    }
  }
  const isCompacted = compactionOf(copy) !== false;
  const alternative =
    other === undefined ? '' : ` Compare with --copy ${other.directory}, which was last backed up at ${formatLocalTime(other.lastBackup)}.`;
  return present([
    omitted === 0 &&
      other === undefined &&
      until > copy.lastBackup &&
      `The last backup of ${copy.topic} was before that time, so --until leaves nothing out.`,
    omitted > 0 && `--until leaves out ${pluralize(omitted, 'record')} of ${copy.topic}.`,
    older > 0 &&
      `At least ${older} of them are not newer than that time, but follow a record that is. To get them, choose a later time or leave out --until.`,
    isCompacted && mayBeCompacted && `Compaction may have removed values of ${copy.topic} that were current at that time.${alternative}`,
    until > copy.lastBackup &&
      other !== undefined &&
      other.lastBackup > copy.lastBackup &&
      `This copy of ${copy.topic} ends at ${formatLocalTime(copy.lastBackup)}. Copy ${other.directory} has later records${isCompacted ? ', but compaction may have removed values from it that were current at that time' : ''}.`,
  ]);
}

const isSameValue = (a: string, b: string): boolean => a === b || (a.trim() !== '' && b.trim() !== '' && Number(a) === Number(b));

function differences(topic: TopicRestore, target: RestoreTarget): readonly string[] {
  const { copy } = topic;
  const { config, inherited } = finalSettingsOf(topic, target);
  const [source, final] = [isStaging(copy) ? {} : effectiveConfigOf(copy), { ...inherited, ...config }];
  const { partitions, replicationFactor } = layoutOf(topic, target);
  const values: readonly (readonly [string, string, string | undefined])[] = [
    ['partitions', String(copy.partitions.length), String(partitions)],
    ['replication factor', String(copy.replicationFactor), String(replicationFactor)],
    ...Object.entries(source)
      .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
      .map(([key, value]) => [key, value, final[key]] as const),
  ];
  return values.flatMap(([key, was, will]) => {
    // A default of the source that this Kafka release does not know is of no interest.
    if (will === undefined) return Object.hasOwn(copy.config, key) ? [`${key} is not set (was ${was})`] : [];
    return isSameValue(was, will) ? [] : [`${key} ${will} (was ${was})`];
  });
}

/** @param raised the limits that keep the restored records */
export function retentionNotes(topic: TopicRestore, raised: Topic['config'], target: RestoreTarget): readonly string[] {
  const { config, inherited } = finalSettingsOf(topic, target);
  const changes = Object.keys(raised).map(
    (key) => `${key} ${readableSetting(raised, key)} instead of ${readableSetting({ ...inherited, ...config }, key)}`,
  );
  const declared = target.resolved.cluster.topics.some(({ name }) => name === topic.name);
  return present([
    changes.length > 0 &&
      `To keep its restored records, ${topic.name} gets ${changes.join(' and ')}. Once they may be deleted, ${declared ? '' : 'declare the topic and '}run "fams-ops provision".`,
  ]);
}

/** @param firsts the first record of each partition */
export function settingNotes(
  topic: TopicRestore,
  firsts: readonly RawRecord[],
  isLegacy: boolean,
  target: RestoreTarget,
): readonly string[] {
  const { name, copy, state } = topic;
  const { cleanup, compacted = cleanup === 'compact', ms } = retentionOf(finalSettingsOf(topic, target));
  const hasKeys = firsts.some(({ content }) => decodeContent(content).key !== null);
  const [wasCompacted, changed, { partitions }] = [compactionOf(copy) === true, differences(topic, target), layoutOf(topic, target)];
  const declared = target.resolved.cluster.topics.find((one) => one.name === name)?.partitions;
  const [before = partitions, after] = [state?.partitions.length ?? declared, Math.max(partitions, declared ?? 0)];
  return present([
    changed.length > 0 && `${name} will differ from its source: ${changed.join(', ')}.`,
    Object.keys(copy.inherited ?? {}).length === 0 &&
      `The backup does not record the broker defaults of ${copy.topic}, so other settings may differ too. It will have retention.ms=${ms ?? -1}.`,
    before < partitions && `${name} gets ${partitions} partitions instead of ${before}, as it had in the backup.`,
    hasKeys &&
      after > copy.partitions.length &&
      `${name} will have ${after} partitions but had ${copy.partitions.length}, so new records with a key may go to another partition than the restored ones.`,
    compacted &&
      // Kafka 0.8 accepts records without a key in a compacted topic, and its log cleaner is off by default.
      (!wasCompacted || (isLegacy && target.hasHeadersAndTimes)) &&
      `Once the restore is finished, compaction will keep only the latest record of each key in ${name}, and none without a key.`,
    !compacted &&
      wasCompacted &&
      `${name} was compacted, but is not in this cluster, so retention will delete the latest values of its keys. Set cleanup.policy: compact.`,
    hasKeys &&
      isLegacy &&
      target.hasHeadersAndTimes &&
      `${name} has keys. Today's producers choose a key's partition differently than the Scala producer of Kafka 0.8, so new records may go to another partition than the restored ones.`,
  ]);
}
