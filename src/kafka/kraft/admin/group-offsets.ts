import type { CommittedPartitionOffset, ReadResult } from '../../../model/observed.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { protocolErrorName } from '../../../wire/kafka-4/errors.js';
import { requestResultsByGroup } from './group-coordinator.js';
import { arrayField, numberField, nullableField, structField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

export type OffsetsByGroup = ReadonlyMap<string, ReadResult<readonly CommittedPartitionOffset[]>>;

/** OffsetFetch and OffsetCommit v10+ require topic ids. */
export const LAST_VERSION_WITH_TOPIC_NAMES = 9;

export const fetchedOffsetField = structField({
  partitionIndex: numberField,
  committedOffset: numberField,
  metadata: nullableField(stringField),
  errorCode: numberField,
});

const offsetFetch = defineKafkaApiCall(
  'OffsetFetch',
  {
    groups: structArray({ groupId: stringField, topics: nullableField(structArray({ name: stringField })) }),
  },
  {
    groups: structArray({
      groupId: stringField,
      errorCode: numberField,
      topics: structArray({
        name: stringField,
        partitions: arrayField(fetchedOffsetField),
      }),
    }),
  },
  LAST_VERSION_WITH_TOPIC_NAMES,
);

export const readCommittedOffsets = (broker: BrokerClient, names: readonly string[]): Promise<OffsetsByGroup> =>
  requestResultsByGroup(
    () => broker.send(offsetFetch, { groups: names.map((groupId) => ({ groupId, topics: null })) }),
    ({ topics }) => committedPartitionsOf(topics),
  );

interface FetchedOffset {
  readonly partitionIndex: number;
  readonly committedOffset: number;
  readonly metadata: string | null;
  readonly errorCode: number;
}

export const committedPartitionsOf = (
  topics: readonly { readonly name: string; readonly partitions: readonly FetchedOffset[] }[],
): readonly CommittedPartitionOffset[] =>
  topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, committedOffset, metadata, errorCode }) => ({
      ...toCommittedPartition(name, partitionIndex, committedOffset, errorCode),
      ...(metadata !== null && metadata !== '' && { metadata }),
    })),
  );

const describeShareOffsets = defineKafkaApiCall(
  'DescribeShareGroupOffsets',
  {
    groups: structArray({ groupId: stringField, topics: nullableField(structArray({ topicName: stringField })) }),
  },
  {
    groups: structArray({
      groupId: stringField,
      errorCode: numberField,
      topics: structArray({
        topicName: stringField,
        partitions: structArray({ partitionIndex: numberField, startOffset: numberField, lag: numberField, errorCode: numberField }),
      }),
    }),
  },
);

/** The start offset of a share group serves as its committed offset: all earlier records are settled. */
export const readShareOffsets = (broker: BrokerClient, names: readonly string[]): Promise<OffsetsByGroup> =>
  requestResultsByGroup(
    () => broker.send(describeShareOffsets, { groups: names.map((groupId) => ({ groupId, topics: null })) }),
    ({ topics }) =>
      topics.flatMap(({ topicName, partitions }) =>
        partitions.map(({ partitionIndex, startOffset, lag, errorCode }) => ({
          ...toCommittedPartition(topicName, partitionIndex, startOffset, errorCode),
          ...(lag >= 0 && { lag }),
        })),
      ),
  );

/** @param offset the committed offset; negative if the group has none */
export function toCommittedPartition(topic: string, partition: number, offset = -1, errorCode = 0): CommittedPartitionOffset {
  const committed = errorCode === 0 && offset >= 0 ? offset : null;
  const reason = errorCode === 0 ? '' : `its coordinator returned ${protocolErrorName(errorCode)}`;
  return { topic, partition, owner: null, committed, committedAt: null, storage: committed === null ? null : 'kafka', reason };
}
