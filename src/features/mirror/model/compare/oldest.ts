// Compares the oldest records of two logs that are too large to read. Retention runs at different times, so they may differ if expired.
import type { PartitionId } from '../../../../model/plan/replicas.js';
import { SMALL_FETCH, type RecordDigest } from '../member.js';
import { readForward } from './reader.js';
import type { Reading } from './records.js';
import type { LogRange, PartitionSnapshot } from './snapshot.js';

const headOf = async (range: LogRange, partition: PartitionId): Promise<readonly RecordDigest[]> =>
  (await readForward(range, partition, SMALL_FETCH)).records;

/** Kafka's own search by timestamp stops at the mirror's transaction markers, which have the time of the copy. */
async function firstUnexpired(range: LogRange, partition: PartitionId, isExpired: Reading['isExpired']): Promise<RecordDigest | undefined> {
  let found: RecordDigest | undefined;
  for (let [first, end] = [range.first, range.end]; first < end;) {
    const middle = Math.floor((first + end) / 2);
    const records = await headOf({ ...range, first: middle, end }, partition);
    const i = records.findIndex((record) => !isExpired(record));
    found = records[i] ?? found;
    if (i > 0) break;
    if (i === 0 || records.length === 0) end = middle;
    else first = (records.at(-1)?.offset ?? middle) + 1;
  }
  return found;
}

/** The cluster that seems to have deleted records that have not expired and that the other one has; null if neither has. */
export async function shortenedMember(snapshot: PartitionSnapshot, isExpired: Reading['isExpired']): Promise<'primary' | 'standby' | null> {
  const [primary, standby] = await Promise.all([headOf(snapshot.primary, snapshot), headOf(snapshot.standby, snapshot)]);
  if (primary[0]?.digest === standby[0]?.digest) return null;
  const has = (records: readonly RecordDigest[], one: RecordDigest | undefined): boolean =>
    records.some(({ digest }) => digest === one?.digest);
  const isPrimaryLonger =
    has(primary, standby[0]) || (!has(standby, primary[0]) && (primary[0]?.time ?? Infinity) < (standby[0]?.time ?? Infinity));
  const [range, [oldest], head, member] = isPrimaryLonger
    ? ([snapshot.primary, primary, standby, 'standby'] as const)
    : ([snapshot.standby, standby, primary, 'primary'] as const);
  if (oldest === undefined || !isExpired(oldest)) return member;
  if (head[0] !== undefined && isExpired(head[0])) return null;
  const first = await firstUnexpired(range, snapshot, isExpired);
  return first === undefined || has(head, first) || first.time > (head[0]?.time ?? Infinity) ? null : member;
}
