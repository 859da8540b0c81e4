// Rules for topics: names must be unique and not reserved, and the replication factor must not exceed the broker count.
import { kafkaReleaseOf } from '../../kafka/index.js';
import { OFFSETS_TOPIC, PROBE_TOPIC } from '../../model/queries/internal-topics.js';
import { checkConfigMapping } from './config.js';
import type { InventoryRuleContext } from './context.js';
import { FEATURES } from '../../registry/inventory.js';

const RESERVED_TOPICS: Readonly<Record<string, string>> = {
  [PROBE_TOPIC]: 'fams-ops uses this topic for health checks',
  [OFFSETS_TOPIC]: 'Kafka stores consumer offsets in this topic',
  ...Object.fromEntries(FEATURES.flatMap(({ reservedTopics = {} }) => Object.entries(reservedTopics))),
};

export function checkDeclaredTopics(context: InventoryRuleContext): void {
  const { inventory, cluster, source, problems } = context;
  const brokers = cluster.hosts.filter((host) => host.roles.includes('kafka')).length;
  const topics = inventory.topics ?? [];
  const { topicKeys } = kafkaReleaseOf(cluster.software.kafka.version);
  checkTopicNames(context);
  for (const [i, topic] of topics.entries()) {
    const path = ['topics', i];
    checkConfigMapping(topic.config, [...path, 'config'], source, problems, { table: topicKeys, dirs: [], allowed: null });
    if (!context.hostsValid) continue;
    if (brokers === 0) problems.error(path, 'no host has the kafka role', 'Add the role to at least one host, or remove the topics.');
    else if (topic.replicationFactor !== undefined && topic.replicationFactor > brokers) {
      const message = `replication factor ${topic.replicationFactor} exceeds the number of brokers (${brokers})`;
      problems.error([...path, 'replicationFactor'], message, `Use at most ${brokers}.`);
    }
  }
}

function checkTopicNames({ inventory, problems }: InventoryRuleContext): void {
  const seen = new Map<string, { readonly name: string; readonly i: number }>();
  for (const [i, { name }] of (inventory.topics ?? []).entries()) {
    const path = ['topics', i, 'name'];
    const reserved = Object.hasOwn(RESERVED_TOPICS, name) ? RESERVED_TOPICS[name] : undefined;
    if (reserved !== undefined) problems.error(path, 'is reserved', `${reserved}. Choose another name.`);
    const metric = name.replaceAll('.', '_');
    const first = seen.get(metric);
    if (first === undefined) seen.set(metric, { name, i });
    else if (first.name === name) problems.error(path, `duplicates ${problems.label('topics', first.i)}`, 'List each topic only once.');
    // Kafka replaces "." with "_" in metric names, so the metrics of the two topics would collide.
    else problems.warning(path, `differs from ${first.name} only in "." and "_"`, 'Their metric names would collide. Choose another name.');
  }
}
