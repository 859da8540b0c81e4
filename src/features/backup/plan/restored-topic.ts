// A topic that a restore has filled gets a new copy, which must neither lack nor hide the records of the source copy of that restore.
import type { TopicCopy, PartitionCopy, OffsetRange } from '../model/manifest.js';
import { isQuixChangelog } from '../../../model/queries/quix-streams.js';
import { retentionOf } from '../../../model/queries/topic-settings.js';
import { startOffsetOf, isVerified, type RestoreRecord } from '../model/restore-record.js';
import type { SourceTopic } from '../model/source-topic.js';
import { compactionOf, EMPTY_PARTITION } from '../model/copies.js';
import type { TopicFindings } from './topic-result.js';
import type { TopicRun } from './topic-run.js';

/** A restore of a topic under its own name, from this backup. */
export interface RestoreOrigin {
  readonly record: RestoreRecord;
  readonly source: TopicCopy;
}

export function restoreOriginOf({ topic: { restore: record }, closed }: TopicRun, backupId: string): RestoreOrigin | undefined {
  const source = record?.backup === backupId ? closed.find(({ directory }) => directory === record.copy) : undefined;
  return record && source && { record, source };
}

/**
 * For each partition, the offsets to take from the source copy instead of Kafka: those that the restore has verified and the copy lacks.
 * The source copy lacks the tombstones since the restore. With compaction, it therefore supplies only what retention has deleted, and
 * only to a new copy. @returns null if it supplies nothing
 */
export function reusableRangesOf({ copy, topic }: TopicRun, record: RestoreRecord): readonly OffsetRange[] | null {
  // The files of a Quix Streams changelog have headers that the restore has dropped.
  if (topic.configs === null || isQuixChangelog(topic.topic)) return null;
  const { cleanup, compacted } = retentionOf(topic.configs);
  if (cleanup === 'compact' || (compacted === true && copy.partitions.length > 0)) return null;
  return topic.partitions.map(({ first, end }, partition) => {
    const [saved = EMPTY_PARTITION, restored] = [copy.partitions[partition], record.partitions[partition]];
    const from = Math.max(saved.position, restored === undefined ? 0 : startOffsetOf(restored));
    const limit = compacted === true ? (first ?? 0) : (end ?? Infinity);
    // Kafka has reused the offsets of a truncated log for other records.
    return { from, next: saved.truncated === undefined ? Math.min(restored?.verifiedTo ?? 0, limit) : 0 };
  });
}

/** Counts the part of the range as lost that Kafka has deleted, for a partition that could not take it from the source copy. */
export function withDeletedRangeLost(saved: PartitionCopy, { from, next }: OffsetRange, logStart: number): PartitionCopy {
  const deletedUpTo = Math.min(logStart, next);
  if (saved.next > 0 || deletedUpTo <= from) return saved;
  return { ...saved, position: deletedUpTo, lost: saved.lost + deletedUpTo - from, lostUpTo: deletedUpTo };
}

const hasRestoredEveryRecord = ({ record, source }: RestoreOrigin): boolean =>
  source.partitions.every(({ pruned, records }, i) => {
    const restored = record.partitions[i];
    return restored === undefined ? records === 0 : restored.verifiedTo >= restored.base + pruned + records;
  });

/** True once the restore has finished with all records. A compacted topic needs only to have finished: --until changes its live values. */
export const supersedesSource = (copy: TopicCopy, origin: RestoreOrigin, { isStaging }: SourceTopic): boolean =>
  !isStaging && isVerified(origin.record) && (hasRestoredEveryRecord(origin) || compactionOf(copy) === true);

export interface RestoreStatus extends TopicFindings {
  /** The id of the copy that a later restore uses in place of this one; null if it uses this one. */
  readonly source: string | null;
}

export const NO_SOURCE: RestoreStatus = { source: null, problems: [], notes: [] };

/** For a copy that does not supersede its source. @param hasOwnRecords whether another producer has written to the topic */
export function partialRestoreStatusOf({ topic, copy }: TopicRun, origin: RestoreOrigin, hasOwnRecords: boolean): RestoreStatus {
  const source = origin.source.directory;
  const note = `${copy.topic} has only records that were restored from copy ${source}, so a restore still uses that copy.`;
  if (!hasOwnRecords) return { source, problems: [], notes: [note] };
  if (!topic.isStaging || hasRestoredEveryRecord(origin)) return NO_SOURCE;
  const problem = `Another producer has written to ${copy.topic} before its restore had finished. A restore uses the copy from before; "restore --copy ${copy.directory}" restores the topic as it is now.`;
  return { source, problems: [problem], notes: [] };
}

/** Without the record of the restore, any new record may be from another producer. */
export const unrecordedRestoreStatusOf = ({ copy, passes }: TopicRun): RestoreStatus =>
  passes.some(({ before, after }) => after.records > before.records) ? NO_SOURCE : { ...NO_SOURCE, source: copy.restore?.source ?? null };
