import { AppError, errorReasonOf } from '../../../errors/app-error.js';
import type { FetchedRecords, OffsetBounds } from '../../../model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { MalformedDataError } from '../../../wire/bytes.js';
import { KAFKA_ERROR, kafkaErrorName } from '../../../wire/kafka-0.8/error-names.js';
import { sendRequest } from '../../../wire/kafka-0.8/exchange.js';
import { fetchRequest, type FetchedPartition } from '../../../wire/kafka-0.8/messages/fetch.js';
import { listOffsetsRequest, segmentOffsetsRequest, type OffsetSpec } from '../../../wire/kafka-0.8/messages/list-offsets.js';
import { readMessageSet, toMessage, type MessageSetSummary } from '../../../wire/kafka-0.8/messages/message-set.js';
import { brokerConnectionFor, type BrokerRequestContext } from '../../live/broker-connection.js';
import type { LeaderRouter, PartitionLeaderRequest } from '../../live/leader-router.js';
import type { ReadResult } from '../../../model/observed.js';

/** Larger records are skipped, because each record must fit in memory. */
const MAX_RECORD_BYTES = 64 << 20;

/** Timeout for refetching an oversized record over a slow link. */
const LARGE_FETCH_TIMEOUT_MS = 60_000;

const ENDS: Readonly<Record<'first' | 'end', OffsetSpec>> = { first: 'earliest', end: 'latest' };

/** Maximum number of segment offsets to request per partition. */
const MAX_SEGMENTS = 100_000;

type RequestContext = Omit<BrokerRequestContext, 'metadata'>;

/** Keyed by partition name. @throws AppError if the metadata cannot be read */
export const readStartOrEndOffsets = (
  leaders: LeaderRouter,
  context: RequestContext,
  partitions: readonly PartitionId[],
  at: 'first' | 'end',
): Promise<ReadonlyMap<string, ReadResult<number>>> =>
  leaders.request(partitions, async (broker, led, metadata) => {
    const { dial, options } = brokerConnectionFor(broker, { ...context, metadata });
    const offsets = await sendRequest(dial, listOffsetsRequest(byTopic(led), ENDS[at]), options);
    return new Map(offsets.map((result) => [partitionName(result), toReadResult(result.error, result.offset)]));
  });

/** Returns bounds, because Kafka 0.8 stores only each segment's modification time. @throws AppError if the metadata cannot be read */
export const readOffsetBoundsAtTime = (
  leaders: LeaderRouter,
  context: RequestContext,
  partitions: readonly PartitionId[],
  time: number,
): Promise<ReadonlyMap<string, ReadResult<OffsetBounds>>> =>
  leaders.request(partitions, async (broker, led, metadata) => {
    const { dial, options } = brokerConnectionFor(broker, { ...context, metadata });
    const topics = byTopic(led);
    const older = await sendRequest(dial, segmentOffsetsRequest(topics, time, 1), options);
    const all = await sendRequest(dial, segmentOffsetsRequest(topics, null, MAX_SEGMENTS), options);
    const before = new Map(older.map((result) => [partitionName(result), result.offsets[0] ?? -1]));
    return new Map(
      all.map((result) => [
        partitionName(result),
        toReadResult(result.error, segmentBounds(result.offsets, before.get(partitionName(result)) ?? -1)),
      ]),
    );
  });

/** @param before base offset of the newest segment that was last modified before the requested time, or -1 if there is none */
function segmentBounds(offsets: readonly number[], before: number): OffsetBounds | null {
  const later = offsets.filter((offset) => offset > before).toSorted((a, b) => a - b);
  const end = offsets[0];
  return end === undefined ? null : { earliest: later[0] ?? end, latest: later[1] ?? end };
}

function byTopic(partitions: readonly PartitionId[]): ReadonlyMap<string, readonly number[]> {
  const topics = new Map<string, number[]>(partitions.map(({ topic }) => [topic, []]));
  for (const { topic, partition } of partitions) topics.get(topic)?.push(partition);
  return topics;
}

const toReadResult = <T>(error: number, value: T | null): ReadResult<T> =>
  value === null || error !== 0 ? { ok: false, reason: `its leader returned ${kafkaErrorName(error)}` } : { ok: true, value };

