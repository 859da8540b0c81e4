// Plans changes to cluster-wide dynamic configs, which neither a file nor a restart can change.
import { KAFKA_COMPONENT } from '../model/queries/brokers.js';
import { placedInstancesOf } from '../model/queries/instances.js';
import { MIN_ISR_KEY } from '../model/queries/min-insync-replicas.js';
import { kafkaGenerationOf } from '../kafka/index.js';
import type { Cluster } from '../model/cluster.js';
import type { ClusterMetadata } from '../model/observed.js';
import { actionHead, type Action } from '../model/plan/action.js';
import type { ResolvedCluster } from '../model/resolved.js';

/**
 * Derives the settings from all hosts in `cluster`, reachable or not: losing a host must not lower the required replica count.
 * @param lacksReplicas a topic has yet to get its new replicas, and a higher min.insync.replicas would block writes while they catch up
 */
export function planClusterSettings(
  reachable: Pick<ResolvedCluster, 'placed'>,
  cluster: Cluster,
  { settings: current }: ClusterMetadata,
  lacksReplicas = false,
): readonly Action[] {
  const { hosts, software } = cluster;
  const host = placedInstancesOf(reachable, KAFKA_COMPONENT)[0]?.instance.host.name;
  if (host === undefined || current === undefined) return [];
  return Object.entries(kafkaGenerationOf(software.kafka.version).config.clusterSettings(hosts))
    .filter(([key, value]) => current[key] !== value)
    .filter(([key, value]) => !(lacksReplicas && key === MIN_ISR_KEY && Number(value) > Number(current[key] ?? 1)))
    .map(([key, value]) => ({
      ...actionHead(host, KAFKA_COMPONENT, 'cluster-setting', key),
      summary: `change the cluster-wide topic default ${key}: ${current[key] ?? '(default)'} -> ${value}`,
      key,
      value,
    }));
}
