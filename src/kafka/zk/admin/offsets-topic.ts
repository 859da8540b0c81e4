// Finds the groups that exist only in __consumer_offsets by reading that topic, because Kafka 0.8.2.1 has no API to list groups.
import { formatList } from '../../../util/text.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import type { ReadResult } from '../../../model/observed.js';
import { kafkaErrorName } from '../../../wire/kafka-0.8/error-names.js';
import { sendRequests } from '../../../wire/kafka-0.8/exchange.js';
import { fetchRequest } from '../../../wire/kafka-0.8/messages/fetch.js';
import { readMessageSet, toMessage } from '../../../wire/kafka-0.8/messages/message-set.js';
import { readOffsetCommitRecord, type OffsetCommitRecord } from '../../../wire/kafka-0.8/offset-record.js';
import { OFFSETS_TOPIC } from '../../../model/queries/internal-topics.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { readStartOrEndOffsets } from './records.js';
import { brokerConnectionFor, type BrokerRequestContext } from '../../live/broker-connection.js';

/** Only this many of the newest records are read, across all partitions: about 40 MB, or a second or two. */
const MAX_RECORDS = 300_000;
/** Fetch size per broker, divided among its partitions. */
const FETCH_BYTES_PER_BROKER = 8 << 20;
const MIN_FETCH_BYTES = 64 << 10;

export interface ConsumerOffsetsTopic {
  /** The latest committed offset of each partition, keyed by group. */
  readonly commits: ReadonlyMap<string, readonly OffsetCommit[]>;
  /** Sentences that explain why the list of groups may be incomplete. */
  readonly missing: readonly string[];
}

export interface OffsetCommit extends PartitionId {
  readonly offset: number;
  /** Commit timestamp in epoch ms. */
  readonly at: number;
}

/**
 * Sends no request if the topic does not exist. A broker that does not respond is reported in `missing`.
 * @param needsAll whether records that are too old to be read are reported there too
 */
export async function readConsumerOffsetsTopic(
  leaders: LeaderRouter,
  context: BrokerRequestContext,
  needsAll: boolean,
): Promise<ConsumerOffsetsTopic> {
  const { partitions = [] } = context.metadata.topics.find(({ name }) => name === OFFSETS_TOPIC) ?? {};
  if (partitions.length === 0) return { commits: new Map(), missing: [] };
  const partitionIds = partitions.map(({ partition }) => ({ topic: OFFSETS_TOPIC, partition }));
  const [starts, ends] = await Promise.all([
    readStartOrEndOffsets(leaders, context, partitionIds, 'first'),
    readStartOrEndOffsets(leaders, context, partitionIds, 'end'),
  ]);
  const maxPerPartition = Math.floor(MAX_RECORDS / partitions.length);
  const ranges = new Map(
    partitionIds.flatMap((id) => {
      const [first, end] = [starts, ends].map((read) => read.get(partitionName(id)));
      if (first?.ok !== true || end?.ok !== true) return [];
      const from = Math.max(first.value, end.value - maxPerPartition);
      return [[partitionName(id), { from, end: end.value, cut: from > first.value }] as const];
    }),
  );
  const last = new Map<string, OffsetCommitRecord>();
  const onRecord = (record: OffsetCommitRecord): void => void last.set(`${partitionName(record)} ${record.group}`, record);
  const read = await leaders.request(
    partitionIds.filter((id) => ranges.has(partitionName(id))),
    (broker, led) => scanPartitions(broker, led, { context, ranges, onRecord }),
  );
  const anyCut = [...ranges.values()].some(({ cut }) => cut);
  return { commits: commitsOf(last.values()), missing: incompleteReasons(partitionIds, [starts, ends, read], needsAll && anyCut) };
}

interface OffsetRange {
  readonly from: number;
  readonly end: number;
}

interface ScanContext {
  readonly context: BrokerRequestContext;
  /** Keyed by partition name. */
  readonly ranges: ReadonlyMap<string, OffsetRange>;
  readonly onRecord: (record: OffsetCommitRecord) => void;
}

/** Fetches all partitions that one broker leads, in rounds, up to the end offsets that were read at the start. */
async function scanPartitions(
  broker: number,
  partitions: readonly PartitionId[],
  { context, ranges, onRecord }: ScanContext,
): Promise<ReadonlyMap<string, ReadResult<true>>> {
  const { dial, options } = brokerConnectionFor(broker, context);
  const done = new Map<string, ReadResult<true>>();
  let pending = partitions.map((id) => ({ id, ...(ranges.get(partitionName(id)) ?? { from: 0, end: 0 }) }));
  for (;;) {
    for (const { id, from, end } of pending) if (from >= end) done.set(partitionName(id), { ok: true, value: true });
    pending = pending.filter(({ id }) => !done.has(partitionName(id)));
    if (pending.length === 0) return done;
    const bytes = Math.max(MIN_FETCH_BYTES, Math.floor(FETCH_BYTES_PER_BROKER / pending.length));
    const requests = pending.map(({ id, from }) => fetchRequest(id.topic, id.partition, from, bytes, readMessageSet));
    const responses = await sendRequests(dial, requests, options);
    pending = pending.map((span, i) => {
      const { error = 0, messages = [], unreadable = [] } = responses[i] ?? {};
      if (error !== 0) done.set(partitionName(span.id), { ok: false, reason: `its leader returned ${kafkaErrorName(error)}` });
      for (const { key, value } of messages.map(toMessage)) {
        const record = readOffsetCommitRecord(key, value);
        if (record !== null) onRecord(record);
      }
      // An empty response means that the remaining records were removed by compaction.
      const next = Math.max(...[messages.at(-1), unreadable.at(-1)].map((message) => (message?.offset ?? -1) + 1));
      return { ...span, from: next === 0 ? span.end : next };
    });
  }
}

function commitsOf(records: Iterable<OffsetCommitRecord>): ConsumerOffsetsTopic['commits'] {
  const commits = new Map<string, OffsetCommit[]>();
  for (const { group, topic, partition, committed } of records) {
    if (committed === null) continue;
    const groupCommits = commits.get(group);
    if (groupCommits === undefined) commits.set(group, [{ topic, partition, ...committed }]);
    else groupCommits.push({ topic, partition, ...committed });
  }
  return commits;
}

function incompleteReasons(
  partitionIds: readonly PartitionId[],
  reads: readonly ReadonlyMap<string, ReadResult<unknown>>[],
  cut: boolean,
): readonly string[] {
  const reasons = partitionIds.flatMap((id) => {
    const failed = reads.map((read) => read.get(partitionName(id))).find((read) => read?.ok === false);
    return failed?.ok === false ? [failed.reason] : [];
  });
  const head = 'Groups that store their offsets in Kafka may be missing';
  const unread = `${reasons.length} of ${partitionIds.length} partitions of ${OFFSETS_TOPIC} could not be read`;
  return [
    ...(reasons.length === 0 ? [] : [`${head}: ${unread} (${formatList([...new Set(reasons)], 2)}).`]),
    ...(cut ? [`${head}: only the newest ${MAX_RECORDS} records of ${OFFSETS_TOPIC} were read.`] : []),
  ];
}