/** @throws AppError WIRE_FAILED */
export async function fetchRecords(
  leaders: LeaderRouter,
  context: RequestContext,
  partition: PartitionId,
  from: number,
  maxBytes: number,
  containing?: Buffer,
): Promise<FetchedRecords> {
  const { messages, unreadable, next, end } = await fetchMessageSet(leaders, context, { ...partition, from, maxBytes }, (set) =>
    readMessageSet(set, { containing }),
  ).catch((error: unknown) => {
    throw error instanceof MalformedDataError ? readError(partitionName(partition), error.message, 'Check "fams-ops logs kafka".') : error;
  });
  // A compressed message set can include records before the requested offset.
  const records = messages.filter(({ offset }) => offset >= from).map((message) => ({ ...toMessage(message), time: null }));
  return { unreadable, next, end, records };
}

type FetchRange = PartitionId & { readonly from: number; readonly maxBytes: number };
type FetchSummary = Omit<FetchedRecords, 'records'>;

/** @throws AppError WIRE_FAILED, or MalformedDataError if `readSet` does */
export async function fetchMessageSet<T extends MessageSetSummary>(
  leaders: LeaderRouter,
  context: RequestContext,
  { from, maxBytes, ...partition }: FetchRange,
  readSet: (set: Buffer) => T | Promise<T>,
): Promise<T & FetchSummary> {
  const name = partitionName(partition);
  const fetchFromLeader: PartitionLeaderRequest<FetchedPartition & T> = async (broker, _led, metadata) => {
    const { dial, options } = brokerConnectionFor(broker, { ...context, metadata });
    const fetch = async (bytes: number, deadlineMs: number): Promise<FetchedPartition & T> => {
      const request = fetchRequest(partition.topic, partition.partition, from, bytes, (set) => ({ set }));
      const { set, ...header } = await sendRequest(dial, request, { ...options, deadlineMs });
      return { ...header, ...(await readSet(set)) };
    };
    const answer = await fetch(maxBytes, options.deadlineMs);
    const needed = answer.next === null ? (answer.truncated?.bytes ?? 0) : 0;
    const complete = needed === 0 || needed > MAX_RECORD_BYTES ? answer : await fetch(needed, LARGE_FETCH_TIMEOUT_MS);
    const { error } = complete;
    // These two errors can mean that leadership has moved, so they allow a retry. Any other error is final.
    const leaderMoved = error === KAFKA_ERROR.notLeaderForPartition || error === KAFKA_ERROR.unknownTopicOrPartition;
    const reason = `its leader returned ${kafkaErrorName(error)}`;
    return new Map([[name, leaderMoved ? { ok: false, reason } : { ok: true, value: complete }]]);
  };
  const answers = await leaders.request([partition], (...request) =>
    fetchFromLeader(...request).catch((cause: unknown) => new Map([[name, { ok: false, reason: errorReasonOf(cause), cause } as const]])),
  );
  const answer = answers.get(name);
  if (answer?.ok === false && answer.cause instanceof MalformedDataError) throw answer.cause;
  if (answer?.ok !== true) throw readError(name, answer?.reason ?? 'its leader returned no result', 'Run "fams-ops verify" for details.');
  const { error } = answer.value;
  if (error === KAFKA_ERROR.offsetOutOfRange) {
    const todo = 'Choose an offset between the start and end offsets that "fams-ops topics show" lists.';
    throw readError(name, `offset ${from} is out of range`, todo);
  }
  if (error !== 0) throw readError(name, `its leader returned ${kafkaErrorName(error)}`, 'Check "fams-ops logs kafka".');
  return { ...answer.value, ...summarizeFetch(answer.value, from) };
}

const readError = (name: string, reason: string, todo: string): AppError =>
  new AppError('WIRE_FAILED', `${name} could not be read: ${reason}`, { todo: [todo] });

const formatMb = (bytes: number): string => `${Math.ceil(bytes / 1e6)} MB`;
const tooLarge = (bytes: number): string =>
  `the record is ${formatMb(bytes)}, which exceeds the read limit of ${formatMb(MAX_RECORD_BYTES)}`;

/** Reports an oversized record as unreadable, and skips it. */
function summarizeFetch({ next, unreadable, truncated, end }: FetchedPartition & MessageSetSummary, from: number): FetchSummary {
  if (next !== null || truncated === null) return { unreadable, next: Math.max(from, next ?? 0), end };
  return { unreadable: [{ offset: truncated.offset, reason: tooLarge(truncated.bytes) }], next: Math.max(from, truncated.offset + 1), end };
}
