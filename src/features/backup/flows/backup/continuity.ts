// Compares saved records with the log. Kafka reuses offsets after an unclean leader election, a power cut or a return to a cold copy.
import { isSameRecord, markOf } from '../../live/checksum.js';
import { orIfDamaged } from '../../live/files.js';
import type { Truncation } from '../../live/reuse.js';
import type { PartitionCopy, RecordMark } from '../../model/manifest.js';
import { inspectPartition } from '../../live/partition-files.js';
import { recordsOfSlice } from '../../live/partition-reader.js';
import { readSegment, type Segment } from '../../live/segments.js';
import type { PartitionLog } from './partition-log.js';

/** `absent`: the log has no record there, which compaction can explain as well as truncation. */
export type TailState = 'same' | 'absent' | 'changed';

/** The end of the log at the last fetch. `tail` is the only record between the offsets `from` and `position`. */
export interface KnownEnd {
  readonly tail: RecordMark | undefined;
  readonly from: number;
  readonly position: number;
}

export const knownEndOf = ({ tail, next, position }: PartitionCopy): KnownEnd => ({ tail, from: tail?.offset ?? next, position });

/** A truncation drops the end of a log, so if the end is unchanged, so is the rest. @param first the log start offset */
export async function compareTail(log: PartitionLog, { tail, from, position }: KnownEnd, first: number): Promise<TailState> {
  let reached = Math.max(from, first);
  let isPending = tail !== undefined && tail.offset >= first;
  for await (const excerpt of log.excerpts(reached, position)) {
    // Retention has deleted it in the meantime.
    if (excerpt.from > reached && reached === tail?.offset) isPending = false;
    for (const record of excerpt.records) {
      if (tail === undefined || !isSameRecord(tail, markOf(record))) return 'changed';
      isPending = false;
    }
    reached = excerpt.next;
  }
  return reached < position ? 'changed' : isPending ? 'absent' : 'same';
}

/** Searches the files backwards for the last record that the log still has. Reads only as far as the truncation went. */
export async function findTruncation(log: PartitionLog, dir: string, saved: PartitionCopy): Promise<Truncation> {
  const [first, end] = [await log.offset('first'), await log.offset('end')];
  const { segments } = await inspectPartition(dir, saved);
  let dropped = saved.position;
  for (const segment of segments.toReversed()) {
    if (segment.from >= end || segment.next <= first) continue;
    const { common: tail, differsAt = dropped } = await compareSegment(log, segment, first, end);
    if (tail !== undefined) return { at: tail.offset + 1, tail };
    dropped = differsAt;
  }
  // Records below the log start offset cannot be compared, and may predate the truncation.
  return { at: Math.min(dropped, await log.offset('first')), tail: undefined };
}

interface Comparison {
  /** The last record before the first difference. */
  readonly common: RecordMark | undefined;
  readonly differsAt?: number;
}

/** Stops at the first difference. Records in Kafka 0.8 have no timestamps, so a later one may be equal by chance. */
async function compareSegment(log: PartitionLog, segment: Segment, first: number, end: number): Promise<Comparison> {
  const batches = await readSegment(segment).catch(orIfDamaged([]));
  const marks = batches.flatMap((batch) => recordsOfSlice({ batch, from: 0, to: Infinity, path: segment.path }).map(markOf));
  let common: RecordMark | undefined;
  let [index, reached] = [0, segment.from];
  for await (const { from, next, records } of log.excerpts(Math.max(first, segment.from), Math.min(end, segment.next))) {
    // Kafka has deleted the offsets in between.
    while ((marks[index]?.offset ?? Infinity) < from && from > reached) index += 1;
    for (const record of records) {
      const mark = marks[index++];
      if (mark === undefined || !isSameRecord(mark, markOf(record)))
        return { common, differsAt: Math.min(record.offset, mark?.offset ?? Infinity) };
      common = mark;
    }
    reached = next;
  }
  return { common };
}
