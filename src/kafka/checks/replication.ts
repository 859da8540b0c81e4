import { asDrift, CLUSTER_FINDING_TARGET, ok, warn, remedy, ops, conditional, check } from '../../model/checks/check.js';
import { pluralize } from '../../util/text.js';
import type { Finding, Remedy } from '../../model/check.js';
import {
  defaultReplicationFactor,
  internalTopicTargets,
  KAFKA_INTERNAL_TOPICS,
  OFFSETS_TOPIC,
} from '../../model/queries/internal-topics.js';
import { activeTopics, indexByName } from '../../model/queries/topics.js';
import { metadata } from '../live/sources.js';

export const kafkaReplication = check({
  id: 'kafka.replication',
  title: 'Topics have enough replicas',
  needs: { metadata },
  of: 'kafka',
  disturbedBy: ['reassignment'],
  explain:
    'Checks the replication factor of topics that are not in the inventory. A topic with a single replica is lost if its broker is ' +
    "lost. Kafka's internal topics, such as __consumer_offsets, should have three replicas, or one per broker in a smaller cluster. " +
    'They keep the replication factor that they were created with, until "fams-ops provision" raises it. For topics in the inventory, ' +
    'see the kafka.topics check.',
  judge: ({ metadata }, { cluster }, placed) => {
    const recommended = defaultReplicationFactor(placed.length);
    const undeclared = activeTopics(metadata).filter(({ name }) => !cluster.topics.some((topic) => topic.name === name));
    const targets = indexByName(internalTopicTargets(cluster, metadata));
    const findings = undeclared.flatMap(({ name, partitions }): readonly Finding[] => {
      const replicationFactor = Math.min(...partitions.map(({ replicas }) => replicas.length));
      const internal = KAFKA_INTERNAL_TOPICS.get(name);
      if (replicationFactor >= (internal === undefined ? Math.min(2, recommended) : recommended)) return [];
      const contents = name === OFFSETS_TOPIC ? 'committed offsets' : (internal?.contents ?? 'its data');
      const message = `has only ${pluralize(replicationFactor, 'replica')}; a broker failure can lose ${contents}`;
      if (internal === undefined) return [asDrift(warn(name, replicationFactor, message, declareFix(recommended)))];
      const fix =
        (targets.get(name)?.replicationFactor ?? 0) >= recommended
          ? remedy`Run ${ops.provision} to add the missing replicas.`
          : remedy`Remove ${internal.factorKey} from kafka.config in the inventory, then run ${conditional(ops.provision)}.`;
      return [warn(name, replicationFactor, message, fix)];
    });
    if (findings.length > 0) return findings;
    return [ok(CLUSTER_FINDING_TARGET, 0, `${pluralize(undeclared.length, 'topic')} outside the inventory, all with enough replicas`)];
  },
});

const declareFix = (recommended: number): Remedy =>
  remedy`Declare the topic in the inventory with replicationFactor: ${recommended} and run ${conditional(ops.provision)}, or delete it.`;
