// Resetting and deleting the offsets of groups. Share groups have requests of their own for both.
import { AppError } from '../../../errors/app-error.js';
import { escapeInvisibleChars } from '../../../util/text.js';
import type { GroupWithOffsets, OffsetToCommit, TopicPartitionOffset } from '../../../model/observed.js';
import { groupByTopic, partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { protocolErrorName, brokerErrorOf } from '../../../wire/kafka-4/errors.js';
import { throwOnErrorCode, ERROR_FIELDS } from './error-codes.js';
import { withCoordinator, retryWhileCoordinatorLoads } from './group-coordinator.js';
import { LAST_VERSION_WITH_TOPIC_NAMES, readCommittedOffsets } from './group-offsets.js';
import type { AdminContext } from './connections.js';
import { arrayField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

const offsetCommit = defineKafkaApiCall(
  'OffsetCommit',
  {
    groupId: stringField,
    topics: structArray({
      name: stringField,
      partitions: structArray({ partitionIndex: numberField, committedOffset: numberField, committedMetadata: stringField }),
    }),
  },
  {
    topics: structArray({ name: stringField, partitions: structArray({ partitionIndex: numberField, errorCode: numberField }) }),
  },
  LAST_VERSION_WITH_TOPIC_NAMES,
);

const alterShareOffsets = defineKafkaApiCall(
  'AlterShareGroupOffsets',
  {
    groupId: stringField,
    topics: structArray({
      topicName: stringField,
      partitions: structArray({ partitionIndex: numberField, startOffset: numberField }),
    }),
  },
  {
    errorCode: numberField,
    responses: structArray({ topicName: stringField, partitions: structArray({ partitionIndex: numberField, errorCode: numberField }) }),
  },
);

type PartitionResult = PartitionId & { readonly errorCode: number };

/** Errors that a coordinator returns when the group has active members. */
const ACTIVE_MEMBER_ERRORS = [
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
  'REBALANCE_IN_PROGRESS',
  'NON_EMPTY_GROUP',
  'GROUP_SUBSCRIBED_TO_TOPIC',
];

const activeMembersError = (name: string): AppError =>
  new AppError('RISK_REFUSED', `Cannot change the offsets of ${escapeInvisibleChars(name)} while the group has active members.`, {
    todo: ['Stop all of its consumers, including those of other topics, then run the same command again.'],
  });

export async function commitOffsets(
  context: AdminContext,
  { name, type }: GroupWithOffsets,
  offsets: readonly OffsetToCommit[],
): Promise<readonly (Error | null)[]> {
  const write = type === 'share' ? writeStartOffsets : writeCommitted;
  const results = await withCoordinator(context, name, (broker) =>
    retryWhileCoordinatorLoads(
      () => write(broker, name, offsets),
      (all) => all.map(({ errorCode }) => errorCode),
    ),
  );
  const codes = new Map(results.map((result) => [partitionName(result), result.errorCode]));
  return offsets.map((target) => {
    const errorCode = codes.get(partitionName(target)) ?? -1;
    if (ACTIVE_MEMBER_ERRORS.includes(protocolErrorName(errorCode))) return activeMembersError(name);
    const error = brokerErrorOf({ errorCode });
    if (error === null) return null;
    const message = `Could not commit the offset of ${escapeInvisibleChars(name)} for ${partitionName(target)}: ${error.message}.`;
    return new AppError('COMMAND_FAILED', message, { todo: error.todo });
  });
}

async function writeCommitted(
  broker: BrokerClient,
  groupId: string,
  offsets: readonly OffsetToCommit[],
): Promise<readonly PartitionResult[]> {
  const topics = [...groupByTopic(offsets)].map(([name, entries]) => ({
    name,
    partitions: entries.map(({ partition, offset, metadata = '' }) => ({
      partitionIndex: partition,
      committedOffset: offset,
      committedMetadata: metadata,
    })),
  }));
  const response = await broker.send(offsetCommit, { groupId, topics });
  return response.topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, errorCode }) => ({ topic: name, partition: partitionIndex, errorCode })),
  );
}

