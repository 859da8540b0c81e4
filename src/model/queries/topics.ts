import type { Topic } from '../cluster.js';
import type { PartitionState, ClusterMetadata, TopicState } from '../observed.js';
import { partitionName, type PartitionId, type Reassignment } from '../plan/replicas.js';

/** Excludes topics marked for deletion: their replicas disappear one by one, and may wait for a broker that never returns. */
export function activeTopics({ topics, deleting }: ClusterMetadata): readonly TopicState[] {
  const marked = new Set(deleting);
  return topics.filter(({ name }) => !marked.has(name));
}

/** The partitions of all these topics, each with the name of its topic. */
export const partitionStatesOf = (topics: readonly Pick<TopicState, 'name' | 'partitions'>[]): readonly (PartitionState & PartitionId)[] =>
  topics.flatMap(({ name, partitions }) => partitions.map((state) => ({ ...state, topic: name })));

export const activePartitions = (metadata: ClusterMetadata): readonly (PartitionState & PartitionId)[] =>
  partitionStatesOf(activeTopics(metadata));

/** The replica assignment once these reassignments are complete. Leaders and ISRs stay as observed. */
export function afterReassignments(metadata: ClusterMetadata, moves: readonly Reassignment[]): ClusterMetadata {
  if (moves.length === 0) return metadata;
  const targets = new Map(moves.map((move) => [partitionName(move), move.to]));
  const topics = metadata.topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((state) => ({
      ...state,
      replicas: targets.get(partitionName({ topic: topic.name, partition: state.partition })) ?? state.replicas,
    })),
  }));
  return { ...metadata, topics };
}

/** Builds an index for repeated lookups; a cluster may have thousands of topics. */
export const indexByName = <T extends { readonly name: string }>(topics: readonly T[]): ReadonlyMap<string, T> =>
  new Map(topics.map((topic) => [topic.name, topic]));

export const registeredBrokerIds = ({ brokers }: Pick<ClusterMetadata, 'brokers'>): ReadonlySet<number> =>
  new Set(brokers.map(({ id }) => id));

/** Partitions whose preferred replica is in sync and registered, but is not the leader. */
export function partitionsNotLedByPreferred(metadata: ClusterMetadata): readonly PartitionId[] {
  const registered = registeredBrokerIds(metadata);
  return activePartitions(metadata)
    .filter(({ leader, replicas: [first], isr }) => first !== undefined && leader !== first && isr.includes(first) && registered.has(first))
    .map(({ topic, partition }) => ({ topic, partition }));
}

/** Ids of the brokers that hold a replica. A Metadata response may omit all other brokers. */
export const brokersWithReplicas = (metadata: ClusterMetadata): ReadonlySet<number> =>
  new Set(activeTopics(metadata).flatMap(({ partitions }) => partitions.flatMap(({ replicas }) => replicas)));

export const isUnderReplicated = ({ replicas, isr }: PartitionState): boolean => isr.length < replicas.length;

/** A partition whose leader is not registered counts as offline. */
export const isPartitionOffline = ({ brokers }: ClusterMetadata, { leader }: PartitionState): boolean =>
  !brokers.some(({ id }) => id === leader);

/** @param policy a value of `cleanup.policy`, which is a list on Kafka 4 */
export const cleanupPolicies = (policy: string): readonly string[] => policy.split(',').map((name) => name.trim());

export const isCompacted = (config: Topic['config']): boolean => cleanupPolicies(config['cleanup.policy'] ?? '').includes('compact');

/** A topic of Kafka or of fams-ops, which messages name after those of the users. */
export const isInternalTopicName = (name: string): boolean => /^(?:__|fams-ops-)/.test(name);

/** Kafka Streams purges such a topic as soon as it has processed the records. A foreign-key join has two, numbered unless it is named. */
export const isRepartitionTopic = (name: string): boolean =>
  /-(?:repartition|subscription-(?:registration|response)(?:-\d+)?-topic)$/i.test(name);

/** Metadata as a client sees it, without the controller's state. */
export const metadataOf = (brokers: ClusterMetadata['brokers'], topics: readonly TopicState[]): ClusterMetadata => ({
  brokers,
  topics,
  controller: null,
  controllerEpoch: null,
  deleting: [],
  reassigning: [],
  electing: [],
});

const CREATION_MS_PER_PARTITION = 200;

/** Extra timeout for topic creation. After electing the leaders, Kafka 0.8 reads each replica's state, with no visible progress. */
export const topicCreationMs = (partitionCounts: readonly number[]): number =>
  CREATION_MS_PER_PARTITION * partitionCounts.reduce((most, count) => Math.max(most, count), 0);

/** Kafka replaces "." with "_" in metric names, and so treats the two as the same character. */
export const collisionKey = (name: string): string => name.replaceAll('.', '_');

// min.insync.replicas: the ISR size that a partition needs to accept writes with acks=all.

export const MIN_ISR_KEY = 'min.insync.replicas';
export const FLUSH_MESSAGES_KEY = 'flush.messages';
export const FLUSH_MS_KEY = 'flush.ms';

/** 2 if there are three or more replicas. With two replicas, a value of 2 would block producers whenever one broker is down. */
export const defaultMinIsr = (replicationFactor: number): number => (replicationFactor >= 3 ? 2 : 1);

/**
 * A partition's effective min.insync.replicas: the value that the cluster reports, else the topic config, else the broker default. Kafka
 * 0.8 has no broker default, because brokers ignore the key in server.properties (KAFKA-2114).
 */
export const minIsr = (
  { config, inherited }: Pick<TopicState, 'config' | 'inherited'>,
  partition: Pick<PartitionState, 'minIsr'>,
): number => partition.minIsr ?? Number(config[MIN_ISR_KEY] ?? inherited?.[MIN_ISR_KEY] ?? 1);

// Topic configs that keep retention and compaction away from a topic while it is being restored.

/** A century. The odd millisecond marks the topic, so that `provision` leaves these configs alone. */
const STAGING_RETENTION_MS = '3153600000001';
const NO_LIMIT = '9223372036854775807';

/** Only the keys that the Kafka release knows are set. */
export const STAGING_CONFIGS: Readonly<Record<string, string>> = {
  'retention.ms': STAGING_RETENTION_MS,
  'retention.bytes': '-1',
  'cleanup.policy': 'delete',
  'message.timestamp.type': 'CreateTime',
  'message.timestamp.before.max.ms': NO_LIMIT,
  'message.timestamp.after.max.ms': NO_LIMIT,
};

export const isStaging = ({ config }: Pick<TopicState, 'config'>): boolean => config['retention.ms'] === STAGING_RETENTION_MS;

/** Any negative size means no limit. This one tells a restore that must still finish from one that `--staging` leaves open on purpose. */
const FINISHING_RETENTION_BYTES = '-2';

export const stagingConfigsOf = (isLastRound: boolean): Readonly<Record<string, string>> =>
  isLastRound ? { ...STAGING_CONFIGS, 'retention.bytes': FINISHING_RETENTION_BYTES } : STAGING_CONFIGS;

/** Whether a restore without `--staging` is running or was interrupted. */
export const isRestoreUnfinished = (state: Pick<TopicState, 'config'>): boolean =>
  isStaging(state) && state.config['retention.bytes'] === FINISHING_RETENTION_BYTES;
