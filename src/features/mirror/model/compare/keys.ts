// Compares two compacted logs by the latest record of each key, because the clusters compact at different times.
import { offsetOf, type RecordDigest } from '../member.js';
import { BackwardLog, readForward, survivingRecordsIn } from './reader.js';
import type { Outcome, Reading } from './records.js';
import type { LogRange, PartitionSnapshot } from './snapshot.js';

/** For both logs together. A partition with more keys is compared in several passes. */
const MAX_KEYS = 1_500_000;

/** The keys whose checksum has this remainder. */
interface KeyShare {
  readonly modulus: number;
  readonly remainder: number;
}

/** By key, the digest of its latest record: 0 for a tombstone, and negative if it has expired. */
type Latest = Map<number, number>;

interface Pass {
  share: KeyShare;
  /** The shares that are left for other passes. */
  readonly later: KeyShare[];
  readonly primary: Latest;
  readonly standby: Latest;
}

const isIn = (key: number, { modulus, remainder }: KeyShare): boolean => key % modulus === remainder;

function halve(pass: Pass): void {
  const { modulus, remainder } = pass.share;
  pass.share = { modulus: 2 * modulus, remainder };
  pass.later.push({ modulus: 2 * modulus, remainder: remainder + modulus });
  for (const latest of [pass.primary, pass.standby]) for (const key of latest.keys()) if (!isIn(key, pass.share)) latest.delete(key);
}

/** @returns whether it has read the whole log */
async function readLatest(log: BackwardLog, latest: Latest, pass: Pass, { isExpired }: Reading, maxKeys: number): Promise<boolean> {
  while (await log.fill()) {
    for (let record = log.take(); record !== undefined; record = log.take()) {
      const { key, digest, isTombstone } = record;
      if (key !== null && isIn(key, pass.share) && !latest.has(key))
        latest.set(key, isTombstone ? 0 : isExpired(record) ? -digest : digest);
    }
    while (pass.primary.size + pass.standby.size > maxKeys) halve(pass);
  }
  return log.isAtStart;
}

/** The keys that differ, with whether the primary has a value. A key that was not seen is absent only if its log was read whole. */
function differingKeys(
  { primary, standby }: Pass,
  isPrimaryWhole: boolean,
  isStandbyWhole: boolean,
): Map<number, 'lacking' | 'extra' | 'changed'> {
  const keys = new Map<number, 'lacking' | 'extra' | 'changed'>();
  for (const [key, digest] of primary) {
    const copy = standby.get(key);
    if (copy === undefined) {
      if (isStandbyWhole && digest > 0) keys.set(key, 'lacking');
    } else if (Math.abs(copy) !== Math.abs(digest)) keys.set(key, 'changed');
  }
  if (isPrimaryWhole) for (const [key, copy] of standby) if (copy > 0 && !primary.has(key)) keys.set(key, 'extra');
  return keys;
}

/** A key with a newer record may have been compacted on either cluster. @returns false if they exceed the allowance */
async function forgetRewritten(keys: Map<number, unknown>, snapshot: PartitionSnapshot, allowance: number): Promise<boolean> {
  const { member, end: first } = snapshot.primary;
  const range: LogRange = { member, first, end: offsetOf(await member.offsets([snapshot], 'stable'), snapshot) };
  const forget = (records: readonly RecordDigest[]): void => {
    for (const { key } of records) if (key !== null) keys.delete(key);
  };
  if (allowance === Infinity) {
    for await (const records of survivingRecordsIn(range, snapshot)) forget(records);
    return true;
  }
  const { records, isWhole } = await readForward(range, snapshot, allowance);
  forget(records);
  return isWhole;
}

export async function compareKeys(snapshot: PartitionSnapshot, reading: Reading, maxKeys = MAX_KEYS): Promise<Outcome> {
  const { allowance, onRead } = reading;
  const later: KeyShare[] = [{ modulus: 1, remainder: 0 }];
  const counts = { lacking: 0, extra: 0, changed: 0 };
  let isWhole = true;
  for (let share = later.pop(); share !== undefined; share = later.pop()) {
    const pass: Pass = { share, later, primary: new Map(), standby: new Map() };
    const primary = new BackwardLog(snapshot.primary, snapshot, allowance, share.modulus === 1 ? onRead : undefined);
    const [newest] = await primary.peek(1);
    const [isPrimaryWhole, isStandbyWhole] = await Promise.all([
      readLatest(primary, pass.primary, pass, reading, maxKeys),
      readLatest(new BackwardLog(snapshot.standby, snapshot, allowance), pass.standby, pass, reading, maxKeys),
    ]);
    const keys = differingKeys(pass, isPrimaryWhole, isStandbyWhole);
    // The standby's log must end with the last record that was copied, however little of it was read.
    const lastKey = newest?.offset === snapshot.inFlightEnd - 1 ? newest.key : null;
    if (lastKey !== null && (pass.primary.get(lastKey) ?? 0) > 0 && !pass.standby.has(lastKey)) keys.set(lastKey, 'lacking');
    if (keys.size > 0 && !(await forgetRewritten(keys, snapshot, allowance))) return 'unfinished';
    isWhole &&= isPrimaryWhole && isStandbyWhole;
    for (const [key, kind] of keys) counts[kind === 'changed' && pass.primary.get(key) === 0 ? 'extra' : kind] += 1;
  }
  const { lacking, extra, changed } = counts;
  if (lacking + extra + changed === 0) return isWhole ? 'equal' : 'unfinished';
  return { lacking: lacking + changed, extra, isAtStart: changed === 0 };
}
