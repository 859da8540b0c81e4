// Plans and batches the partition reassignments for drain, rebalance and replication factor changes.
import { PROBE_TOPIC } from '../../model/queries/internal-topics.js';
import { maxReplicasPerRack, NO_RACKS, replicasInRackOf, type BrokerRacks } from '../../model/queries/racks.js';
import { AppError } from '../../errors/app-error.js';
import { pluralize, formatList } from '../../util/text.js';
import { partitionName, type Reassignment, type ReplicaAssignment } from '../../model/plan/replicas.js';
import { evacuateBrokers, balanceBrokerDiskUsage, balanceReplicaCounts, ReplicaPlacement } from './balance.js';
import { bytesToEvacuate, minBytesToBalance } from './lower-bound.js';
import { balanceWithinRackSpread, repairRackSpread } from './rack-balance.js';
import { sumOf } from '../../util/collections.js';

export interface ReassignmentPlan {
  readonly moves: readonly Reassignment[];
  /** Minimum number of bytes that any reassignment plan with the same result must copy. */
  readonly minBytes: number;
}

const MAX_ROUNDS = 20;

/**
 * @param brokers the brokers that may hold replicas afterwards
 * @param balance whether to also balance the brokers, rather than move only the replicas that must leave
 * @param racks if not empty, rack spread takes priority over equal load, and `balance` also repairs it
 * @throws AppError DATA_REFUSED if too few brokers would remain
 */
export function planReassignments(
  partitions: readonly ReplicaAssignment[],
  brokers: readonly number[],
  balance: boolean,
  racks: BrokerRacks = NO_RACKS,
): ReassignmentPlan {
  // A run writes to the probe topic before each batch. If that size counted, a second run on a nearly empty cluster would move replicas.
  const weighted = partitions.map((partition) => (partition.topic === PROBE_TOPIC ? { ...partition, bytes: 0 } : partition));
  const placement = new ReplicaPlacement(weighted, brokers, racks);
  const stuck = evacuateBrokers(placement);
  const [first] = stuck;
  if (first !== undefined)
    throw new AppError(
      'DATA_REFUSED',
      `${pluralize(stuck.length, 'partition')} (${formatList(stuck.map(partitionName), 3)}) would have more replicas than brokers: ` +
        `${first.replicas.length} replicas, ${brokers.length} brokers left. Nothing was changed.`,
      { todo: ['Add a broker first, or lower the replicationFactor of these topics and provision.'] },
    );
  let minBytes = bytesToEvacuate(partitions, brokers);
  if (balance && racks.size > 0) {
    repairRackSpread(placement);
    minBytes = sumOf(diffAssignments(partitions, placement.partitions), ({ bytes }) => bytes);
    balanceWithinRackSpread(placement);
  } else if (balance) balanceWithoutRacks(placement);
  balanceLeaders(placement);
  if (balance) minBytes = Math.max(minBytes, minBytesToBalance(weighted, placement));
  return { moves: diffAssignments(partitions, placement.partitions), minBytes };
}

function balanceWithoutRacks(placement: ReplicaPlacement): void {
  // Balancing the counts can make room for balancing the bytes. Repeat until stable, so that a second run has nothing to do.
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const moved = balanceBrokerDiskUsage(placement);
    balanceReplicaCounts(placement);
    if (!moved && round > 0) break;
  }
}

/**
 * Plans the reassignments that give each partition its replication factor.
 * @param newBrokers brokers that also take over their share of the preferred leaders
 */
export function planReplicationFactor(
  partitions: readonly (ReplicaAssignment & { readonly factor: number })[],
  all: readonly ReplicaAssignment[],
  brokers: readonly number[],
  racks: BrokerRacks = NO_RACKS,
  newBrokers: readonly number[] = [],
): readonly Reassignment[] {
  if (partitions.length === 0) return [];
  const placement = new ReplicaPlacement(all, brokers, racks);
  for (const partition of partitions) {
    const { factor } = partition;
    for (;;) {
      const current = placement.current(partition);
      if (current === undefined || current.replicas.length === factor) break;
      const added = placement.emptiestWithout(current);
      if (current.replicas.length > factor) placement.replace(current, withoutOneReplica(current.replicas, placement));
      else if (added === undefined) break;
      else if (newBrokers.includes(added) && evensOutLeaders(current, added, placement))
        placement.replace(current, [added, ...current.replicas]);
      else placement.replace(current, [...current.replicas, added]);
    }
  }
  return diffAssignments(partitions, placement.partitions);
}

const evensOutLeaders = ({ replicas }: ReplicaAssignment, added: number, placement: ReplicaPlacement): boolean =>
  placement.leaderCount(added) + 1 < placement.leaderCount(replicas[0] ?? added);

