// Reads and writes whole record batches, for backups and restores.
import type { PartitionId } from '../../../model/plan/replicas.js';
import { BatchRejectedError, type BatchRequest, type ClusterIds, type FetchedBatches, type RecordLog } from '../../../model/record-log.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { protocolErrorName } from '../../../wire/kafka-4/errors.js';
import { buildBatch } from '../../../wire/kafka-4/batch-builder.js';
import { batchHeaderOf, hasValidCrc, isFormatV2, rawRecordsOf, splitBatches } from '../../../wire/kafka-4/raw-batch.js';
import { abortedBatchFilter } from '../../../wire/kafka-4/record-batch.js';
import { arrayField, booleanField, nullableField, numberField, stringField, structField } from '../../../wire/kafka-4/shape.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { messageSetToBatches, requireReadable } from '../../live/message-batches.js';
import { withAnyBroker, withBroker, type AdminContext } from './connections.js';
import { retryWhileCoordinatorLoads } from './group-coordinator.js';
import { produceRecords } from './produce-latency.js';
import { fetchFrom, READ_COMMITTED, type PartitionFetchResult } from './records.js';
import { throwOnErrorCode } from './throw-on-error.js';

export function kraftRecordLog(leaders: LeaderRouter, context: AdminContext): RecordLog {
  const withLeader = async <T>(partition: PartitionId, talk: (broker: BrokerClient) => Promise<T>): Promise<T> =>
    withBroker(context, await leaders.leaderOf(partition), talk);
  return {
    ids: () => withAnyBroker(context, readClusterIds),
    leaderEpochs: () => Promise.resolve(new Map()),
    fetchBatches: (request) => withLeader(request, (broker) => fetchCommittedBatches(broker, request)),
    newProducerId: () => withAnyBroker(context, initProducerId),
    produceBatch: (partition, batch) => withLeader(partition, (broker) => produceBatch(broker, partition, batch)),
  };
}

const describeIds = defineKafkaApiCall(
  'Metadata',
  structField({ topics: nullableField(arrayField(structField({ name: stringField }))), allowAutoTopicCreation: booleanField }),
  structField({ clusterId: nullableField(stringField), topics: arrayField(structField({ name: stringField, topicId: stringField })) }),
);

/** Brokers before Kafka 2.8 have no topic ids, which reads as all zeros. */
export async function readClusterIds(broker: BrokerClient): Promise<ClusterIds> {
  const { clusterId, topics } = await broker.send(describeIds, { topics: null, allowAutoTopicCreation: false });
  return { cluster: clusterId, topics: new Map(topics.flatMap(({ name, topicId }) => (/^A*$/.test(topicId) ? [] : [[name, topicId]]))) };
}

export async function fetchCommittedBatches(broker: BrokerClient, request: BatchRequest): Promise<FetchedBatches> {
  const fetched = await fetchFrom(broker, request, request.from, request.maxBytes, READ_COMMITTED);
  if (fetched.errorCode !== 0) throw new Error(`its leader returned ${protocolErrorName(fetched.errorCode)}`);
  return committedBatchesOf(fetched, request);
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
    if (!isVisible(batch.subarray(12), lastOffset) || isControl || count === 0) return [];
    if (baseOffset >= from) return [batch];
    const wanted = rawRecordsOf(batch).filter(({ offset }) => offset >= from);
    return wanted.length === 0 ? [] : [buildBatch(wanted, isCompressed)];
  });
  return { batches, next, end: lastStableOffset };
}

const initProducerIdCall = defineKafkaApiCall(
  'InitProducerId',
  structField({ transactionalId: nullableField(stringField) }),
  structField({ errorCode: numberField, producerId: numberField }),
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

const PERMANENT_ERRORS: readonly string[] = [
  'MESSAGE_TOO_LARGE',
  'RECORD_LIST_TOO_LARGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
  'CORRUPT_MESSAGE',
];

async function produceBatch(broker: BrokerClient, { topic, partition }: PartitionId, batch: Buffer): Promise<number> {
  const written = await produceRecords(broker, topic, partition, batch);
  if (written.ok) return written.value;
  const isPermanent = PERMANENT_ERRORS.some((name) => written.reason.includes(name));
  throw new (isPermanent ? BatchRejectedError : Error)(`its leader returned ${written.reason}`);
}
