// The stage that changes the cluster settings and the topics.
import { kafkaGenerationOf } from '../kafka/index.js';
import type { Cluster } from '../model/cluster.js';
import type { ClusterMetadata, ReadResult } from '../model/observed.js';
import { actionHead, type Action, type Stage } from '../model/plan/action.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { withMinIsrRisks } from './min-isr-risks.js';
import type { TopicPlan } from './topics.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import { MIN_ISR_KEY } from '../model/queries/topics.js';

/** @param recovering ids of the brokers that the plan starts or restarts */
export function topicStage(
  resolved: ResolvedCluster,
  cluster: Cluster,
  metadata: ReadResult<ClusterMetadata>,
  topics: TopicPlan,
  recovering: readonly number[],
): Stage {
  const stage: Stage = { id: 'topics', title: 'Create and update topics', actions: [], width: 'all', after: [] };
  if (!metadata.ok) return stage;
  const changes = [...planClusterSettings(resolved, cluster, metadata.value, topics.isPostponed), ...topics.actions];
  const { effectiveMinIsr } = kafkaGenerationOf(cluster.software.kafka.version).config;
  const outlook = { metadata: metadata.value, earlier: topics.raising.flatMap(({ actions }) => actions), effectiveMinIsr };
  const [now, actions] = [withMinIsrRisks(changes, { ...outlook, recovering: [] }), withMinIsrRisks(changes, { ...outlook, recovering })];
  const countRisks = (all: readonly Action[]): number => all.flatMap(({ risks }) => risks).length;
  // --limit may skip the start of a broker, so the risk is assessed again when the stage is due.
  const late = countRisks(now) > countRisks(actions) && { late: 'a higher min.insync.replicas needs a broker that is not in sync yet' };
  return { ...stage, actions, ...late };
}

/**
 * Plans changes to cluster-wide dynamic configs, which neither a file nor a restart can change.
 * Derives the settings from all hosts in `cluster`, reachable or not: losing a host must not lower the required replica count.
 * @param lacksReplicas a topic has yet to get its new replicas, and a higher min.insync.replicas would block writes while they catch up
 */
function planClusterSettings(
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
