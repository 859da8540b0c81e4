// Backs up the new records of one partition, as long as its log continues what is already saved.
import { markOfLastRecord } from '../../live/checksum.js';
import { orIfDamaged } from '../../live/files.js';
import type { PartitionCopy, RecordMark } from '../../model/manifest.js';
import { removeSegmentsAfter } from '../../live/partition-files.js';
import { listSegments, readSegment, SEGMENT_BYTES, SegmentWriter, withSegment, type Segment } from '../../live/segments.js';
import type { PartitionId } from '../../../../model/plan/replicas.js';
import type { SubstituteTimes } from '../../../../model/record-log.js';
import { compareTail, knownEndOf, type KnownEnd } from './continuity.js';
import { requireNoHiddenRecords, type HiddenRecords } from './hidden-records.js';
import { PartitionLog, type FetchedRange, type LogAccess } from './partition-log.js';
import type { PartitionBounds } from '../../model/source-topic.js';

/** A compacted partition is given up if the backup has not come closer to its end for this long. */
const CATCH_UP_MS = 600_000;

export interface PartitionJob extends PartitionId, PartitionBounds {
  readonly dir: string;
  readonly saved: PartitionCopy;
  /** Whether the partition's first records count as lost if Kafka has deleted them. Not so for the first backup of a topic. */
  readonly isExpectedWhole: boolean;
  readonly mayBeCompacted: boolean;
  /** The topic's `max.message.bytes`; 0 if it is unknown. */
  readonly maxBatchBytes: number;
}

export interface CopyContext extends LogAccess {
  readonly substituteTimes: (partition: PartitionId) => Promise<SubstituteTimes>;
  readonly hidden: HiddenRecords;
  readonly now: number;
  readonly progress: (offsets: number, bytes: number) => void;
}

class TruncatedLogError extends Error {}

export class PartitionCopier {
  readonly job: PartitionJob;
  /** The state of the committed files, also after `run` has failed. */
  saved: PartitionCopy;
  /** Whether the log differs from the saved records, so that the topic needs a new copy. */
  isTruncated = false;
  /** Whether compaction has removed the record to compare. That is harmless only if the leadership is still the same after the run. */
  reliesOnLeadership = false;
  /** The offset up to which Kafka has deleted records that were not saved. */
  lostUpTo = 0;
  /** When the oldest file was written that a killed run has left. */
  adoptedAt = Infinity;
  private readonly context: CopyContext;
  private readonly log: PartitionLog;
  private position: number;
  /** Lost offsets before `position` that `saved` does not count yet. */
  private lost = 0;
  /** The last batch of the last committed file. It is decoded only once, at the end. */
  private lastBatch: Buffer | undefined;

  constructor(job: PartitionJob, context: CopyContext) {
    this.job = job;
    this.context = context;
    this.log = new PartitionLog(job, context);
    this.saved = { ...job.saved, heldBack: 0 };
    this.position = this.saved.position;
  }

  /** The number of offsets to fetch; null if the partition's bounds could not be read. */
  get offsetsLeft(): number | null {
    const { first, end } = this.job;
    return first === null || end === null ? null : end - Math.max(this.position, first);
  }

  /** Tries to get all new records with one small fetch, which `run` then uses. Changes nothing if they do not fit. */
  async prefetch(): Promise<boolean> {
    const { first, end, mayBeCompacted } = this.job;
    if (first === null || end === null) return false;
    const isComplete = (range: FetchedRange): boolean => range.next >= (mayBeCompacted ? Math.max(end, range.end) : end);
    return this.log.prefetch(Math.max(this.position, first), await this.context.substituteTimes(this.job), isComplete);
  }

  run(): Promise<void> {
    return this.continueCopy().finally(() => this.log.dropPrefetched());
  }

  private async continueCopy(): Promise<void> {
    const { job, log } = this;
    // After a return to a cold copy, leader epochs repeat, so only the brokers' start times show that the log is unchanged.
    if (this.position === job.end && this.saved.leadership === job.leadership && this.context.source.brokerStarts !== '') return;
    const first = job.first ?? (await log.offset('first'));
    requireNoHiddenRecords(this.context.hidden, { ...job, first }, this.position);
    await this.adoptSegments(first);
    // After a leader change, Kafka 0.8 reports a lower end offset for a moment.
    const end = job.end === null || job.end < this.position ? await log.offset('end') : job.end;
    try {
      if (end < this.position) throw new TruncatedLogError();
      await this.copy(first, end);
    } catch (error) {
      if (!(error instanceof TruncatedLogError)) throw error;
      this.isTruncated = true;
    }
  }

  private async copy(first: number, end: number): Promise<void> {
    const { job } = this;
    let writer = new SegmentWriter(job.dir);
    let heldBack = 0;
    try {
      for await (const { from, batches, next } of readAhead(this.fetchUpTo(first, end))) {
        this.skipTo(from);
        if (next === from) heldBack = Math.max(0, end - next);
        const before = writer.bytes;
        await writer.append(batches);
        this.context.progress(Math.max(0, Math.min(next, end) - from), writer.bytes - before);
        this.position = next;
        if (writer.bytes < SEGMENT_BYTES) continue;
        await this.commit(writer);
        writer = new SegmentWriter(job.dir);
      }
      if (writer.bytes > 0) await this.commit(writer);
    } finally {
      await writer.discard();
      this.markTail();
    }
    this.skipTo(first);
    const leadership = job.leadership ?? undefined;
    this.saved = { ...this.saved, position: this.position, lost: this.saved.lost + this.lost, heldBack, leadership };
  }

