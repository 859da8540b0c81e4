import { escapeInvisibleChars, formatList } from '../../util/text.js';
import { partitionName, type PartitionId } from '../plan/replicas.js';
import type { OpenTransaction } from '../transactions.js';

export interface TransactionSummary extends Omit<OpenTransaction, 'startedAt'> {
  /** How long the transaction has been open; null if its start time is unknown. */
  readonly openMs: number | null;
}

export const summarizeTransaction = ({ startedAt, ...transaction }: OpenTransaction, now: number): TransactionSummary => ({
  ...transaction,
  openMs: startedAt === null ? null : Math.max(0, now - startedAt),
});

/** Kafka's default transaction.timeout.ms. */
export const DEFAULT_OPEN_SECONDS = 60;

/** A transaction without a known start, such as a hanging one, is overdue at any age. */
export const isOverdue = ({ openMs }: TransactionSummary, limitSeconds: number): boolean => openMs === null || openMs > limitSeconds * 1000;

export const transactionName = ({ transactionalId, producerId }: TransactionSummary): string =>
  transactionalId === null ? `transaction of producer ${producerId}` : `transaction ${escapeInvisibleChars(transactionalId)}`;

/** The target of a finding. A hanging transaction is aborted, and therefore reported, in each partition separately. */
export const transactionTarget = (transaction: TransactionSummary, partition: PartitionId): string =>
  transaction.state === 'hanging' ? partitionName(partition) : transactionName(transaction);

export const formatSecondsOrMinutes = (ms: number): string =>
  ms < 120_000 ? `${Math.floor(ms / 1000)} s` : `${Math.floor(ms / 60_000)} min`;

/** `has been open for 12 s and blocks read_committed consumers at orders/0 offset 17` */
export function describeBlockingTransaction({ state, openMs, partitions }: TransactionSummary): string {
  const age = state === 'hanging' ? 'is hanging' : openMs === null ? 'is open' : `has been open for ${formatSecondsOrMinutes(openMs)}`;
  const offsets = partitions.map((start) => `${partitionName(start)} offset ${start.offset}`);
  return `${age} and blocks read_committed consumers at ${formatList(offsets, 3)}`;
}

const MAX_LISTED_TRANSACTIONS = 3;

/** Lines for the output of `topics` and `groups`, oldest transaction first. */
export function formatOpenTransactions(transactions: readonly TransactionSummary[]): readonly string[] {
  if (transactions.length === 0) return [];
  const ageOf = ({ openMs }: TransactionSummary): number => openMs ?? Number.MAX_SAFE_INTEGER;
  const oldest = transactions.toSorted((a, b) => ageOf(b) - ageOf(a)).slice(0, MAX_LISTED_TRANSACTIONS);
  return [
    ...oldest.map((transaction) => `The ${transactionName(transaction)} ${describeBlockingTransaction(transaction)}.`),
    ...(transactions.length > oldest.length ? [`${transactions.length} transactions are open in total.`] : []),
    'If a transaction stays open, "fams-ops verify --only kafka.transactions" prints the command that aborts it.',
  ];
}
