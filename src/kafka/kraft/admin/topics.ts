// Creates, alters and deletes topics. The active controller assigns the replicas itself and skips cordoned brokers.
import { AppError } from '../../../errors/app-error.js';
import type { Topic } from '../../../model/cluster.js';
import type { TopicAlteration } from '../../../model/kafka-admin.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { brokerErrorOf } from '../../../wire/kafka-4/errors.js';
import { alterConfigs, topicResource, toAlterableConfig } from './configs.js';
import { arrayField, numberField, nullableField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

/** One entry per input, in order; null means success. */
type TopicErrors = readonly (Error | null)[];

/** The controller accepts at most 10,000 metadata records per request, and each partition takes one. */
const PARTITIONS_PER_REQUEST = 5000;

const createCall = defineKafkaApiCall(
  'CreateTopics',
  {
    topics: structArray({
      name: stringField,
      numPartitions: numberField,
      replicationFactor: numberField,
      configs: structArray({ name: stringField, value: stringField }),
    }),
    timeoutMs: numberField,
  },
  { topics: structArray({ name: stringField, errorCode: numberField, errorMessage: nullableField(stringField) }) },
);

export async function createTopics(broker: BrokerClient, topics: readonly Topic[]): Promise<TopicErrors> {
  const errors = new Map<string, Error | null>();
  for (const batch of batchByPartitionCount(topics)) {
    const wanted = batch.map(({ name, partitions, replicationFactor, config }) => ({
      name,
      numPartitions: partitions,
      replicationFactor,
      configs: Object.entries(config).map(([key, value]) => ({ name: key, value })),
    }));
    const response = await broker.send(createCall, { topics: wanted, timeoutMs: broker.remainingMs() });
    for (const result of response.topics) errors.set(result.name, brokerErrorOf(result));
  }
  return topics.map(({ name }) => errorFor(errors, name));
}

function batchByPartitionCount(topics: readonly Topic[]): readonly (readonly Topic[])[] {
  const batches: Topic[][] = [];
  let capacity = 0;
  for (const topic of topics) {
    const last = batches.at(-1);
    if (last === undefined || topic.partitions > capacity) {
      batches.push([topic]);
      capacity = PARTITIONS_PER_REQUEST;
    } else last.push(topic);
    capacity -= topic.partitions;
  }
  return batches;
}

const createPartitions = defineKafkaApiCall(
  'CreatePartitions',
  {
    topics: structArray({
      name: stringField,
      count: numberField,
      assignments: nullableField(structArray({ brokerIds: arrayField(numberField) })),
    }),
    timeoutMs: numberField,
  },
  {
    results: structArray({ name: stringField, errorCode: numberField, errorMessage: nullableField(stringField) }),
  },
);

/** Adds partitions first. If that fails for a topic, its configs are not changed. */
export async function alterTopics(broker: BrokerClient, changes: readonly TopicAlteration[]): Promise<TopicErrors> {
  const errors = new Map<string, Error | null>(changes.map(({ name }) => [name, null]));
  const expansions = changes.flatMap(({ name, change: { partitions } }) =>
    partitions === null ? [] : [{ name, count: partitions, assignments: null }],
  );
  if (expansions.length > 0) {
    const { results } = await broker.send(createPartitions, { topics: expansions, timeoutMs: broker.remainingMs() });
    for (const result of results) errors.set(result.name, brokerErrorOf(result));
  }
  const resources = changes.flatMap(({ name, change: { set, unset } }) => {
    const configs = [
      ...Object.entries(set).map(([key, value]) => toAlterableConfig(key, value)),
      ...unset.map((key) => toAlterableConfig(key, null)),
    ];
    return configs.length === 0 || errors.get(name) !== null ? [] : [{ ...topicResource(name), configs }];
  });
  if (resources.length > 0) {
    const { responses } = await broker.send(alterConfigs, { resources });
    for (const result of responses) errors.set(result.resourceName, brokerErrorOf(result));
  }
  return changes.map(({ name }) => errorFor(errors, name));
}

const deleteCall = defineKafkaApiCall(
  'DeleteTopics',
  { topics: structArray({ name: nullableField(stringField) }), timeoutMs: numberField },
  {
    responses: structArray({ name: nullableField(stringField), errorCode: numberField, errorMessage: nullableField(stringField) }),
  },
);

export async function deleteTopics(broker: BrokerClient, names: readonly string[]): Promise<TopicErrors> {
  const { responses } = await broker.send(deleteCall, { topics: names.map((name) => ({ name })), timeoutMs: broker.remainingMs() });
  const errors = new Map(responses.map((result) => [result.name ?? '', brokerErrorOf(result)]));
  return names.map((name) => errorFor(errors, name));
}

function errorFor(errors: ReadonlyMap<string, Error | null>, name: string): Error | null {
  const error = errors.get(name);
  if (error !== undefined) return error;
  return new AppError('WIRE_FAILED', `The controller returned no result for topic ${name}`, { todo: ['Run the same command again.'] });
}
