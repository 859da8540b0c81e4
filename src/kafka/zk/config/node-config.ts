// The effective config of a Kafka 0.8 broker. The release has no DescribeConfigs API, so server.properties is the only source.
import { KAFKA_COMPONENT, placedInstancesOf } from '../../../model/queries/instances.js';
import { MIN_ISR_KEY } from '../../../model/queries/topics.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { ConfigValue, NodeConfig, TopicDeletionPolicy } from '../../../model/kafka-config.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { HOUR_MS } from '../../../util/units.js';
import { deployedProperties, inheritedTopicConfigValue, parseStaticConfig, type TopicConfigSynonyms } from '../../static-config.js';

const MAX_LONG = '9223372036854775807';

const DEFAULTS: Readonly<Record<string, string>> = {
  'auto.create.topics.enable': 'true',
  'delete.topic.enable': 'false',
  'log.cleaner.delete.retention.ms': '86400000',
  'log.cleaner.enable': 'false',
  'log.cleaner.min.cleanable.ratio': '0.5',
  'log.cleanup.policy': 'delete',
  'log.dir': '/tmp/kafka-logs',
  'log.flush.interval.messages': MAX_LONG,
  'log.flush.interval.ms': MAX_LONG,
  'log.index.interval.bytes': '4096',
  'log.index.size.max.bytes': '10485760',
  'log.retention.bytes': '-1',
  'log.retention.hours': '168',
  'log.roll.hours': '168',
  'log.roll.jitter.hours': '0',
  'log.segment.bytes': '1073741824',
  'log.segment.delete.delay.ms': '60000',
  'message.max.bytes': '1000012',
  'offsets.retention.minutes': '1440',
  'unclean.leader.election.enable': 'true',
};

/** Keyed by topic config name. */
const SYNONYMS: Readonly<Record<string, TopicConfigSynonyms>> = {
  'cleanup.policy': { 'log.cleanup.policy': 1 },
  'delete.retention.ms': { 'log.cleaner.delete.retention.ms': 1 },
  'file.delete.delay.ms': { 'log.segment.delete.delay.ms': 1 },
  'flush.messages': { 'log.flush.interval.messages': 1 },
  'flush.ms': { 'log.flush.interval.ms': 1 },
  'index.interval.bytes': { 'log.index.interval.bytes': 1 },
  'max.message.bytes': { 'message.max.bytes': 1 },
  'min.cleanable.dirty.ratio': { 'log.cleaner.min.cleanable.ratio': 1 },
  'retention.bytes': { 'log.retention.bytes': 1 },
  'retention.ms': { 'log.retention.ms': 1, 'log.retention.minutes': 60_000, 'log.retention.hours': HOUR_MS },
  'segment.bytes': { 'log.segment.bytes': 1 },
  'segment.index.bytes': { 'log.index.size.max.bytes': 1 },
  'segment.jitter.ms': { 'log.roll.jitter.ms': 1, 'log.roll.jitter.hours': HOUR_MS },
  'segment.ms': { 'log.roll.ms': 1, 'log.roll.hours': HOUR_MS },
  'unclean.leader.election.enable': { 'unclean.leader.election.enable': 1 },
};

export function parseZkBrokerConfig(properties: string): NodeConfig {
  const settings = parseStaticConfig(properties, DEFAULTS);
  const inherited = Object.entries(SYNONYMS).flatMap(([key, synonyms]) => {
    const value = inheritedTopicConfigValue(synonyms, settings);
    return value === undefined ? [] : [[key, value] as const];
  });
  // The broker ignores min.insync.replicas in server.properties (KAFKA-2114).
  return { settings, topicDefaults: new Map<string, ConfigValue>([[MIN_ISR_KEY, { value: '1', source: 'DEFAULT_CONFIG' }], ...inherited]) };
}

/** Any broker can become the controller, so deletion must be enabled on all of them. */
export function zkTopicDeletionSetting(resolved: ResolvedCluster, facts: FactsByHost): TopicDeletionPolicy {
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  const files = brokers.flatMap((broker) => deployedProperties(broker, facts.get(broker.instance.host.name)) ?? []);
  const enabled = files.every((text) => parseZkBrokerConfig(text).settings.get('delete.topic.enable')?.value?.toLowerCase() === 'true');
  return { enabled, needsAllReplicas: true };
}