  /** If an open transaction blocks the partition, yields one empty range and stops. */
  private async *fetchUpTo(first: number, end: number): AsyncGenerator<FetchedRange, void> {
    const { job, log } = this;
    const start = knownEndOf(this.saved);
    let [position, lastBatch]: [number, Buffer | undefined] = [start.position, undefined];
    if (Math.max(position, first) >= end) {
      await this.requireContinuity(start, first, true);
      return;
    }
    const substituteTimes = await this.context.substituteTimes(job);
    const requireProgress = this.catchUpWatch();
    for (let epoch: number | undefined, target = end, isFirst = true; position < target; isFirst = false) {
      const { errors } = log;
      const range = await log.fetch(Math.max(position, first), substituteTimes);
      // Records that replace truncated ones have a new leader epoch. The comparison follows the fetch, so that it covers that too.
      if (epoch === undefined || range.epochs?.first !== epoch || log.errors > errors) {
        const tail = lastBatch && markOfLastRecord(lastBatch);
        await this.requireContinuity(tail === undefined ? { ...start, position } : { tail, from: tail.offset, position }, first, isFirst);
      }
      yield range;
      if (range.next === range.from) return;
      [position, lastBatch, epoch] = [range.next, range.batches.at(-1) ?? lastBatch, range.epochs?.last];
      // Compaction may have removed a key's record because of a newer one beyond `end`.
      if (job.mayBeCompacted) target = Math.max(end, range.end);
      if (position >= end) requireProgress(target - position);
    }
  }

  private catchUpWatch(): (lag: number) => void {
    const { clock } = this.context.source;
    let [least, since] = [Infinity, 0];
    return (lag) => {
      if (lag < least) [least, since] = [lag, clock.now()];
      if (clock.now() - since > CATCH_UP_MS) throw new Error('it is compacted, and grows faster than the backup can read it');
    };
  }

  private async requireContinuity(known: KnownEnd, first: number, isFromEarlierRun: boolean): Promise<void> {
    const { job } = this;
    const state = await compareTail(this.log, known, first);
    if (state === 'same') return;
    const hasSameLeadership = job.leadership !== null && (!isFromEarlierRun || job.saved.leadership === job.leadership);
    if (state === 'changed' || !job.mayBeCompacted || !hasSameLeadership) throw new TruncatedLogError();
    this.reliesOnLeadership = true;
  }

  private markTail(): void {
    const { lastBatch } = this;
    this.lastBatch = undefined;
    if (lastBatch === undefined) return;
    // A stale tail would look like a truncation if the batch cannot be decoded.
    this.saved = { ...this.saved, tail: undefined };
    this.saved = { ...this.saved, tail: markOfLastRecord(lastBatch) };
  }

  private async commit(writer: SegmentWriter): Promise<void> {
    const segment = await writer.commit({ from: this.saved.next, next: this.position, writtenAt: this.context.now });
    const { lost, largestBatch } = this.saved;
    this.saved = { ...withSegment(this.saved, segment), lost: lost + this.lost };
    if (largestBatch !== undefined) this.saved.largestBatch = Math.max(largestBatch, writer.largestBatch);
    [this.lost, this.lastBatch] = [0, writer.lastBatch];
  }

  /** Continues after the files of a killed run. Also finds the last record, which fams-ops 0.5.0 did not put into the manifest. */
  private async adoptSegments(first: number): Promise<void> {
    const before = this.saved;
    const listed = await listSegments(this.job.dir);
    const adopted: Segment[] = [];
    for (const segment of listed) if (segment.from === (adopted.at(-1)?.next ?? before.next)) adopted.push(segment);
    let tail: RecordMark | undefined;
    while (adopted.length > 0 && (tail = await lastRecordIn(adopted.at(-1))) === undefined) adopted.pop();
    tail ??= before.tail ?? (await lastRecordIn(listed.find(({ next }) => next === before.next)));
    const saved = adopted.reduce(withSegment, before);
    if (listed.some(({ from }) => from >= saved.next)) await removeSegmentsAfter(this.job.dir, saved.next);
    // The killed run may have skipped deleted records without getting to report them.
    const skipped = saved.position - before.position - (saved.records - before.records);
    const lost = this.job.isExpectedWhole || before.position > 0 ? Math.max(0, Math.min(skipped, first - before.position)) : 0;
    if (lost > 0) this.lostUpTo = Math.min(first, saved.position);
    this.saved = { ...saved, tail, lost: before.lost + lost, ...(adopted.length > 0 && { largestBatch: undefined }) };
    this.position = saved.position;
    this.adoptedAt = adopted[0]?.writtenAt ?? Infinity;
  }

  private skipTo(first: number): void {
    if (first <= this.position) return;
    if (this.job.isExpectedWhole || this.position > 0) [this.lost, this.lostUpTo] = [this.lost + first - this.position, first];
    this.position = first;
  }
}

/** Undefined if the file is damaged. */
async function lastRecordIn(segment: Segment | undefined): Promise<RecordMark | undefined> {
  const batch = segment && (await readSegment(segment).catch(orIfDamaged([]))).at(-1);
  return batch && markOfLastRecord(batch);
}

/** Requests the next item while the caller works on the current one. If the caller stops, `items` is abandoned without waiting. */
async function* readAhead<T>(items: AsyncGenerator<T, void>): AsyncGenerator<T, void> {
  for (let current = await items.next(); current.done !== true;) {
    const next = items.next();
    // The rejection is handled below, or is irrelevant if the caller has stopped.
    next.catch(() => undefined);
    yield current.value;
    current = await next;
  }
}