async function writeStartOffsets(
  broker: BrokerClient,
  groupId: string,
  offsets: readonly TopicPartitionOffset[],
): Promise<readonly PartitionResult[]> {
  const topics = [...groupByTopic(offsets)].map(([topicName, entries]) => ({
    topicName,
    partitions: entries.map(({ partition, offset }) => ({ partitionIndex: partition, startOffset: offset })),
  }));
  const response = await broker.send(alterShareOffsets, { groupId, topics });
  if (response.errorCode !== 0) return offsets.map((target) => ({ ...target, errorCode: response.errorCode }));
  return response.responses.flatMap(({ topicName, partitions }) =>
    partitions.map(({ partitionIndex, errorCode }) => ({ topic: topicName, partition: partitionIndex, errorCode })),
  );
}

const deleteGroups = defineKafkaApiCall('DeleteGroups', { groupsNames: arrayField(stringField) }, { results: structArray(ERROR_FIELDS) });
const offsetDelete = defineKafkaApiCall(
  'OffsetDelete',
  {
    groupId: stringField,
    topics: structArray({ name: stringField, partitions: structArray({ partitionIndex: numberField }) }),
  },
  {
    errorCode: numberField,
    topics: structArray({ partitions: structArray({ errorCode: numberField }) }),
  },
);
const deleteShareOffsets = defineKafkaApiCall(
  'DeleteShareGroupOffsets',
  { groupId: stringField, topics: structArray({ topicName: stringField }) },
  { errorCode: numberField, responses: structArray({ errorCode: numberField }) },
);

/** @throws AppError RISK_REFUSED if the group has active members; nothing is deleted then */
export const deleteGroup = ({ name, type }: GroupWithOffsets, topic: string | null, context: AdminContext): Promise<void> =>
  withCoordinator(context, name, async (broker) => {
    const deleteOffsets = type === 'share' ? deleteShareTopicOffsets : deleteTopicOffsets;
    const codes = await retryWhileCoordinatorLoads(
      () => (topic === null ? deleteWholeGroup(broker, name) : deleteOffsets(broker, name, topic)),
      (all) => all,
    );
    for (const errorCode of codes) {
      if (ACTIVE_MEMBER_ERRORS.includes(protocolErrorName(errorCode))) throw activeMembersError(name);
      throwOnErrorCode(broker, `Could not delete group ${escapeInvisibleChars(name)}`, { errorCode }, ['GROUP_ID_NOT_FOUND']);
    }
  });

async function deleteWholeGroup(broker: BrokerClient, name: string): Promise<readonly number[]> {
  const { results } = await broker.send(deleteGroups, { groupsNames: [name] });
  return results.map(({ errorCode }) => errorCode);
}

async function deleteTopicOffsets(broker: BrokerClient, name: string, topic: string): Promise<readonly number[]> {
  const committed = (await readCommittedOffsets(broker, [name])).get(name);
  if (committed?.ok === false) throw new Error(`could not read the offsets of ${escapeInvisibleChars(name)}: ${committed.reason}`);
  const offsets = committed?.value.filter((target) => target.topic === topic) ?? [];
  if (offsets.length === 0) return [];
  const partitions = offsets.map(({ partition }) => ({ partitionIndex: partition }));
  const { errorCode, topics } = await broker.send(offsetDelete, { groupId: name, topics: [{ name: topic, partitions }] });
  return [errorCode, ...topics.flatMap((one) => one.partitions.map((partition) => partition.errorCode))];
}

async function deleteShareTopicOffsets(broker: BrokerClient, groupId: string, topicName: string): Promise<readonly number[]> {
  const { errorCode, responses } = await broker.send(deleteShareOffsets, { groupId, topics: [{ topicName }] });
  return [errorCode, ...responses.map((response) => response.errorCode)];
}
