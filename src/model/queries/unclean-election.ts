// Finds partitions that have lost all in-sync replicas, and the candidates for an unclean leader election.
import type { ClusterMetadata } from '../observed.js';
import type { PartitionId, UncleanElection } from '../plan/replicas.js';
import { replicasWithAllRecords } from './partition-losses.js';
import { registeredBrokerIds, activePartitions } from './topics.js';

/** A partition without a leader and without an in-sync replica to elect. */
export interface LeaderlessPartition extends PartitionId {
  /** Registered brokers with an out-of-sync replica. */
  readonly followers: readonly number[];
  /** Brokers with a replica that are down but not lost; they may have more records. */
  readonly down: readonly number[];
}

/** @param lost ids of brokers whose data is permanently lost */
export function leaderlessPartitions(lost: readonly number[], metadata: ClusterMetadata): readonly LeaderlessPartition[] {
  const registered = registeredBrokerIds(metadata);
  return activePartitions(metadata)
    .filter((state) => replicasWithAllRecords(state).some((id) => lost.includes(id)) && !state.isr.some((id) => registered.has(id)))
    .map((state): LeaderlessPartition => {
      const { topic, partition, replicas } = state;
      const others = replicas.filter((id) => !lost.includes(id));
      const down = others.filter((id) => !registered.has(id));
      // If an in-sync replica is only temporarily down, electing an out-of-sync follower would lose records needlessly.
      const hasInSyncSurvivor = replicasWithAllRecords(state).some((id) => down.includes(id));
      return { topic, partition, followers: hasInSyncSurvivor ? [] : others.filter((id) => registered.has(id)), down };
    });
}

/** The partitions without a leader, by whether a running broker has a replica. `down` has all of their brokers that are not registered. */
export function electablePartitions(
  metadata: ClusterMetadata,
): Readonly<Record<'electable' | 'unelectable', readonly LeaderlessPartition[]>> {
  const registered = registeredBrokerIds(metadata);
  const offline = activePartitions(metadata)
    .filter(({ leader, isr }) => !registered.has(leader) && !isr.some((id) => registered.has(id)))
    .map(({ topic, partition, replicas, offline: inOfflineDir = [] }) => ({
      topic,
      partition,
      followers: replicas.filter((id) => registered.has(id) && !inOfflineDir.includes(id)),
      down: replicas.filter((id) => !registered.has(id)),
    }));
  return {
    electable: offline.filter(({ followers }) => followers.length > 0),
    unelectable: offline.filter(({ followers }) => followers.length === 0),
  };
}

/** Predicts the metadata after the elections. Partitions without a surviving replica start empty, so their ISR is empty. */
export function metadataAfterElections(
  metadata: ClusterMetadata,
  leaderless: readonly LeaderlessPartition[],
  elections: readonly UncleanElection[],
): ClusterMetadata {
  const isPartition = (topic: string, partition: number) => (other: PartitionId) => other.topic === topic && other.partition === partition;
  return {
    ...metadata,
    topics: metadata.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((state) => {
        const leader = elections.find(isPartition(topic.name, state.partition))?.leader;
        if (leader !== undefined) return { ...state, leader, isr: [leader] };
        return leaderless.some(isPartition(topic.name, state.partition)) ? { ...state, isr: [] } : state;
      }),
    })),
  };
}
