// Runs a preferred leader election. A partition whose preferred replica is out of sync or incomplete keeps its current leader.
import { activePartitions, partitionsNotLedByPreferred } from '../../model/queries/topics.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { GatePollResult } from '../../model/live.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { waitUntil, pendingOnError } from '../wait.js';
import {
  catchAsFailedResult,
  type ClusterActionContext,
  type ExecutorResult,
  type ActionExecutor,
  type ClusterExecutorContext,
} from './executor.js';
import { AppError } from '../../errors/app-error.js';
import { describeIncomplete, type IncompleteReplica } from '../../model/incomplete-replicas.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { formatList } from '../../util/text.js';

const ELECT_MS = 60_000;
/** The next batch is sent after this long even if the previous one is not complete, because a controller failover can drop a request. */
const BATCH_MS = 3000;

export const preferredElectionExecutor: ActionExecutor<'elect', ClusterExecutorContext> = {
  run: (actions, { cluster }) => Promise.all(actions.map(() => catchAsFailedResult(() => elect(cluster)))),
};

/**
 * Elects in batches that double in size. The old leaders resign at once, but the new leader takes over a batch one partition after
 * another, slowly at first if its JVM has just started. Clients of the whole batch wait until it has finished.
 */
async function elect({ admin, ...context }: ClusterActionContext): Promise<ExecutorResult> {
  const { clock, allow } = context;
  const compared: { incomplete: readonly IncompleteReplica[] | null } = { incomplete: allow?.has('data-loss') === true ? [] : null };
  const batches: { sent: number; last: readonly PartitionId[]; lastSentAt: number } = { sent: 0, last: [], lastSentAt: -Infinity };
  const poll = async (): Promise<GatePollResult> => {
    const metadata = await admin.metadata();
    const candidates = partitionsNotLedByPreferred(metadata);
    if (candidates.length > 0) compared.incomplete ??= await incompletePreferredReplicas(candidates, metadata, admin);
    const withheld = new Set(compared.incomplete?.map(partitionName));
    const misplaced = candidates.filter((partition) => !withheld.has(partitionName(partition)));
    const left = misplaced.length;
    const detail = left === 0 ? 'the new leaders do not accept requests yet' : `${left} partitions are not on their preferred leader`;
    const pending = { done: false, left, detail, giveUp: left > 0 && metadata.reassigning.length > 0 };
    if (clock.now() - batches.lastSentAt < BATCH_MS && !(await isServedByNewLeaders(batches.last, misplaced, admin))) return pending;
    if (left === 0) return { done: true, detail: 'leaders are balanced' };
    // An election requested during a reassignment would wait for that to finish.
    if (metadata.electing.length > 0 || metadata.reassigning.length > 0) return pending;
    const batch = misplaced.slice(0, 2 ** batches.sent);
    if (await admin.electPreferred(batch)) Object.assign(batches, { sent: batches.sent + 1, last: batch, lastSentAt: clock.now() });
    return pending;
  };
  await waitUntil({
    ...context,
    waitsFor: 'the preferred leader election to finish',
    deadlineMs: ELECT_MS,
    todo: ['Check "fams-ops verify --only kafka.preferred". Kafka also rebalances leaders automatically every 300 s.'],
    poll: pendingOnError(poll),
  });
  if (compared.incomplete !== null && compared.incomplete.length > 0) throw withheldElectionError(compared.incomplete);
  return { result: batches.sent > 0 ? 'changed' : 'ok' };
}

/** Throws if the replicas cannot be compared, so that nothing is elected unseen. */
async function incompletePreferredReplicas(
  candidates: readonly PartitionId[],
  metadata: ClusterMetadata,
  { compareReplicas }: KafkaAdmin,
): Promise<readonly IncompleteReplica[]> {
  const { incomplete = [], unread = [] } = (await compareReplicas?.(metadata)) ?? {};
  for (const [host, reason] of unread) throw new Error(`could not compare the replicas on ${host}: ${reason}`);
  const names = new Set(candidates.map(partitionName));
  const preferred = new Map(activePartitions(metadata).map((state) => [partitionName(state), state.replicas[0]]));
  return incomplete.filter((replica) => names.has(partitionName(replica)) && preferred.get(partitionName(replica)) === replica.broker);
}

function withheldElectionError(incomplete: readonly IncompleteReplica[]): AppError {
  const hosts = [...new Set(incomplete.map(({ host }) => host))];
  return new AppError('DATA_REFUSED', `Did not elect a replica that lacks records: ${formatList(incomplete.map(describeIncomplete), 3)}.`, {
    todo: [
      `Kafka elects it by itself within 300 s, so run "fams-ops stop kafka --limit ${hosts.join()}" now.`,
      'Then run "fams-ops verify", which says how to copy the replica again.',
    ],
  });
}

/** The metadata names a new leader before that broker accepts requests for the partition. */
async function isServedByNewLeaders(batch: readonly PartitionId[], misplaced: readonly PartitionId[], admin: KafkaAdmin): Promise<boolean> {
  const names = new Set(batch.map(partitionName));
  if (misplaced.some((partition) => names.has(partitionName(partition)))) return false;
  return [...(await admin.listOffsets(batch, 'end')).values()].every(({ ok }) => ok);
}
