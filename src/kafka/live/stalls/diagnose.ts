// Finds the record that a lagging group has to read next, how long it has waited, and what holds the group up.
import type { Cluster } from '../../../model/cluster.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';
import type { OffsetSamples } from '../../../model/offset-samples.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { judgeRebalancing, judgeStandstill, type StallLimits } from '../../../model/queries/stalls.js';
import {
  DEFAULT_OPEN_SECONDS,
  isOverdue,
  summarizeTransaction,
  transactionName,
  transactionTarget,
} from '../../../model/queries/transactions.js';
import { isQuixChangelog } from '../../../model/queries/quix-streams.js';
import type { PartitionStall } from '../../../model/stalls.js';
import { mapInParallel } from '../../../util/collections.js';
import { findNextRecord, type NextRecord } from '../transactions.js';
import type { LaggingPartition } from './progress.js';

export interface DiagnosisContext extends StallLimits {
  readonly admin: Pick<KafkaAdmin, 'fetch' | 'offsetsForTime' | 'transactions'>;
  readonly thresholds: Cluster['thresholds'];
  /** Runs a script on each broker host at the first call. */
  readonly samples: () => Promise<OffsetSamples>;
}

const PARALLEL_PARTITIONS = 8;
/** Each partition costs a fetch, and this many are enough to report a group. */
const MAX_PARTITIONS = 64;
/** A sample has the end offset of the broker's last checkpoint, which is written every 5 s. */
const SAMPLE_DELAY_MS = 10_000;

/** @param lagging the partitions of one group */
export async function diagnoseGroup(lagging: readonly LaggingPartition[], context: DiagnosisContext): Promise<readonly PartitionStall[]> {
  const early = { ...context, stalledMs: context.suspectMs };
  const standing = lagging
    // Quix Streams assigns itself its changelogs, and reads them only to recover.
    .filter(({ topic }) => !isQuixChangelog(topic))
    .filter(({ progress }) => (judgeRebalancing(progress, 0, early) ?? judgeStandstill(progress, 0, early)) !== null);
  if (standing.length === 0) return [];
  const busyAt = await findBusyConsumers(lagging, context);
  const quietMs = ({ owner }: LaggingPartition): number => context.now - (busyAt.get(owner) ?? 0);
  const backlogOf = ({ committed, latest }: LaggingPartition): number => (committed === null ? 0 : (latest ?? 0) - committed);
  const examined = standing
    .filter((entry) => quietMs(entry) >= context.suspectMs)
    .toSorted((a, b) => backlogOf(b) - backlogOf(a))
    .slice(0, MAX_PARTITIONS);
  const stalls = await mapInParallel(examined, PARALLEL_PARTITIONS, async (entry) => {
    const stall = await diagnosePartition(entry, context);
    return stall?.cause.kind === 'consumer' && quietMs(entry) < context.stalledMs ? null : stall;
  });
  return stalls.flatMap((stall) => stall ?? []);
}

/**
 * A slow consumer works through a whole fetch of one partition, which can take minutes, while its other partitions stand still.
 * @returns by consumer, when it last advanced through old records
 */
async function findBusyConsumers(
  lagging: readonly LaggingPartition[],
  context: DiagnosisContext,
): Promise<ReadonlyMap<string | null, number>> {
  const { now, stalledMs } = context;
  const advancing = lagging.filter(
    ({ owner, progress }) => (owner !== null || progress.standaloneCommitAt !== null) && now - progress.unchangedSince < stalledMs,
  );
  if (advancing.length === 0) return new Map();
  const samples = await context.samples();
  const hasBacklog = (entry: LaggingPartition): boolean =>
    samples.since === null || now - writeTimeOf(entry, { offset: entry.committed ?? 0, time: null }, samples) >= stalledMs / 2;
  const busy = advancing.filter(hasBacklog).toSorted((a, b) => a.progress.unchangedSince - b.progress.unchangedSince);
  return new Map(busy.map(({ owner, progress }) => [owner, progress.unchangedSince]));
}

