import type { BrokerMetadata, ClusterMetadata } from '../observed.js';
import { indexByName, brokersWithReplicas, activeTopics } from './topics.js';

/** Compares brokers and partition leaders. Brokers without replicas are ignored, because a response may omit them. */
export const isBrokerMetadataCurrent = (response: BrokerMetadata, metadata: ClusterMetadata): boolean => {
  const holders = brokersWithReplicas(metadata);
  const idsIn = ({ brokers }: Pick<ClusterMetadata, 'brokers'>): number[] => brokers.map(({ id }) => id).filter((id) => holders.has(id));
  return (
    idsIn(response).toSorted().join() === idsIn(metadata).toSorted().join() && partitionsWithStaleLeader(response, metadata).length === 0
  );
};

/** Partitions (`topic/partition`) that a broker's Metadata response omits or lists with an outdated leader. */
export function partitionsWithStaleLeader({ topics }: BrokerMetadata, metadata: ClusterMetadata): readonly string[] {
  const reported = indexByName(topics);
  return activeTopics(metadata).flatMap(({ name, partitions }) => {
    const leaders = new Map(reported.get(name)?.partitions.map(({ partition, leader }) => [partition, leader]));
    return partitions.filter(({ partition, leader }) => leaders.get(partition) !== leader).map(({ partition }) => `${name}/${partition}`);
  });
}
