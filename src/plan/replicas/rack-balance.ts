// Rebalancing with racks: repairs the rack spread, then balances the brokers using only moves that preserve it.
import { canImproveRackSpread, keepsRackSpread, maxReplicasPerRack, replicasInRackOf, bestRackSpread } from '../../model/queries/racks.js';
import type { ReplicaAssignment } from '../../model/plan/replicas.js';
import { BALANCE_TOLERANCE, type ReplicaPlacement } from './balance.js';
import { sumOf } from '../../util/collections.js';

/** Moves replicas from each partition's most used rack to its least used one, which takes the fewest moves. */
export function repairRackSpread(placement: ReplicaPlacement): void {
  const { brokers, racks } = placement;
  for (const partition of placement.partitions) {
    let current: ReplicaAssignment | undefined = partition;
    while (current !== undefined && canImproveRackSpread(current.replicas, brokers, racks)) {
      const { replicas } = current;
      const most = maxReplicasPerRack(replicas, racks);
      const from = placement.fullestOf(replicas.filter((id) => replicasInRackOf(id, replicas, racks) === most));
      const to = placement.emptiestWithout(current);
      if (from === undefined || to === undefined) break;
      placement.relocate(current, from, to);
      current = placement.current(partition);
    }
  }
}

/** A broker's fair share of the bytes and the tolerated range around it. Integers, so that comparisons are exact. */
interface ByteRange {
  readonly min: number;
  readonly share: number;
  readonly max: number;
}

type RangeOf = (broker: number) => ByteRange;

/**
 * Runs until no move is left, so a second run moves nothing. It terminates because a byte move lowers the total bytes above the tolerated
 * ranges, and a count move evens out the replica counts without raising that total.
 */
export function balanceWithinRackSpread(placement: ReplicaPlacement): void {
  const ranges = new Map(
    [...fairByteShares(placement)].map(([id, share]) => {
      const tolerance = Math.floor(share * BALANCE_TOLERANCE);
      return [id, { min: share - tolerance, share, max: share + tolerance }];
    }),
  );
  const rangeOf: RangeOf = (id) => ranges.get(id) ?? { min: 0, share: 0, max: 0 };
  for (;;) {
    const movedBytes = balanceBytes(placement, rangeOf);
    const movedCounts = balanceCounts(placement, rangeOf);
    if (!movedBytes && !movedCounts) return;
  }
}

/** Moves large replicas off the brokers above their range, never past their share. @returns whether anything moved */
function balanceBytes(placement: ReplicaPlacement, rangeOf: RangeOf): boolean {
  const room = (id: number): number => rangeOf(id).max - placement.loadOf(id).bytes;
  let moved = false;
  for (const from of placement.brokers.toSorted((a, b) => room(a) - room(b))) {
    for (const partition of placement.heldBy(from)) {
      if (room(from) >= 0) break;
      const { bytes, replicas } = partition;
      if (bytes === 0 || bytes > (placement.loadOf(from).bytes - rangeOf(from).share) * (1 + BALANCE_TOLERANCE)) continue;
      const to = placement.emptiestOf(
        placement.brokers.filter((id) => room(id) >= bytes && keepsRackSpread(replicas, from, id, placement.racks)),
      );
      if (to === undefined) continue;
      placement.relocate(partition, from, to);
      moved = true;
    }
  }
  return moved;
}

/** Moves small replicas between any two brokers whose replica counts differ by more than one. @returns whether anything moved */
function balanceCounts(placement: ReplicaPlacement, rangeOf: RangeOf): boolean {
  // Racks rule out most moves between some brokers. Each pair resumes its search, because restarting it would take quadratic time.
  const searches = new Map(
    placement.brokers.map((from) => [from, new Map(placement.brokers.map((to) => [to, movableReplicas(placement, from, to, rangeOf)]))]),
  );
  const moveOne = (): boolean => {
    const order = placement.byLoad('replicas');
    for (const from of order.toReversed())
      for (const to of order) {
        if (placement.loadOf(from).replicas - placement.loadOf(to).replicas <= 1) break;
        const partition = searches.get(from)?.get(to)?.next().value;
        if (partition === undefined) continue;
        placement.relocate(partition, from, to);
        return true;
      }
    return false;
  };
  let moved = false;
  while (moveOne()) moved = true;
  return moved;
}

/** Yields, smallest first, the partitions that can move without harming the rack spread or the balance of bytes. */
function* movableReplicas(
  placement: ReplicaPlacement,
  from: number,
  to: number,
  rangeOf: RangeOf,
): Generator<ReplicaAssignment, undefined> {
  const [source, target] = [rangeOf(from), rangeOf(to)];
  for (const partition of placement.smallestFirstOn(from)) {
    const { bytes, replicas } = partition;
    const [sourceBytes, targetBytes] = [placement.loadOf(from).bytes, placement.loadOf(to).bytes];
    const staysInRange = targetBytes + bytes <= target.max && sourceBytes - bytes >= source.min;
    const narrowsGap = targetBytes + bytes - target.max <= sourceBytes - source.max;
    // The remaining partitions are larger, so none of them fits either.
    if (bytes > 0 && !staysInRange && !narrowsGap) return;
    if (keepsRackSpread(replicas, from, to, placement.racks)) yield partition;
  }
}

// Computes each broker's fair share of the bytes. With racks it differs from the mean: a broker that is alone in one of three racks must
// hold a replica of every partition with replication factor 3.

const BISECTION_STEPS = 60;

/** The shares depend only on sizes and replication factors, not on the current assignment, so a second run aims at the same shares. */
function fairByteShares(placement: ReplicaPlacement): ReadonlyMap<number, number> {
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
