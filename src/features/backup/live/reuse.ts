// Begins a partition of a new copy with the records of an earlier one, which Kafka may no longer have. Unchanged files are shared.
import { buildBatch } from '../../../wire/kafka-4/batch-builder.js';
import { batchHeaderOf, rawRecordsOf } from '../../../wire/kafka-4/raw-batch.js';
import { markOf } from './checksum.js';
import { EMPTY_PARTITION } from '../model/copies.js';
import { isDamage, shareImmutableFile } from './files.js';
import type { PartitionCopy, RecordMark } from '../model/manifest.js';
import { inspectPartition } from './partition-files.js';
import { BackupPartition, recordsOfSlice, type BatchSlice } from './partition-reader.js';
import { readSegment, segmentIn, withSegment, writeSegment, type Segment } from './segments.js';
import { sumOf } from '../../../util/collections.js';

/** The part of the batches before an offset. */
export const batchesBefore = (batches: readonly Buffer[], offset: number): readonly Buffer[] =>
  batches.flatMap((batch) => {
    const { baseOffset, lastOffset, isCompressed } = batchHeaderOf(batch);
    if (lastOffset < offset) return [batch];
    const records = baseOffset < offset ? rawRecordsOf(batch).filter((record) => record.offset < offset) : [];
    return records.length === 0 ? [] : [buildBatch(records, isCompressed)];
  });

async function shareSegment(segment: Segment, dir: string, changes: Partial<Segment> = {}): Promise<Segment> {
  const shared = segmentIn(dir, { ...segment, ...changes });
  await shareImmutableFile(segment.path, shared.path);
  return shared;
}

export interface Truncation {
  /** The first offset that may have been dropped. */
  readonly at: number;
  /** The last saved record before it, if the log still has that. */
  readonly tail: RecordMark | undefined;
}

/** Takes over a partition up to its truncation, or all of it. Files that are missing in the old copy are missing in the new one. */
export async function reusePrefix(fromDir: string, saved: PartitionCopy, dir: string, cut: Truncation | null): Promise<PartitionCopy> {
  const { segments, missingRecords } = await inspectPartition(fromDir, saved);
  const next = Math.min(saved.next, cut?.at ?? Infinity);
  const kept: Segment[] = [];
  let unreadable = 0;
  for (const segment of segments.filter(({ from }) => from < next))
    try {
      if (segment.next <= next) kept.push(await shareSegment(segment, dir));
      else kept.push(await writeSegment(dir, batchesBefore(await readSegment(segment), next), { ...segment, next }));
    } catch (error) {
      if (!isDamage(error)) throw error;
      unreadable += segment.records;
    }
  if (cut === null) return saved;
  const first = Math.min(saved.first, next);
  const uncovered = next - first - sumOf(kept, (segment) => segment.next - segment.from);
  const ranges =
    saved.gaps?.ranges.filter(({ from }) => from < next).map((range) => ({ ...range, next: Math.min(range.next, next) })) ?? [];
  return {
    ...saved,
    first,
    next,
    position: cut.at,
    records: sumOf(kept, ({ records }) => records) + Math.min(uncovered, missingRecords + unreadable),
    bytes: sumOf(kept, ({ bytes }) => bytes),
    heldBack: 0,
    tail: cut.tail,
    leadership: undefined,
    truncated: { from: cut.at, next: saved.position },
    gaps: saved.gaps && ranges.length > 0 ? { ...saved.gaps, ranges } : undefined,
  };
}

/** A restore has written the record with index `i` of `segments` to offset `base + i`. */
export interface RestoredRange {
  readonly segments: readonly Segment[];
  readonly base: number;
  readonly from: number;
  readonly next: number;
}

/** Appends the records that a restore has written, with the offsets that they got. @throws AppError BACKUP_INVALID */
export async function reuseRestoredRecords(
  { segments, base, from, next }: RestoredRange,
  dir: string,
  before: PartitionCopy | undefined,
  writtenAt: number,
): Promise<PartitionCopy> {
  let saved = before ?? EMPTY_PARTITION;
  let end = base;
  for (const segment of segments) {
    const start = end;
    end += segment.records;
    const [low, high] = [Math.max(start, from), Math.min(end, next)];
    if (low >= high) continue;
    const range = { from: saved.next, next: high, writtenAt };
    const keepsOffsets = low === start && high === end && segment.from === start && segment.next === end;
    const batches: Buffer[] = [];
    let offset = low;
    if (!keepsOffsets)
      for await (const slice of new BackupPartition([segment]).slices(low - start, high - start)) {
        batches.push(renumbered(slice, offset));
        offset += slice.to - slice.from;
      }
    saved = withSegment(saved, await (keepsOffsets ? shareSegment(segment, dir, range) : writeSegment(dir, batches, range)));
  }
  const last = await new BackupPartition(segments).recordAt(next - 1 - base);
  return { ...saved, tail: last && markOf({ ...last, offset: next - 1 }), leadership: undefined, largestBatch: undefined };
}

function renumbered(slice: BatchSlice, offset: number): Buffer {
  const { baseOffset, lastOffset, count, isCompressed } = batchHeaderOf(slice.batch);
  if (slice.to - slice.from < count || lastOffset - baseOffset >= count)
    return buildBatch(
      recordsOfSlice(slice).map((record, i) => ({ ...record, offset: offset + i })),
      isCompressed,
    );
  // The CRC does not cover the base offset.
  slice.batch.writeBigInt64BE(BigInt(offset));
  return slice.batch;
}