/** Drops a replica on an unavailable broker if there is one. Otherwise drops the last or, with racks, the last in the most used rack. */
function withoutOneReplica(replicas: readonly number[], { brokers, racks }: ReplicaPlacement): readonly number[] {
  const most = maxReplicasPerRack(replicas, racks);
  const dropped =
    replicas.findLast((id) => !brokers.includes(id)) ??
    replicas.findLast((id) => racks.size === 0 || replicasInRackOf(id, replicas, racks) === most);
  return replicas.filter((id) => id !== dropped);
}

function diffAssignments(before: readonly ReplicaAssignment[], after: readonly ReplicaAssignment[]): readonly Reassignment[] {
  const wanted = new Map(after.map((partition) => [partitionName(partition), partition.replicas]));
  return before.flatMap((partition) => {
    const { topic, replicas: from, bytes } = partition;
    const to = wanted.get(partitionName(partition)) ?? from;
    if (to.join() === from.join()) return [];
    return [{ topic, partition: partition.partition, from, to, bytes: bytes * to.filter((id) => !from.includes(id)).length }];
  });
}

interface Batch {
  bytes: number;
  readonly pairs: Set<string>;
  readonly moves: Reassignment[];
}

const isFree = ({ pairs: taken }: Batch, pairs: readonly string[]): boolean => !pairs.some((pair) => taken.has(pair));

/**
 * Splits reassignments into batches of limited size, largest first. Two partitions copied between the same two brokers go into different
 * batches, because they would share a fetch response and clients of that pair would wait for both. Pure reorderings form the last batch.
 */
export function batchReassignments(moves: readonly Reassignment[], maxBytes: number): readonly (readonly Reassignment[])[] {
  const batches: Batch[] = [];
  const copying = moves.filter(({ bytes }) => bytes > 0).toSorted((a, b) => b.bytes - a.bytes);
  const smallest = copying.at(-1)?.bytes ?? 0;
  /** For each source and target broker pair, the index of the first batch that does not use the pair. The index never decreases. */
  const firstWithout = new Map<string, number>();
  let full = 0;
  for (const move of copying) {
    const pairs = move.to.filter((id) => !move.from.includes(id)).map((id) => `${String(move.from[0])} ${id}`);
    while ((batches[full]?.bytes ?? 0) + smallest > maxBytes && full < batches.length) full++;
    const room = maxBytes - move.bytes;
    let index = Math.max(full, ...pairs.map((pair) => firstWithout.get(pair) ?? 0));
    for (let batch = batches[index]; batch !== undefined; batch = batches[++index]) if (batch.bytes <= room && isFree(batch, pairs)) break;
    const batch = batches[index] ?? { bytes: 0, pairs: new Set<string>(), moves: [] };
    batches[index] = batch;
    batch.bytes += move.bytes;
    batch.moves.push(move);
    for (const pair of pairs) {
      batch.pairs.add(pair);
      let first = firstWithout.get(pair) ?? 0;
      while (batches[first]?.pairs.has(pair) === true) first++;
      firstWithout.set(pair, first);
    }
  }
  const reorderings = moves.filter(({ bytes }) => bytes === 0);
  return [...batches.map((batch) => batch.moves), ...(reorderings.length === 0 ? [] : [reorderings])];
}

/** Balances preferred leaders. The first replica is the preferred leader, so reordering the list moves leadership without copying data. */
function balanceLeaders(placement: ReplicaPlacement): void {
  for (;;) {
    const order = placement.brokers.toSorted((a, b) => placement.leaderCount(a) - placement.leaderCount(b) || a - b);
    const [least, most] = [order[0], order.at(-1)];
    if (least === undefined || most === undefined || placement.leaderCount(most) - placement.leaderCount(least) <= 1) return;
    const path = pathBetween(most, least, placement);
    if (path === null) return;
    for (const { partition, to } of path) placement.replace(partition, [to, ...partition.replicas.filter((id) => id !== to)]);
  }
}

interface Handover {
  readonly partition: ReplicaAssignment;
  readonly to: number;
}

/** Finds a chain of leadership handovers between brokers that share a partition; null if there is none. */
function pathBetween(from: number, goal: number, placement: ReplicaPlacement): readonly Handover[] | null {
  const brokers = new Set(placement.brokers);
  const paths = new Map<number, readonly Handover[]>([[from, []]]);
  for (const [broker, before] of paths)
    for (const partition of placement.ledBy(broker))
      for (const to of partition.replicas) {
        if (paths.has(to) || !brokers.has(to)) continue;
        const path = [...before, { partition, to }];
        if (to === goal) return path;
        paths.set(to, path);
      }
  return null;
}
