// Nodes that were removed from the inventory but are still registered in the cluster.
import type { ClusterMetadata, RegisteredNode } from '../observed.js';
import type { ResolvedCluster } from '../resolved.js';
import { KAFKA_COMPONENT, runningBrokerId, placedInstancesOf } from './instances.js';

export const nodesRemovedFromInventory = (
  { placed }: Pick<ResolvedCluster, 'placed'>,
  nodes: readonly RegisteredNode[],
): readonly RegisteredNode[] =>
  nodes.filter(
    ({ component, id }) =>
      !placedInstancesOf({ placed }, component).some((placement) => placement.instance.id === id || runningBrokerId(placement) === id),
  );

/** Whether the node is a broker with assigned replicas, which must be reassigned first. */
export const holdsReplicas = (
  { component, id }: Pick<RegisteredNode, 'component' | 'id'>,
  { topics }: Pick<ClusterMetadata, 'topics'>,
): boolean => component === KAFKA_COMPONENT && topics.some(({ partitions }) => partitions.some(({ replicas }) => replicas.includes(id)));

/** Departed nodes that are down and hold no replicas. */
export const nodesToUnregister = (
  resolved: Pick<ResolvedCluster, 'placed'>,
  nodes: readonly RegisteredNode[],
  metadata: Pick<ClusterMetadata, 'topics'>,
): readonly RegisteredNode[] => nodesRemovedFromInventory(resolved, nodes).filter((node) => !node.alive && !holdsReplicas(node, metadata));
