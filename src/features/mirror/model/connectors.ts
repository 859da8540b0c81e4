// The configs of the two MirrorMaker 2 connectors, which run on the standby's workers.
import { MIN_ISR_KEY, defaultMinIsr, isCompacted } from '../../../model/queries/topics.js';
import { defaultReplicationFactor } from '../../../model/queries/internal-topics.js';
import type { Topic } from '../../../model/cluster.js';
import {
  MIRROR_NAME,
  CHECKPOINTS_CONNECTOR,
  MIRROR_CONNECTOR_CLASS,
  MIRROR_PASSWORD_FILE,
  MIRROR_TOPICS,
  RECORDS_CONNECTOR,
  SOURCE_ALIAS,
  TARGET_ALIAS,
  THROWAWAY_GROUPS,
} from './names.js';
import type { Listener, MirrorTopic, MemberState } from './member.js';
import type { ConnectorConfig } from '../../connect/model/settings.js';
import type { MirrorLink } from './state.js';
import { isQuixChangelog, QUIX_CHANGELOG_PREFIX, QUIX_OFFSET_HEADERS } from '../../../model/queries/quix-streams.js';
import { HOUR_MS } from '../../../util/units.js';

const MIB = 1 << 20;
const MAX_INT = 2 ** 31 - 1;
const PACKAGE = 'org.apache.kafka.connect';

export const peerClientConfig = ({ bootstrapServers, ca }: Listener, password: string): Readonly<Record<string, string>> => ({
  'bootstrap.servers': bootstrapServers,
  'security.protocol': 'SASL_SSL',
  'sasl.mechanism': 'SCRAM-SHA-512',
  'sasl.jaas.config': `org.apache.kafka.common.security.scram.ScramLoginModule required username="${MIRROR_NAME}" password="${password}";`,
  'ssl.truststore.type': 'PEM',
  'ssl.truststore.certificates': ca,
});

/** @param topics as the primary has them; without any, there are no connectors */
export function mirrorConfigs(primary: MemberState, standby: MemberState, topics: readonly MirrorTopic[]): readonly ConnectorConfig[] {
  if (topics.length === 0) return [];
  const keystore = `\${keystore:${MIRROR_NAME}}`;
  const source = peerClientConfig(primary.clientListener, `\${secret:${MIRROR_PASSWORD_FILE}}`);
  const common = {
    topics: topics
      .map(({ name }) => name.replaceAll('.', '[.]'))
      .toSorted()
      .join(','),
    'topics.exclude': '__.*',
    'replication.policy.class': `${PACKAGE}.mirror.IdentityReplicationPolicy`,
    'offset-syncs.topic.location': 'target',
    'key.converter': `${PACKAGE}.converters.ByteArrayConverter`,
    'value.converter': `${PACKAGE}.converters.ByteArrayConverter`,
    'header.converter': `${PACKAGE}.converters.ByteArrayConverter`,
    'source.cluster.alias': SOURCE_ALIAS,
    ...Object.fromEntries(Object.entries(source).map(([key, value]) => [`source.cluster.${key}`, value])),
    'target.cluster.alias': TARGET_ALIAS,
    'target.cluster.bootstrap.servers': standby.internalListener.bootstrapServers,
    'target.cluster.security.protocol': 'SSL',
    'target.cluster.ssl.keystore.type': 'PEM',
    'target.cluster.ssl.keystore.location': keystore,
    'target.cluster.ssl.truststore.type': 'PEM',
    'target.cluster.ssl.truststore.certificates': standby.internalListener.ca,
    ...Object.fromEntries(['producer', 'consumer', 'admin'].map((client) => [`${client}.override.ssl.keystore.location`, keystore])),
  };
  const checkpoints = {
    name: CHECKPOINTS_CONNECTOR,
    'connector.class': `${PACKAGE}.mirror.MirrorCheckpointConnector`,
    // A sink of the standby has its own position, also if the primary has one with the same name.
    'groups.exclude': [THROWAWAY_GROUPS, ...standby.sinkGroups.map(literalPattern)].join(','),
    'refresh.groups.interval.seconds': '15',
    'emit.checkpoints.interval.seconds': '5',
    'sync.group.offsets.enabled': 'true',
    'sync.group.offsets.interval.seconds': '5',
  };
  return [
    { ...recordsConfig(topics, standby), ...consumerConfig(primary, standby), ...headerConfig(topics), ...common },
    { ...checkpoints, ...common },
  ];
}

/** The topics that a connector of the mirror is configured for. */
export const topicsIn = (config: ConnectorConfig | undefined): readonly string[] =>
  config?.['topics']?.replaceAll('[.]', '.').split(',') ?? [];

/** The primary's client listener, as a connector of the mirror is configured for it. */
export const primaryListenerIn = (config: ConnectorConfig): Listener => ({
  bootstrapServers: config['source.cluster.bootstrap.servers'] ?? '',
  ca: config['source.cluster.ssl.truststore.certificates'] ?? '',
});

/** A Java regular expression without a comma, which separates the patterns. */
const literalPattern = (text: string): string => text.replaceAll(/[^\w-]/gu, (char) => `\\x{${(char.codePointAt(0) ?? 0).toString(16)}}`);

const maxMessageBytesOf = ({ effective }: MirrorTopic): number => Number(effective['max.message.bytes'] ?? MIB);

