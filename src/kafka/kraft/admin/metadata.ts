// Reads Kafka 4 cluster metadata into the model that both Kafka generations share.
import type { BrokerMetadata, PartitionState, ClusterMetadata, TopicState } from '../../../model/observed.js';
import { MIN_ISR_KEY, minIsr } from '../../../model/queries/topics.js';
import { partitionName } from '../../../model/plan/replicas.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { describeConfigs, CLUSTER_DEFAULT_RESOURCE, topicResource, CONFIG_SOURCE_BY_CODE } from './configs.js';
import { readFeatures } from './features.js';
import { throwOnErrorCode, ERROR_FIELDS } from './error-codes.js';
import { effectiveMinIsr } from '../config/node-config.js';
import type { Quorum } from './quorum.js';
import { readEligibleLeaders } from './replicas.js';
import { isThrottleRemovable, readThrottleUndoRecords } from './throttle-records.js';
import { booleanField, arrayField, numberField, nullableField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

export const METADATA_REQUEST = { topics: nullableField(structArray({ name: stringField })), allowAutoTopicCreation: booleanField };

const metadata = defineKafkaApiCall('Metadata', METADATA_REQUEST, {
  brokers: structArray({ nodeId: numberField, host: stringField, port: numberField }),
  topics: structArray({
    errorCode: numberField,
    name: stringField,
    topicId: stringField,
    partitions: structArray({
      errorCode: numberField,
      partitionIndex: numberField,
      leaderId: numberField,
      replicaNodes: arrayField(numberField),
      isrNodes: arrayField(numberField),
      offlineReplicas: arrayField(numberField),
    }),
  }),
});

/** The metadata that this broker serves to clients. */
export const readBrokerMetadata = (broker: BrokerClient): Promise<BrokerMetadata> => readTopicMetadata(broker, null);

/** @param names null for all topics that the user may describe */
export const readTopicMetadata = async (broker: BrokerClient, names: readonly string[] | null): Promise<BrokerMetadata> =>
  toBrokerMetadata(await requestMetadata(broker, names));

const requestMetadata = (broker: BrokerClient, names: readonly string[] | null) =>
  broker.send(metadata, { topics: names?.map((name) => ({ name })) ?? null, allowAutoTopicCreation: false });

function toBrokerMetadata({ brokers, topics }: Awaited<ReturnType<typeof requestMetadata>>): BrokerMetadata {
  // Kafka's offline replicas include those on stopped brokers. Keep only the ones on running brokers.
  const running = new Set(brokers.map(({ nodeId }) => nodeId));
  const offlineOf = (replicas: readonly number[]): Pick<PartitionState, 'offline'> => {
    const offline = replicas.filter((id) => running.has(id));
    return offline.length === 0 ? {} : { offline };
  };
  return {
    brokers: brokers.map(({ nodeId, host, port }) => ({ id: nodeId, host, port })).toSorted((a, b) => a.id - b.id),
    topics: topics
      .map(({ name, errorCode, partitions }) => ({
        name,
        error: errorCode,
        partitions: partitions
          .map((one) => ({
            partition: one.partitionIndex,
            leader: one.leaderId,
            replicas: one.replicaNodes,
            isr: one.isrNodes,
            error: one.errorCode,
            ...offlineOf(one.offlineReplicas),
          }))
          .toSorted((a, b) => a.partition - b.partition),
      }))
      .toSorted((a, b) => (a.name < b.name ? -1 : 1)),
  };
}

/** The target replicas of each partition that is being reassigned, by partition name. */
export type ReassignmentTargets = ReadonlyMap<string, readonly number[]>;

const listReassignments = defineKafkaApiCall(
  'ListPartitionReassignments',
  { timeoutMs: numberField },
  {
    ...ERROR_FIELDS,
    topics: structArray({
      name: stringField,
      partitions: structArray({
        partitionIndex: numberField,
        replicas: arrayField(numberField),
        removingReplicas: arrayField(numberField),
      }),
    }),
  },
);

export async function readReassignments(broker: BrokerClient): Promise<ReassignmentTargets> {
  const response = await broker.send(listReassignments, { timeoutMs: broker.remainingMs() });
  throwOnErrorCode(broker, 'Could not list the partition reassignments', response);
  return new Map(
    response.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, replicas, removingReplicas }) => [
        partitionName({ topic: name, partition: partitionIndex }),
        replicas.filter((id) => !removingReplicas.includes(id)),
      ]),
    ),
  );
}

/** Topic configs for which the safety checks also need the broker default, if the topic does not override it. */
const INHERITED_KEYS: readonly string[] = [MIN_ISR_KEY, 'cleanup.policy'];
/** Limits the response size: each topic returns about 30 configs. */
export const TOPICS_PER_REQUEST = 500;

