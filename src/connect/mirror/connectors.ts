// The configs of the two MirrorMaker 2 connectors, which run on the standby's workers, and the offsets of the one that copies records.
import { z } from 'zod';
import { MIN_ISR_KEY, defaultMinIsr } from '../../cluster/min-insync-replicas.js';
import { defaultReplicationFactor } from '../../cluster/internal-topics.js';
import { MIRROR_NAME } from '../../cluster/mirror.js';
import type { Topic } from '../../model/cluster.js';
import type { ConnectorConfig, ConnectorOffset } from '../../model/connect.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import {
  CHECKPOINTS_CONNECTOR,
  MIRROR_PASSWORD_FILE,
  MIRROR_TOPICS,
  RECORDS_CONNECTOR,
  SOURCE_ALIAS,
  TARGET_ALIAS,
  THROWAWAY_GROUPS,
} from './names.js';
import type { MirrorSide, MirrorTopic, Offsets, SideState } from './side.js';

const MIB = 1 << 20;
const MAX_INT = 2 ** 31 - 1;
const PACKAGE = 'org.apache.kafka.connect';

/** @param topics as the primary has them; without any, there are no connectors */
export function mirrorConfigs(primary: SideState, standby: SideState, topics: readonly MirrorTopic[]): readonly ConnectorConfig[] {
  if (topics.length === 0) return [];
  const keystore = `\${keystore:${MIRROR_NAME}}`;
  const login = `username="${MIRROR_NAME}" password="\${secret:${MIRROR_PASSWORD_FILE}}"`;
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
    'source.cluster.bootstrap.servers': primary.clientListener.bootstrapServers,
    'source.cluster.security.protocol': 'SASL_SSL',
    'source.cluster.sasl.mechanism': 'SCRAM-SHA-512',
    'source.cluster.sasl.jaas.config': `org.apache.kafka.common.security.scram.ScramLoginModule required ${login};`,
    'source.cluster.ssl.truststore.type': 'PEM',
    'source.cluster.ssl.truststore.certificates': primary.clientListener.ca,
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
    'groups.exclude': THROWAWAY_GROUPS,
    'refresh.groups.interval.seconds': '15',
    'emit.checkpoints.interval.seconds': '5',
    'sync.group.offsets.enabled': 'true',
    'sync.group.offsets.interval.seconds': '5',
  };
  return [
    { ...recordsConfig(topics, standby.workers), ...common },
    { ...checkpoints, ...common },
  ];
}

function recordsConfig(topics: readonly MirrorTopic[], workers: number): ConnectorConfig {
  const limits = topics.map(({ effective }) => Number(effective['max.message.bytes'] ?? MIB));
  // A broker limits the compressed size of a batch, but the producer limits the size of a record before compression.
  const requestBytes = Math.min(MAX_INT, Math.max(16 * MIB, 2 * Math.max(...limits)));
  return {
    name: RECORDS_CONNECTOR,
    'connector.class': `${PACKAGE}.mirror.MirrorSourceConnector`,
    'tasks.max': String(workers),
    'exactly.once.support': 'required',
    'source.consumer.isolation.level': 'read_committed',
    'source.consumer.max.poll.records': '10000',
    'source.consumer.max.partition.fetch.bytes': String(4 * MIB),
    'source.consumer.fetch.max.bytes': String(12 * MIB),
    'source.consumer.receive.buffer.bytes': '-1',
    'producer.override.compression.type': 'lz4',
    'producer.override.batch.size': String(Math.min(MIB / 4, Math.floor(Math.min(...limits) / 2))),
    'producer.override.linger.ms': '20',
    'producer.override.max.request.size': String(requestBytes),
    'producer.override.buffer.memory': String(Math.max(32 * MIB, requestBytes + MIB)),
    'heartbeats.replication.enabled': 'false',
    'sync.topic.configs.enabled': 'false',
    'sync.topic.acls.enabled': 'false',
    // A new partition would stall its task until the standby has it. The next key restarts the connector once it does.
    'refresh.topics.enabled': 'false',
    'fams-ops.partitions': String(topics.reduce((sum, { partitions }) => sum + partitions, 0)),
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

const offsetSchema = z.object({
  partition: z.object({ cluster: z.literal(SOURCE_ALIAS), topic: z.string(), partition: z.int() }),
  offset: z.object({ offset: z.int() }),
});

/** The primary's next offset to copy, for each partition of which a record has been copied. It is committed together with the records. */
export async function copiedOffsets(standby: MirrorSide): Promise<Offsets> {
  const stored = (await standby.connect.offsets(RECORDS_CONNECTOR)).flatMap((one) => offsetSchema.safeParse(one).data ?? []);
  return new Map(stored.map(({ partition, offset }) => [partitionName(partition), offset.offset + 1]));
}

/** MirrorMaker 2 stores the last offset that it has copied, and starts at the first record if it has none. */
export const connectorOffsetFor = ({ topic, partition }: PartitionId, next: number): ConnectorOffset => ({
  partition: { cluster: SOURCE_ALIAS, partition, topic },
  offset: next === 0 ? null : { offset: next - 1 },
});