/** The largest record that the mirror copies, before compression. The primary limits only the size of a compressed batch. */
export const maxRecordBytesOf = (topic: MirrorTopic): number => Math.min(MAX_INT, Math.max(32 * MIB, 2 * maxMessageBytesOf(topic)));

const TOPICS_KEY = 'fams-ops.topics';

/** 48 bits tell two topics of one name apart, and the config with all topics must fit into one record. */
const shortId = (id = ''): string => id.slice(0, 8);

/** See MirroredTopic.java. */
const topicEntry = ({ name, id, partitions, effective }: MirrorTopic, copy: MirrorTopic | undefined): string =>
  [name, partitions, isCompacted(effective) ? (effective['delete.retention.ms'] ?? 0) : -1, shortId(id), shortId(copy?.id)].join(':');

/** Adds the ids of the copies that did not exist yet when the config was planned. @param idOf by topic name */
export function withCopyIds(config: ConnectorConfig, idOf: (topic: string) => string | undefined): ConnectorConfig {
  const complete = (entry: string): string => (entry.endsWith(':') ? entry + shortId(idOf(entry.slice(0, entry.indexOf(':')))) : entry);
  const entries = config[TOPICS_KEY];
  return entries === undefined ? config : { ...config, [TOPICS_KEY]: entries.split(',').map(complete).join(',') };
}

/** Each task has a fetch in flight to each broker. They share the network, and the heap of one worker if the others are down. */
const ALL_FETCHES_BYTES = 16 * MIB;

function consumerConfig({ brokers }: MemberState, { workers }: MemberState): ConnectorConfig {
  const fetchBytes = Math.min(8 * MIB, Math.max(MIB, Math.floor(ALL_FETCHES_BYTES / (brokers * workers))));
  return {
    'source.consumer.isolation.level': 'read_committed',
    'source.consumer.fetch.max.bytes': String(fetchBytes),
    'source.consumer.max.partition.fetch.bytes': String(Math.min(4 * MIB, fetchBytes)),
    'source.consumer.receive.buffer.bytes': '-1',
    // These two discard a response even while it arrives. The idle timeout finds a dead broker instead, because each byte restarts it.
    'source.consumer.request.timeout.ms': String(HOUR_MS),
    'source.consumer.metadata.recovery.rebootstrap.trigger.ms': String(HOUR_MS),
    'source.consumer.connections.max.idle.ms': '30000',
  };
}

function headerConfig(topics: readonly MirrorTopic[]): ConnectorConfig {
  if (!topics.some(({ name }) => isQuixChangelog(name))) return {};
  return {
    transforms: 'quix',
    'transforms.quix.type': `${PACKAGE}.transforms.DropHeaders`,
    'transforms.quix.headers': QUIX_OFFSET_HEADERS.join(','),
    'transforms.quix.predicate': 'quix',
    predicates: 'quix',
    'predicates.quix.type': `${PACKAGE}.transforms.predicates.TopicNameMatches`,
    'predicates.quix.pattern': `${QUIX_CHANGELOG_PREFIX}.*`,
  };
}

/** What a new link records of `headerConfig`. */
export const headerMarkOf = (topic: string): Pick<MirrorLink, 'dropsOffsetHeaders'> =>
  isQuixChangelog(topic) ? { dropsOffsetHeaders: true } : {};

function recordsConfig(topics: readonly MirrorTopic[], { workers, topics: copies }: MemberState): ConnectorConfig {
  const limits = topics.map(maxMessageBytesOf);
  const requestBytes = Math.max(...topics.map(maxRecordBytesOf));
  return {
    name: RECORDS_CONNECTOR,
    'connector.class': MIRROR_CONNECTOR_CLASS,
    'tasks.max': String(workers),
    'exactly.once.support': 'required',
    'producer.override.compression.type': 'lz4',
    'producer.override.batch.size': String(Math.min(MIB / 4, Math.floor(Math.min(...limits) / 2))),
    'producer.override.linger.ms': '5',
    'producer.override.max.request.size': String(requestBytes),
    'producer.override.buffer.memory': String(requestBytes + MIB),
    // By default, a write to a partition that has just gone blocks the task for ever.
    'producer.override.max.block.ms': '30000',
    'producer.override.delivery.timeout.ms': '35000',
    'heartbeats.replication.enabled': 'false',
    'sync.topic.configs.enabled': 'false',
    'sync.topic.acls.enabled': 'false',
    'refresh.topics.enabled': 'false',
    // A new partition restarts the tasks only once `provision` has added it to the standby and to this list.
    [TOPICS_KEY]: topics
      .map((topic) => topicEntry(topic, copies.get(topic.name)))
      .toSorted()
      .join(','),
  };
}

export function newTopicLayout(brokers: number): Pick<Topic, 'replicationFactor' | 'config' | 'internal'> {
  const replicationFactor = defaultReplicationFactor(brokers);
  return { replicationFactor, config: { [MIN_ISR_KEY]: String(defaultMinIsr(replicationFactor)) }, internal: false };
}

/** The checkpoint connector reads both topics from their start, and a segment is compacted only once it is closed. */
export function mirrorInternalTopics(brokers: number): readonly Topic[] {
  const layout = newTopicLayout(brokers);
  const config = { ...layout.config, 'cleanup.policy': 'compact', 'segment.bytes': String(4 * MIB) };
  return MIRROR_TOPICS.map((name) => ({ ...layout, name, partitions: 1, config }));
}
