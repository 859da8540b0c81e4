import type { ReadResult, TopicPartitionOffset } from '../../../model/observed.js';
import { groupByTopic, partitionName } from '../../../model/plan/replicas.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { withBroker, type AdminContext } from './connections.js';
import { leaderFailure } from './error-codes.js';

const deleteRecordsCall = defineKafkaApiCall(
  'DeleteRecords',
  {
    timeoutMs: numberField,
    topics: structArray({ name: stringField, partitions: structArray({ partitionIndex: numberField, offset: numberField }) }),
  },
  {
    topics: structArray({
      name: stringField,
      partitions: structArray({ partitionIndex: numberField, lowWatermark: numberField, errorCode: numberField }),
    }),
  },
);

/** The low watermarks by partition name. @throws AppError if the metadata cannot be read */
export const deleteRecords = (
  leaders: LeaderRouter,
  context: AdminContext,
  offsets: readonly TopicPartitionOffset[],
): Promise<ReadonlyMap<string, ReadResult<number>>> =>
  leaders.request(offsets, async (id, led) => {
    const names = new Set(led.map(partitionName));
    const topics = [...groupByTopic(offsets.filter((one) => names.has(partitionName(one))))].map(([name, entries]) => ({
      name,
      partitions: entries.map(({ partition, offset }) => ({ partitionIndex: partition, offset })),
    }));
    const timeoutMs = Math.floor(context.deadlineMs / 2);
    const response = await withBroker(context, id, (broker) => broker.send(deleteRecordsCall, { timeoutMs, topics }));
    return new Map(
      response.topics.flatMap(({ name, partitions }) =>
        partitions.map(({ partitionIndex, lowWatermark, errorCode }): [string, ReadResult<number>] => [
          partitionName({ topic: name, partition: partitionIndex }),
          errorCode === 0 ? { ok: true, value: lowWatermark } : leaderFailure(errorCode),
        ]),
      ),
    );
  });
