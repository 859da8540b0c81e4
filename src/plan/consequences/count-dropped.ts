// Counts the existing records that stricter rules would drop. Kafka deletes whole segments, so some of them may stay a little longer.
import { errorReasonOf } from '../../errors/app-error.js';
import type { GroupWithOffsets, ReadResult } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { readRange } from '../../model/read-range.js';
import { compactsMore, suggestsWrongUnit, type DropRules } from './drop-rules.js';
import { groupBy } from '../../util/collections.js';

/** Keyed by `partitionName`. */
export type PartitionNumbers = ReadonlyMap<string, ReadResult<number>>;

export interface ScannedRecord {
  readonly offset: number;
  /** Equal for equal keys; null if the record has none. */
  readonly key: string | number | null;
  readonly isTombstone: boolean;
  readonly time: number | null;
  readonly bytes: number;
}

/** Reads one cluster. Any method may throw. */
export interface LogInspector {
  /** Epoch ms, by the hosts' clocks. */
  readonly now: number;
  offsets(partitions: readonly PartitionId[], at: 'first' | 'end'): Promise<PartitionNumbers>;
  /** The first offset that retention keeps if it deletes what is older than `time`. */
  offsetsForTime(partitions: readonly PartitionId[], time: number): Promise<PartitionNumbers>;
  logBytes(partitions: readonly PartitionId[]): Promise<PartitionNumbers>;
  fetch(partition: PartitionId, from: number, maxBytes: number): Promise<{ records: readonly ScannedRecord[]; next: number; end?: number }>;
  /** Throws unless it has read all groups. */
  groups(): Promise<readonly GroupWithOffsets[]>;
}

export interface RuleChange {
  readonly partitions: readonly PartitionId[];
  readonly before: DropRules;
  readonly after: DropRules;
  /** With tiered storage, retention.bytes also limits the remote segments, which the hosts' disks do not show. */
  readonly isTiered?: boolean;
}

export interface PartitionLoss {
  readonly first: number;
  readonly end: number;
  /** Retention deletes the records before this offset. */
  readonly keptFrom: number;
  /** Records from `keptFrom` on that compaction drops. */
  readonly compacted: number;
  /** The log was too long to read, so `compacted` counts every record. */
  readonly isUpperBound: boolean;
}

/** Keyed by `partitionName`. */
export type TopicLoss = ReadResult<ReadonlyMap<string, PartitionLoss>>;

/** Kafka looks for expired segments every 5 minutes, so a record that expires before the next look is as good as deleted. */
export const NEXT_CHECK_MS = 300_000;
/** For all topics of a plan together. */
const MAX_SCANNED_BYTES = 32 << 20;
const FETCH_BYTES = 1 << 20;
/** Counts against the limit, so that a log of empty records is limited too. */
const RECORD_OVERHEAD_BYTES = 64;

/** One result per change, in order. The number of requests grows with the distinct limits, and not with the topics. */
export async function countDroppedRecords(changes: readonly RuleChange[], logs: LogInspector): Promise<readonly TopicLoss[]> {
  const partitionsOf = (some: readonly RuleChange[]): readonly PartitionId[] => [
    ...new Map(some.flatMap(({ partitions }) => partitions).map((one) => [partitionName(one), one])).values(),
  ];
  const byTime = changes.filter(({ before, after }) => after.ms < before.ms);
  const bySize = changes.filter(({ before, after }) => after.bytes < before.bytes);
  // A negative time would select one of the special offsets of ListOffsets.
  const cutoffs = [...groupBy(byTime, (change) => cutoffOf(change, logs.now))].filter(([cutoff]) => cutoff > 0);
  const readExpired = async ([cutoff, same]: (typeof cutoffs)[number]): Promise<[number, PartitionNumbers]> => [
    cutoff,
    await logs.offsetsForTime(partitionsOf(same), cutoff),
  ];
  try {
    const [first, end, expired, bytes] = await Promise.all([
      logs.offsets(partitionsOf(changes), 'first'),
      logs.offsets(partitionsOf(changes), 'end'),
      Promise.all(cutoffs.map(readExpired)),
      bySize.length === 0 ? new Map<string, ReadResult<number>>() : logs.logBytes(partitionsOf(bySize)),
    ]);
    const measured: Measurements = { now: logs.now, first, end, expired: new Map(expired), bytes, budget: { bytes: MAX_SCANNED_BYTES } };
    const losses: TopicLoss[] = [];
    for (const change of changes) losses.push(await lossOfTopic(change, measured, logs));
    return losses;
  } catch (error) {
    return changes.map(() => ({ ok: false, reason: errorReasonOf(error) }));
  }
}

