// Backs up the new records of one partition.
import { EMPTY_PARTITION } from '../../backup/copies.js';
import type { PartitionCopy } from '../../backup/manifest.js';
import { chainFrom, listSegments, SegmentWriter, type Segment } from '../../backup/segments.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import type { PartitionId } from '../../model/plan/replicas.js';
import type { FetchedBatches, SubstituteTimes } from '../../model/record-log.js';
import { freeBuffers } from '../../wire/free-buffers.js';
import { readAhead } from './read-ahead.js';
import { timestampsFrom, type BackupSource } from './source.js';
import { FETCH_BYTES, readOffset, type Retrier } from './transfer.js';

/** A file is closed at the first fetch that takes it past this size. */
const SEGMENT_BYTES = 3 << 20;
/** A 0.8 broker scans its log message by message to find where a fetch starts, so fewer and larger fetches halve its work. */
const LEGACY_FETCH_BYTES = 8 << 20;

export interface PartitionJob extends PartitionId {
  readonly dir: string;
  /** Undefined for a partition that the backup does not have yet. */
  readonly saved: PartitionCopy | undefined;
  /** The partition's offsets when the run began; null if they could not be read. */
  readonly first: number | null;
  readonly end: number | null;
}

export interface CopyContext {
  readonly source: BackupSource;
  readonly retrier: Retrier;
  readonly samples: OffsetSamples | null;
  readonly now: number;
  readonly progress: (offsets: number, bytes: number) => void;
}

interface FetchedRange extends FetchedBatches {
  /** Later than the requested offset if retention has deleted that one. */
  readonly from: number;
}

export class PartitionCopier {
  /** What is safely on disk, even if `run` has failed. */
  saved: PartitionCopy;
  /** Why the partition could not be read to its end. */
  failure: string | undefined;
  private readonly job: PartitionJob;
  private readonly context: CopyContext;
  private position: number;
  /** Lost offsets before `position` that `saved` does not count yet. */
  private lost = 0;
  private heldBack = 0;
  private fetchBytes = FETCH_BYTES;
  private maxFetchBytes: number;

  constructor(job: PartitionJob, context: CopyContext) {
    this.job = job;
    this.context = context;
    this.saved = { ...(job.saved ?? EMPTY_PARTITION), heldBack: 0 };
    this.maxFetchBytes = context.source.isLegacy ? LEGACY_FETCH_BYTES : FETCH_BYTES;
    this.position = this.saved.position;
  }

  async run(): Promise<void> {
    const { job } = this;
    const { source, retrier, progress } = this.context;
    const end = job.end ?? (await retrier.run(() => readOffset(source, job, 'end')));
    if (this.position >= end) return;
    await this.adoptSegments();
    if (this.position > end) throw new Error('it has fewer records than an interrupted backup had saved');
    this.skipTo(job.first ?? 0);
    let writer = new SegmentWriter(job.dir);
    try {
      for await (const { from, batches, next } of readAhead(this.fetchUpTo(end))) {
        this.skipTo(from);
        if (next === from) this.heldBack = Math.max(0, end - next);
        const before = writer.bytes;
        await writer.append(batches);
        freeBuffers(batches);
        progress(Math.min(next, end) - from, writer.bytes - before);
        this.position = next;
        if (writer.bytes < SEGMENT_BYTES) continue;
        await this.commit(writer);
        writer = new SegmentWriter(job.dir);
      }
      if (writer.bytes > 0) await this.commit(writer);
    } finally {
      await writer.discard();
    }
    this.saved = { ...this.saved, position: this.position, lost: this.saved.lost + this.lost, heldBack: this.heldBack };
  }

  /** If an open transaction blocks the partition, yields one empty range and stops. */
  private async *fetchUpTo(end: number): AsyncGenerator<FetchedRange, void> {
    const { retrier, samples, now } = this.context;
    const substituteTimes = timestampsFrom(samples, this.job, now);
    for (let position = this.position; position < end;) {
      const range = await retrier.run(() => this.fetch(position, substituteTimes));
      yield range;
      if (range.next === range.from) return;
      position = range.next;
    }
  }

  private async commit(writer: SegmentWriter): Promise<void> {
    this.append(await writer.commit({ from: this.saved.next, next: this.position, writtenAt: this.context.now }));
  }

  /** Continues after the files of a killed run. */
  private async adoptSegments(): Promise<void> {
    const before = this.saved;
    for (const segment of chainFrom(await listSegments(this.job.dir), before.next)) this.append(segment);
    this.position = this.saved.position;
    // The killed run may have skipped deleted records without getting to report them.
    const skipped = this.position - before.position - (this.saved.records - before.records);
    const lost = this.job.saved === undefined ? 0 : Math.max(0, Math.min(skipped, (this.job.first ?? 0) - before.position));
    this.saved = { ...this.saved, lost: before.lost + lost };
  }

  private skipTo(first: number): void {
    if (first <= this.position) return;
    if (this.job.saved !== undefined || this.saved.next > 0) this.lost += first - this.position;
    this.position = first;
  }

  private async fetch(position: number, substituteTimes: SubstituteTimes): Promise<FetchedRange> {
    const { source } = this.context;
    const { topic, partition } = this.job;
    const attempt = async (from: number): Promise<FetchedRange> => {
      const fetched = await source.log.fetchBatches({ topic, partition, from, maxBytes: this.fetchBytes, substituteTimes });
      if (fetched.next === from && fetched.end > from) throw new Error(`its leader returned no records at offset ${from}`);
      this.adjustFetchSize(fetched.batches);
      return { ...fetched, from };
    };
    try {
      return await attempt(position);
    } catch (error) {
      // After any failure, use small fetches for the rest of this partition, in case a large one timed out.
      this.fetchBytes = this.maxFetchBytes = FETCH_BYTES;
      // Retention may have overtaken the backup.
      const first = await readOffset(source, this.job, 'first');
      if (first <= position) throw error;
      return attempt(first);
    }
  }

  /** Compressed 0.8 messages are stored uncompressed, so a full-size fetch of them would take many times the memory. */
  private adjustFetchSize(batches: readonly Buffer[]): void {
    const expansion = batches.reduce((sum, { length }) => sum + length, 0) / this.fetchBytes;
    this.fetchBytes = Math.max(FETCH_BYTES, Math.floor(this.maxFetchBytes / Math.max(1, expansion)));
  }

  private append({ next, records, bytes }: Segment): void {
    const { saved } = this;
    const totals = { records: saved.records + records, bytes: saved.bytes + bytes, lost: saved.lost + this.lost };
    this.saved = { ...saved, ...totals, next, position: Math.max(saved.position, next) };
    this.lost = 0;
  }
}
