// Reads and writes whole record batches, for backups and restores.
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import {
  BatchNotWrittenError,
  BatchRejectedError,
  BatchTooLargeError,
  DuplicateBatchError,
  ProducerStateError,
  type BatchRequest,
  type ClusterIds,
  type FetchedBatches,
  type RecordLog,
} from '../../../model/record-log.js';
import { MalformedDataError } from '../../../wire/bytes.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { brokerErrorOf, missingPermission, protocolErrorName, type KafkaErrorName } from '../../../wire/kafka-4/errors.js';
import { buildBatch } from '../../../wire/kafka-4/batch-builder.js';
import { produceRecords, type ProduceResult } from '../../../wire/kafka-4/produce.js';
import { AT, batchHeaderOf, hasValidCrc, isFormatV2, rawRecordsOf, splitBatches } from '../../../wire/kafka-4/raw-batch.js';
import { abortedBatchFilter } from '../../../wire/kafka-4/record-batch.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { messageSetToBatches, requireReadable } from '../../live/message-batches.js';
import { withAnyBroker, withBroker, type AdminContext } from './connections.js';
import { retryWhileCoordinatorLoads } from './group-coordinator.js';
import { fetchFrom, READ_COMMITTED, type PartitionFetchResult } from './records.js';
import { throwOnErrorCode } from './error-codes.js';
import { nullableField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';
import { METADATA_REQUEST } from './metadata.js';

/** Runs a callback on a connection, which turns whatever the callback throws into a retriable WIRE_FAILED. */
export type WithConnection = <T>(talk: (broker: BrokerClient) => Promise<T>) => Promise<T>;

export function kraftRecordLog(leaders: LeaderRouter, context: AdminContext): RecordLog {
  const withLeader = async <T>(partition: PartitionId, talk: (broker: BrokerClient) => Promise<T>): Promise<T> =>
    withBroker(context, await leaders.leaderOf(partition), talk);
  return {
    ids: () => withAnyBroker(context, readClusterIds),
    leaderEpochs: () => withAnyBroker(context, readCurrentLeaderEpochs),
    fetchBatches: (request) => fetchCommittedBatches((talk) => withLeader(request, talk), request),
    newProducerId: () => withAnyBroker(context, initProducerId),
    produceBatch: (partition, batch) => produceBatch((talk) => withLeader(partition, talk), partition, batch),
  };
}

const describeIds = defineKafkaApiCall('Metadata', METADATA_REQUEST, {
  clusterId: nullableField(stringField),
  topics: structArray({ name: stringField, topicId: stringField }),
});

/** Brokers before Kafka 2.8 have no topic ids, which reads as all zeros. */
export async function readClusterIds(broker: BrokerClient): Promise<ClusterIds> {
  const { clusterId, topics } = await broker.send(describeIds, { topics: null, allowAutoTopicCreation: false });
  return { cluster: clusterId, topics: new Map(topics.flatMap(({ name, topicId }) => (/^A*$/.test(topicId) ? [] : [[name, topicId]]))) };
}

const describeLeaderEpochs = defineKafkaApiCall('Metadata', METADATA_REQUEST, {
  topics: structArray({ name: stringField, partitions: structArray({ partitionIndex: numberField, leaderEpoch: numberField }) }),
});

export async function readCurrentLeaderEpochs(broker: BrokerClient): Promise<ReadonlyMap<string, number>> {
  const { topics } = await broker.send(describeLeaderEpochs, { topics: null, allowAutoTopicCreation: false });
  return new Map(
    topics.flatMap(({ name: topic, partitions }) =>
      partitions
        .filter(({ leaderEpoch }) => leaderEpoch >= 0)
        .map(({ partitionIndex: partition, leaderEpoch }) => [partitionName({ topic, partition }), leaderEpoch]),
    ),
  );
}

/** The response is interpreted outside the callback, so that permanent errors keep their class. */
export async function fetchCommittedBatches(withLeader: WithConnection, request: BatchRequest): Promise<FetchedBatches> {
  const fetched = await withLeader((broker) => fetchFrom(broker, request, request.from, request.maxBytes, READ_COMMITTED));
  const error = protocolErrorName(fetched.errorCode);
  if (error === 'TOPIC_AUTHORIZATION_FAILED')
    throw new AppError('TOPIC_FAILED', missingPermission('Read', `topic ${request.topic}`), {
      todo: ['Grant the permission, then run the same command again.'],
    });
  if (error !== 'NONE') throw new (error === 'CORRUPT_MESSAGE' ? MalformedDataError : Error)(`its leader returned ${error}`);
  try {
    return committedBatchesOf(fetched, request);
  } catch (cause) {
    // The decompressors throw errors of their own.
    throw cause instanceof MalformedDataError ? cause : new MalformedDataError(errorMessageOf(cause), { cause });
  }
}

/** Drops transaction markers, aborted records, and records before the requested offset. @throws MalformedDataError */
export function committedBatchesOf(
  { records, abortedTransactions, lastStableOffset }: PartitionFetchResult,
  request: BatchRequest,
): FetchedBatches {
  const { from } = request;
  const entries = splitBatches(records ?? Buffer.alloc(0));
  const [first] = entries;
  if (first === undefined) return { batches: [], next: from, end: lastStableOffset };
  // A log can change its format; the next fetch then starts with the other one.
  const change = entries.findIndex((entry) => isFormatV2(entry) !== isFormatV2(first));
  const sameFormat = change < 0 ? entries : entries.slice(0, change);
  if (!isFormatV2(first)) {
    const { batches, unreadable, next } = messageSetToBatches(Buffer.concat(sameFormat), request);
    requireReadable(unreadable);
    return { batches, next: Math.max(from, next ?? 0), end: lastStableOffset };
  }
  const isVisible = abortedBatchFilter(abortedTransactions ?? []);
  let next = from;
  const batches = sameFormat.flatMap((batch) => {
    const { baseOffset, lastOffset, count, isControl, isCompressed } = batchHeaderOf(batch);
    if (!hasValidCrc(batch)) requireReadable([{ offset: baseOffset, reason: 'CRC mismatch' }]);
    next = Math.max(next, lastOffset + 1);
    if (!isVisible(batch, lastOffset) || isControl || count === 0) return [];
    if (baseOffset >= from) return [batch];
    const wanted = rawRecordsOf(batch).filter(({ offset }) => offset >= from);
    return wanted.length === 0 ? [] : [buildBatch(wanted, isCompressed)];
  });
  return { batches, next, end: lastStableOffset, ...epochsOf(first, sameFormat.at(-1) ?? first) };
}

function epochsOf(firstBatch: Buffer, lastBatch: Buffer): Pick<FetchedBatches, 'epochs'> {
  const [first, last] = [firstBatch.readInt32BE(AT.epoch), lastBatch.readInt32BE(AT.epoch)];
  return first < 0 || last < 0 ? {} : { epochs: { first, last } };
}

const initProducerIdCall = defineKafkaApiCall(
  'InitProducerId',
  { transactionalId: nullableField(stringField) },
  { errorCode: numberField, producerId: numberField },
  5,
);

async function initProducerId(broker: BrokerClient): Promise<number> {
  const response = await retryWhileCoordinatorLoads(
    () => broker.send(initProducerIdCall, { transactionalId: null }),
    ({ errorCode }) => [errorCode],
  );
  throwOnErrorCode(broker, 'Could not get a producer id', response);
  return response.producerId;
}

const SIZE_ERRORS: readonly string[] = ['MESSAGE_TOO_LARGE', 'RECORD_LIST_TOO_LARGE'] satisfies KafkaErrorName[];
const PERMANENT_ERRORS: readonly string[] = [
  'CORRUPT_MESSAGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'INVALID_REQUEST',
  'INVALID_REQUIRED_ACKS',
  'INVALID_TOPIC_EXCEPTION',
  'POLICY_VIOLATION',
  'CLUSTER_AUTHORIZATION_FAILED',
  'TOPIC_AUTHORIZATION_FAILED',
  'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  'UNSUPPORTED_COMPRESSION_TYPE',
  'UNSUPPORTED_FOR_MESSAGE_FORMAT',
  'UNSUPPORTED_VERSION',
] satisfies KafkaErrorName[];
const PRODUCER_STATE_ERRORS: readonly string[] = ['OUT_OF_ORDER_SEQUENCE_NUMBER', 'UNKNOWN_PRODUCER_ID'] satisfies KafkaErrorName[];
/** A leader that resigns while it waits for the replicas also returns one of these, but with the offset of the appended batch. */
const BEFORE_APPEND_ERRORS: readonly string[] = [
  'NOT_LEADER_OR_FOLLOWER',
  'LEADER_NOT_AVAILABLE',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'NOT_ENOUGH_REPLICAS',
] satisfies KafkaErrorName[];

/** The response is interpreted outside the callback, so that permanent errors keep their class. */
async function produceBatch(withLeader: WithConnection, { topic, partition }: PartitionId, batch: Buffer): Promise<number> {
  let isSent = false;
  const send = (broker: BrokerClient): Promise<ProduceResult> => {
    isSent = true;
    return produceRecords(broker, topic, partition, batch);
  };
  const result = await withLeader(send).catch((cause: unknown) => {
    throw isSent ? cause : new BatchNotWrittenError(errorMessageOf(cause), { cause });
  });
  if (result.errorCode !== 0) throw produceErrorOf(result);
  return result.baseOffset;
}

function produceErrorOf(result: ProduceResult): Error {
  const name = protocolErrorName(result.errorCode);
  const reason = brokerErrorOf(result, [], name === 'TOPIC_AUTHORIZATION_FAILED' ? 'Write' : undefined)?.message ?? name;
  const message = reason === name ? `its leader returned ${name}` : `its leader rejected the batch: ${reason}`;
  if (SIZE_ERRORS.includes(name)) return new BatchTooLargeError(message);
  if (PERMANENT_ERRORS.includes(name)) return new BatchRejectedError(message);
  if (PRODUCER_STATE_ERRORS.includes(name)) return new ProducerStateError(message);
  if (name === 'DUPLICATE_SEQUENCE_NUMBER') return new DuplicateBatchError(message);
  return BEFORE_APPEND_ERRORS.includes(name) && result.baseOffset < 0 ? new BatchNotWrittenError(message) : new Error(message);
}
