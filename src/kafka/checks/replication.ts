import { CLUSTER_FINDING_TARGET, ok, warn, remedy, ops, conditional } from '../../evidence/findings.js';
import { pluralize } from '../../errors/format.js';
import { check } from '../../evidence/check.js';
import type { Finding, Remedy } from '../../model/check.js';
import { activeTopics } from '../../cluster/topics.js';
import { metadata } from '../live/sources.js';

export const kafkaReplication = check({
  id: 'kafka.replication',
  title: 'Topics have enough replicas',
  phase: 'running',
  needs: { metadata },
  of: 'kafka',
  limits: {},
  explain:
    'Checks the replication factor of topics that are not in the inventory. A topic with a single replica is lost if its broker is ' +
    'lost. __consumer_offsets should have three replicas, or one per broker in a smaller cluster; with fewer, a broker failure can ' +
    'lose committed offsets. On Kafka 0.8 it gets one replica for each broker that was up when it was first used, up to three. For ' +
    'topics in the inventory, see the kafka.topics check.',
  judge: ({ metadata }, { cluster }, placed) => {
    const recommended = Math.min(RECOMMENDED_REPLICAS, placed.length);
    const undeclared = activeTopics(metadata).filter(({ name }) => !cluster.topics.some((topic) => topic.name === name));
    const findings = undeclared.flatMap((topic): readonly Finding[] => {
      const replicationFactor = Math.min(...topic.partitions.map(({ replicas }) => replicas.length));
      const required = topic.name === OFFSETS_TOPIC ? recommended : Math.min(2, recommended);
      if (replicationFactor >= required) return [];
      const message = `has only ${pluralize(replicationFactor, 'replica')}; a broker failure can lose ${topic.name === OFFSETS_TOPIC ? 'committed offsets' : 'its data'}`;
      return [warn(topic.name, replicationFactor, message, fixOf(topic.name, recommended))];
    });
    if (findings.length > 0) return findings;
    return [ok(CLUSTER_FINDING_TARGET, 0, `${pluralize(undeclared.length, 'topic')} outside the inventory, all with enough replicas`)];
  },
});

/** The brokers create this topic when a consumer group is first used. */
const OFFSETS_TOPIC = '__consumer_offsets';
const RECOMMENDED_REPLICAS = 3;

const fixOf = (topic: string, recommended: number): Remedy =>
  remedy`Declare the topic in the inventory with replicationFactor: ${recommended} and run ${conditional(ops.provision)}${topic === OFFSETS_TOPIC ? '' : ', or delete it'}.`;
