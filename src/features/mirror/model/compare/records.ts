// Compares two logs record by record. They end with the same record, so they are read backwards, and one may start earlier than the other.
import type { RecordDigest } from '../member.js';
import { BackwardLog, readForward } from './reader.js';
import type { PartitionSnapshot } from './snapshot.js';

export interface Reading {
  /** Bytes to read of each log. */
  readonly allowance: number;
  /** Whether the primary's retention.ms lets either cluster delete the record. */
  readonly isExpired: (record: RecordDigest) => boolean;
  readonly onRead: (offsets: number) => void;
}

/** Counts records, or keys of a compacted topic. Both are 0 if the records differ only in their order, or were too many to count. */
export interface Difference {
  readonly lacking: number;
  readonly extra: number;
  /** Whether deleting the start of one log would explain it. */
  readonly isAtStart: boolean;
}

/** `unfinished`: equal as far as the allowance reached. */
export type Outcome = 'equal' | 'unfinished' | Difference;

export const UNCOUNTED: Difference = { lacking: 0, extra: 0, isAtStart: false };

const MAX_UNMATCHED = 500_000;
/** More than a producer writes in one millisecond, so that identical records cannot hide where the logs line up. */
const ALIGNMENT_RECORDS = 5000;

const startsWith = (all: readonly RecordDigest[], skip: number, part: readonly RecordDigest[], from = 0): boolean => {
  for (let i = from; i < part.length && skip + i - from < all.length; i++)
    if (all[skip + i - from]?.digest !== part[i]?.digest) return false;
  return true;
};

/** Takes the standby's copies of the records that were in flight. */
async function skipInFlight(snapshot: PartitionSnapshot, primary: BackwardLog, standby: BackwardLog): Promise<void> {
  const range = { ...snapshot.primary, first: snapshot.primary.end, end: snapshot.inFlightEnd };
  const inFlight = (await readForward(range, snapshot, Infinity)).records.toReversed();
  if (inFlight.length === 0) return;
  const newest = await standby.peek(inFlight.length);
  const counts = [...inFlight.keys()].filter((from) => startsWith(newest, 0, inFlight, from)).map((from) => inFlight.length - from);
  const depth = counts.length > 1 ? ALIGNMENT_RECORDS : 16;
  const [older, copies] = await Promise.all([primary.peek(depth), standby.peek(inFlight.length + depth)]);
  const count = counts.find((one) => startsWith(copies, one, older)) ?? 0;
  for (let i = 0; i < count; i++) standby.take();
}

/** The records of one log that have no counterpart yet. */
class Unmatched {
  readonly byDigest = new Map<number, RecordDigest[]>();
  size = 0;
  private oldestMatch = Infinity;

  add(record: RecordDigest, other: Unmatched): void {
    if (this.match(record, other)) return;
    const twins = this.byDigest.get(record.digest);
    if (twins === undefined) this.byDigest.set(record.digest, [record]);
    else twins.push(record);
    this.size += 1;
  }

  match(record: RecordDigest, other: Unmatched): boolean {
    const twins = other.byDigest.get(record.digest);
    const twin = twins?.pop();
    if (twin === undefined) return false;
    if (twins?.length === 0) other.byDigest.delete(record.digest);
    other.size -= 1;
    this.oldestMatch = Math.min(this.oldestMatch, record.offset);
    other.oldestMatch = Math.min(other.oldestMatch, twin.offset);
    return true;
  }

  /** Expired records count only between matched ones. */
  count(isExpired: Reading['isExpired']): number {
    return [...this.byDigest.values()].flat().filter((record) => record.offset > this.oldestMatch || !isExpired(record)).length;
  }
}

export async function compareRecords(snapshot: PartitionSnapshot, { allowance, isExpired, onRead }: Reading): Promise<Outcome> {
  const primary = new BackwardLog(snapshot.primary, snapshot, allowance, onRead);
  const standby = new BackwardLog(snapshot.standby, snapshot, allowance);
  await skipInFlight(snapshot, primary, standby);
  const [lacking, extra] = [new Unmatched(), new Unmatched()];
  let isAligned = true;
  while ((await Promise.all([primary.fill(), standby.fill()])).every(Boolean)) {
    while (primary.hasRecords && standby.hasRecords) {
      const [original, copy] = [primary.take(), standby.take()];
      isAligned &&= original?.digest === copy?.digest;
      if (isAligned || original === undefined || copy === undefined) continue;
      lacking.add(original, extra);
      extra.add(copy, lacking);
    }
    if (lacking.size + extra.size > MAX_UNMATCHED) return UNCOUNTED;
  }
  const countOlder = async (log: BackwardLog, own: Unmatched, other: Unmatched): Promise<number> => {
    let count = 0;
    while (await log.fill())
      for (let record = log.take(); record !== undefined; record = log.take())
        if (!own.match(record, other) && !isExpired(record)) count += 1;
    return count;
  };
  const hasRunOut = primary.isAtStart || standby.isAtStart;
  const older = hasRunOut ? [await countOlder(primary, lacking, extra), await countOlder(standby, extra, lacking)] : [];
  if (!primary.isAtStart || !standby.isAtStart) return isAligned ? 'unfinished' : UNCOUNTED;
  const [onPrimary = 0, onStandby = 0] = older;
  if (isAligned && onPrimary + onStandby === 0) return 'equal';
  return { lacking: onPrimary + lacking.count(isExpired), extra: onStandby + extra.count(isExpired), isAtStart: isAligned };
}
