// groups show: offsets, lag and assigned consumer for each partition of a group. Read-only.
import { lagOf } from '../../model/queries/consumer-lag.js';
import type { TransactionSummary } from '../../model/queries/transactions.js';
import { summarizeStalls } from '../../model/queries/stalls.js';
import type { PartitionStall } from '../../model/stalls.js';
import type { FetchedRecord } from '../../model/kafka-admin.js';
import type { CommittedPartitionOffset, GroupMember, GroupPartitionOffsets } from '../../model/observed.js';
import { withProgressMessage } from '../../run/phase.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { withKafkaAdmin, type KafkaAdminContext } from '../../run/kafka-context.js';
import { listOpenTransactions } from '../topics/transactions.js';
import { findEarlierLagSnapshot, readLagSnapshots } from './lag-snapshots.js';
import { requireGroup } from './lookup.js';
import { partitionOwnerLookup } from '../../model/queries/partition-owners.js';
import { summarizeGroup, type GroupSummary, type ObservedGroup } from './summary.js';
import { readGroupsWithTiming } from './read.js';

export interface GroupPartitionDetails extends Omit<CommittedPartitionOffset, 'committedAt' | 'lag' | 'metadata'> {
  readonly committedAt: string | null;
  /** Log start and end offsets; null if the leader did not report them. */
  readonly first: number | null;
  readonly end: number | null;
  readonly lag: number | null;
  /** Host of the assigned consumer. */
  readonly host: string | null;
}

export interface GroupDetails extends GroupSummary {
  readonly consumers: readonly GroupMember[];
  /** Sorted by topic and partition. */
  readonly places: readonly GroupPartitionDetails[];
  /** The record that a stalled group is stuck on; null if the group is not stalled. */
  readonly standsAt: { readonly topic: string; readonly partition: number; readonly record: string } | null;
  readonly transactions: readonly TransactionSummary[];
}

export interface GroupShowOptions extends FlowOptions {
  readonly group: string;
  readonly lineOf: (partition: number, record: FetchedRecord) => string;
}

/** Exits with 3 if a partition could not be read. @throws AppError USAGE for an unknown group */
export const showGroup = (options: GroupShowOptions): Promise<Outcome<GroupDetails>> =>
  withKafkaAdmin(options, async (kafka) => {
    const read = await withProgressMessage(options.sink, 'Querying brokers', () => readGroupsWithTiming(kafka, options.env));
    const group = requireGroup(options.group, read);
    const context = read.timing;
    const earlier = findEarlierLagSnapshot(readLagSnapshots(kafka.cluster.name, options.env), group.name, context.now);
    const summary = summarizeGroup(group, { ...context, earlier });
    const stall = summarizeStalls(group.stalls ?? [], context.now)?.partitions[0];
    const standsAt = summary.state === 'stalled' && stall !== undefined ? await stalledRecord(kafka, stall, options) : null;
    const isComplete = summary.partitionsUnread === 0;
    const transactions = await listOpenTransactions(kafka, group.partitions, options.sink);
    const result = { ...summary, ...describeGroup(group), standsAt, transactions };
    return { cluster: kafka.cluster.name, ok: isComplete, exitCode: isComplete ? 0 : 3, result };
  });

export type GroupDescription = Pick<GroupDetails, 'consumers' | 'places'>;

export function describeGroup({ members, partitions, left }: ObservedGroup): GroupDescription {
  const consumers = members ?? [];
  const ownersOf = partitionOwnerLookup(consumers);
  const places = [...partitions, ...left.map((entry) => ({ ...entry, earliest: null, latest: null }))]
    .map((entry) => partitionDetails(entry, ownersOf(entry)))
    .toSorted((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
  return { consumers, places };
}

function partitionDetails(entry: GroupPartitionOffsets, [member]: readonly GroupMember[]): GroupPartitionDetails {
  const { topic, partition, owner, owners, committed, committedAt, storage, reason, earliest, latest } = entry;
  return {
    topic,
    partition,
    owner,
    host: member?.host ?? null,
    committed,
    first: earliest,
    end: latest,
    lag: lagOf(entry),
    storage,
    committedAt: committedAt === null ? null : new Date(committedAt).toISOString(),
    reason,
    ...(owners !== undefined && { owners }),
  };
}

const FETCH_BYTES = 1 << 16;

async function stalledRecord(
  { admin }: KafkaAdminContext,
  { topic, partition, offset }: PartitionStall,
  { lineOf }: GroupShowOptions,
): Promise<GroupDetails['standsAt']> {
  const record = await admin.fetch({ topic, partition }, offset, FETCH_BYTES).then(
    ({ records: [first] }) => first,
    () => undefined,
  );
  return record === undefined ? null : { topic, partition, record: lineOf(partition, record) };
}
