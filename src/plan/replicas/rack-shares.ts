// Computes each broker's fair share of the bytes. With racks it differs from the mean: a broker that is alone in one of three racks must
// hold a replica of every partition with replication factor 3.
import { bestRackSpread, keepsRackSpread, replicasInRackOf } from '../../model/queries/racks.js';
import type { ReplicaPlacement } from './balance.js';
import { sumOf } from '../../util/collections.js';

const BISECTION_STEPS = 60;

/** The shares depend only on sizes and replication factors, not on the current assignment, so a second run aims at the same shares. */
export function fairByteShares(placement: ReplicaPlacement): ReadonlyMap<number, number> {
  const { brokers, racks } = placement;
  const bytesByFactor = new Map<number, number>();
  for (const { replicas, bytes } of placement.partitions)
    bytesByFactor.set(replicas.length, (bytesByFactor.get(replicas.length) ?? 0) + bytes);
  const ranges = brokers.map((id) => ({ id, min: 0, max: 0 }));
  let total = 0;
  for (const [factor, bytes] of bytesByFactor) {
    const best = bestRackSpread(factor, brokers, racks);
    total += bytes * factor;
    for (const range of ranges) {
      const { min, max } = replicaRangeOfRack(range.id, best, placement);
      const rackSize = replicasInRackOf(range.id, brokers, racks);
      range.min += (bytes * min) / rackSize;
      range.max += (bytes * max) / rackSize;
    }
  }
  const sharesAt = (level: number) => ranges.map(({ id, min, max }) => [id, Math.min(max, Math.max(min, level))] as const);
  let [low, high] = [0, total];
  for (let step = 0; step < BISECTION_STEPS; step++) {
    const level = (low + high) / 2;
    if (sumOf(sharesAt(level), ([, share]) => share) < total) low = level;
    else high = level;
  }
  return new Map(sharesAt(high).map(([id, share]) => [id, Math.round(share)]));
}

/** The fewest and the most replicas that the broker's rack holds in any replica list that is spread as evenly as `best`. */
function replicaRangeOfRack(broker: number, best: readonly number[], { brokers, racks }: ReplicaPlacement): { min: number; max: number } {
  const inside = brokers.filter((id) => racks.get(id) === racks.get(broker));
  const outside = brokers.filter((id) => !inside.includes(id));
  const canMove = (sources: readonly number[], targets: readonly number[]): boolean =>
    sources.some((from) => best.includes(from) && targets.some((to) => keepsRackSpread(best, from, to, racks)));
  const count = replicasInRackOf(broker, best, racks);
  return { min: canMove(inside, outside) ? count - 1 : count, max: canMove(outside, inside) ? count + 1 : count };
}
