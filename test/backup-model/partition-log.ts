// One partition of the in-memory cluster: batches, transactions, producer state, retention, compaction and truncation.
import type { BatchRequest, FetchedBatches } from '../../src/model/record-log.js';
import { buildBatch } from '../../src/wire/kafka-4/batch-builder.js';
import { AT, decodeContent, type RawRecord } from '../../src/wire/kafka-4/raw-batch.js';

interface Transaction {
  state: 'open' | 'committed' | 'aborted';
  readonly first: number;
  /** The offset of the marker. */
  last: number;
}

export interface LogRecord extends RawRecord {
  readonly key: string | null;
  /** The first word of the value, which is unique in a history. Null for a tombstone. */
  readonly id: string | null;
  readonly transaction: Transaction | null;
  /** Written through `produceBatch`, which only a restore uses. */
  readonly isRestored: boolean;
  isTruncated: boolean;
}

interface Batch {
  readonly base: number;
  readonly last: number;
  readonly epoch: number;
  readonly time: number;
  /** Empty for a transaction marker, or after compaction. */
  records: readonly LogRecord[];
  /** Set by the first cleaning. */
  deleteHorizon?: number;
}

export type NewRecord = Pick<RawRecord, 'time' | 'content'>;

const MAX_ID_BYTES = 16;
/** A broker recognizes a retry of a producer's last five batches. */
const CACHED_BATCHES = 5;

export function keyAndIdOf(content: Buffer): Pick<LogRecord, 'key' | 'id'> {
  const { key, value } = decodeContent(content);
  const textOf = (field: Buffer | null): string | null => field?.toString('latin1', 0, MAX_ID_BYTES).trimEnd() ?? null;
  return { key: textOf(key), id: textOf(value) };
}

export const isCommitted = ({ transaction }: LogRecord): boolean => transaction === null || transaction.state === 'committed';

export class PartitionLog {
  start = 0;
  end = 0;
  epoch = 0;
  /** Every record that was ever appended, for the oracle. */
  readonly journal: LogRecord[] = [];
  private batches: Batch[] = [];
  private open: Transaction | null = null;
  private cleanedTo = 0;
  private produced: { readonly producerId: number; readonly sequence: number; readonly count: number; readonly base: number }[] = [];

  get lastStable(): number {
    return Math.max(this.start, this.open?.first ?? this.end);
  }

  get hasOpenTransaction(): boolean {
    return this.open !== null;
  }

  /** The records visible to a read_committed consumer. */
  readable(): readonly LogRecord[] {
    const { start, lastStable } = this;
    return this.batches.flatMap(({ records }) =>
      records.filter((one) => one.offset >= start && one.offset < lastStable && isCommitted(one)),
    );
  }

  append(added: readonly NewRecord[], writer: 'plain' | 'transactional' | 'restore'): number {
    const base = this.end;
    const transaction = writer === 'transactional' ? (this.open ??= { state: 'open', first: base, last: Infinity }) : null;
    const records = added.map(({ time, content }, i) => ({
      offset: base + i,
      time,
      content,
      ...keyAndIdOf(content),
      transaction,
      isRestored: writer === 'restore',
      isTruncated: false,
    }));
    this.end += records.length;
    this.batches.push({ base, last: this.end - 1, epoch: this.epoch, time: Math.max(...added.map(({ time }) => time)), records });
    this.journal.push(...records);
    return base;
  }

  /** A producer that the broker does not know may start at any sequence number. */
  appendIdempotent(records: readonly NewRecord[], producerId: number, sequence: number): number {
    const recent = this.produced.filter((batch) => batch.producerId === producerId).slice(-CACHED_BATCHES);
    const duplicate = recent.find((batch) => batch.sequence === sequence && batch.count === records.length);
    if (duplicate !== undefined) return duplicate.base;
    const last = recent.at(-1);
    if (last !== undefined && sequence !== last.sequence + last.count) throw new Error('its leader returned OUT_OF_ORDER_SEQUENCE_NUMBER');
    const base = this.append(records, 'restore');
    this.produced.push({ producerId, sequence, count: records.length, base });
    return base;
  }

