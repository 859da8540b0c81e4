// One simulated partition, with transactions, retention and compaction.

export interface Entry {
  /** Unique among all records, and the same in a copy. */
  readonly id: number;
  /** Few values, so that different records look alike. */
  readonly value: number;
  readonly time: number;
  readonly key?: number;
  readonly isTombstone?: boolean;
  /** Before compression. */
  readonly bytes?: number;
  /** `gone`: a marker, or a record that was aborted or compacted. */
  state: 'committed' | 'open' | 'gone';
  /** When the log cleaner first saw this tombstone. */
  cleanedAt?: number | undefined;
}

export type Readable = Entry & { readonly offset: number };

export const marker = (time = 0): Entry => ({ id: -1, value: -1, time, state: 'gone' });

export const digestOf = ({ value, time, key = -1, isTombstone = false }: Entry): number =>
  1 + (time * 1000 + key + 1) * 64 + (isTombstone ? 63 : value);

export class Log {
  /** By offset, including the deleted ones before `start`. */
  readonly entries: Entry[] = [];
  start = 0;

  get end(): number {
    return this.entries.length;
  }

  get stable(): number {
    const open = this.entries.findIndex(({ state }) => state === 'open');
    return open < 0 ? this.end : Math.max(this.start, open);
  }

  get bytes(): number {
    return this.entries.slice(this.start).reduce((sum, { bytes = 0, state }) => sum + (state === 'gone' ? 0 : bytes), 0);
  }

  push(...entries: readonly Entry[]): void {
    this.entries.push(...entries);
  }

  /** What a read_committed consumer gets. */
  readable(from = 0, until = this.stable): readonly Readable[] {
    const records: Readable[] = [];
    for (let offset = Math.max(from, this.start); offset < until; offset++) {
      const entry = this.entries[offset];
      if (entry?.state === 'committed') records.push({ ...entry, offset });
    }
    return records;
  }

  deleteRecords(before: number): void {
    this.start = Math.max(this.start, Math.min(before, this.stable));
  }

  truncate(end: number): void {
    this.entries.length = Math.max(this.start, Math.min(end, this.end));
  }

  /** Deletes whole segments, as a broker does. @param segment offsets per segment */
  applyRetention(config: Readonly<Record<string, string>>, now: number, segment: number): void {
    const [ms, bytes] = [Number(config['retention.ms'] ?? -1), Number(config['retention.bytes'] ?? -1)];
    while (this.start < this.stable) {
      const oldest = this.entries.slice(this.start, Math.min(this.stable, this.start + segment));
      const isExpired = ms >= 0 && oldest.every(({ time }) => now - time > ms);
      const size = oldest.reduce((sum, entry) => sum + (entry.state === 'gone' ? 0 : (entry.bytes ?? 0)), 0);
      if (!isExpired && !(bytes >= 0 && this.bytes - size >= bytes)) return;
      this.start += oldest.length;
    }
  }

  /** The last record is in the active segment. A tombstone goes in a later cleaning, once delete.retention.ms has passed. */
  compact(config: Readonly<Record<string, string>>, now: number): void {
    const records = this.readable().slice(0, -1);
    const latest = new Map(records.map(({ key, offset }) => [key, offset]));
    for (const { key, offset } of records) {
      const entry = this.entries[offset];
      if (entry === undefined) continue;
      if (entry.isTombstone === true) entry.cleanedAt ??= now;
      const hasExpired = now - (entry.cleanedAt ?? now) > Number(config['delete.retention.ms']);
      if (latest.get(key) !== offset || hasExpired) this.entries[offset] = marker(entry.time);
    }
  }
}

/** The id of the latest record of each key that is not deleted. */
export function liveKeysOf(records: readonly Entry[]): ReadonlyMap<number | undefined, number> {
  const latest = new Map(records.map((record) => [record.key, record]));
  return new Map([...latest].flatMap(([key, { id, isTombstone }]) => (isTombstone === true ? [] : [[key, id] as const])));
}
