// The log directories of a broker. After an I/O error Kafka takes one offline until the broker is restarted.
import type { LogDirectory, ReadResult } from '../../../model/observed.js';
import { groupByTopic, partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { protocolErrorName } from '../../../wire/kafka-4/errors.js';
import { throwOnErrorCode } from './error-codes.js';
import { arrayField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

const describeLogDirs = defineKafkaApiCall(
  'DescribeLogDirs',
  { topics: structArray({ topic: stringField, partitions: arrayField(numberField) }) },
  {
    errorCode: numberField,
    results: structArray({
      errorCode: numberField,
      logDir: stringField,
      topics: structArray({
        name: stringField,
        partitions: structArray({ partitionIndex: numberField, partitionSize: numberField }),
      }),
    }),
  },
);

export async function readLogDirs(broker: BrokerClient): Promise<readonly LogDirectory[]> {
  // An empty topic list returns the directories without their partitions.
  const response = await broker.send(describeLogDirs, { topics: [] });
  throwOnErrorCode(broker, 'Could not describe the log directories', response);
  return response.results.map(({ logDir, errorCode }) => ({ path: logDir, error: errorCode === 0 ? null : protocolErrorName(errorCode) }));
}

/** The size of this broker's replicas, by partition name. */
export async function readLogBytes(
  broker: BrokerClient,
  partitions: readonly PartitionId[],
): Promise<ReadonlyMap<string, ReadResult<number>>> {
  const topics = [...groupByTopic(partitions)].map(([topic, entries]) => ({
    topic,
    partitions: entries.map(({ partition }) => partition),
  }));
  const response = await broker.send(describeLogDirs, { topics });
  throwOnErrorCode(broker, 'Could not describe the log directories', response);
  return new Map(
    response.results
      .flatMap((dir) => dir.topics)
      .flatMap(({ name, partitions: sizes }) =>
        sizes.map(
          (one) => [partitionName({ topic: name, partition: one.partitionIndex }), { ok: true, value: one.partitionSize }] as const,
        ),
      ),
  );
}
