// Reads a partition forwards, or searches it backwards for the newest matches. Unreadable records are reported and skipped.
import type { FetchedRecord, KafkaAdmin } from '../../../model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { readRange } from '../../../model/read-range.js';
import { mapInParallel } from '../../../util/collections.js';
import { FETCH_MAX_BYTES, searchRange } from './search-range.js';

export interface PartitionReader {
  readonly admin: Pick<KafkaAdmin, 'fetch'>;
  readonly onUnreadable: (text: string) => void;
  readonly decode?: ((record: FetchedRecord) => Promise<FetchedRecord>) | undefined;
  /** Records without these bytes may be skipped. */
  readonly containing?: Buffer | undefined;
}

/**
 * `to` is exclusive. `onRecords` gets batches in order and returns false to stop. Returns the offset at which reading stopped.
 * @throws AppError if the partition cannot be read
 */
export async function readOffsetRange(
  reader: PartitionReader,
  partition: PartitionId,
  from: number,
  to: number,
  onRecords: (records: readonly FetchedRecord[]) => boolean,
): Promise<number> {
  const { admin, onUnreadable, decode, containing } = reader;
  const name = partitionName(partition);
  const fetch = (at: number, bytes = FETCH_MAX_BYTES) => admin.fetch(partition, at, bytes, containing);
  const read = containing === undefined ? readRange : searchRange;
  let reached = from;
  for await (const { records, unreadable, next } of read({ name, from, to, fetch, mayEndEarly: true })) {
    for (const { offset, reason } of unreadable)
      if (offset < to) onUnreadable(`${name}: could not read the batch ending at offset ${offset}: ${reason}`);
    reached = Math.min(next, to);
    const wanted = records.filter(({ offset }) => offset < to);
    if (!onRecords(decode === undefined ? wanted : await mapInParallel(wanted, 1, decode))) break;
  }
  return reached;
}

export interface PartitionSearchState {
  readonly partition: PartitionId;
  readonly first: number;
  readonly end: number;
  /** Lowest offset searched so far. */
  from: number;
  /** Matches so far, oldest first. */
  found: readonly RecordMatch[];
}

export interface RecordMatch {
  readonly offset: number;
  readonly line: string;
}

export interface RecordQuery {
  readonly count: number;
  readonly matches: (record: FetchedRecord) => boolean;
  readonly lineOf: (partition: number, record: FetchedRecord) => string;
}

/** Whether the key, the value or a header contains the text, as it is printed. */
export function containsText(text: string): RecordQuery['matches'] {
  const bytes = Buffer.from(text);
  return (record) =>
    (['key', 'value'] as const).some((part) => {
      const decoded = record.decoded?.[part];
      return decoded && 'json' in decoded ? decoded.json.includes(text) : record[part]?.includes(bytes) === true;
    }) ||
    (record.headers ?? []).some(({ key, value }) => Buffer.concat([Buffer.from(`${key}=`), value ?? Buffer.alloc(0)]).includes(bytes));
}

/** Bytes that every undecoded record has if it contains the text. The = of a header is printed, but not stored. */
export const storedPartOf = (text: string): Buffer =>
  Buffer.from(text.split('=').reduce((longest, part) => (part.length >= longest.length ? part : longest)));

export async function searchPartitionBackwards(
  reader: PartitionReader,
  log: PartitionSearchState,
  size: number,
  query: RecordQuery,
): Promise<void> {
  const { count, matches, lineOf } = query;
  const to = log.from;
  const from = Math.max(log.first, to - size);
  let found: RecordMatch[] = [];
  await readOffsetRange(reader, log.partition, from, to, (records) => {
    const matching = records.filter(matches).slice(-count);
    const lines = matching.map((record) => ({ offset: record.offset, line: lineOf(log.partition.partition, record) }));
    found = [...found, ...lines].slice(-count);
    return true;
  });
  log.from = from;
  log.found = [...found, ...log.found].slice(-count);
}

const MAX_WINDOW = 128_000;

/**
 * Reads the last `count` records. Compaction, transaction markers and aborted records leave gaps, so they may span any number of offsets.
 * The search stops at an unreadable batch, so that older records are not shown as the newest.
 */
export async function readLastRecords(
  { onUnreadable, ...source }: PartitionReader,
  log: Omit<PartitionSearchState, 'from' | 'found'>,
  query: RecordQuery,
): Promise<readonly RecordMatch[]> {
  const searched: PartitionSearchState = { ...log, from: log.end, found: [] };
  const problems: string[] = [];
  const reader: PartitionReader = { ...source, onUnreadable: (text) => problems.push(text) };
  const isDone = (): boolean => searched.found.length >= query.count || searched.from <= log.first || problems.length > 0;
  for (let size = query.count; !isDone(); size = Math.min(4 * size, MAX_WINDOW))
    await searchPartitionBackwards(reader, searched, size, query);
  for (const text of problems) onUnreadable(text);
  return searched.found;
}
