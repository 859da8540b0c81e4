// Replica placement: first evacuates the departing brokers, then balances the rest by moving as few bytes as possible.
import { brokersInLeastUsedRacks, NO_RACKS, type BrokerRacks } from '../../model/queries/racks.js';
import { partitionName, type PartitionId, type ReplicaAssignment } from '../../model/plan/replicas.js';
import { SortedPartitionsByBroker } from './rank-index.js';
import { sumOf } from '../../util/collections.js';

/** How far a broker's bytes may deviate from the mean, as a fraction. Applies when balancing both disk usage and replica counts. */
export const BALANCE_TOLERANCE = 0.1;

interface Load {
  bytes: number;
  replicas: number;
}

export class ReplicaPlacement {
  readonly brokers: readonly number[];
  readonly racks: BrokerRacks;
  /** Largest first, so that small partitions can even out what the large ones leave. A partition's index here is its rank. */
  private readonly ordered: ReplicaAssignment[];
  private readonly ranks: ReadonlyMap<string, number>;
  private readonly loads: ReadonlyMap<number, Load>;
  private readonly held: SortedPartitionsByBroker;
  private readonly led: SortedPartitionsByBroker;

  /** @param brokers the brokers that may hold replicas */
  constructor(partitions: readonly ReplicaAssignment[], brokers: readonly number[], racks: BrokerRacks = NO_RACKS) {
    this.racks = racks;
    this.brokers = brokers.toSorted((a, b) => a - b);
    const named = partitions.map((partition) => ({ partition, name: partitionName(partition) }));
    const ordered = named.toSorted((a, b) => b.partition.bytes - a.partition.bytes || (a.name < b.name ? -1 : 1));
    this.ordered = ordered.map(({ partition }) => partition);
    this.ranks = new Map(ordered.map(({ name }, rank) => [name, rank]));
    this.loads = new Map(this.brokers.map((id) => [id, { bytes: 0, replicas: 0 }]));
    this.held = new SortedPartitionsByBroker(this.brokers);
    this.led = new SortedPartitionsByBroker(this.brokers);
    for (const [rank, { replicas, bytes }] of this.ordered.entries()) {
      for (const id of replicas) this.addReplica(id, bytes, rank);
      if (replicas[0] !== undefined) this.led.add(replicas[0], rank);
    }
  }

  /** Current assignment, largest partition first. */
  get partitions(): readonly ReplicaAssignment[] {
    return [...this.ordered];
  }

  /** Partitions with a replica on this broker, largest first. */
  heldBy(id: number): readonly ReplicaAssignment[] {
    return this.held.of(id).flatMap((rank) => this.ordered[rank] ?? []);
  }

  smallestOn(id: number, predicate: (partition: ReplicaAssignment) => boolean): ReplicaAssignment | undefined {
    const ranks = this.held.of(id);
    for (let i = ranks.length - 1; i >= 0; i--) {
      const partition = this.ordered[ranks[i] ?? -1];
      if (partition !== undefined && predicate(partition)) return partition;
    }
    return undefined;
  }

  /** The broker's partitions, smallest first. Replicas may move during the iteration: those that have left are skipped. */
  *smallestFirstOn(id: number): Generator<ReplicaAssignment> {
    for (const rank of this.held.of(id).toReversed()) {
      const partition = this.ordered[rank];
      if (partition?.replicas.includes(id) === true) yield partition;
    }
  }

  /** Number of partitions whose preferred leader is this broker. */
  leaderCount(id: number): number {
    return this.led.of(id).length;
  }

  *ledBy(id: number): Generator<ReplicaAssignment> {
    for (const rank of this.led.of(id)) {
      const partition = this.ordered[rank];
      if (partition !== undefined) yield partition;
    }
  }

  current(partition: PartitionId): ReplicaAssignment | undefined {
    return this.ordered[this.ranks.get(partitionName(partition)) ?? -1];
  }

  loadOf(id: number): Readonly<Load> {
    return this.loads.get(id) ?? { bytes: 0, replicas: 0 };
  }

  /** Mean over the brokers that may hold replicas. */
  mean(of: keyof Load): number {
    const sum = sumOf(this.brokers, (id) => this.loadOf(id)[of]);
    return this.brokers.length === 0 ? 0 : sum / this.brokers.length;
  }

  /** Broker with the fewest bytes that has no replica of the partition, in a least used rack; undefined if all brokers have a replica. */
  emptiestWithout({ replicas }: Pick<ReplicaAssignment, 'replicas'>): number | undefined {
    return this.emptiestOf(brokersInLeastUsedRacks(replicas, this.brokers, this.racks));
  }

  emptiestOf(ids: readonly number[]): number | undefined {
    let best: number | undefined;
    for (const id of ids) if (best === undefined || this.compare('bytes', id, best) < 0) best = id;
    return best;
  }

  fullestOf(ids: readonly number[]): number | undefined {
    return ids.toSorted((a, b) => this.compare('bytes', a, b)).at(-1);
  }

