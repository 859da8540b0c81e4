// Plans a restore: selects the topics, refuses what cannot work, and lists what the user should know first.
import { copiesByTopic, copyAt, matchesTopicPatterns } from '../../backup/copies.js';
import type { Backup } from '../../backup/directory.js';
import { sumOver } from '../../backup/manifest.js';
import { recordsOfSlice } from '../../backup/partition-reader.js';
import { KAFKA_INTERNAL_TOPICS } from '../../cluster/internal-topics.js';
import { retentionOf } from '../../cluster/topic-settings.js';
import { isCompacted } from '../../cluster/topics.js';
import { AppError } from '../../errors/app-error.js';
import { formatList, pluralize } from '../../errors/format.js';
import { validateTopicName } from '../../inventory/schema/fields.js';
import { describeContent } from '../../wire/kafka-4/raw-batch.js';
import { forEachInParallel } from '../backup/transfer.js';
import { finalSettingsOf, planTopicRestore, type TopicChoice, type TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

export interface RestoreRequest {
  readonly topics: readonly string[];
  readonly exclude: readonly string[];
  /** The id of a copy, which also selects its topic. */
  readonly copy: string | null;
  /** Restore what is left if files of the backup are missing. */
  readonly allowDataLoss: boolean;
  readonly as: string | null;
  /** Epoch ms. */
  readonly until: number | null;
  /** Leave retention and compaction off, and skip the group offsets and the hot list. */
  readonly staging: boolean;
  /** Also restore the ACLs and quotas that the inventory does not manage. */
  readonly acls: boolean;
}

export interface RestorePlan {
  readonly topics: readonly TopicRestore[];
  readonly notes: readonly string[];
}

export async function planRestore(backup: Backup, request: RestoreRequest, target: RestoreTarget): Promise<RestorePlan> {
  const notes = backup.manifest.missing.map((reason) => `The last backup was partial. ${reason}`);
  const topics: TopicRestore[] = [];
  for (const choice of chooseTopics(backup, request, notes)) {
    const { name } = choice;
    if (KAFKA_INTERNAL_TOPICS.has(name) || target.resolved.cluster.topics.some((topic) => topic.internal && topic.name === name))
      throw new AppError('DATA_REFUSED', `Cannot restore into ${name}, which the cluster uses itself.`, {
        todo: ['Choose other topics with --topics, or another name with --as.'],
      });
    const topic = await planTopicRestore(choice, backup, target);
    if (!target.hasHeadersAndTimes && !backup.identity.isLegacy) await requireNoHeaders(topic);
    topics.push(topic);
    notes.push(...(await topicNotes(topic, backup, target)));
  }
  return { topics, notes };
}

/** @throws AppError USAGE */
export function chooseTopics(
  { manifest }: Backup,
  { topics: patterns, as, until }: RestoreRequest,
  notes: string[] = [],
): readonly TopicChoice[] {
  const all = copiesByTopic(manifest.copies);
  const unmatched = patterns.find((pattern) => ![...all.keys()].some((name) => matchesTopicPatterns(name, [pattern])));
  if (unmatched !== undefined)
    throw new AppError('USAGE', `No topic in the backup matches ${JSON.stringify(unmatched)}.`, {
      todo: [`It holds: ${formatList([...all.keys()], 10) || 'no topics'}.`],
    });
  const choices = [...all].flatMap(([name, copies]): readonly TopicChoice[] => {
    const copy = copyAt(copies, until ?? Infinity);
    if (copy === undefined || !matchesTopicPatterns(name, patterns)) return [];
    if (copy.closedAt !== null && copy.closedAt <= (until ?? Infinity) && patterns.length === 0 && copy === copies.at(-1)) {
      notes.push(`${name} was deleted before the last backup and is skipped. To restore it, add --topics ${name}.`);
      return [];
    }
    const earlier = copies[copies.indexOf(copy) - 1];
    if (earlier !== undefined && earlier.topicId !== copy.topicId)
      notes.push(
        `The backup also holds ${name} from before it was created again. To restore that, add --until ${new Date(copy.firstBackup - 1).toISOString()}.`,
      );
    return [{ name: as ?? name, copy, until }];
  });
  const fault = as === null ? undefined : validateTopicName(as);
  if (fault !== undefined) throw new AppError('USAGE', `--as ${fault.message}.`, { todo: [fault.hint ?? ''] });
  if (as !== null && choices.length !== 1)
    throw new AppError('USAGE', `--as needs exactly one topic, but ${choices.length} are selected.`, {
      todo: ['Name the topic with --topics.'],
    });
  return choices;
}

async function requireNoHeaders({ name, partitions }: TopicRestore): Promise<void> {
  for (const { reader, base, from, to } of partitions)
    for await (const slice of reader.slices(from - base, to - base))
      if (recordsOfSlice(slice).some((record) => describeContent(record).hasHeaders))
        throw new AppError('DATA_REFUSED', `Cannot restore ${name}: its records have headers, which Kafka 0.8 cannot store.`, {
          todo: ['Restore into a Kafka 4 cluster, or leave the topic out with --topics.'],
        });
}

async function topicNotes(topic: TopicRestore, { identity }: Backup, target: RestoreTarget): Promise<readonly string[]> {
  const { name, copy, state, partitions } = topic;
  const firsts: { readonly time: number; readonly hasKey: boolean }[] = [];
  await forEachInParallel(partitions, async ({ reader }) => {
    const record = await reader.firstRecord();
    if (record !== undefined) firsts.push({ time: record.time, hasKey: describeContent(record).hasKey });
  });
  const { cleanup, compacted = cleanup === 'compact', ms, bytes } = retentionOf(finalSettingsOf(topic, target));
  const expired = target.hasHeadersAndTimes && ms !== null && firsts.some(({ time }) => time >= 0 && time < target.now - ms);
  const hasKeys = firsts.some(({ hasKey }) => hasKey);
  const [lost, heldBack] = [sumOver(copy, 'lost'), sumOver(copy, 'heldBack')];
  const notes = [
    expired &&
      `Once the restore is finished, retention.ms=${ms} will delete the oldest records of ${name}. To keep them, raise it first or use --staging.`,
    bytes !== null &&
      copy.partitions.some((saved) => saved.bytes > bytes) &&
      `Once the restore is finished, retention.bytes=${bytes} will delete the oldest records of ${name}.`,
    compacted &&
      // Kafka 0.8 accepts records without a key in a compacted topic, and its log cleaner is off by default.
      (!isCompacted(copy.config) || (identity.isLegacy && target.hasHeadersAndTimes)) &&
      `Once the restore is finished, compaction will keep only the latest record of each key in ${name}, and none without a key.`,
    lost > 0 && `The backup lacks up to ${pluralize(lost, 'record')} of ${name} that retention deleted between two backups.`,
    heldBack > 0 &&
      `The backup lacks the last ${pluralize(heldBack, 'offset')} of ${name}, because a transaction was open. Back up again if you need them.`,
    !compacted &&
      isCompacted(copy.config) &&
      `${name} was compacted, but is not in this cluster, so retention will delete the latest values of its keys. Set cleanup.policy: compact.`,
    hasKeys &&
      identity.isLegacy &&
      target.hasHeadersAndTimes &&
      `${name} has keys. Today's producers choose a key's partition differently than the Scala producer of Kafka 0.8, so new records may go to another partition than the restored ones.`,
    hasKeys &&
      state !== undefined &&
      state.partitions.length > partitions.length &&
      `${name} has ${state.partitions.length} partitions but had ${partitions.length}, so new records with a key may go to another partition than the restored ones.`,
  ];
  return notes.filter((note) => note !== false);
}
