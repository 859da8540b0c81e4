// Backs up the new records of one partition.
import { EMPTY_PARTITION } from '../../backup/copies.js';
import type { PartitionCopy } from '../../backup/manifest.js';
import { chainFrom, listSegments, writeSegment, type Segment } from '../../backup/segments.js';
import type { ReadOnlyCluster } from '../../model/kafka-admin.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import type { PartitionId } from '../../model/plan/replicas.js';
import type { BatchRequest, FetchedBatches } from '../../model/record-log.js';
import { timestampsFrom } from './source.js';
import type { Retrier } from './transfer.js';
import { FETCH_BYTES, readOffset } from './transfer.js';

const SEGMENT_BYTES = 4 << 20;

export interface PartitionJob extends PartitionId {
  readonly dir: string;
  /** Undefined for a partition that the backup does not have yet. */
  readonly saved: PartitionCopy | undefined;
  /** The partition's offsets when the run began; null if they could not be read. */
  readonly first: number | null;
  readonly end: number | null;
}

export interface CopyContext {
  readonly source: ReadOnlyCluster;
  readonly retrier: Retrier;
  readonly samples: OffsetSamples | null;
  readonly now: number;
  readonly progress: (offsets: number, bytes: number) => void;
}

export class PartitionCopier {
  /** What is safely on disk, even if `run` has failed. */
  saved: PartitionCopy;
  /** Offsets that retention deleted before they were backed up. */
  lost = 0;
  /** Offsets that an open transaction holds back until a later run. */
  heldBack = 0;
  private readonly job: PartitionJob;
  private readonly context: CopyContext;
  private position: number;

  constructor(job: PartitionJob, context: CopyContext) {
    this.job = job;
    this.context = context;
    this.saved = job.saved ?? EMPTY_PARTITION;
    this.position = this.saved.position;
  }

  async run(): Promise<void> {
    const { job } = this;
    const { source, retrier, progress } = this.context;
    const end = job.end ?? (await retrier.run(() => readOffset(source, job, 'end')));
    if (this.position >= end) return;
    await this.adoptSegments();
    this.skipTo(job.first ?? 0);
    const timeOf = timestampsFrom(this.context.samples, job, this.context.now);
    let [pending, bytes]: [Buffer[], number] = [[], 0];
    while (this.position < end) {
      const { batches, next } = await retrier.run(() => this.fetch(timeOf));
      if (next === this.position) break;
      const size = batches.reduce((sum, { length }) => sum + length, 0);
      progress(Math.min(next, end) - this.position, size);
      this.position = next;
      for (const batch of batches) pending.push(batch);
      // Counts each fetch as at least a quarter full, because a few batches can keep a whole response in memory.
      bytes += Math.max(size, FETCH_BYTES / 4);
      if (bytes < SEGMENT_BYTES) continue;
      await this.flush(pending);
      [pending, bytes] = [[], 0];
    }
    await this.flush(pending);
    this.heldBack = Math.max(0, end - this.position);
  }

  /** Continues after the files of a killed run. */
  private async adoptSegments(): Promise<void> {
    for (const segment of chainFrom(await listSegments(this.job.dir), this.saved.next)) this.append(segment);
    this.position = this.saved.position;
  }

  private skipTo(first: number): void {
    if (first <= this.position) return;
    if (this.job.saved !== undefined || this.saved.next > 0) this.lost += first - this.position;
    this.position = first;
  }

  private async fetch(timeOf: BatchRequest['timeOf']): Promise<FetchedBatches> {
    const { source } = this.context;
    const { topic, partition } = this.job;
    const attempt = async (): Promise<FetchedBatches> => {
      const fetched = await source.log.fetchBatches({ topic, partition, from: this.position, maxBytes: FETCH_BYTES, timeOf });
      if (fetched.next === this.position && fetched.end > this.position)
        throw new Error(`its leader returned no records at offset ${this.position}`);
      return fetched;
    };
    try {
      return await attempt();
    } catch (error) {
      // Retention may have overtaken the backup.
      const first = await readOffset(source, this.job, 'first');
      if (first <= this.position) throw error;
      this.skipTo(first);
      return attempt();
    }
  }

  private async flush(batches: readonly Buffer[]): Promise<void> {
    const range = { from: this.saved.next, next: this.position, writtenAt: this.context.now };
    if (batches.length > 0) this.append(await writeSegment(this.job.dir, range, batches));
    this.saved = { ...this.saved, position: this.position };
  }

  private append({ next, records, bytes }: Segment): void {
    const { saved } = this;
    this.saved = { ...saved, next, position: Math.max(saved.position, next), records: saved.records + records, bytes: saved.bytes + bytes };
  }
}