  byLoad(of: keyof Load): readonly number[] {
    return this.brokers.toSorted((a, b) => this.compare(of, a, b));
  }

  private compare(of: keyof Load, a: number, b: number): number {
    const other = of === 'bytes' ? 'replicas' : 'bytes';
    const [one, two] = [this.loadOf(a), this.loadOf(b)];
    return one[of] - two[of] || one[other] - two[other] || a - b;
  }

  replace(partition: ReplicaAssignment, replicas: readonly number[]): void {
    const rank = this.ranks.get(partitionName(partition));
    if (rank === undefined) return;
    this.ordered[rank] = { ...partition, replicas };
    for (const id of partition.replicas) if (!replicas.includes(id)) this.removeReplica(id, partition.bytes, rank);
    for (const id of replicas) if (!partition.replicas.includes(id)) this.addReplica(id, partition.bytes, rank);
    const [before, current] = [partition.replicas[0], replicas[0]];
    if (before === current) return;
    if (before !== undefined) this.led.remove(before, rank);
    if (current !== undefined) this.led.add(current, rank);
  }

  private addReplica(id: number, bytes: number, rank: number): void {
    this.addLoad(id, bytes, 1);
    this.held.add(id, rank);
  }

  private removeReplica(id: number, bytes: number, rank: number): void {
    this.addLoad(id, -bytes, -1);
    this.held.remove(id, rank);
  }

  /** The new replica takes the old one's position in the replica list, so that preferred leaders stay balanced. */
  relocate(partition: ReplicaAssignment, from: number, to: number): void {
    const replicas = partition.replicas.map((id) => (id === from ? to : id));
    this.replace(partition, replicas);
  }

  private addLoad(id: number, bytes: number, replicas: number): void {
    const load = this.loads.get(id);
    if (load === undefined) return;
    load.bytes += bytes;
    load.replicas += replicas;
  }
}

/** Moves all replicas off the brokers that may no longer hold any. Returns the partitions for which there are not enough brokers. */
export function evacuateBrokers(placement: ReplicaPlacement): readonly ReplicaAssignment[] {
  const stuck: ReplicaAssignment[] = [];
  for (const partition of placement.partitions) {
    for (;;) {
      const current = placement.current(partition);
      const leaving = current?.replicas.find((id) => !placement.brokers.includes(id));
      if (current === undefined || leaving === undefined) break;
      // Departing replicas do not count toward their rack.
      const to = placement.emptiestWithout({ replicas: current.replicas.filter((id) => placement.brokers.includes(id)) });
      if (to === undefined) {
        stuck.push(current);
        break;
      }
      placement.relocate(current, leaving, to);
    }
  }
  return stuck;
}

/** Moves replicas off the fullest brokers, never past the mean, so that no byte moves twice. @returns whether anything moved */
export function balanceBrokerDiskUsage(placement: ReplicaPlacement): boolean {
  let moved = false;
  const mean = placement.mean('bytes');
  for (const from of placement.byLoad('bytes').toReversed()) {
    if (placement.loadOf(from).bytes - mean <= mean * BALANCE_TOLERANCE) continue;
    for (const partition of placement.heldBy(from)) {
      const excess = placement.loadOf(from).bytes - mean;
      if (excess <= mean * BALANCE_TOLERANCE) break;
      if (partition.bytes === 0 || partition.bytes > excess * (1 + BALANCE_TOLERANCE)) continue;
      const to = placement.emptiestWithout(partition);
      if (to === undefined || placement.loadOf(to).bytes + partition.bytes > mean * (1 + BALANCE_TOLERANCE)) continue;
      placement.relocate(partition, from, to);
      moved = true;
    }
  }
  return moved;
}

/** Moves small replicas to the brokers with the fewest, until the replica counts differ by at most one. */
export function balanceReplicaCounts(placement: ReplicaPlacement): void {
  const mean = placement.mean('bytes');
  const moveOne = (): boolean => {
    const order = placement.byLoad('replicas');
    const fullest = order.at(-1);
    if (fullest === undefined) return false;
    for (const to of order) {
      if (placement.loadOf(fullest).replicas - placement.loadOf(to).replicas <= 1) return false;
      const small = placement.smallestOn(
        fullest,
        ({ replicas, bytes }) => !replicas.includes(to) && fits(placement, bytes, fullest, to, mean),
      );
      if (small === undefined) continue;
      placement.relocate(small, fullest, to);
      return true;
    }
    return false;
  };
  while (moveOne());
}

const fits = (placement: ReplicaPlacement, bytes: number, from: number, to: number, mean: number): boolean =>
  bytes === 0 ||
  (placement.loadOf(to).bytes + bytes <= mean * (1 + BALANCE_TOLERANCE) &&
    placement.loadOf(from).bytes - bytes >= mean * (1 - BALANCE_TOLERANCE)) ||
  placement.loadOf(to).bytes + bytes <= placement.loadOf(from).bytes;
