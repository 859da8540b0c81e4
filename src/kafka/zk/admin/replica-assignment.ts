// Assigns the replicas of new partitions with Kafka's own algorithm (AdminUtils.assignReplicasToBrokers). Kafka 0.8 has no rack
// awareness, so fams-ops adds it here.
import { brokersInLeastUsedRacks, NO_RACKS, type BrokerRacks } from '../../../model/queries/racks.js';

export type ReplicasByPartition = Readonly<Record<number, readonly number[]>>;

export interface ReplicaAssignmentOptions {
  /** Ids of the registered brokers. */
  readonly brokers: readonly number[];
  readonly racks?: BrokerRacks;
  readonly replicationFactor: number;
  /** `start`: index of partition 0's leader in the sorted broker ids. `shift`: brokers skipped before its first follower. */
  readonly start: number;
  readonly shift: number;
}

/** @param partitions the new partition ids */
export function assignReplicas(partitions: readonly number[], options: ReplicaAssignmentOptions): ReplicasByPartition {
  const { brokers, replicationFactor, racks = NO_RACKS } = options;
  if (racks.size === 0 || replicationFactor > brokers.length) return assignRoundRobin(partitions, options);
  // The round-robin order of all brokers picks the leader and breaks ties between followers, which varies them across topics.
  const orders = assignRoundRobin(partitions, { ...options, replicationFactor: brokers.length });
  const counts = new Map<number, number>();
  const countOf = (id: number): number => counts.get(id) ?? 0;
  for (const [leader] of Object.values(orders)) if (leader !== undefined) counts.set(leader, countOf(leader) + 1);
  const replicasOf = (order: readonly number[]): readonly number[] => {
    const replicas = order.slice(0, 1);
    while (replicas.length < replicationFactor) {
      const [follower] = brokersInLeastUsedRacks(replicas, order, racks).toSorted((a, b) => countOf(a) - countOf(b));
      if (follower === undefined) break;
      replicas.push(follower);
      counts.set(follower, countOf(follower) + 1);
    }
    return replicas;
  };
  return Object.fromEntries(partitions.map((partition) => [partition, replicasOf(orders[partition] ?? [])]));
}

/** Assigns first replicas round-robin, and followers at a shift that grows each round. */
function assignRoundRobin(
  partitions: readonly number[],
  { brokers, replicationFactor, start, shift }: ReplicaAssignmentOptions,
): ReplicasByPartition {
  const ids = brokers.toSorted((a, b) => a - b);
  const others = Math.max(1, ids.length - 1);
  const replicasOf = (partition: number): readonly number[] => {
    const first = start + partition;
    const distance = shift + Math.floor(partition / ids.length);
    const indexes = Array.from({ length: replicationFactor }, (_, i) => (i === 0 ? first : first + 1 + ((distance + i - 1) % others)));
    return indexes.flatMap((index) => ids[index % ids.length] ?? []);
  };
  return Object.fromEntries(partitions.map((partition) => [partition, replicasOf(partition)]));
}

/** The partition ids `from` (inclusive) to `to` (exclusive). */
export const partitionRange = (from: number, to: number): readonly number[] =>
  Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i);