type TopicConfigs = Pick<TopicState, 'config' | 'inherited'>;

interface ClusterConfigs {
  /** Configs by topic. Omits topics that were deleted after the metadata was read. */
  readonly topics: ReadonlyMap<string, TopicConfigs>;
  readonly cluster: Readonly<Record<string, string>>;
}

async function readConfigs(broker: BrokerClient, names: readonly string[]): Promise<ClusterConfigs> {
  const topics = new Map<string, TopicConfigs>();
  let cluster: ClusterConfigs['cluster'] = {};
  for (let at = 0; at === 0 || at < names.length; at += TOPICS_PER_REQUEST) {
    const batch = names.slice(at, at + TOPICS_PER_REQUEST).map((name) => ({ ...topicResource(name), configurationKeys: null }));
    const { results } = await broker.send(describeConfigs, {
      resources: at === 0 ? [{ ...CLUSTER_DEFAULT_RESOURCE, configurationKeys: null }, ...batch] : batch,
    });
    for (const result of results) {
      const { resourceType, resourceName, configs } = result;
      const what = resourceName === '' ? 'the cluster' : resourceName;
      throwOnErrorCode(broker, `Could not describe the configs of ${what}`, result, ['UNKNOWN_TOPIC_OR_PARTITION']);
      if (result.errorCode !== 0) continue;
      if (resourceType === CLUSTER_DEFAULT_RESOURCE.resourceType) {
        cluster = toConfigRecord(configs);
        continue;
      }
      const overrides = configs.filter(({ configSource }) => CONFIG_SOURCE_BY_CODE[configSource] === 'DYNAMIC_TOPIC_CONFIG');
      const inherited = configs.filter((setting) => INHERITED_KEYS.includes(setting.name) && !overrides.includes(setting));
      topics.set(resourceName, { config: toConfigRecord(overrides), inherited: toConfigRecord(inherited) });
    }
  }
  return { topics, cluster };
}

const toConfigRecord = (configs: readonly { readonly name: string; readonly value: string | null }[]): Readonly<Record<string, string>> =>
  Object.fromEntries(configs.map(({ name, value }) => [name, value ?? '']));

const NO_ELIGIBLE_LEADERS: ReadonlyMap<string, readonly number[]> = new Map();

export async function readClusterMetadata(broker: BrokerClient, { leader, epoch }: Quorum): Promise<ClusterMetadata> {
  const [response, reassignments, records, features] = await Promise.all([
    requestMetadata(broker, null),
    readReassignments(broker),
    readThrottleUndoRecords(broker),
    readFeatures(broker),
  ]);
  const { brokers, topics } = toBrokerMetadata(response);
  const ids = new Map(response.topics.map(({ name, topicId }) => [name, { id: topicId }]));
  const throttled = records.find((record) => isThrottleRemovable(record, brokers));
  const names = topics.map(({ name }) => name);
  const settings = await readConfigs(broker, names);
  const hasEmptyIsr = topics.some(({ partitions }) => partitions.some(({ isr }) => isr.length === 0));
  const eligibleLeaders = hasEmptyIsr ? await readEligibleLeaders(broker) : NO_ELIGIBLE_LEADERS;
  return {
    brokers,
    controller: leader,
    controllerEpoch: epoch,
    topics: topics.flatMap(({ name, partitions }) => {
      const topicConfigs = settings.topics.get(name);
      if (topicConfigs === undefined) return [];
      const topic = { name, ...ids.get(name), ...topicConfigs };
      return [{ ...topic, partitions: partitions.map((state) => stateOf(topic, state, { reassignments, eligibleLeaders })) }];
    }),
    settings: settings.cluster,
    ...(features !== null && { features }),
    ...(throttled !== undefined && { throttle: throttled.rate }),
    strictMinIsr: true,
    // KRaft completes topic deletions and leader elections within the request, so none is ever pending.
    deleting: [],
    electing: [],
    reassigning: [...reassignments.keys()],
  };
}

interface PartitionExtras {
  readonly reassignments: ReassignmentTargets;
  readonly eligibleLeaders: ReadonlyMap<string, readonly number[]>;
}

function stateOf(
  topic: Omit<TopicState, 'partitions'>,
  state: PartitionState,
  { reassignments, eligibleLeaders }: PartitionExtras,
): PartitionState {
  const { partition, leader, replicas, isr, offline } = state;
  const name = partitionName({ topic: topic.name, partition });
  const [target, eligible] = [reassignments.get(name), eligibleLeaders.get(name)];
  return {
    partition,
    leader,
    replicas,
    isr,
    minIsr: effectiveMinIsr(minIsr(topic, {}), replicas.length),
    ...(offline !== undefined && { offline }),
    ...(target !== undefined && { target }),
    ...(eligible !== undefined && { eligibleLeaders: eligible }),
  };
}
