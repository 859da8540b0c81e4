// Finds the offsets of a replica that a consumer cannot read. A broker serves its segments without checking them, so every batch is checked here.
import type { OffsetRange, ReplicaReader, ScannedReplica } from '../../../model/corruption.js';
import { AT, BATCH_HEADER_BYTES, batchHeaderOf, hasValidCrc, isFormatV2, LOG_OVERHEAD } from '../../../wire/kafka-4/raw-batch.js';

const SCAN_BYTES = 4 << 20;
/** A consumer's committed offset can be a few batches before the one at which it fails. */
const PROBE_BYTES = 128 << 10;
const ONE_BATCH = 1;

export interface ScanSubject {
  readonly reader: ReplicaReader;
  /** The replicas that must have the same offsets. None for a compacted topic, which each broker cleans at its own pace. */
  readonly peers: readonly ReplicaReader[];
}

/** The intact batches at the start of one response. */
interface Batches {
  /** The base offset of the first one; null if there is none. */
  readonly first: number | null;
  readonly next: number;
  /** The first offsets that are missing between two of them. */
  readonly gap: OffsetRange | null;
  /** `end`: the high watermark. */
  readonly followedBy: 'more' | 'corrupt' | 'end' | 'out-of-range';
}

async function readBatches(reader: ReplicaReader, offset: number, maxBytes: number): Promise<Batches> {
  const chunk = await reader.read(offset, maxBytes);
  let first: number | null = null;
  let next = offset;
  let gap: OffsetRange | null = null;
  const until = (followedBy: Batches['followedBy']): Batches => ({ first, next, gap, followedBy });
  if (chunk.kind !== 'bytes') return until(chunk.kind);
  let rest = chunk.bytes;
  while (next < chunk.highWatermark) {
    const size = rest.length < LOG_OVERHEAD ? Infinity : LOG_OVERHEAD + rest.readInt32BE(AT.length);
    if (size > rest.length) return until(first === null ? 'corrupt' : 'more');
    const batch = rest.subarray(0, size);
    if (size < BATCH_HEADER_BYTES || !isFormatV2(batch) || !hasValidCrc(batch)) return until('corrupt');
    // The CRC does not cover the base offset.
    const { baseOffset, lastOffset } = batchHeaderOf(batch);
    if ((first === null ? lastOffset : baseOffset) < next || (baseOffset > next && lastOffset >= chunk.highWatermark))
      return until('corrupt');
    if (first !== null && baseOffset > next) gap ??= { from: next, to: baseOffset };
    first ??= baseOffset;
    next = lastOffset + 1;
    rest = rest.subarray(size);
  }
  return until('end');
}

const hasBatchIn = async (reader: ReplicaReader, { from, to }: OffsetRange): Promise<boolean> =>
  ((await readBatches(reader, from, ONE_BATCH)).first ?? to) < to;

const isHeldByPeer = async ({ peers }: ScanSubject, gap: OffsetRange): Promise<boolean> =>
  (await Promise.all(peers.map((peer) => hasBatchIn(peer, gap)))).includes(true);

/** Whether the batch before a gap is followed on disk by something other than a batch after the gap. */
async function hasRemainsIn(reader: ReplicaReader, { from, to }: OffsetRange): Promise<boolean> {
  const alone = await reader.read(from - 1, ONE_BATCH);
  if (alone.kind !== 'bytes') return false;
  const size = alone.bytes.length;
  const more = await reader.read(from - 1, size + LOG_OVERHEAD);
  if (more.kind !== 'bytes' || more.bytes.length < size + LOG_OVERHEAD || !alone.bytes.equals(more.bytes.subarray(0, size))) return false;
  const baseOffset = Number(more.bytes.readBigInt64BE(size));
  return baseOffset < to || baseOffset > more.highWatermark;
}

/** At a batch that is longer than its file, a broker silently goes on with the next segment. That looks like a gap left by compaction. */
async function skipsRecords(subject: ScanSubject, offset: number, { first }: Batches): Promise<boolean> {
  if (first === null || first <= offset) return false;
  const gap = { from: offset, to: first };
  return (
    (await hasBatchIn(subject.reader, { ...gap, from: first - 1 })) ||
    (await hasRemainsIn(subject.reader, gap)) ||
    isHeldByPeer(subject, gap)
  );
}

/** The range from an unreadable offset to the next one from which a consumer can go on. */
async function unreadableRangeAt(subject: ScanSubject, from: number): Promise<OffsetRange> {
  let bad = from;
  let good = (await subject.reader.bounds()).to;
  // The steps grow, so that the search finds the end of this damage rather than that of a later one.
  for (let step = 1; bad + 1 < good; step *= 2) {
    const offset = Math.min(bad + step, Math.floor((bad + good) / 2));
    const batches = await readBatches(subject.reader, offset, ONE_BATCH);
    if ((batches.first === null && batches.followedBy !== 'end') || (await skipsRecords(subject, offset, batches))) bad = offset;
    else good = offset;
  }
  const { first } = await readBatches(subject.reader, bad + 1, ONE_BATCH);
  return { from, to: Math.max(bad + 1, first ?? 0) };
}

async function firstDamageOf(subject: ScanSubject, offset: number, batches: Batches): Promise<OffsetRange | null> {
  if (await skipsRecords(subject, offset, batches)) return unreadableRangeAt(subject, offset);
  if (batches.gap !== null && (await isHeldByPeer(subject, batches.gap))) return batches.gap;
  return batches.followedBy === 'corrupt' ? unreadableRangeAt(subject, batches.next) : null;
}

/** Checks the batches at one offset. An intact replica costs one request. @returns null if they are intact, or deleted */
export const probeReplica = async (subject: ScanSubject, offset: number): Promise<OffsetRange | null> =>
  firstDamageOf(subject, offset, await readBatches(subject.reader, offset, PROBE_BYTES));

/** Checks every batch from `from` to the high watermark. Throws if the broker stops serving the replica. */
export async function scanReplica(subject: ScanSubject, from = 0): Promise<Pick<ScannedReplica, 'unreadable' | 'end'>> {
  const { reader } = subject;
  const bounds = await reader.bounds();
  const unreadable: OffsetRange[] = [];
  let offset = Math.max(from, bounds.from);
  while (offset < bounds.to) {
    const batches = await readBatches(reader, offset, SCAN_BYTES);
    const range = await firstDamageOf(subject, offset, batches);
    if (range !== null) unreadable.push(range);
    else if (batches.followedBy === 'end') return { unreadable, end: batches.next };
    offset = batches.followedBy === 'out-of-range' ? await logStartAfter(reader, offset) : (range?.to ?? batches.next);
  }
  return { unreadable, end: offset };
}

/** Retention can overtake a scan. */
async function logStartAfter(reader: ReplicaReader, offset: number): Promise<number> {
  const { from } = await reader.bounds();
  if (from <= offset) throw new Error(`the replica was truncated below offset ${offset} while it was read`);
  return from;
}
