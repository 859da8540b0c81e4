// Open transactions. Partition leaders know which producers have one; the transaction coordinators know its id and start time.
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata, TopicPartitionOffset, ReadResult } from '../../../model/observed.js';
import { groupByTopic, partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import type { OpenTransaction, OpenTransactions } from '../../../model/transactions.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { throwOnErrorCode, leaderFailure } from './error-codes.js';
import { withBroker, type AdminContext } from './connections.js';
import { fetchRecords, findTransactionMarkers, readOffsets } from './records.js';
import { arrayField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

const TRANSACTIONS_TOPIC = '__transaction_state';

export const transactionAdmin = (leaders: LeaderRouter, context: AdminContext): KafkaAdmin['transactions'] => ({
  open: (partitions) => readOpenTransactions(leaders, context, partitions),
  stableOffsets: (partitions) => readOffsets(leaders, context, partitions, 'stable'),
  markersAt: (offsets) => findTransactionMarkers(leaders, context, offsets),
  fetchUncommitted: (partition, from, maxBytes) =>
    fetchRecords(leaders, context, partition, from, maxBytes, { isolation: 'read_uncommitted' }),
});

/** The first offset of a producer's open transaction in one partition. */
export interface OpenTransactionOffset extends TopicPartitionOffset {
  readonly producerId: number;
}

export interface TransactionDescription {
  readonly producerId: number;
  readonly transactionalId: string;
  readonly transactionState: string;
  readonly transactionStartTimeMs: number;
  readonly transactionTimeoutMs: number;
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

export interface CoordinatorTransactions {
  readonly transactions: readonly TransactionDescription[];
  /** False if a coordinator did not respond. */
  readonly complete: boolean;
}

async function readOpenTransactions(
  leaders: LeaderRouter,
  context: AdminContext,
  partitions: readonly PartitionId[],
): Promise<OpenTransactions> {
  const before = await readTransactionStarts(leaders, context, partitions);
  if (before.starts.length === 0) return { open: [], unread: before.unread };
  const producerIds = [...new Set(before.starts.map(({ producerId }) => producerId))];
  const first = mergeOpenTransactions(before.starts, await readCoordinators(await leaders.metadata(), context, producerIds));
  if (first.every(({ state }) => state === 'ongoing')) return { open: first, unread: before.unread };
  // With stale metadata, a transaction whose coordinator has moved looks like a hanging one.
  const coordinators = await readCoordinators(await leaders.refresh(), context, producerIds);
  // A transaction that ended after its partition was read also looks like a hanging one.
  const affected = new Map(before.starts.map(({ topic, partition }) => [partitionName({ topic, partition }), { topic, partition }]));
  const after = await readTransactionStarts(leaders, context, [...affected.values()]);
  const keyOf = (start: OpenTransactionOffset): string => `${partitionName(start)} ${start.producerId} ${start.offset}`;
  const stillOpen = new Set(after.starts.map(keyOf));
  const starts = before.starts.filter((start) => stillOpen.has(keyOf(start)));
  return { open: mergeOpenTransactions(starts, coordinators), unread: [...before.unread, ...after.unread] };
}

export function mergeOpenTransactions(starts: readonly OpenTransactionOffset[], view: CoordinatorTransactions): readonly OpenTransaction[] {
  const { transactions, complete } = view;
  const coordinated = new Map(
    transactions.flatMap((one) =>
      one.topics.flatMap(({ topic, partitions }) =>
        partitions.map((partition) => [`${partitionName({ topic, partition })} ${one.producerId}`, one]),
      ),
    ),
  );
  const open = new Map<string, OpenTransaction & { readonly partitions: TopicPartitionOffset[] }>();
  for (const { producerId, ...start } of starts) {
    const described = coordinated.get(`${partitionName(start)} ${producerId}`);
    const state =
      described === undefined ? (complete ? 'hanging' : 'unknown') : described.transactionState === 'Ongoing' ? 'ongoing' : 'completing';
    const key = `${producerId} ${state}`;
    const transaction = open.get(key) ?? {
      producerId,
      transactionalId: described?.transactionalId ?? null,
      state,
      startedAt: described === undefined || described.transactionStartTimeMs < 0 ? null : described.transactionStartTimeMs,
      timeoutMs: described?.transactionTimeoutMs ?? null,
      partitions: [],
    };
    transaction.partitions.push(start);
    open.set(key, transaction);
  }
  return [...open.values()];
}

const describeProducers = defineKafkaApiCall(
  'DescribeProducers',
  { topics: structArray({ name: stringField, partitionIndexes: arrayField(numberField) }) },
  {
    topics: structArray({
      name: stringField,
      partitions: structArray({
        partitionIndex: numberField,
        errorCode: numberField,
        activeProducers: structArray({ producerId: numberField, currentTxnStartOffset: numberField }),
      }),
    }),
  },
);

async function readTransactionStarts(
  leaders: LeaderRouter,
  context: AdminContext,
  partitions: readonly PartitionId[],
): Promise<{ readonly starts: readonly OpenTransactionOffset[]; readonly unread: OpenTransactions['unread'] }> {
  const responses = await leaders.request(partitions, (id, led) => withBroker(context, id, (broker) => startsAt(broker, led)));
  return {
    starts: [...responses.values()].flatMap((response) => (response.ok ? response.value : [])),
    unread: partitions.flatMap(({ topic, partition }) => {
      const response = responses.get(partitionName({ topic, partition }));
      return response?.ok === false ? [{ topic, partition, reason: response.reason }] : [];
    }),
  };
}

async function startsAt(
  broker: BrokerClient,
  led: readonly PartitionId[],
): Promise<ReadonlyMap<string, ReadResult<readonly OpenTransactionOffset[]>>> {
  const topics = [...groupByTopic(led)].map(([name, entries]) => ({ name, partitionIndexes: entries.map(({ partition }) => partition) }));
  const response = await broker.send(describeProducers, { topics });
  return new Map(
    response.topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(
        ({ partitionIndex: partition, errorCode, activeProducers }): [string, ReadResult<readonly OpenTransactionOffset[]>] => {
          const starts = activeProducers
            .filter(({ currentTxnStartOffset }) => currentTxnStartOffset >= 0)
            .map(({ producerId, currentTxnStartOffset: offset }) => ({ topic, partition, offset, producerId }));
          return [partitionName({ topic, partition }), errorCode === 0 ? { ok: true, value: starts } : leaderFailure(errorCode)];
        },
      ),
    ),
  );
}

const listTransactions = defineKafkaApiCall(
  'ListTransactions',
  { producerIdFilters: arrayField(numberField) },
  { errorCode: numberField, transactionStates: structArray({ transactionalId: stringField }) },
);

const describeTransactions = defineKafkaApiCall(
  'DescribeTransactions',
  { transactionalIds: arrayField(stringField) },
  {
    transactionStates: structArray({
      errorCode: numberField,
      transactionalId: stringField,
      transactionState: stringField,
      transactionTimeoutMs: numberField,
      transactionStartTimeMs: numberField,
      producerId: numberField,
      topics: structArray({ topic: stringField, partitions: arrayField(numberField) }),
    }),
  },
);

async function readCoordinators(
  { topics }: ClusterMetadata,
  context: AdminContext,
  producerIds: readonly number[],
): Promise<CoordinatorTransactions> {
  const partitions = topics.find(({ name }) => name === TRANSACTIONS_TOPIC)?.partitions ?? [];
  const responses = await Promise.all(
    [...new Set(partitions.map(({ leader }) => leader))].map(async (id) =>
      id < 0 ? null : withBroker(context, id, (broker) => transactionsAt(broker, producerIds)).catch(() => null),
    ),
  );
  return { transactions: responses.flatMap((response) => response ?? []), complete: !responses.includes(null) };
}

async function transactionsAt(broker: BrokerClient, producerIds: readonly number[]): Promise<readonly TransactionDescription[]> {
  const listed = await broker.send(listTransactions, { producerIdFilters: producerIds });
  throwOnErrorCode(broker, 'Could not list the transactions', listed);
  const transactionalIds = listed.transactionStates.map(({ transactionalId }) => transactionalId);
  if (transactionalIds.length === 0) return [];
  const { transactionStates } = await broker.send(describeTransactions, { transactionalIds });
  for (const state of transactionStates) throwOnErrorCode(broker, 'Could not describe a transaction', state);
  return transactionStates;
}
