// Reads the backup of one partition as a fixed sequence of records. An index counts records from the first one that the backup still holds.
import { errorReasonOf } from '../../../errors/app-error.js';
import { batchHeaderOf, rawRecordsOf, type BatchHeader, type RawRecord } from '../../../wire/kafka-4/raw-batch.js';
import { damagedBackupError } from './files.js';
import { batchesIn, readFirstBatch, readSegment, type Segment } from './segments.js';
import { sumOf } from '../../../util/collections.js';
import type { RecordedPartition } from '../model/restore-record.js';
import { markOf } from './checksum.js';
import type { PartitionCopy } from '../model/manifest.js';
import { formatRecordTime } from '../../../util/local-time.js';

export interface BatchSlice {
  readonly batch: Buffer;
  /** The wanted records are those from index `from` up to `to` within the batch. */
  readonly from: number;
  readonly to: number;
  /** For error messages. */
  readonly path: string;
}

/** @throws AppError BACKUP_INVALID */
export const recordsOfSlice = (slice: BatchSlice): readonly RawRecord[] =>
  decodeSlice(slice, ({ batch, from, to }) => rawRecordsOf(batch).slice(from, to));

/** @throws AppError BACKUP_INVALID if `decode` throws */
export function decodeSlice<T>(slice: BatchSlice, decode: (slice: BatchSlice) => T): T {
  try {
    return decode(slice);
  } catch (error) {
    throw damagedBackupError(slice.path, `a record batch cannot be decoded (${errorReasonOf(error)})`, error);
  }
}

export class BackupPartition {
  readonly records: number;
  readonly segments: readonly Segment[];

  constructor(segments: readonly Segment[]) {
    this.segments = segments;
    this.records = sumOf(segments, ({ records }) => records);
  }

  /** @throws AppError BACKUP_INVALID */
  async *slices(from: number, to: number): AsyncGenerator<BatchSlice> {
    let end = 0;
    for (const segment of this.segments) {
      let at = end;
      end += segment.records;
      if (end <= from || at >= to || from >= to) continue;
      for await (const batch of batchesIn(segment)) {
        const { count } = batchHeaderOf(batch);
        if (at + count > from && at < to) yield { batch, from: Math.max(0, from - at), to: Math.min(count, to - at), path: segment.path };
        at += count;
        if (at >= to && at < end) return;
      }
    }
  }

  /** The content is copied, so that the record does not keep its file in memory. */
  async recordAt(index: number): Promise<RawRecord | undefined> {
    for await (const slice of this.slices(index, index + 1)) {
      const [record] = recordsOfSlice(slice);
      return record && { ...record, content: Buffer.from(record.content) };
    }
    return undefined;
  }

  /** The highest timestamp; -1 if there is no record. */
  get maxTime(): number {
    return this.segments.reduce((max, { maxTime }) => Math.max(max, maxTime), -1);
  }

  /** Like `recordAt(0)`, but reads one batch instead of a whole file. */
  async firstRecord(): Promise<RawRecord | undefined> {
    const [segment] = this.segments;
    const batch = segment && (await readFirstBatch(segment));
    return segment === undefined || batch === undefined
      ? this.recordAt(0)
      : recordsOfSlice({ batch, from: 0, to: 1, path: segment.path })[0];
  }

  /** The index of the first record at or after each source offset, across gaps; `records` if there is none. */
  async indexesOf(offsets: readonly number[]): Promise<ReadonlyMap<number, number>> {
    const indexes = new Map(offsets.map((offset) => [offset, this.records]));
    let pending = [...indexes.keys()];
    let start = 0;
    for (const segment of this.segments) {
      const inside = pending.filter((offset) => offset < segment.next);
      pending = pending.filter((offset) => offset >= segment.next);
      const batches = inside.some((offset) => offset > segment.from) ? await readSegment(segment) : [];
      for (const offset of inside)
        indexes.set(
          offset,
          start +
            (batches.length === 0
              ? 0
              : firstIndex(
                  batches,
                  segment,
                  ({ lastOffset }) => lastOffset >= offset,
                  (record) => record.offset >= offset,
                )),
        );
      start += segment.records;
    }
    return indexes;
  }

