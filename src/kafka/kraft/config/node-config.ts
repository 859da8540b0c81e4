// The effective config of a Kafka 4 node, and the topic defaults derived from it.
import type { FactsByHost } from '../../../model/facts.js';
import type { ConfigValue, EffectiveConfig, NodeConfig, TopicDeletionPolicy } from '../../../model/kafka-config.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { deployedProperties, inheritedTopicConfigValue, parseStaticConfig } from '../../static-config.js';
import { configDefsOf } from '../releases/settings.js';
import { NEWEST_VERSION } from '../releases/versions.js';

const defaultsOf = (version: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(configDefsOf(version).server).flatMap(([key, { default: value }]) => (value === undefined ? [] : [[key, value]])),
  );

export function nodeConfigOf(settings: EffectiveConfig, version = NEWEST_VERSION): NodeConfig {
  const topicDefaults = new Map<string, ConfigValue>();
  for (const [key, { from = {}, default: value = '' }] of Object.entries(configDefsOf(version).topic))
    topicDefaults.set(key, inheritedTopicConfigValue(from, settings) ?? { value, source: 'DEFAULT_CONFIG' });
  return { settings, topicDefaults };
}

/** Parses a properties file into the node's static config, which excludes dynamic configs. */
export const staticNodeConfig = (properties: string, version = NEWEST_VERSION): NodeConfig =>
  nodeConfigOf(parseStaticConfig(properties, defaultsOf(version)), version);

/** Topic deletion counts as enabled only if no node disables it: controllers enforce it, but fams-ops 0.4.0 set it on brokers only. */
export function kraftTopicDeletionSetting({ placed }: ResolvedCluster, facts: FactsByHost): TopicDeletionPolicy {
  const nodes = placed.filter(({ layout }) => layout.membership !== undefined);
  const files = nodes.flatMap((node) => deployedProperties(node, facts.get(node.instance.host.name)) ?? []);
  const enabled = files.every(
    (text) => parseStaticConfig(text, defaultsOf(NEWEST_VERSION)).get('delete.topic.enable')?.value?.toLowerCase() === 'true',
  );
  return { enabled, needsAllReplicas: false };
}

/** Kafka 4 caps min.insync.replicas at the number of replicas. */
export const effectiveMinIsr = (configured: number, replicas: number): number => Math.min(configured, replicas);
