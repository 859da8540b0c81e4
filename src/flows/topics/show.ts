// topics show: partitions, replicas and config overrides of one topic. Read-only.
import { throughputOf, type Throughput } from '../../model/queries/offset-samples/rate.js';
import { topicDefaults, withTopicDefaults } from '../../model/queries/topic-settings.js';
import type { TransactionSummary } from '../../model/queries/transactions.js';
import { readOffsetSamples } from '../../kafka/live.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import { isPartitionOffline } from '../../model/queries/topics.js';
import type { ConfigValue, EffectiveConfig } from '../../model/kafka-config.js';
import type { TopicState } from '../../model/observed.js';
import { partitionName } from '../../model/plan/replicas.js';
import { withProgressMessage } from '../../run/phase.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { requireTopic, withKafkaAdmin } from '../../run/kafka-context.js';
import { findTopicConsumerGroups, type TopicConsumerGroup } from './consumers.js';
import { readTopicData, type TopicData } from './read.js';
import {
  replicaSizesOf,
  areTopicSummariesComplete,
  recordCountOf,
  summarizeTopics,
  type TopicSummary,
  type PartitionData,
} from './summary.js';
import { listOpenTransactions } from './transactions.js';

export interface TopicReplica {
  readonly broker: number;
  /** Null for a broker that is not in the inventory. */
  readonly host: HostName | null;
  readonly inSync: boolean;
  /** Null if the size could not be read from the host. */
  readonly bytes: number | null;
}

export interface TopicPartitionDetails {
  readonly partition: number;
  /** Broker id; null if the partition is offline. */
  readonly leader: number | null;
  /** Log start and end offsets; null if the leader did not report them. */
  readonly firstOffset: number | null;
  readonly endOffset: number | null;
  /** Reason why the offsets could not be read; null on success. */
  readonly reason: string | null;
  /** Replicas, starting with the preferred leader. */
  readonly copies: readonly TopicReplica[];
}

export interface TopicConfigOverride {
  readonly key: string;
  readonly value: string;
  /** The cluster default, used by topics without an override. */
  readonly cluster: string | null;
  /** `topic` means that the value was set at topic creation or manually, not by the inventory. */
  readonly source: 'inventory' | 'topic';
}

export interface TopicConfigEntry extends ConfigValue {
  readonly key: string;
}

export type TopicDetails = Omit<TopicSummary, 'partitions'> & {
  readonly partitions: readonly TopicPartitionDetails[];
  /** Configs that differ from the cluster defaults. */
  readonly settings: readonly TopicConfigOverride[];
  /** Every topic config with its effective value and source, sorted by key. */
  readonly effectiveConfig: readonly TopicConfigEntry[];
  /** Groups that have consumed the topic; null if groups could not be read. Consumers that never commit are not detected. */
  readonly readers: readonly TopicConsumerGroup[] | null;
  /** Records produced per second. */
  readonly perSecond: Throughput;
  readonly transactions: readonly TransactionSummary[];
};

export interface TopicShowOptions extends FlowOptions {
  readonly topic: string;
}

/** Exits with 3 if any offset or size could not be read. @throws AppError USAGE for an unknown topic */
export const showTopic = (options: TopicShowOptions): Promise<Outcome<TopicDetails>> =>
  withKafkaAdmin(options, async ({ cluster, resolved, facts, metadata, admin, live }) => {
    const topic = requireTopic(options.topic, metadata);
    const partitions = topic.partitions.map(({ partition }) => ({ topic: topic.name, partition }));
    const kafka = { admin, resolved, facts, live, metadata: { ...metadata, topics: [topic] } };
    const [data, readers] = await withProgressMessage(options.sink, 'Querying brokers', () =>
      Promise.all([
        readTopicData(kafka, readOffsetSamples(resolved, live, '2 days', { topic: topic.name })),
        findTopicConsumerGroups(topic.name, admin, options.sink),
      ]),
    );
    const { samples, configs } = data;
    const summaries = summarizeTopics({ ...data, metadata: withTopicDefaults(data.metadata, configs) });
    const [summary] = summaries;
    if (summary === undefined) throw new Error('missing topic summary');
    const complete = areTopicSummariesComplete(summaries);
    const result = {
      ...summary,
      ...describeTopic(topic, data, cluster),
      readers,
      perSecond: throughputOf(samples, partitions, samples.until ?? 0),
      transactions: await listOpenTransactions({ admin, facts }, partitions, options.sink),
    };
    return { cluster: cluster.name, ok: complete, exitCode: complete ? 0 : 3, result };
  });

export type TopicDescription = Pick<TopicDetails, 'partitions' | 'settings' | 'effectiveConfig'>;

export function describeTopic(topic: TopicState, data: TopicData, cluster: Pick<Cluster, 'topics'>): TopicDescription {
  const defaults = topicDefaults(topic, data.configs);
  return {
    partitions: partitionsOf(topic, data),
    settings: settingsOf(topic, cluster, defaults),
    effectiveConfig: effectiveConfigOf(topic, defaults),
  };
}

const partitionsOf = (topic: TopicState, { metadata, first, end, sizes }: PartitionData): readonly TopicPartitionDetails[] =>
  topic.partitions
    .toSorted((a, b) => a.partition - b.partition)
    .map((state) => {
      const name = partitionName({ topic: topic.name, partition: state.partition });
      const [from, to] = [first.get(name), end.get(name)];
      const failed = [from, to].find((read) => read?.ok === false);
      return {
        partition: state.partition,
        leader: isPartitionOffline(metadata, state) ? null : state.leader,
        firstOffset: from?.ok === true ? from.value : null,
        endOffset: to?.ok === true ? to.value : null,
        reason: recordCountOf(first, end, name) !== null ? null : failed?.ok === false ? failed.reason : 'the leader returned no offset',
        copies: replicaSizesOf(topic.name, state, sizes).map(({ broker, bytes }) => ({
          broker,
          host: sizes.find((one) => one.broker === broker)?.host ?? null,
          inSync: state.isr.includes(broker),
          bytes,
        })),
      };
    });

function effectiveConfigOf({ config }: TopicState, defaults: EffectiveConfig): readonly TopicConfigEntry[] {
  const overrides = Object.entries(config).map(([key, value]) => [key, { value, source: 'DYNAMIC_TOPIC_CONFIG' }] as const);
  return [...new Map<string, ConfigValue>([...defaults, ...overrides])]
    .map(([key, value]) => ({ key, ...value }))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

const settingsOf = (
  { name, config }: TopicState,
  { topics }: Pick<Cluster, 'topics'>,
  defaults: EffectiveConfig,
): readonly TopicConfigOverride[] =>
  Object.entries(config)
    .map(([key, value]): TopicConfigOverride => {
      const declared = topics.find((topic) => topic.name === name)?.config[key];
      return { key, value, cluster: defaults.get(key)?.value ?? null, source: declared === value ? 'inventory' : 'topic' };
    })
    .filter(({ value, cluster }) => value !== cluster)
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
