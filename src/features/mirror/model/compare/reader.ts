// Reads part of a log within an allowance of bytes, while retention may delete its start.
import type { PartitionId } from '../../../../model/plan/replicas.js';
import { LARGE_FETCH, offsetOf, recordsIn, SMALL_FETCH, type RecordDigest } from '../member.js';
import type { LogRange } from './snapshot.js';
import { sumOf } from '../../../../util/collections.js';

/** The memory size of a digest. It counts as bytes read, so that an allowance also limits tiny records. */
const DIGEST_BYTES = 100;
const CHUNK_BYTES = 24 << 20;
const MAX_CHUNK_OFFSETS = 1 << 20;

const bytesOf = (records: readonly RecordDigest[]): number => sumOf(records, ({ bytes }) => bytes + DIGEST_BYTES);

/** Like `recordsIn`, but it leaves out what retention deletes meanwhile. */
export async function* survivingRecordsIn(
  { member, first, end }: LogRange,
  partition: PartitionId,
  maxBytes = LARGE_FETCH,
): AsyncGenerator<readonly RecordDigest[]> {
  for (let from = first; from < end;) {
    try {
      for await (const records of recordsIn(member, partition, [from, end], maxBytes)) {
        from = (records.at(-1)?.offset ?? from - 1) + 1;
        yield records;
      }
      return;
    } catch (error) {
      const start = offsetOf(await member.offsets([partition], 'first'), partition);
      if (start <= from) throw error;
      from = start;
    }
  }
}

/** The first records of a range: at least one, if it has any. */
export async function readForward(
  range: LogRange,
  partition: PartitionId,
  allowance: number,
): Promise<{ readonly records: readonly RecordDigest[]; readonly isWhole: boolean }> {
  const records: RecordDigest[] = [];
  let left = allowance;
  for await (const fetched of survivingRecordsIn(range, partition, Math.min(LARGE_FETCH, Math.max(SMALL_FETCH, allowance)))) {
    for (const record of fetched) records.push(record);
    left -= bytesOf(fetched);
    if (left <= 0 && records.length > 0) return { records, isWhole: records.at(-1)?.offset === range.end - 1 };
  }
  return { records, isWhole: true };
}

/** Reads a range from its end, in growing chunks. */
export class BackwardLog {
  /** The records that were read and not taken yet, oldest first. */
  private records: RecordDigest[] = [];
  private readonly range: LogRange;
  private readonly partition: PartitionId;
  private readonly onRead: (offsets: number) => void;
  private allowance: number;
  private from: number;
  private step = 16;
  private bytesPerOffset = 0;

  constructor(range: LogRange, partition: PartitionId, allowance: number, onRead: (offsets: number) => void = () => undefined) {
    [this.range, this.partition, this.allowance, this.onRead, this.from] = [range, partition, allowance, onRead, range.end];
  }

  /** Whether every record of the range was taken. */
  get isAtStart(): boolean {
    return this.from <= this.range.first && this.records.length === 0;
  }

  get hasRecords(): boolean {
    return this.records.length > 0;
  }

  /** Reads more if no record is at hand. @returns false at the start of the range, or if the allowance is used up */
  async fill(): Promise<boolean> {
    while (!this.hasRecords && this.from > this.range.first && this.allowance > 0) await this.readChunk();
    return this.hasRecords;
  }

  /** Up to `count` of the next records, newest first, whatever the allowance. */
  async peek(count: number): Promise<readonly RecordDigest[]> {
    while (this.records.length < count && this.from > this.range.first) await this.readChunk();
    return this.records.slice(-count).reverse();
  }

  take(): RecordDigest | undefined {
    return this.records.pop();
  }

  private async readChunk(): Promise<void> {
    const [first, end] = [Math.max(this.range.first, this.from - this.step), this.from];
    const maxBytes = Math.min(LARGE_FETCH, Math.max(SMALL_FETCH, Math.ceil(this.bytesPerOffset * (end - first))));
    const chunks: (readonly RecordDigest[])[] = [];
    for await (const records of survivingRecordsIn({ ...this.range, first, end }, this.partition, maxBytes)) chunks.push(records);
    const bytes = sumOf(chunks, bytesOf);
    this.records = [...chunks, this.records].flat();
    [this.from, this.allowance, this.bytesPerOffset] = [first, this.allowance - bytes, bytes / (end - first)];
    const affordable = Math.min(CHUNK_BYTES, this.allowance) / Math.max(1, this.bytesPerOffset);
    this.step = Math.max(16, Math.ceil(Math.min(8 * this.step, affordable, MAX_CHUNK_OFFSETS)));
    this.onRead(end - first);
  }
}
