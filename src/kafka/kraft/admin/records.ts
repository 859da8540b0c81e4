import { setTimeout as sleep } from 'node:timers/promises';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import type { FetchedRecords, OffsetBounds } from '../../../model/kafka-admin.js';
import type { TopicPartitionOffset, ReadResult } from '../../../model/observed.js';
import { groupByTopic, partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { protocolErrorName, brokerErrorOf } from '../../../wire/kafka-4/errors.js';
import {
  decodeRecordBatches,
  startsWithTransactionMarker,
  type AbortedTransaction,
  type DecodedRecordBatches,
} from '../../../wire/kafka-4/record-batch.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { withBroker, type AdminContext } from './connections.js';
import { isRetriableLeaderError, leaderFailure } from './error-codes.js';
import { bytesField, numberField, nullableField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

/** Special ListOffsets timestamps for the earliest and latest offsets. */
export const SPECIAL_TIMESTAMPS = { first: -2, end: -1, stable: -1 } as const;
const CONSUMER_REPLICA_ID = -1;
/** With this replica id, a broker reports on its own replica even if it is not the leader. */
export const DEBUGGING_REPLICA_ID = -2;

/** Isolation levels. Reads end at the high watermark (uncommitted) or at the last stable offset (committed). */
export const READ_UNCOMMITTED = 0;
export const READ_COMMITTED = 1;

const listOffsets = defineKafkaApiCall(
  'ListOffsets',
  {
    replicaId: numberField,
    isolationLevel: numberField,
    topics: structArray({ name: stringField, partitions: structArray({ partitionIndex: numberField, timestamp: numberField }) }),
  },
  {
    topics: structArray({
      name: stringField,
      partitions: structArray({ partitionIndex: numberField, errorCode: numberField, offset: numberField }),
    }),
  },
);

/** Offsets by partition name. @throws AppError if the metadata cannot be read */
export const readOffsets = (
  leaders: LeaderRouter,
  context: AdminContext,
  partitions: readonly PartitionId[],
  at: keyof typeof SPECIAL_TIMESTAMPS,
): Promise<ReadonlyMap<string, ReadResult<number>>> =>
  leaders.request(partitions, (id, led) =>
    withBroker(context, id, (broker) =>
      listOffsetsAt(broker, led, SPECIAL_TIMESTAMPS[at], CONSUMER_REPLICA_ID, at === 'stable' ? READ_COMMITTED : READ_UNCOMMITTED),
    ),
  );

/** The offset of the first record at or after `time`, or the end offset if there is none. Throws if the metadata cannot be read. */
export const readOffsetsAtTimestamp = (
  leaders: LeaderRouter,
  context: AdminContext,
  partitions: readonly PartitionId[],
  time: number,
): Promise<ReadonlyMap<string, ReadResult<OffsetBounds>>> =>
  leaders.request(partitions, (id, led) =>
    withBroker(context, id, async (broker) => {
      const [since, ends] = await Promise.all([listOffsetsAt(broker, led, time), listOffsetsAt(broker, led, SPECIAL_TIMESTAMPS.end)]);
      return new Map(
        [...since].map(([name, found]): [string, ReadResult<OffsetBounds>] => {
          const read = found.ok && found.value < 0 ? (ends.get(name) ?? found) : found;
          return [name, read.ok ? { ok: true, value: { earliest: read.value, latest: read.value } } : read];
        }),
      );
    }),
  );

export async function listOffsetsAt(
  broker: BrokerClient,
  partitions: readonly PartitionId[],
  timestamp: number,
  replicaId = CONSUMER_REPLICA_ID,
  isolationLevel = READ_UNCOMMITTED,
): Promise<ReadonlyMap<string, ReadResult<number>>> {
  const topics = [...groupByTopic(partitions)].map(([name, entries]) => ({
    name,
    partitions: entries.map(({ partition }) => ({ partitionIndex: partition, timestamp })),
  }));
  const response = await broker.send(listOffsets, { replicaId, isolationLevel, topics });
  return new Map(
    response.topics.flatMap(({ name, partitions: entries }) =>
      entries.map((one): [string, ReadResult<number>] => {
        const error = brokerErrorOf(one);
        const partition = partitionName({ topic: name, partition: one.partitionIndex });
        if (error === null) return [partition, { ok: true, value: one.offset }];
        const responder = replicaId === CONSUMER_REPLICA_ID ? 'its leader' : 'the broker';
        return [partition, leaderFailure(one.errorCode, `${responder} returned ${error.message}`)];
      }),
    ),
  );
}

/** The log end offsets of this broker's replicas, by partition name. */
export const readLogEndOffsets = (
  broker: BrokerClient,
  partitions: readonly PartitionId[],
): Promise<ReadonlyMap<string, ReadResult<number>>> => listOffsetsAt(broker, partitions, SPECIAL_TIMESTAMPS.end, DEBUGGING_REPLICA_ID);

/** Fetch v13+ requires topic ids. */
const LAST_VERSION_WITH_NAMES = 12;

const fetch = defineKafkaApiCall(
  'Fetch',
  {
    maxWaitMs: numberField,
    minBytes: numberField,
    maxBytes: numberField,
    isolationLevel: numberField,
    topics: structArray({
      topic: stringField,
      partitions: structArray({ partition: numberField, fetchOffset: numberField, partitionMaxBytes: numberField }),
    }),
  },
  {
    errorCode: numberField,
    throttleTimeMs: numberField,
    responses: structArray({
      topic: stringField,
      partitions: structArray({
        partitionIndex: numberField,
        errorCode: numberField,
        highWatermark: numberField,
        lastStableOffset: numberField,
        records: nullableField(bytesField),
        abortedTransactions: nullableField(structArray({ producerId: numberField, firstOffset: numberField })),
      }),
    }),
  },
  LAST_VERSION_WITH_NAMES,
);

export interface PartitionFetchResult {
  readonly errorCode: number;
  /** Absent if the whole request has failed. */
  readonly highWatermark?: number;
  /** The first offset of the oldest open transaction, or the end offset if none is open. */
  readonly lastStableOffset: number;
  readonly records: Buffer | null;
  readonly abortedTransactions: readonly AbortedTransaction[] | null;
}

/** The limit for reading a tiered record on Kafka 3.6 and 3.7. With `minBytes: 0`, a local read still returns at once. */
const REMOTE_READ_MS = 30_000;

/** A broker always returns the first batch in full, even if it exceeds `maxBytes`. Waits while a quota throttles the fetch. */
export async function fetchFrom(
  broker: BrokerClient,
  { topic, partition }: PartitionId,
  from: number,
  maxBytes: number,
  isolationLevel: number,
): Promise<PartitionFetchResult> {
  const topics = [{ topic, partitions: [{ partition, fetchOffset: from, partitionMaxBytes: maxBytes }] }];
  for (;;) {
    const maxWaitMs = Math.min(REMOTE_READ_MS, Math.ceil(broker.remainingMs() / 2));
    const { errorCode, throttleTimeMs, responses } = await broker.send(fetch, { maxWaitMs, minBytes: 0, maxBytes, isolationLevel, topics });
    const result = responses[0]?.partitions[0];
    if (result !== undefined) return result;
    if (errorCode !== 0 || throttleTimeMs <= 0)
      return { errorCode: errorCode || -1, lastStableOffset: -1, records: null, abortedTransactions: null };
    // A client above its quota gets a response without partitions. The loop ends at the deadline, when `send` throws.
    await sleep(throttleTimeMs, undefined, { ref: false });
  }
}

const SINGLE_RECORD_FETCH_BYTES = 65_536;
const MAX_INT32 = 2 ** 31 - 1;

/** The value of one record as text; null if the leader has none at that offset. */
export async function readRecord(broker: BrokerClient, partition: PartitionId, offset: number): Promise<ReadResult<string | null>> {
  const fetched = await fetchFrom(broker, partition, offset, SINGLE_RECORD_FETCH_BYTES, READ_UNCOMMITTED);
  if (fetched.errorCode !== 0) return { ok: false, reason: `its leader returned ${protocolErrorName(fetched.errorCode)}` };
  const { records, unreadable } = decodeRecordBatches(fetched.records ?? Buffer.alloc(0));
  const found = records.find((record) => record.offset === offset);
  const [damaged] = unreadable;
  if (found === undefined && damaged !== undefined) return { ok: false, reason: damaged.reason };
  return { ok: true, value: found?.value?.toString() ?? null };
}

/** Fetch size that fits a transaction marker (78 bytes). The broker omits or truncates larger batches, except a response's first. */
const MARKER_BYTES = 128;

/** Whether there is a transaction marker at the offset, by partition name. */
export function findTransactionMarkers(
  leaders: LeaderRouter,
  context: AdminContext,
  offsets: readonly TopicPartitionOffset[],
): Promise<ReadonlyMap<string, ReadResult<boolean>>> {
  const offsetOf = new Map(offsets.map((one) => [partitionName(one), one.offset]));
  return leaders.request(offsets, async (id, led) => {
    const topics = [...groupByTopic(led)].map(([topic, entries]) => ({
      topic,
      partitions: entries.map((one) => ({
        partition: one.partition,
        fetchOffset: offsetOf.get(partitionName(one)) ?? 0,
        partitionMaxBytes: MARKER_BYTES,
      })),
    }));
    const request = { maxWaitMs: 0, minBytes: 0, maxBytes: MAX_INT32, isolationLevel: READ_UNCOMMITTED, topics };
    const { responses } = await withBroker(context, id, (broker) => broker.send(fetch, request));
    return new Map(
      responses.flatMap(({ topic, partitions }) =>
        partitions.map(({ partitionIndex, errorCode, records }): [string, ReadResult<boolean>] => [
          partitionName({ topic, partition: partitionIndex }),
          errorCode === 0 ? { ok: true, value: records !== null && startsWithTransactionMarker(records) } : leaderFailure(errorCode),
        ]),
      ),
    );
  });
}

interface FetchOptions {
  readonly isolation?: 'read_committed' | 'read_uncommitted';
  readonly containing?: Buffer | undefined;
}

/** @throws AppError WIRE_FAILED */
export async function fetchRecords(
  leaders: LeaderRouter,
  context: AdminContext,
  partition: PartitionId,
  from: number,
  maxBytes: number,
  { isolation = 'read_committed', containing }: FetchOptions = {},
): Promise<FetchedRecords> {
  const name = partitionName(partition);
  const responses = await leaders.request([partition], async (id) => {
    const fetched = await withBroker(context, id, (broker) =>
      fetchFrom(broker, partition, from, maxBytes, isolation === 'read_committed' ? READ_COMMITTED : READ_UNCOMMITTED),
    );
    return new Map([[name, isRetriableLeaderError(fetched.errorCode) ? leaderFailure(fetched.errorCode) : { ok: true, value: fetched }]]);
  });
  const response = responses.get(name);
  if (response?.ok !== true)
    throw fetchError(name, response?.reason ?? 'its leader returned no result', 'Run "fams-ops verify" for details.');
  const { errorCode, lastStableOffset } = response.value;
  if (protocolErrorName(errorCode) === 'OFFSET_OUT_OF_RANGE')
    throw fetchError(name, `offset ${from} is out of range`, 'Choose an offset in the range that "fams-ops topics show" prints.');
  if (errorCode !== 0) throw fetchError(name, `its leader returned ${protocolErrorName(errorCode)}`, 'See "fams-ops logs kafka".');
  const { next, ...read } = batchesOf(name, response.value, containing);
  // The first batch can contain records before the requested offset.
  const records = read.records.filter(({ offset }) => offset >= from);
  return { ...read, records, next: Math.max(from, next ?? from), end: lastStableOffset };
}

function batchesOf(name: string, { records, abortedTransactions }: PartitionFetchResult, containing?: Buffer): DecodedRecordBatches {
  try {
    return decodeRecordBatches(records ?? Buffer.alloc(0), abortedTransactions ?? [], containing);
  } catch (error) {
    throw fetchError(name, `its log is corrupt: ${errorMessageOf(error)}`, 'See "fams-ops logs kafka".');
  }
}

const fetchError = (name: string, reason: string, todo: string): AppError =>
  new AppError('WIRE_FAILED', `${name} could not be read: ${reason}`, { todo: [todo] });
