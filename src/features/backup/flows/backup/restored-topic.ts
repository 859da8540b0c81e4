// Reuses and compares the files of the source copy of a restore. The decisions are in backup/plan/restored-topic.ts.
import { markOf } from '../../live/checksum.js';
import { EMPTY_PARTITION } from '../../model/copies.js';
import { orIfDamaged } from '../../live/files.js';
import { reuseRestoredRecords } from '../../live/reuse.js';
import type { PartitionCopy, RecordMark, TopicCopy } from '../../model/manifest.js';
import { removeSegmentsAfter } from '../../live/partition-files.js';
import { hasSameRecordIndexes, type BackupPartition } from '../../live/partition-reader.js';
import { openForRestore } from '../../live/restored-partition.js';
import { partitionDirOf } from '../../live/segments.js';
import {
  partialRestoreStatusOf,
  supersedesSource,
  reusableRangesOf,
  withDeletedRangeLost,
  NO_SOURCE,
  unrecordedRestoreStatusOf,
  type RestoreStatus,
  type RestoreOrigin,
} from '../../plan/restored-topic.js';
import type { TopicRun } from '../../plan/topic-run.js';

interface OriginPartition {
  readonly reader: BackupPartition;
  /** The offset in the topic of the reader's first record. */
  readonly base: number;
}

/** Null if files of the source are gone, so that its record indexes no longer match the offsets of the topic. */
async function openOrigin(dir: string, { record, source }: RestoreOrigin, partition: number): Promise<OriginPartition | null> {
  const [saved, restored] = [source.partitions[partition], record.partitions[partition]];
  if (saved === undefined || restored === undefined) return null;
  const reader = await openForRestore(partitionDirOf(dir, source, partition), saved, source.topic);
  return (await hasSameRecordIndexes(restored, saved, reader)) ? { reader, base: restored.base + saved.pruned } : null;
}

/** Takes the verified records from the source copy instead of Kafka, where retention may already have deleted them. */
export async function withRestoredRecords(dir: string, run: TopicRun, origin: RestoreOrigin, now: number): Promise<TopicRun> {
  const { copy, topic } = run;
  const ranges = reusableRangesOf(run, origin.record);
  if (ranges === null) return run;
  const partitions: PartitionCopy[] = [];
  for (const [partition, { from, next }] of ranges.entries()) {
    const [saved, logStart] = [copy.partitions[partition] ?? EMPTY_PARTITION, topic.partitions[partition]?.first ?? 0];
    const reuse = async (): Promise<PartitionCopy> => {
      const opened = await openOrigin(dir, origin, partition);
      // Records that --keep has pruned from the source copy may still be in Kafka.
      if (opened === null || opened.base >= next || opened.base > Math.max(from, logStart)) return saved;
      // The copy may end with records of another producer that Kafka has since dropped.
      if (saved.tail !== undefined && (saved.tail.offset + 1 < from || (await wasRestored(saved.tail, opened)) !== true)) return saved;
      const target = partitionDirOf(dir, copy, partition);
      await removeSegmentsAfter(target, saved.next);
      return reuseRestoredRecords({ segments: opened.reader.segments, base: opened.base, from, next }, target, saved, now);
    };
    const reused = from < next ? await reuse().catch(orIfDamaged(saved)) : saved;
    partitions.push(reused === saved ? withDeletedRangeLost(saved, { from, next }, logStart) : reused);
  }
  return { ...run, copy: { ...copy, partitions } };
}

export async function restoreStatusOf(dir: string, run: TopicRun, origin: RestoreOrigin | undefined): Promise<RestoreStatus> {
  if (origin === undefined) return unrecordedRestoreStatusOf(run);
  if (supersedesSource(run.copy, origin, run.topic)) return NO_SOURCE;
  return partialRestoreStatusOf(run, origin, await hasOwnRecords(dir, run.copy, origin));
}

/** Null if the source copy no longer has the record that the restore wrote to that offset. */
async function wasRestored(mark: RecordMark, { reader, base }: OriginPartition): Promise<boolean | null> {
  if (mark.offset < base) return null;
  const record = await reader.recordAt(mark.offset - base);
  // Kafka 0.8 does not store the timestamp.
  return record !== undefined && markOf(record).crc === mark.crc;
}

/** A foreign write stops a restore or shifts its records, so it is enough to compare the last record of each partition. */
async function hasOwnRecords(dir: string, copy: TopicCopy, origin: RestoreOrigin): Promise<boolean> {
  for (const [partition, { tail, truncated }] of copy.partitions.entries()) {
    if (tail === undefined) continue;
    const restored = origin.record.partitions[partition];
    if (restored === undefined || tail.offset >= (restored.to ?? Infinity)) return true;
    const compare = async (): Promise<boolean | null> => {
      const opened = await openOrigin(dir, origin, partition);
      return opened && wasRestored(tail, opened);
    };
    const isRestored =
      (await compare().catch(orIfDamaged(null))) ?? tail.offset < Math.min(restored.verifiedTo, truncated?.from ?? Infinity);
    if (!isRestored) return true;
  }
  return false;
}