/** The timestamp before which records count as deleted. After a wrong unit, those that are still too young go within hours. */
const cutoffOf = ({ before, after }: RuleChange, now: number): number =>
  now + NEXT_CHECK_MS - (suggestsWrongUnit(before, after) ? 0 : after.ms);

interface Measurements {
  readonly now: number;
  readonly first: PartitionNumbers;
  readonly end: PartitionNumbers;
  /** By cutoff. */
  readonly expired: ReadonlyMap<number, PartitionNumbers>;
  readonly bytes: PartitionNumbers;
  readonly budget: { bytes: number };
}

function required(numbers: PartitionNumbers, name: string): number {
  const read = numbers.get(name);
  if (read?.ok === true) return read.value;
  throw new Error(`${name}: ${read?.reason ?? 'no result'}`);
}

async function lossOfTopic(change: RuleChange, measured: Measurements, logs: LogInspector): Promise<TopicLoss> {
  const losses = new Map<string, PartitionLoss>();
  try {
    for (const partition of change.partitions) {
      const name = partitionName(partition);
      const first = required(measured.first, name);
      const end = Math.max(first, required(measured.end, name));
      const keptFrom = first === end ? end : firstKeptOffset(name, { first, end }, change, measured);
      const needsScan = keptFrom < end && compactsMore(change.before, change.after);
      const compacted = needsScan ? await countCompacted(partition, { from: keptFrom, to: end }, change, logs, measured.budget) : 0;
      losses.set(name, { first, end, keptFrom, compacted: compacted ?? end - keptFrom, isUpperBound: compacted === null });
    }
    return { ok: true, value: losses };
  } catch (error) {
    return { ok: false, reason: errorReasonOf(error) };
  }
}

function firstKeptOffset(
  name: string,
  { first, end }: Pick<PartitionLoss, 'first' | 'end'>,
  change: RuleChange,
  { now, expired, bytes }: Measurements,
): number {
  const { before, after } = change;
  const offsets = after.ms < before.ms ? expired.get(cutoffOf(change, now)) : undefined;
  const byTime = offsets === undefined ? first : required(offsets, name);
  if (after.bytes < before.bytes && change.isTiered === true) throw new Error('the size of its tiered storage is unknown');
  const size = after.bytes < before.bytes ? required(bytes, name) : 0;
  const bySize = size > after.bytes ? first + Math.ceil(((end - first) * (size - after.bytes)) / size) : first;
  return Math.min(end, Math.max(first, byTime, bySize));
}

/** @returns null if the range cannot be read to its end within the budget */
async function countCompacted(
  partition: PartitionId,
  range: { readonly from: number; readonly to: number },
  { before, after }: RuleChange,
  logs: LogInspector,
  budget: Measurements['budget'],
): Promise<number | null> {
  if (budget.bytes <= 0) return null;
  const isNewlyDropped = ({ time }: ScannedRecord, rule: 'compactionMs' | 'tombstoneMs'): boolean => {
    if (after[rule] >= before[rule]) return false;
    const age = time === null ? null : Math.max(0, logs.now + NEXT_CHECK_MS - time);
    return age === null || (age >= after[rule] && age < before[rule]);
  };
  const latest = new Map<string | number, ScannedRecord>();
  let dropped = 0;
  let reached = range.from;
  const fetch = (from: number): ReturnType<LogInspector['fetch']> => logs.fetch(partition, from, FETCH_BYTES);
  for await (const { records, next } of readRange({ name: partitionName(partition), ...range, fetch, mayEndEarly: true })) {
    for (const record of records) {
      const outdated = record.key === null ? record : latest.get(record.key);
      if (outdated !== undefined && isNewlyDropped(outdated, 'compactionMs')) dropped += 1;
      if (record.key !== null) latest.set(record.key, record);
      budget.bytes -= record.bytes + RECORD_OVERHEAD_BYTES;
    }
    reached = next;
    if (budget.bytes <= 0) break;
  }
  if (reached < range.to) return null;
  return dropped + [...latest.values()].filter((record) => record.isTombstone && isNewlyDropped(record, 'tombstoneMs')).length;
}
