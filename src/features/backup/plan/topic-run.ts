// The state of one topic during a run of the backup, and the decisions that change it. A run takes another pass over the topic if the
// first one shows that its last copy cannot be continued.
import type { TopicCopy, PartitionCopy } from '../model/manifest.js';
import { newCopy, compactionOf, hasEverHadRecords } from '../model/copies.js';
import { formatList } from '../../../util/text.js';
import { compactionSince, reasonForNewCopy, mayHaveMissedTombstones, TOMBSTONES_EXPIRED, isSameTopic, type RunTime } from './new-copy.js';
import type { SourceTopic } from '../model/source-topic.js';
import { startOffsetOf, restoreIdOf } from '../model/restore-record.js';
import { sum } from '../../../util/collections.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';

/** The outcome of one pass over one partition. */
export interface PartitionPass extends PartitionId {
  /** The id of the copy that the pass wrote to. */
  readonly copy: string;
  readonly before: PartitionCopy;
  readonly after: PartitionCopy;
  /** Whether the log differs from the saved records. */
  readonly isTruncated: boolean;
  /** The offset up to which Kafka has deleted records that were not saved. */
  readonly lostUpTo: number;
  /** When a killed run wrote the oldest file that the pass has adopted; Infinity if there is none. */
  readonly adoptedAt: number;
}

export interface TopicRun {
  readonly topic: SourceTopic;
  /** The topic's copies in the previous manifest. */
  readonly before: readonly TopicCopy[];
  readonly closed: readonly TopicCopy[];
  /** The copy that the run writes to. */
  readonly copy: TopicCopy;
  readonly passes: readonly PartitionPass[];
  /** The offsets that Kafka has deleted between the end of a closed copy and the start of its successor. */
  readonly lostAfter?: { readonly copy: string; readonly offsets: number };
  /** Why partitions could not be read to their end. */
  readonly failures: readonly string[];
  readonly notes: readonly string[];
}

/** Continues the topic's last copy, or begins a new one. @returns `staleCopy` if files that a killed run may have left must be removed */
export function planTopicRun(
  topic: SourceTopic,
  before: readonly TopicCopy[],
  time: RunTime,
): { readonly run: TopicRun; readonly staleCopy?: TopicCopy } {
  const stored = before.at(-1);
  // A copy from a rebuilt manifest has no configs.
  const lacksConfigs = stored !== undefined && compactionOf(stored) === null && isSameTopic(stored, topic);
  const last =
    stored === undefined ? newCopy(topic.topic, topic.topicId, undefined, time.now) : { ...stored, ...(lacksConfigs && topic.configs) };
  const continued: TopicRun = { topic, before, closed: before.slice(0, -1), copy: last, passes: [], failures: [], notes: [] };
  const reason = stored === undefined ? null : reasonForNewCopy(last, topic, time);
  if (reason === null) return { run: withRestoreId(continued) };
  const run = withNewCopy(continued, reason, time.now);
  if (!isSameTopic(last, topic)) return { run: withRestoreId(run) };
  const newRestore = run.copy.restore === undefined ? topic.restore : undefined;
  const starts = newRestore?.partitions.map(startOffsetOf) ?? topic.partitions.map(({ first }) => first ?? 0);
  const offsets = sum(starts.map((start, i) => Math.max(0, start - (last.partitions[i]?.position ?? 0))));
  // A killed run may have begun a copy with the same id before the topic was emptied for the restore.
  return { run: withRestoreId({ ...run, lostAfter: { copy: last.directory, offsets } }), ...(newRestore && { staleCopy: run.copy }) };
}

/** For --forget: begins a copy that takes no record from an earlier one, nor from the files of a killed run. */
export function planFreshTopicRun(topic: SourceTopic, before: readonly TopicCopy[], { now }: RunTime): ReturnType<typeof planTopicRun> {
  const last = before.at(-1);
  const first: TopicRun = {
    topic,
    before: [],
    closed: [],
    copy: newCopy(topic.topic, topic.topicId, undefined, now),
    passes: [],
    failures: [],
    notes: [],
  };
  const run = withRestoreId(last === undefined ? first : { ...first, copy: withNewCopy({ ...first, copy: last }, '', now).copy });
  return { run, staleCopy: run.copy };
}

const withRestoreId = (run: TopicRun): TopicRun =>
  run.topic.restore === undefined ? run : { ...run, copy: { ...run.copy, restore: { id: restoreIdOf(run.topic.restore), source: null } } };

/** Closes the run's copy and begins the next one. */
export function withNewCopy(run: TopicRun, reason: string, now: number, partitions: PartitionCopy[] = []): TopicRun {
  const { copy, topic } = run;
  const isContinued = isSameTopic(copy, topic) && copy.restore?.id === (topic.restore && restoreIdOf(topic.restore));
  const { config, inherited, groups, hotList, restore } = copy;
  const note = `Started a new copy of ${topic.topic}, because ${reason}. "restore --copy ${copy.directory}" restores the earlier one.`;
  return {
    ...run,
    closed: [...run.closed, { ...copy, closedAt: copy.closedAt ?? now }],
    copy: {
      ...newCopy(topic.topic, topic.topicId, copy, now),
      ...(isContinued && { config, inherited, groups, hotList, restore }),
      partitions,
    },
    failures: [],
    notes: hasEverHadRecords(copy) ? [...run.notes, note] : run.notes,
  };
}

export function withPasses(run: TopicRun, passes: readonly PartitionPass[], failures: readonly string[]): TopicRun {
  // The copy has more partitions than the topic after a return to a cold copy from before they were added.
  const partitions = [...passes.map(({ after }) => after), ...run.copy.partitions.slice(passes.length)];
  return { ...run, copy: { ...run.copy, partitions }, passes: [...run.passes, ...passes], failures };
}

/** Null if the copy can be continued after these passes. @param run as it was before them */
export function reasonAfterPasses(run: TopicRun, passes: readonly PartitionPass[], time: RunTime): string | null {
  const { copy, topic } = run;
  const isCompacted = compactionSince(copy, topic) === true;
  const truncated = passes.filter(({ isTruncated }) => isTruncated).map(partitionName);
  if (truncated.length > 0 || copy.partitions.length > passes.length)
    return `Kafka ${isCompacted ? 'may have' : 'has'} dropped saved records of ${formatList(truncated, 3) || 'partitions that no longer exist'} by truncation`;
  const updated = withPasses(run, passes, []).copy;
  const mayLackTombstones = ({ before, after, adoptedAt }: PartitionPass): boolean => {
    const hasSkippedOffsets = after.position - before.position > after.records - before.records;
    const since = Math.min(adoptedAt, before.position > 0 ? copy.lastBackup : Infinity);
    return hasSkippedOffsets && since < Infinity && mayHaveMissedTombstones(updated, topic, since, time);
  };
  return isCompacted && passes.some(mayLackTombstones) ? TOMBSTONES_EXPIRED : null;
}
