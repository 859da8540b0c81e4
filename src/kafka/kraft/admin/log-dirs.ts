// The log directories of a broker. After an I/O error Kafka takes one offline until the broker is restarted.
import type { LogDirectory, ReadResult } from '../../../model/observed.js';
import type { LogDirContents } from '../../../model/log-dirs.js';
import { groupByTopic, partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { protocolErrorName } from '../../../wire/kafka-4/errors.js';
import { throwOnErrorCode } from './error-codes.js';
import { arrayField, booleanField, nullableField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

const describeLogDirs = defineKafkaApiCall(
  'DescribeLogDirs',
  { topics: nullableField(structArray({ topic: stringField, partitions: arrayField(numberField) })) },
  {
    errorCode: numberField,
    results: structArray({
      errorCode: numberField,
      logDir: stringField,
      isCordoned: booleanField,
      topics: structArray({
        name: stringField,
        partitions: structArray({ partitionIndex: numberField, partitionSize: numberField, isFutureKey: booleanField }),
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

export async function readLogDirContents(broker: BrokerClient): Promise<readonly LogDirContents[]> {
  const response = await broker.send(describeLogDirs, { topics: null });
  throwOnErrorCode(broker, 'Could not describe the log directories', response);
  return response.results.map(({ logDir, errorCode, isCordoned, topics }) => ({
    path: logDir,
    isOnline: errorCode === 0,
    isCordoned,
    replicas: topics.flatMap(({ name, partitions }) =>
      partitions.map((one) => ({ topic: name, partition: one.partitionIndex, bytes: one.partitionSize, isFuture: one.isFutureKey })),
    ),
  }));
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
        sizes
          .filter(({ isFutureKey }) => !isFutureKey)
          .map((one) => [partitionName({ topic: name, partition: one.partitionIndex }), { ok: true, value: one.partitionSize }] as const),
      ),
  );
}
