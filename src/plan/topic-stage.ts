// The stage that changes the cluster settings and the topics.
import { kafkaGenerationOf } from '../kafka/index.js';
import type { Cluster } from '../model/cluster.js';
import type { ClusterMetadata } from '../model/observed.js';
import type { Action } from '../model/plan/action.js';
import type { Stage } from '../model/plan/stage.js';
import type { ReadResult } from '../model/read-result.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { planClusterSettings } from './cluster-settings.js';
import { withMinIsrRisks } from './min-isr-risks.js';
import type { TopicPlan } from './topics.js';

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
