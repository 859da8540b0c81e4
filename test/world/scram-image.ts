// Model of how Kafka 4.2 to 4.4 apply SCRAM records to a node's metadata image, with the fault of ScramDelta.apply().
import type { ScramCredential } from '../../src/model/acls.js';

/** A null `iterations` deletes the credential. */
export interface ScramRecord {
  readonly user: string;
  readonly iterations: number | null;
}

export type ScramImage = ReadonlyMap<string, ScramCredential['iterations']>;

function javaHashOf(text: string): number {
  let hash = 0n;
  for (const char of text) hash = BigInt.asUintN(32, hash * 31n + BigInt(char.charCodeAt(0)));
  return Number(hash ^ (hash >> 16n));
}

/** By bucket, and within a bucket by insertion. The table doubles when it is more than three quarters full. */
function inHashMapOrder<T>(entries: ReadonlyMap<string, T>): readonly (readonly [string, T])[] {
  let buckets = 16;
  while (entries.size > buckets * 0.75) buckets *= 2;
  return [...entries].toSorted(([a], [b]) => (javaHashOf(a) % buckets) - (javaHashOf(b) % buckets));
}

/** Applies the records as one delta. */
export function applyScramDelta(image: ScramImage, records: readonly ScramRecord[]): ScramImage {
  const users = new Map(image);
  let isDropped = false;
  for (const [user, iterations] of inHashMapOrder(new Map(records.map((record) => [record.user, record.iterations])))) {
    if (iterations === null) users.delete(user);
    else users.set(user, iterations);
    isDropped ||= users.size === 0;
  }
  return isDropped ? new Map() : users;
}
