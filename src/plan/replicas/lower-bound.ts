// Lower bound on the bytes that any plan must copy to reach the same balance as a given plan.
import type { ReplicaAssignment } from '../../model/plan/replicas.js';
import { ReplicaPlacement, BALANCE_TOLERANCE } from './balance.js';
import { sumOf, sum } from '../../util/collections.js';

export const bytesToEvacuate = (partitions: readonly ReplicaAssignment[], brokers: readonly number[]): number =>
  sumOf(partitions, ({ replicas, bytes }) => bytes * replicas.filter((id) => !brokers.includes(id)).length);

/**
 * A broker below the tolerated range must receive the missing bytes, and one that gains N replicas at least the N smallest. A broker above
 * the range must shed its excess. The lower bound is the larger of the two totals: bytes received or bytes shed.
 */
export function minBytesToBalance(before: readonly ReplicaAssignment[], after: ReplicaPlacement): number {
  const mean = after.mean('bytes');
  const start = new ReplicaPlacement(before, after.brokers);
  const bySize = before.toSorted((a, b) => a.bytes - b.bytes);
  const brokers = after.brokers.map((id) => {
    const [from, to] = [start.loadOf(id), after.loadOf(id)];
    const shortfall = Math.min(mean * (1 - BALANCE_TOLERANCE), to.bytes) - from.bytes;
    return {
      gets: Math.max(0, smallestWithout(id, to.replicas - from.replicas, bySize), shortfall),
      gives: Math.max(0, from.bytes - Math.max(mean * (1 + BALANCE_TOLERANCE), to.bytes)),
    };
  });
  const given = sum(brokers.map(({ gives }) => gives)) + bytesToEvacuate(before, after.brokers);
  return Math.floor(Math.max(sum(brokers.map(({ gets }) => gets)), given));
}

/** Total bytes of the `limit` smallest partitions that have no replica on this broker. */
function smallestWithout(id: number, limit: number, bySize: readonly ReplicaAssignment[]): number {
  let [bytes, left] = [0, limit];
  for (const partition of bySize) {
    if (left <= 0) break;
    if (partition.replicas.includes(id)) continue;
    bytes += partition.bytes;
    left--;
  }
  return bytes;
}