  /** The index of the first record with a timestamp after `time`; `records` if there is none. */
  async indexAfter(time: number): Promise<number> {
    let start = 0;
    for (const segment of this.segments) {
      const index =
        segment.maxTime <= time
          ? segment.records
          : firstIndex(
              await readSegment(segment),
              segment,
              ({ maxTime }) => maxTime > time,
              (record) => record.time > time,
            );
      if (index < segment.records) return start + index;
      start += segment.records;
    }
    return start;
  }

  /** A lower bound of the records from `index` on whose timestamps are not after `time`. Stops reading at the first file without one. */
  async countNotAfter(time: number, index: number): Promise<number> {
    let [count, end, isReading] = [0, 0, true];
    for (const segment of this.segments) {
      const start = end;
      end += segment.records;
      if (end <= index) continue;
      const before = count;
      if (segment.maxTime <= time) count += end - Math.max(start, index);
      else if (isReading)
        for await (const slice of this.slices(Math.max(start, index), end))
          count += recordsOfSlice(slice).filter((record) => record.time <= time).length;
      isReading = count > before || start <= index;
    }
    return count;
  }

  /** The size of the records from index `from` up to `to`. It is an estimate for a part of a file. */
  bytesBetween(from: number, to: number): number {
    let [bytes, end] = [0, 0];
    for (const segment of this.segments) {
      const start = end;
      end += segment.records;
      const wanted = Math.min(end, to) - Math.max(start, from);
      if (wanted > 0) bytes += Math.round((segment.bytes * wanted) / segment.records);
    }
    return bytes;
  }
}

/** From the earliest first record of a partition to the highest timestamp, ISO 8601 UTC. */
export interface TimeRange {
  readonly from: string;
  readonly to: string;
}

/** Null if there is no record with a timestamp. */
export function timeRangeOf(firstRecords: readonly RawRecord[], readers: readonly BackupPartition[]): TimeRange | null {
  const from = firstRecords.reduce((min, { time }) => (time < 0 ? min : Math.min(min, time)), Infinity);
  const to = readers.reduce((max, { maxTime }) => Math.max(max, maxTime), from);
  return from === Infinity ? null : { from: formatRecordTime(from), to: formatRecordTime(to) };
}

export async function firstRecordsOf(readers: readonly BackupPartition[]): Promise<readonly RawRecord[]> {
  const records: RawRecord[] = [];
  for (const reader of readers) {
    const record = await reader.firstRecord();
    if (record !== undefined) records.push({ ...record, content: Buffer.from(record.content) });
  }
  return records;
}

/** Decodes only the batches that `mayMatch`. @returns the number of records if none matches */
function firstIndex(
  batches: readonly Buffer[],
  { path }: Segment,
  mayMatch: (header: BatchHeader) => boolean,
  matches: (record: RawRecord) => boolean,
): number {
  let start = 0;
  for (const batch of batches) {
    const header = batchHeaderOf(batch);
    const index = mayMatch(header) ? recordsOfSlice({ batch, from: 0, to: header.count, path }).findIndex(matches) : -1;
    if (index >= 0) return start + index;
    start += header.count;
  }
  return start;
}

/** Whether the verified records still have their indexes in the copy. They move if it loses a file before them, or gets one back. */
export async function hasSameRecordIndexes(restored: RecordedPartition, saved: PartitionCopy, reader: BackupPartition): Promise<boolean> {
  const index = restored.verifiedTo - 1 - restored.base - saved.pruned;
  if (index < 0 || (restored.gapRecords ?? 0) === (saved.gaps?.records ?? 0)) return true;
  const last = await reader.recordAt(index);
  return last !== undefined && markOf(last).crc === restored.lastCrc;
}
