// The effective config of a topic: its own overrides, and the brokers' defaults for the rest.
import { CONFIG_SOURCES, type ConfigValue, type EffectiveConfig, type NodeConfig } from '../kafka-config.js';
import type { ClusterMetadata, TopicState } from '../observed.js';
import { cleanupPolicies } from './topics.js';

/** By broker id. Brokers whose config could not be read are left out. */
export type BrokerConfigs = ReadonlyMap<number, NodeConfig>;

export const isDynamicConfig = (config: ConfigValue | undefined): boolean => config?.source.startsWith('DYNAMIC_') === true;

const precedence = ({ source }: ConfigValue): number => CONFIG_SOURCES.indexOf(source);

/** A topic's default configs, from the brokers that host it. If they differ, the value with the highest config precedence wins. */
export function topicDefaults({ partitions }: Pick<TopicState, 'partitions'>, configs: BrokerConfigs): EffectiveConfig {
  const holders = [...new Set(partitions.flatMap(({ replicas }) => replicas))].flatMap((id) => configs.get(id) ?? []);
  const defaults = new Map<string, ConfigValue>();
  for (const config of holders.length > 0 ? holders : configs.values())
    for (const [key, value] of config.topicDefaults) {
      const other = defaults.get(key);
      if (other === undefined || precedence(value) < precedence(other)) defaults.set(key, value);
    }
  return defaults;
}

export const withTopicDefaults = (metadata: ClusterMetadata, configs: BrokerConfigs): ClusterMetadata => ({
  ...metadata,
  topics: metadata.topics.map((topic) => ({
    ...topic,
    inherited: {
      ...topic.inherited,
      ...Object.fromEntries([...topicDefaults(topic, configs)].map(([key, { value }]) => [key, value ?? ''])),
    },
  })),
});

type Configured = Pick<TopicState, 'config' | 'inherited'>;

export const effectiveTopicSetting = ({ config, inherited }: Configured, key: string): string => config[key] ?? inherited?.[key] ?? '';

export interface Retention {
  readonly cleanup: 'delete' | 'compact';
  /** Set for `cleanup.policy=compact,delete`: the log is compacted, and retention.ms and retention.bytes apply too. */
  readonly compacted?: true;
  /** Null: no time limit. */
  readonly ms: number | null;
  /** Per replica of a partition; null: no size limit. */
  readonly bytes: number | null;
}

export function retentionOf(topic: Configured): Retention {
  const policies = cleanupPolicies(effectiveTopicSetting(topic, 'cleanup.policy'));
  const compacted = policies.includes('compact');
  // Kafka 4 also accepts an empty cleanup.policy, which means infinite retention.
  if (!policies.includes('delete')) return { cleanup: compacted ? 'compact' : 'delete', ms: null, bytes: null };
  const limit = (key: string): number | null => {
    const value = Number(effectiveTopicSetting(topic, key));
    return value < 0 ? null : value;
  };
  return { cleanup: 'delete', ...(compacted && { compacted }), ms: limit('retention.ms'), bytes: limit('retention.bytes') };
}