  endTransaction(state: 'committed' | 'aborted', time: number): void {
    if (this.open === null) return;
    Object.assign(this.open, { state, last: this.end });
    this.open = null;
    this.batches.push({ base: this.end, last: this.end, epoch: this.epoch, time, records: [] });
    this.end += 1;
  }

  /** @param maxBatches stands in for a size limit, so that small logs need many fetches too */
  fetch({ from, maxBytes, substituteTimes = [] }: BatchRequest, maxBatches: number, isLegacy: boolean): FetchedBatches {
    if (from < this.start || from > this.end) throw new Error('its leader returned OFFSET_OUT_OF_RANGE');
    const end = this.lastStable;
    let bytes = 0;
    const found = this.batches
      .filter(({ last }) => last >= from && last < end)
      .slice(0, maxBatches)
      .filter(({ records }, i) => (bytes += records.reduce((sum, { content }) => sum + content.length, 0)) <= maxBytes || i === 0);
    const [first, last] = [found[0], found.at(-1)];
    if (first === undefined || last === undefined) return { batches: [], next: from, end };
    const substituted = (record: RawRecord): RawRecord => ({
      ...record,
      time: substituteTimes.find(({ endOffset }) => endOffset > record.offset)?.timestamp ?? -1,
    });
    const batches = found.flatMap(({ records, epoch, base }) => {
      const wanted = records.filter((record) => record.offset >= from && isCommitted(record));
      if (wanted.length === 0) return [];
      const batch = buildBatch(isLegacy ? wanted.map(substituted) : wanted);
      // The client builds a batch anew if the fetch starts inside it, which drops the epoch.
      if (!isLegacy && base >= from) batch.writeInt32BE(epoch, AT.epoch);
      return [batch];
    });
    return { batches, next: last.last + 1, end, ...(!isLegacy && { epochs: { first: first.epoch, last: last.epoch } }) };
  }

  deleteBefore(offset: number): void {
    this.start = Math.max(this.start, Math.min(offset, this.end));
    this.batches = this.batches.filter(({ last }) => last >= this.start);
  }

  expireBefore(time: number): void {
    this.deleteBefore(Math.min(this.lastStable, this.batches.find((batch) => batch.time >= time)?.base ?? this.end));
  }

  /** Each batch counts as a segment, and the newest one is the active segment. */
  compact(now: number, tombstoneMs: number): void {
    const limit = Math.min(this.lastStable, this.batches.at(-1)?.base ?? 0);
    const latest = new Map(this.readable().flatMap((record) => (record.offset < limit ? [[record.key, record]] : [])));
    this.batches = this.batches.filter((batch) => {
      if (batch.last >= limit || batch.records.length === 0) return true;
      const keepsTombstones = now < (batch.deleteHorizon ?? Infinity);
      batch.deleteHorizon ??= now + tombstoneMs;
      batch.records = batch.records.filter((record) => latest.get(record.key) === record && (record.id !== null || keepsTombstones));
      // The last batch stays, even if it is empty, so that a consumer can get past its offsets.
      return batch.records.length > 0 || batch.last + 1 === limit;
    });
    this.cleanedTo = Math.max(this.cleanedTo, limit);
  }

  /**
   * Drops the newest batches. It leaves cleaned batches alone, because the new leader would have another version of them,
   * and never splits a transaction, which would then hang.
   */
  truncate(batches: number): void {
    const splitsTransaction = (offset: number): boolean =>
      this.journal.some(
        ({ transaction: open, isTruncated }) => !isTruncated && open !== null && open.first < offset && offset <= open.last,
      );
    const points = this.batches.map(({ base }) => base).filter((base) => base >= Math.max(this.start, this.cleanedTo));
    const [point] = points.filter((base) => !splitsTransaction(base)).slice(-batches);
    if (point === undefined) return;
    this.end = point;
    this.open = null;
    this.batches = this.batches.filter(({ base }) => base < point);
    this.produced = this.produced.filter(({ base }) => base < point);
    for (const record of this.journal) record.isTruncated ||= record.offset >= point;
  }
}