async function diagnosePartition(entry: LaggingPartition, context: DiagnosisContext): Promise<PartitionStall | null> {
  const { topic, partition, committed, progress, observation } = entry;
  const isLooping = judgeRebalancing(progress, 0, context) !== null;
  const position = committed ?? (isLooping ? 0 : await firstOffsetSinceJoin(entry, context));
  const next = await findNextRecord(context.admin, entry, Math.max(position, entry.earliest ?? 0), entry.latest ?? 0);
  if (next === null) return null;
  if (next.isUnstable) {
    const blocked = await blockingTransaction(entry, next.offset, context);
    // A group that has committed beyond the start of the transaction is not read_committed.
    if (blocked === null || blocked.offset >= (committed ?? 0)) return blocked;
  }
  const writtenAt = Math.min(writeTimeOf(entry, next, await context.samples()), committed === null ? Infinity : observation.seenAt);
  const readableSince = Math.max(writtenAt, observation.blockedAt);
  const judged =
    judgeRebalancing(progress, readableSince, context) ??
    (committed === null && isLooping ? null : judgeStandstill(progress, readableSince, context));
  return judged === null ? null : { topic, partition, offset: next.offset, ...judged };
}

/** With auto.offset.reset=latest, a consumer without a committed offset rightly ignores the records from before it joined. */
async function firstOffsetSinceJoin(entry: LaggingPartition, { admin, samples, now }: DiagnosisContext): Promise<number> {
  const joinedAt = entry.progress.ownerSince ?? now;
  const bounds = (await admin.offsetsForTime([entry], Math.round(joinedAt))).get(partitionName(entry));
  if (bounds?.ok !== true) throw new Error(`${partitionName(entry)} could not be read: ${bounds?.reason ?? 'no result'}`);
  const { earliest, latest } = bounds.value;
  if (earliest === latest) return latest;
  return Math.min(latest, (await samples()).series(entry, joinedAt + SAMPLE_DELAY_MS, now)[0]?.end ?? Infinity);
}

/** Producers choose timestamps, and a replayed record has an old one. So a timestamp counts only if no sample contradicts it. */
function writeTimeOf(partition: PartitionId, { offset, time }: Pick<NextRecord, 'offset' | 'time'>, samples: OffsetSamples): number {
  const written = samples.writtenAt(partition, offset);
  const sampled = written?.before ?? samples.series(partition, 0, Infinity).find(({ end }) => end > offset)?.at ?? Infinity;
  return time !== null && time >= (written?.after ?? 0) - SAMPLE_DELAY_MS ? Math.min(time, sampled) : sampled;
}

/** The oldest open transaction of the partition; null if the one that held back `position` has just ended. */
async function blockingTransaction(entry: LaggingPartition, position: number, context: DiagnosisContext): Promise<PartitionStall | null> {
  const { admin, now, thresholds } = context;
  const { open = [], unread = [] } = (await admin.transactions?.open([entry])) ?? {};
  if (unread[0] !== undefined) throw new Error(`${partitionName(entry)} could not be read: ${unread[0].reason}`);
  const [oldest] = open
    .flatMap((transaction) => transaction.partitions.map((start) => ({ start, transaction })))
    .toSorted((a, b) => a.start.offset - b.start.offset);
  if (oldest === undefined || oldest.start.offset > position) return null;
  const summary = summarizeTransaction(oldest.transaction, now);
  const name = `${summary.state === 'hanging' ? 'hanging' : 'open'} ${transactionName(summary)}`;
  const limit = thresholds['kafka.transactions']?.['warnSeconds'] ?? DEFAULT_OPEN_SECONDS;
  const since = Math.max(entry.progress.unchangedSince, oldest.transaction.startedAt ?? entry.observation.seenAt);
  const reportedAs = isOverdue(summary, limit) ? transactionTarget(summary, entry) : null;
  return { ...oldest.start, since, cause: { kind: 'transaction', name, reportedAs } };
}
