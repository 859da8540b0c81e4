// The data files of one partition. Each holds record batches, and its name describes it, so that no index has to be rewritten.
import { createHash } from 'node:crypto';
import { basename, join } from 'node:path';
import { errorMessageOf, type AppError } from '../../../errors/app-error.js';
import {
  AT,
  BATCH_HEADER_BYTES,
  batchHeaderOf,
  hasValidCrc,
  isFormatV2,
  LOG_OVERHEAD,
  splitBatches,
} from '../../../wire/kafka-4/raw-batch.js';
import { damagedBackupError, listDirectory, PartialBackupFile, readFirstBytes, VerifiedFile } from './files.js';
import type { PartitionCopy, TopicCopy } from '../model/manifest.js';
import { sumOf } from '../../../util/collections.js';

export interface Segment {
  readonly path: string;
  /** The file covers the source offsets from `from` up to `next`. */
  readonly from: number;
  readonly next: number;
  readonly records: number;
  readonly bytes: number;
  /** The highest record timestamp, and the time of the backup that wrote the file. Both are epoch ms. */
  readonly maxTime: number;
  readonly writtenAt: number;
  readonly sha256: string;
}

const SEGMENT_FILE = /^(\d{16})-(\d{1,16})-(\d{1,10})-(\d{1,10})-(\d{1,16})-(\d{1,16})-([0-9a-f]{64})\.log$/;

export const copyDirOf = (dir: string, { topic, directory }: Pick<TopicCopy, 'topic' | 'directory'>): string =>
  join(dir, 'topics', topic, directory);

export const partitionDirOf = (dir: string, copy: Pick<TopicCopy, 'topic' | 'directory'>, partition: number): string =>
  join(copyDirOf(dir, copy), String(partition));

/** In offset order. Ignores other files. */
export async function listSegments(dir: string): Promise<readonly Segment[]> {
  return (await listDirectory(dir)).toSorted().flatMap((name) => {
    const match = SEGMENT_FILE.exec(name);
    if (match === null) return [];
    const [from = 0, next = 0, records = 0, bytes = 0, maxTime = 0, writtenAt = 0] = match.slice(1).map(Number);
    return next > from ? [{ path: join(dir, name), from, next, records, bytes, maxTime, writtenAt, sha256: match[7] ?? '' }] : [];
  });
}

type SegmentName = Omit<Segment, 'path'>;

export const segmentIn = (dir: string, name: SegmentName): Segment => {
  const { from, next, records, bytes, maxTime, writtenAt, sha256 } = name;
  return {
    ...name,
    path: join(dir, `${[String(from).padStart(16, '0'), next, records, bytes, maxTime, writtenAt, sha256].join('-')}.log`),
  };
};

export const withSegment = (saved: PartitionCopy, { next, records, bytes }: Segment): PartitionCopy => ({
  ...saved,
  next,
  position: Math.max(saved.position, next),
  records: saved.records + records,
  bytes: saved.bytes + bytes,
});

/** A file is closed at the first fetch that takes it past this size. */
export const SEGMENT_BYTES = 3 << 20;

/** Writes one segment. Batches go to disk at once, so that their memory can be reused. */
export class SegmentWriter {
  bytes = 0;
  largestBatch = 0;
  lastBatch: Buffer | undefined;
  private readonly dir: string;
  private readonly file: PartialBackupFile;
  private readonly hash = createHash('sha256');
  private records = 0;
  private maxTime = 0;

  constructor(dir: string) {
    this.dir = dir;
    this.file = new PartialBackupFile(dir);
  }

  async append(batches: readonly Buffer[]): Promise<void> {
    for (const batch of batches) {
      const { count, maxTime } = batchHeaderOf(batch);
      this.hash.update(batch);
      this.bytes += batch.length;
      this.largestBatch = Math.max(this.largestBatch, batch.length);
      this.lastBatch = batch;
      this.records += count;
      this.maxTime = Math.min(Number.MAX_SAFE_INTEGER, Math.max(this.maxTime, maxTime));
    }
    if (batches.length > 0) await this.file.append(batches);
  }

  async commit({ from, next, writtenAt }: Pick<Segment, 'from' | 'next' | 'writtenAt'>): Promise<Segment> {
    const { records, bytes, maxTime } = this;
    const segment = segmentIn(this.dir, { from, next, records, bytes, maxTime, writtenAt, sha256: this.hash.digest('hex') });
    await this.file.commit(basename(segment.path));
    return segment;
  }

  /** Does nothing after `commit`. */
  discard(): Promise<void> {
    return this.file.discard();
  }
}

export async function writeSegment(
  dir: string,
  batches: readonly Buffer[],
  range: Pick<Segment, 'from' | 'next' | 'writtenAt'>,
): Promise<Segment> {
  const writer = new SegmentWriter(dir);
  await writer.append(batches);
  return writer.commit(range);
}

/** Above the usual size of a batch, so that most take one read. */
const READ_BYTES = 1 << 20;

/**
 * Yields the batches once the file's checksum is verified. It reads a large file twice instead of keeping it in memory, where the garbage
 * collector would find it late.
 * @throws AppError BACKUP_INVALID
 */
export async function* batchesIn({ path, sha256, records, bytes }: Segment): AsyncGenerator<Buffer, void> {
  const file = await VerifiedFile.open(path, sha256, Math.min(READ_BYTES, bytes + 1));
  try {
    let count = 0;
    for (let at = 0, size = READ_BYTES; at < file.size;) {
      const window = await file.read(at, size);
      const batches = splitOrThrow(path, window);
      if (batches.length === 0 && at + window.length >= file.size) throw damagedBackupError(path, 'a file ends within a record batch');
      for (const batch of batches) {
        const own = isFormatV2(batch) ? batchHeaderOf(batch).count : 0;
        if (own <= 0 || (count += own) > records) throw wrongCountError(path, records);
        at += batch.length;
        yield batch;
      }
      // The next read begins with the batch that this one has cut off.
      const cutOff = window.subarray(sumOf(batches, ({ length }) => length));
      const needed = cutOff.length < LOG_OVERHEAD ? 0 : LOG_OVERHEAD + cutOff.readInt32BE(AT.length);
      size = needed > READ_BYTES / 2 ? needed + BATCH_HEADER_BYTES : READ_BYTES;
    }
    if (count !== records) throw wrongCountError(path, records);
  } finally {
    await file.close();
  }
}

const wrongCountError = (path: string, records: number): AppError =>
  damagedBackupError(path, `a file does not hold the ${records} records that its name states`);

function splitOrThrow(path: string, bytes: Buffer): readonly Buffer[] {
  try {
    return splitBatches(bytes);
  } catch (error) {
    throw damagedBackupError(path, errorMessageOf(error), error);
  }
}

/** @returns the batches. @throws AppError BACKUP_INVALID */
export async function readSegment(segment: Segment): Promise<readonly Buffer[]> {
  const batches: Buffer[] = [];
  for await (const batch of batchesIn(segment)) batches.push(batch);
  return batches;
}

/** Checks the batch's CRC, but not the file's checksum. @returns undefined after any problem, which `readSegment` can describe */
export async function readFirstBatch({ path, bytes }: Segment): Promise<Buffer | undefined> {
  const read = (length: number): Promise<Buffer> => readFirstBytes(path, Math.min(bytes, length));
  try {
    const [batch] = splitBatches(await read(LOG_OVERHEAD + (await read(LOG_OVERHEAD)).readInt32BE(AT.length)));
    return batch !== undefined && isFormatV2(batch) && hasValidCrc(batch) ? batch : undefined;
  } catch {
    return undefined;
  }
}
