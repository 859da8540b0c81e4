// Transactions as they affect consumers, for any Kafka release: open transactions, the last stable offset, trailing markers.
import { summarizeTransaction, type TransactionSummary } from '../../model/queries/transactions.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { ClusterMetadata, GroupPartitionOffsets, TopicPartitionOffset, ReadResult } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import type { EvidenceReadContext } from '../../model/check.js';
import type { OpenTransactions, TransactionAdmin } from '../../model/transactions.js';
import { readClusterTime } from '../../model/checks/cluster-clock.js';

export interface OpenTransactionsReport extends Pick<OpenTransactions, 'unread'> {
  readonly open: readonly TransactionSummary[];
}

/** Covers internal topics too: a hanging transaction in `__consumer_offsets` keeps groups from fetching their offsets. */
export async function readOpenTransactionsReport(
  admin: KafkaAdmin,
  { topics }: ClusterMetadata,
  context: EvidenceReadContext,
): Promise<OpenTransactionsReport> {
  if (admin.transactions === null) return { open: [], unread: [] };
  const partitions = topics.flatMap(({ name, partitions: states }) => states.map(({ partition }) => ({ topic: name, partition })));
  const { open, unread } = await admin.transactions.open(partitions);
  const now = await readClusterTime(context);
  return { open: open.map((transaction) => summarizeTransaction(transaction, now)), unread };
}

/** The offsets up to which `KafkaAdmin.fetch` returns records, by partition name. */
export const readFetchableEndOffsets = (
  admin: KafkaAdmin,
  partitions: readonly PartitionId[],
): Promise<ReadonlyMap<string, ReadResult<number>>> =>
  admin.transactions?.stableOffsets(partitions) ?? admin.listOffsets(partitions, 'end');

type LogReader = Pick<KafkaAdmin, 'fetch'> & { readonly transactions: TransactionAdmin | null };

/** The first fetch can be small: a broker returns at least one batch, and that batch usually has a record. */
const FIRST_FETCH_BYTES = 4096;
const FETCH_BYTES = 1 << 20;
/** Maximum fetches to skip past aborted records. Any offsets left after that count as consumer lag. */
const MAX_FETCHES = 8;
const PARALLEL_PARTITIONS = 16;

/**
 * Finds the committed offsets that are followed only by transaction markers and aborted records. Many clients commit the offset after
 * their last record, so their lag never reaches 0 in a transactional topic. A partition that cannot be read counts as having records.
 * @returns by partition name, the lowest such offset
 */
export async function findOffsetsWithTxnMarkerLag(
  admin: LogReader,
  offsets: readonly GroupPartitionOffsets[],
): Promise<ReadonlyMap<string, number>> {
  const lowest = new Map<string, number>();
  const lagging = new Map<string, TopicPartitionOffset & { readonly positions: Set<number> }>();
  for (const { topic, partition, committed, earliest, latest } of offsets) {
    if (committed === null || earliest === null || latest === null || committed < earliest || committed >= latest) continue;
    const log = lagging.get(partitionName({ topic, partition })) ?? { topic, partition, offset: latest - 1, positions: new Set<number>() };
    log.positions.add(committed);
    lagging.set(partitionName(log), log);
  }
  if (admin.transactions === null || lagging.size === 0) return lowest;
  const markers = await admin.transactions.markersAt([...lagging.values()]);
  const queue = [...lagging.values()].filter((log) => {
    const marker = markers.get(partitionName(log));
    return marker?.ok === true && marker.value;
  });
  const work = async (): Promise<void> => {
    for (let log = queue.pop(); log !== undefined; log = queue.pop()) {
      let end = log.offset + 1;
      for (const position of [...log.positions].toSorted((a, b) => b - a)) {
        if ((await findNextRecord(admin, log, position, end)) !== null) break;
        lowest.set(partitionName(log), position);
        end = position;
      }
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_PARTITIONS }, work));
  return lowest;
}

export interface NextRecord {
  readonly offset: number;
  /** Null if the record has no timestamp or was not read. */
  readonly time: number | null;
  /** Whether the offset is at or beyond the last stable offset, where a read_committed consumer waits. */
  readonly isUnstable: boolean;
}

/** Skips transaction markers and aborted records; null if the range has nothing else. An unreadable offset counts as a record. */
export async function findNextRecord(admin: LogReader, partition: PartitionId, from: number, to: number): Promise<NextRecord | null> {
  let offset = from;
  for (let fetches = 0; offset < to && fetches < MAX_FETCHES; fetches += 1) {
    const fetched = await admin.fetch(partition, offset, fetches === 0 ? FIRST_FETCH_BYTES : FETCH_BYTES).catch(() => null);
    if (fetched === null || fetched.unreadable.length > 0) break;
    const [record] = fetched.records;
    if (record !== undefined) return record.offset < to ? { offset: record.offset, time: record.time, isUnstable: false } : null;
    if (fetched.next <= offset) return { offset, time: null, isUnstable: fetched.end <= offset };
    offset = fetched.next;
  }
  return offset < to ? { offset, time: null, isUnstable: false } : null;
}
