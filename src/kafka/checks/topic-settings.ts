import { CLUSTER_FINDING_TARGET, ok, warn, remedy, ops, conditional, check } from '../../model/checks/check.js';
import { pluralize } from '../../util/text.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { TopicState } from '../../model/observed.js';
import { kafkaGenerationOf } from '../generations.js';
import { MIN_ISR_KEY, minIsr, activeTopics } from '../../model/queries/topics.js';
import { metadata } from '../live/sources.js';

export const kafkaTopicSettings = check({
  id: 'kafka.topic-settings',
  title: 'Topic configs do not risk data loss',
  needs: { metadata },
  of: 'kafka',
  explain:
    'With acks=all, a record is acknowledged once min.insync.replicas replicas have it. This check warns about a topic with three ' +
    'replicas that inherits the value 1, a topic whose producers stop when any one broker is down, and a topic that allows unclean ' +
    'leader election. On Kafka 4 a topic inherits min.insync.replicas from the cluster. On Kafka 0.8.2.1 it always inherits 1, because ' +
    'brokers ignore the key in server.properties (KAFKA-2114).',
  judge: ({ metadata }, resolved, placed) => {
    const topics = activeTopics(metadata);
    const { toolCommands } = kafkaGenerationOf(resolved.cluster.software.kafka.version);
    const alter = (name: string, setting: string): Remedy => toolCommands.setTopic(resolved, placed, name, setting);
    const problems = topics.flatMap((topic) =>
      judgeTopic(topic, resolved.cluster.topics.some(({ name }) => name === topic.name) ? null : alter),
    );
    if (problems.length > 0) return problems;
    return [ok(CLUSTER_FINDING_TARGET, topics.length, `${pluralize(topics.length, 'topic')}, none with configs that risk data loss`)];
  },
});

/** @param alter builds the command that changes a topic config; null for a topic declared in the inventory, which is fixed there */
function judgeTopic(topic: TopicState, alter: ((name: string, setting: string) => Remedy) | null): readonly Finding[] {
  const { name, config, partitions } = topic;
  const replicationFactor = Math.min(...partitions.map(({ replicas, target }) => (target ?? replicas).length));
  const required = Math.min(...partitions.map((partition) => minIsr(topic, partition)));
  const fixBySetting = (key: string, value: string): Remedy =>
    alter === null
      ? remedy`Set ${key}: ${value} for ${name} under topics: in the inventory, then run ${conditional(ops.provision)}.`
      : remedy`Declare the topic in the inventory, or run ${alter(name, `${key}=${value}`)}.`;
  const findings: Finding[] = [];
  // __consumer_offsets is exempt: Kafka writes it with acks=all, and each partition is read only by the broker that writes it.
  if (replicationFactor >= 3 && required < 2 && config[MIN_ISR_KEY] === undefined && name !== '__consumer_offsets') {
    const message = `${MIN_ISR_KEY} is not set, so a record can be acknowledged by a single broker`;
    findings.push(warn(name, null, message, fixBySetting(MIN_ISR_KEY, '2')));
  }
  if (replicationFactor >= 2 && required === replicationFactor) {
    const message = `${MIN_ISR_KEY} (${required}) equals the replication factor, so writes with acks=-1 fail when any replica is down`;
    findings.push(warn(name, required, message, fixBySetting(MIN_ISR_KEY, String(replicationFactor - 1))));
  }
  if (config['unclean.leader.election.enable'] === 'true') {
    const message = 'unclean.leader.election.enable is true, so a leader failure can lose records';
    findings.push(warn(name, 'true', message, fixBySetting('unclean.leader.election.enable', 'false')));
  }
  return findings;
}
