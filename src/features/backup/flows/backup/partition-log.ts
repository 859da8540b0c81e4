// Fetches from one partition of the source, with retries, while retention and truncation move its ends.
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import type { FetchedBatches, SubstituteTimes } from '../../../../model/record-log.js';
import { rawRecordsOf, type RawRecord } from '../../../../wire/kafka-4/raw-batch.js';
import type { BackupSource } from './source.js';
import { FETCH_BYTES, readOffset, type Retrier } from '../../../../run/transfer.js';
import { sumOf } from '../../../../util/collections.js';
import { requireAdvance, readRange } from '../../../../model/read-range.js';

/** A 0.8 broker scans its log message by message to find where a fetch starts, so fewer and larger fetches halve its work. */
const LEGACY_FETCH_BYTES = 8 << 20;
/** A broker returns at least one batch, which is usually all that a comparison needs. */
const PROBE_BYTES = 16 << 10;

const PREFETCH_BYTES = 256 << 10;

/** `next` equals `from` at the last stable offset. `end` is below `from` if the log has been truncated. */
export interface FetchedRange extends FetchedBatches {
  /** Later than the requested offset if Kafka has deleted that one. */
  readonly from: number;
}

export interface LogAccess {
  readonly source: BackupSource;
  readonly retrier: Retrier;
}

export interface LogExcerpt {
  /** The offsets that could be read. */
  readonly from: number;
  readonly next: number;
  readonly records: readonly RawRecord[];
}

export class PartitionLog {
  /** The number of requests that have failed so far. */
  errors = 0;
  readonly partition: PartitionId;
  private readonly access: LogAccess;
  private fetchBytes = FETCH_BYTES;
  private prefetched: FetchedRange | undefined;

  constructor({ topic, partition }: PartitionId, access: LogAccess) {
    this.partition = { topic, partition };
    this.access = access;
  }

  offset(at: 'first' | 'end'): Promise<number> {
    return this.access.retrier.run(() => readOffset(this.access.source, this.partition, at));
  }

  /** Makes one small fetch without retries. If `isWanted` accepts it, the next `fetch` from that position returns it. */
  async prefetch(position: number, substituteTimes: SubstituteTimes, isWanted: (range: FetchedRange) => boolean): Promise<boolean> {
    const range = await this.fetchOnce(position, PREFETCH_BYTES, substituteTimes);
    if (isWanted(range)) this.prefetched = range;
    return this.prefetched !== undefined;
  }

  /** Frees a prefetched range that no `fetch` has asked for. */
  dropPrefetched(): void {
    this.prefetched = undefined;
  }

  async fetch(position: number, substituteTimes: SubstituteTimes): Promise<FetchedRange> {
    const { prefetched } = this;
    this.dropPrefetched();
    if (prefetched?.from === position) return prefetched;
    const range = await this.access.retrier.run(() => this.attempt(position, this.fetchBytes, substituteTimes));
    // After any failure, fetches stay small, in case a large one timed out.
    if (!this.access.source.isLegacy || this.errors > 0) return range;
    // Compressed 0.8 messages are stored uncompressed, so a full-size fetch of them would take many times the memory.
    const expansion = sumOf(range.batches, ({ length }) => length) / this.fetchBytes;
    this.fetchBytes = Math.max(FETCH_BYTES, Math.floor(LEGACY_FETCH_BYTES / Math.max(1, expansion)));
    return range;
  }

  /** Yields the records from `from` up to `to`, one fetch at a time. Stops early at the end of the readable log. */
  async *excerpts(from: number, to: number): AsyncGenerator<LogExcerpt, void> {
    const fetch = (at: number): Promise<FetchedRange> => this.attempt(at, at === from ? PROBE_BYTES : FETCH_BYTES, []);
    for await (const range of readRange({
      name: partitionName(this.partition),
      from,
      to,
      fetch,
      mayEndEarly: true,
      retrier: this.access.retrier,
    }))
      yield { ...range, records: range.batches.flatMap(rawRecordsOf).filter(({ offset }) => offset < to) };
  }

  private async fetchOnce(from: number, maxBytes: number, substituteTimes: SubstituteTimes): Promise<FetchedRange> {
    const fetched = await this.access.source.log.fetchBatches({ ...this.partition, from, maxBytes, substituteTimes });
    return { ...requireAdvance(partitionName(this.partition), from, fetched, true), from };
  }

  private async attempt(position: number, maxBytes: number, substituteTimes: SubstituteTimes): Promise<FetchedRange> {
    const { source } = this.access;
    const fetchAt = (from: number): Promise<FetchedRange> => this.fetchOnce(from, maxBytes, substituteTimes);
    try {
      return await fetchAt(position);
    } catch (error) {
      this.errors += 1;
      this.fetchBytes = FETCH_BYTES;
      const offsetAt = (at: 'first' | 'end'): Promise<number> => readOffset(source, this.partition, at).catch(() => position);
      const first = await offsetAt('first');
      if (first > position) return fetchAt(first);
      const end = await offsetAt('end');
      if (end >= position) throw error;
      return { batches: [], from: position, next: position, end };
    }
  }
}
