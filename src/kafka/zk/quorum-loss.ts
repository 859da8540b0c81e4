// Partition availability on Kafka 0.8 while the ZooKeeper ensemble has no quorum.
import type { NoQuorumOutagePredictor } from '../../model/queries/partition-losses.js';
import type { ClusterMetadata } from '../../model/observed.js';

export const zkQuorumLossImpact: NoQuorumOutagePredictor = (metadata, isDown) => {
  const stuck = stuckLeaders(metadata, isDown);
  return ({ leader }) => (isDown(leader) || stuck.has(leader) ? 'offline' : null);
};

/**
 * Brokers that will soon stop responding while ZooKeeper has no quorum. A leader that tries to remove a lost follower from an ISR blocks on
 * ZooKeeper while holding the partition lock. Each write to that partition then ties up one of the broker's eight request handlers.
 */
const stuckLeaders = ({ topics }: ClusterMetadata, isDown: (id: number) => boolean): ReadonlySet<number> =>
  new Set(topics.flatMap(({ partitions }) => partitions.filter(({ isr }) => isr.some(isDown)).map(({ leader }) => leader)));
