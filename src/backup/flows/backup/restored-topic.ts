// A topic that a restore has filled gets a new copy, which must neither lack nor hide the records of the copy that they came from.
import { markOf } from '../../live/checksum.js';
import { EMPTY_PARTITION } from '../../live/copies.js';
import { orIfDamaged } from '../../live/files.js';
import { reuseRestoredRecords } from '../../live/reuse.js';
import type { PartitionCopy, RecordMark, TopicCopy } from '../../model/manifest.js';
import { removeSegmentsAfter, segmentsOf } from '../../live/partition-files.js';
import { BackupPartition } from '../../live/partition-reader.js';
import { isVerified, linesUp, restoreIdOf, startOffsetOf, type RestoreRecord } from '../../live/restore-record.js';
import { partitionDirOf } from '../../live/segments.js';
import { retentionOf } from '../../../model/queries/topic-settings.js';
import type { SourceTopic } from './cluster-state.js';

/** A restore of a topic under its own name, from this backup. */
export interface RestoreOrigin {
  readonly dir: string;
  readonly record: RestoreRecord;
  readonly source: TopicCopy;
}

/** Whether the copy holds records from before the restore. Continuing it would then save them twice. */
export function predatesRestore(copy: TopicCopy, record: RestoreRecord): boolean {
  // A run that fails saves its failures, so an unfinished copy without any comes from a rebuilt manifest.
  const isRebuilt = copy.isUnfinished === true && copy.failures.length === 0 && copy.restore === undefined;
  if (copy.inherited !== undefined && !isRebuilt) return copy.restore?.id !== restoreIdOf(record);
  // The manifest is rebuilt or from fams-ops 0.5.0, so only the offsets can tell.
  return record.partitions.every((restored, i) => (copy.partitions[i]?.next ?? 0) <= startOffsetOf(restored));
}

interface OriginPartition {
  readonly reader: BackupPartition;
  /** The offset in the topic of the reader's first record. */
  readonly base: number;
}

/** Null if files of the source are gone, so that its records no longer line up with the topic's. */
async function openOrigin({ dir, record, source }: RestoreOrigin, partition: number): Promise<OriginPartition | null> {
  const [saved, restored] = [source.partitions[partition], record.partitions[partition]];
  if (saved === undefined || restored === undefined) return null;
  const reader = new BackupPartition(await segmentsOf(partitionDirOf(dir, source, partition), saved));
  return (await linesUp(restored, saved, reader)) ? { reader, base: restored.base + saved.pruned } : null;
}

/** Takes the verified records from the source copy instead of Kafka, where retention may already have deleted them. */
export async function withRestoredRecords(copy: TopicCopy, origin: RestoreOrigin, topic: SourceTopic, now: number): Promise<TopicCopy> {
  if (topic.configs === null) return copy;
  const { cleanup, compacted } = retentionOf(topic.configs);
  // The source copy lacks the tombstones since the restore, so it can only stand in for records that retention has deleted.
  if (cleanup === 'compact' || (compacted === true && copy.partitions.length > 0)) return copy;
  const partitions: PartitionCopy[] = [];
  for (const [partition, { first, end }] of topic.partitions.entries()) {
    const [saved = EMPTY_PARTITION, restored] = [copy.partitions[partition], origin.record.partitions[partition]];
    const from = Math.max(saved.position, restored === undefined ? 0 : startOffsetOf(restored));
    const next =
      saved.truncated === undefined ? Math.min(restored?.verifiedTo ?? 0, compacted === true ? (first ?? 0) : (end ?? Infinity)) : 0;
    const reuse = async (): Promise<PartitionCopy> => {
      const opened = await openOrigin(origin, partition);
      // Records that --keep has pruned from the source copy may still be in Kafka.
      if (opened === null || opened.base >= next || opened.base > Math.max(from, first ?? 0)) return saved;
      // The copy may end with records of another producer that Kafka has since dropped.
      if (saved.tail !== undefined && (saved.tail.offset + 1 < from || (await wasRestored(saved.tail, opened)) !== true)) return saved;
      const dir = partitionDirOf(origin.dir, copy, partition);
      await removeSegmentsAfter(dir, saved.next);
      return reuseRestoredRecords({ segments: opened.reader.segments, base: opened.base, from, next }, dir, saved, now);
    };
    const reused = from < next ? await reuse().catch(orIfDamaged(saved)) : saved;
    const deletedUpTo = Math.min(first ?? 0, next);
    const isLost = reused === saved && saved.next === 0 && deletedUpTo > from;
    partitions.push(isLost ? { ...saved, position: deletedUpTo, lost: saved.lost + deletedUpTo - from, lostUpTo: deletedUpTo } : reused);
  }
  return { ...copy, partitions };
}

export interface RestoreStatus {
  /** Whether a restore should use the source copy rather than the copy of the restored topic. */
  readonly defersToSource: boolean;
  /** Whether records of other producers are then left out. */
  readonly hidesRecords: boolean;
}

export async function restoreStatusOf(
  copy: TopicCopy,
  origin: RestoreOrigin,
  { isStaging }: SourceTopic,
  isCompacted: boolean,
): Promise<RestoreStatus> {
  const { record, source } = origin;
  const isWhole = source.partitions.every(({ pruned, records }, i) => {
    const restored = record.partitions[i];
    return restored === undefined ? records === 0 : restored.verifiedTo >= restored.base + pruned + records;
  });
  const isFinished = !isStaging && isVerified(record);
  // A compacted topic that was restored with --until has other live values than its source.
  if (isFinished && (isWhole || isCompacted)) return { defersToSource: false, hidesRecords: false };
  const hasOwn = await hasOwnRecords(copy, origin);
  const defersToSource = !hasOwn || (isStaging && !isWhole);
  return { defersToSource, hidesRecords: defersToSource && hasOwn };
}

/** Null if the source copy no longer has the record that the restore wrote to that offset. */
async function wasRestored(mark: RecordMark, { reader, base }: OriginPartition): Promise<boolean | null> {
  if (mark.offset < base) return null;
  const record = await reader.recordAt(mark.offset - base);
  // Kafka 0.8 does not store the timestamp.
  return record !== undefined && markOf(record).crc === mark.crc;
}

/** A foreign write stops a restore or shifts its records, so the last record of each partition tells. */
async function hasOwnRecords(copy: TopicCopy, origin: RestoreOrigin): Promise<boolean> {
  for (const [partition, { tail, truncated }] of copy.partitions.entries()) {
    if (tail === undefined) continue;
    const restored = origin.record.partitions[partition];
    if (restored === undefined || tail.offset >= (restored.to ?? Infinity)) return true;
    const compare = async (): Promise<boolean | null> => {
      const opened = await openOrigin(origin, partition);
      return opened && wasRestored(tail, opened);
    };
    const isRestored =
      (await compare().catch(orIfDamaged(null))) ?? tail.offset < Math.min(restored.verifiedTo, truncated?.from ?? Infinity);
    if (!isRestored) return true;
  }
  return false;
}
