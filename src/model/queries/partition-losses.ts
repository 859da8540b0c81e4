// Predicts how losing brokers affects each partition. Shared by stop, restart, whatif and destroy.
import type { PartitionState, ClusterMetadata } from '../observed.js';
import { partitionName, type PartitionId } from '../plan/replicas.js';
import { minIsr, activeTopics, activePartitions } from './topics.js';

/** `offline`: clients can neither read nor write. `read-only`: writes with acks=all are rejected. */
export type PartitionOutage = 'offline' | 'read-only';

/**
 * @param minInSync the topic's min.insync.replicas
 * @param lost true for a broker that is down, even if it is still in the ISR
 */
export function predictPartitionOutage({ isr }: PartitionState, minInSync: number, lost: (id: number) => boolean): PartitionOutage | null {
  const left = isr.filter((id) => !lost(id)).length;
  return left === 0 ? 'offline' : left < minInSync ? 'read-only' : null;
}

/** The brokers that have every record, up or not: the ISR, or the eligible leader replicas if the ISR is empty. */
export const replicasWithAllRecords = ({
  isr,
  eligibleLeaders = [],
}: Pick<PartitionState, 'isr' | 'eligibleLeaders'>): readonly number[] => (isr.length > 0 ? isr : eligibleLeaders);

/** Partitions whose in-sync replicas are all on these brokers. */
export const partitionsInSyncOnlyOn = (ids: readonly number[], metadata: ClusterMetadata): readonly (PartitionState & PartitionId)[] =>
  activePartitions(metadata).filter(
    (partition) => replicasWithAllRecords(partition).length > 0 && replicasWithAllRecords(partition).every((id) => ids.includes(id)),
  );

export interface PartitionOutages {
  /** `offline` and `belowMinIsr` contain `topic/partition` names. */
  readonly offline: readonly string[];
  readonly belowMinIsr: readonly string[];
}

/** Predicts a partition's outage while the metadata quorum is down, when no leader is elected and no ISR shrinks. */
export type NoQuorumOutagePredictor = (
  metadata: ClusterMetadata,
  isDown: (id: number) => boolean,
) => (partition: PartitionState) => PartitionOutage | null;

/** @param withoutQuorum null if the metadata quorum survives */
export function predictUnavailablePartitions(
  lost: ReadonlySet<number>,
  metadata: ClusterMetadata,
  withoutQuorum: NoQuorumOutagePredictor | null,
): PartitionOutages {
  const registered = new Set(metadata.brokers.map(({ id }) => id));
  const isDown = (id: number): boolean => lost.has(id) || !registered.has(id);
  const frozenLoss = withoutQuorum?.(metadata, isDown);
  const losses = activeTopics(metadata).flatMap((topic) =>
    topic.partitions.map((partition) => ({
      name: partitionName({ topic: topic.name, partition: partition.partition }),
      loss: frozenLoss === undefined ? predictPartitionOutage(partition, minIsr(topic, partition), isDown) : frozenLoss(partition),
    })),
  );
  const namesWith = (wanted: PartitionOutage): readonly string[] => losses.filter(({ loss }) => loss === wanted).map(({ name }) => name);
  return { offline: namesWith('offline'), belowMinIsr: namesWith('read-only') };
}
