import { assignedSpecs } from '../../model/queries/instances.js';
import { isCompacted, MIN_ISR_KEY, defaultMinIsr } from '../../model/queries/topics.js';
import { PROBE_TOPIC } from '../../model/queries/internal-topics.js';
import { kafkaReleaseOf, timedFlushConfig, type KafkaConfigRules, type KafkaGeneration } from '../../kafka/index.js';
import type { Host, Topic, Cluster } from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import { INVENTORY_DEFAULTS } from './defaults.js';
import { topLevelBrokerConfig } from '../text/accessors.js';
import type { Inventory, InventoryTopicEntry } from '../schema/schema.js';
import type { InventorySource } from '../include/source.js';
import { FEATURES } from '../../registry/inventory.js';
import { formatConfigValues, withPlainNumbers } from '../text/config-values.js';

type Config = Topic['config'];

interface InventoryInput {
  readonly inventory: Inventory;
  readonly source: InventorySource;
  readonly specs: readonly ComponentSpec[];
}

export function buildTopicList(
  { inventory, source, specs }: InventoryInput,
  cluster: Omit<Cluster, 'topics'>,
  { config: rules }: KafkaGeneration,
): readonly Topic[] {
  const { hosts } = cluster;
  const brokers = hosts.filter((host) => host.roles.includes('kafka')).length;
  if (brokers === 0 && inventory.topics === undefined) return [];
  const defaultFactor = Math.min(INVENTORY_DEFAULTS.topic.replicationFactor, brokers);
  const shared = formatConfigValues(topLevelBrokerConfig(inventory), ['kafka', 'config'], source)[MIN_ISR_KEY];
  const inherited = rules.clusterSettings(hosts)[MIN_ISR_KEY];
  const entries: readonly InventoryTopicEntry[] = inventory.topics ?? (inventory.streaming === false ? [] : INVENTORY_DEFAULTS.topics);
  const { topicKeys } = kafkaReleaseOf(cluster.software.kafka.version);
  const declared = entries.map((topic, i): Topic => {
    const replicationFactor = topic.replicationFactor ?? defaultFactor;
    const explicit = withPlainNumbers(formatConfigValues(topic.config, ['topics', i, 'config'], source), topicKeys);
    const segmentConfig = isCompacted(explicit) ? compactedSegmentConfig(hosts, rules) : {};
    const config = {
      ...minIsrConfig(replicationFactor, inherited, shared),
      ...segmentConfig,
      ...timedFlushConfig(explicit, cluster),
      ...explicit,
    };
    return {
      name: topic.name,
      partitions: topic.partitions ?? INVENTORY_DEFAULTS.topic.partitions,
      replicationFactor,
      config,
      internal: false,
    };
  });
  const internal = (name: string, partitions: number, config: Config): Topic => ({
    name,
    partitions,
    replicationFactor: defaultFactor,
    internal: true,
    config: { ...minIsrConfig(defaultFactor, inherited), ...config },
  });
  const compacted = hosts.some(({ settings }) => settings.kafka?.config['log.cleanup.policy'] === 'compact');
  // Probe records have no key, and a single keyless record in a compacted topic kills the log cleaner.
  const deletePolicy: Config = compacted ? { 'cleanup.policy': 'delete' } : {};
  // The probe topic has one partition per broker, so that every broker can lead one.
  const probe = brokers === 0 ? [] : [internal(PROBE_TOPIC, brokers, { 'retention.ms': '600000', 'segment.ms': '60000', ...deletePolicy })];
  const ofComponents = assignedSpecs({ cluster, specs })
    .flatMap(({ topics }) => topics?.({ ...cluster, topics: declared }) ?? [])
    .filter(({ name }) => !declared.some((topic) => topic.name === name));
  const needed = brokers === 0 ? [] : FEATURES.flatMap((feature) => feature.neededTopicsOf?.({ ...cluster, topics: declared }) ?? []);
  const completed = declared.map((topic) => ({
    ...topic,
    config: { ...needed.find(({ name }) => name === topic.name)?.config, ...topic.config },
  }));
  const derived = needed
    .filter(({ name }) => ![...declared, ...ofComponents].some((topic) => topic.name === name))
    .map(({ name, config, replicationFactor: wanted }): Topic => {
      const replicationFactor = Math.min(wanted ?? defaultFactor, brokers);
      const minIsr = minIsrConfig(replicationFactor, inherited);
      return { name, partitions: 1, replicationFactor, config: { ...minIsr, ...config }, internal: false, derived: true };
    });
  return [...completed, ...derived, ...probe, ...ofComponents.map(({ name, partitions, config }) => internal(name, partitions, config))];
}

/** Per-topic min.insync.replicas, as some releases ignore the broker config (KAFKA-2114). `shared` is the value in `kafka.config`. */
function minIsrConfig(factor: number, inherited = '1', shared?: string): Config {
  const minIsr = shared ?? String(defaultMinIsr(factor));
  return minIsr === '1' && inherited === '1' ? {} : { [MIN_ISR_KEY]: minIsr };
}

/** Picks a segment size that every broker's log cleaner can handle, unless the inventory sets log.segment.bytes. */
function compactedSegmentConfig(hosts: readonly Host[], rules: KafkaConfigRules): Config {
  const brokers = hosts.flatMap(({ roles, settings }) => (roles.includes('kafka') && settings.kafka !== undefined ? [settings.kafka] : []));
  if (brokers.length === 0 || brokers.some(({ config }) => config['log.segment.bytes'] !== undefined)) return {};
  return rules.compactedTopicDefaults(brokers);
}
