// Rack awareness: the rules for spreading a partition's replicas over racks. Shared by planning, topic creation and checks.
import type { ClusterMetadata } from '../observed.js';
import { partitionName } from '../plan/replicas.js';
import type { ResolvedCluster } from '../resolved.js';
import { KAFKA_COMPONENT, placedInstancesOf } from './instances.js';
import { activePartitions } from './topics.js';

/** Rack by broker id; empty if the cluster does not use racks. */
export type BrokerRacks = ReadonlyMap<number, string>;

export const NO_RACKS: BrokerRacks = new Map();

/** `broker.rack` may be set on some brokers only. Each of the others then counts as a rack of its own. */
export function brokerRacksOf(resolved: Pick<ResolvedCluster, 'placed'>): BrokerRacks {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).map(({ instance }) => instance);
  if (brokers.every(({ host }) => host.rack === undefined)) return NO_RACKS;
  return new Map(brokers.map(({ id, host }) => [id, host.rack ?? `host ${host.name}`]));
}

/** Number of replicas in the same rack as `broker`; 0 if its rack is unknown. */
export function replicasInRackOf(broker: number, replicas: readonly number[], racks: BrokerRacks): number {
  const rack = racks.get(broker);
  let count = 0;
  if (rack !== undefined) for (const id of replicas) if (racks.get(id) === rack) count++;
  return count;
}

export const maxReplicasPerRack = (replicas: readonly number[], racks: BrokerRacks): number =>
  Math.max(0, ...replicas.map((id) => replicasInRackOf(id, replicas, racks)));

/** The brokers that can take one more replica with the best spread: those without a replica, in the racks with the fewest. */
export function brokersInLeastUsedRacks(replicas: readonly number[], brokers: readonly number[], racks: BrokerRacks): readonly number[] {
  const free = brokers.filter((id) => !replicas.includes(id));
  const counts = free.map((id) => replicasInRackOf(id, replicas, racks));
  const fewest = Math.min(...counts);
  return free.filter((_, i) => counts[i] === fewest);
}

/** Whether the replica on `from` can move to `to` without making the spread less even. */
export const keepsRackSpread = (replicas: readonly number[], from: number, to: number, racks: BrokerRacks): boolean =>
  !replicas.includes(to) &&
  (racks.get(from) === racks.get(to) || replicasInRackOf(to, replicas, racks) < replicasInRackOf(from, replicas, racks));

/** Whether moving a replica to one of `brokers` would make the spread more even. */
export function canImproveRackSpread(replicas: readonly number[], brokers: readonly number[], racks: BrokerRacks): boolean {
  const most = maxReplicasPerRack(replicas, racks);
  return most > 1 && brokers.some((id) => !replicas.includes(id) && replicasInRackOf(id, replicas, racks) < most - 1);
}

/** One of the replica lists with the most even spread. It is shorter than `replicationFactor` if there are too few brokers. */
export function bestRackSpread(replicationFactor: number, brokers: readonly number[], racks: BrokerRacks): readonly number[] {
  const replicas: number[] = [];
  for (let i = 0; i < replicationFactor; i++) replicas.push(...brokersInLeastUsedRacks(replicas, brokers, racks).slice(0, 1));
  return replicas;
}

/** Names of the partitions with a replica on `broker` whose spread a reassignment can improve. */
export function unevenlySpreadPartitionsOn(broker: number, metadata: ClusterMetadata, racks: BrokerRacks): readonly string[] {
  const brokers = [...racks.keys()];
  return activePartitions(metadata)
    .filter(({ replicas, target = replicas }) => target.includes(broker) && canImproveRackSpread(target, brokers, racks))
    .map(partitionName);
}
