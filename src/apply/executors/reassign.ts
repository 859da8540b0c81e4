// Submits a batch of partition reassignments and waits. If killed, the controller continues and the next run replans from the result.
import { registeredBrokerIds, partitionStatesOf } from '../../model/queries/topics.js';
import { formatList } from '../../util/text.js';
import { AppError, toAppError } from '../../errors/app-error.js';
import type { ActionKind, ActionOfKind } from '../../model/plan/action.js';
import type { PartitionState, ClusterMetadata } from '../../model/observed.js';
import { partitionName, type PartitionId, type Reassignment } from '../../model/plan/replicas.js';
import type { GatePollResult } from '../../model/live.js';
import { waitUntil } from '../wait.js';
import {
  sequentialExecutor,
  type ClusterActionContext,
  type ExecutorResult,
  type ActionExecutor,
  type ClusterExecutorContext,
} from './executor.js';

/** Timeout for one reassignment batch. Generous, because a single partition can be far larger than --batch. */
const BATCH_MS = 6 * 3_600_000;
/** How long to wait for produce latency to drop below --pause-above. */
const BACKPRESSURE_MS = 1_800_000;
/** How long to wait for reassignments started by another tool or by an interrupted run. */
const OTHER_REASSIGNMENTS_MS = 3_600_000;
/** A broker that is offline for longer than this is assumed not to come back by itself. */
const MAX_OFFLINE_MS = 60_000;
/** Maximum submissions of one reassignment: a controller failover while a broker is offline drops the request. */
const MAX_REQUESTS = 4;

/** An executor whose actions succeed or fail together. */
export const batchExecutor = <K extends ActionKind>(
  runBatch: (actions: readonly ActionOfKind<K>[], context: ClusterActionContext) => Promise<void>,
): ActionExecutor<K, ClusterExecutorContext> => ({
  run: async (actions, { cluster }) => {
    const result = await runBatch(actions, cluster).then(
      (): ExecutorResult => ({ result: 'changed' }),
      (error: unknown): ExecutorResult => ({ result: 'failed', error: toAppError(error) }),
    );
    return actions.map((_, i) => (i === 0 || result.result === 'changed' ? result : { result: 'not-run' }));
  },
});

export const reassignExecutor = batchExecutor<'reassign'>(reassignBatch);

/** @throws AppError INTERRUPTED if another run has requested a stop */
export async function waitBeforeBatch(pauseAboveMs: number | null, context: ClusterActionContext): Promise<void> {
  if (pauseAboveMs === null) return;
  if (await context.admin.consumeStopRequest()) throw stopRequestedError();
  await waitForLowLatency(pauseAboveMs, context);
}

async function reassignBatch(actions: readonly ActionOfKind<'reassign'>[], context: ClusterActionContext): Promise<void> {
  const moves = actions.map(({ move }) => move);
  const [pauseAboveMs = null] = actions.map((action) => action.pauseAboveMs);
  await waitBeforeBatch(pauseAboveMs, context);
  const [rate = null] = actions.map((action) => action.throttle);
  await adjustThrottle(rate, context);
  for (let requests = 0; ; requests++) {
    const metadata = await waitForOtherReassignments(context);
    // After an error or a signal the reassignment keeps running, so the throttle is removed only here.
    if (metadata.throttle !== undefined) await context.admin.throttle?.remove();
    const now = statesOf(metadata);
    const left = moves.filter((move) => now.get(partitionName(move))?.replicas.join() !== move.to.join());
    if (left.length === 0) return;
    validateTargets(left, metadata);
    if (requests === MAX_REQUESTS) throw reassignmentError(left, 'the controller dropped the request several times', CHECK_FLAPPING);
    if (rate !== null) await context.admin.throttle?.set(left, rate);
    if (await context.admin.reassignPartitions(left)) await waitForCompletion(left, context);
  }
}

/** Applies this run's throttle rate to a reassignment throttled by an interrupted run. */
async function adjustThrottle(rate: number | null, { admin }: ClusterActionContext): Promise<void> {
  if (admin.throttle === null) return;
  const metadata = await admin.metadata();
  if (metadata.throttle === undefined || metadata.throttle === rate) return;
  await (rate === null ? admin.throttle.remove() : admin.throttle.set(targetsOf(metadata), rate));
}

/** The controller validates almost nothing: it would accept an empty replica list and delete every replica. */
function validateTargets(moves: readonly Reassignment[], metadata: ClusterMetadata): void {
  const registered = registeredBrokerIds(metadata);
  const states = statesOf(metadata);
  for (const move of moves) {
    const now = states.get(partitionName(move));
    const absent = move.to.find((id) => !registered.has(id) && now?.replicas.includes(id) !== true);
    if (now === undefined) throw reassignmentError([move], 'the partition no longer exists', RERUN);
    if (move.to.length === 0 || new Set(move.to).size !== move.to.length)
      throw new Error(`invalid replica list for ${partitionName(move)}: [${move.to.join()}]`);
    if (absent !== undefined)
      throw reassignmentError([move], `broker ${absent} is not registered`, `Start it with "fams-ops start kafka". ${RERUN}`);
  }
}

const RERUN = 'Run the same command again to plan from the current replica assignment.';
const CHECK_FLAPPING = 'Run "fams-ops verify" to check for flapping brokers.';

async function waitForLowLatency(pauseAboveMs: number, { admin, ...context }: ClusterActionContext): Promise<void> {
  await waitUntil({
    ...context,
    waitsFor: `produce latency to drop to ${pauseAboveMs} ms before the next batch`,
    deadlineMs: BACKPRESSURE_MS,
    todo: ['The brokers are under heavy client load. Retry at a quieter time, or raise --pause-above.'],
    poll: async () => {
      const ms = await admin.produceLatencyMs();
      return { done: ms !== null && ms <= pauseAboveMs, detail: ms === null ? 'no acknowledgement' : `${Math.round(ms)} ms` };
    },
  });
}

/** @returns the metadata once no reassignment is in progress */
async function waitForOtherReassignments({ admin, ...context }: ClusterActionContext): Promise<ClusterMetadata> {
  const snapshots: ClusterMetadata[] = [];
  const checkOffline = offlineWatchdog(context.clock);
  await waitUntil({
    ...context,
    waitsFor: 'running reassignments to finish',
    deadlineMs: OTHER_REASSIGNMENTS_MS,
    todo: ['Run "fams-ops verify --only kafka.pending" to see what is blocking them.'],
    poll: async (): Promise<GatePollResult> => {
      const metadata = await admin.metadata();
      const { reassigning } = metadata;
      snapshots.push(metadata);
      checkOffline(targetsOf(metadata), metadata);
      const left = reassigning.length;
      return { done: left === 0, left, detail: left === 0 ? 'none' : formatList(reassigning, 3) };
    },
  });
  const last = snapshots.at(-1);
  if (last === undefined) throw new Error('the wait ended without a poll');
  return last;
}

/** Waits until the metadata no longer lists the reassignments. If a target broker dies, they stay listed indefinitely. */
async function waitForCompletion(moves: readonly Reassignment[], { admin, ...context }: ClusterActionContext): Promise<void> {
  const checkOffline = offlineWatchdog(context.clock);
  const wait = waitUntil({
    ...context,
    waitsFor: `the reassignment of ${moves.length} partitions to finish`,
    deadlineMs: BATCH_MS,
    todo: [RERUN],
    poll: async (): Promise<GatePollResult> => {
      const metadata = await admin.metadata().catch((error: unknown) => toAppError(error));
      if (metadata instanceof AppError) return { done: false, detail: metadata.message };
      const moving = new Set(metadata.reassigning);
      const left = moves.filter((move) => moving.has(partitionName(move)));
      const offline = checkOffline(left, metadata);
      const progress = `${moves.length - left.length} of ${moves.length} done`;
      const detail = offline.length === 0 ? progress : `${progress}; broker ${offline.join(', ')} is offline`;
      return { done: left.length === 0, left: left.length, detail };
    },
  });
  await wait.catch((error: unknown) => {
    throw context.signal.aborted ? interruptedError(moves) : error;
  });
}

type PartitionTarget = PartitionId & Pick<Reassignment, 'to'>;

/** Target replicas of every reassignment in progress, whoever started it. */
const targetsOf = (metadata: ClusterMetadata): readonly PartitionTarget[] =>
  partitionStatesOf(metadata.topics).flatMap(({ topic, partition, target }) =>
    target === undefined ? [] : [{ topic, partition, to: target }],
  );

/** Returns a function that lists offline target brokers and throws if they stay offline: the reassignment would never complete. */
function offlineWatchdog(
  clock: ClusterActionContext['clock'],
): (moves: readonly PartitionTarget[], metadata: ClusterMetadata) => readonly number[] {
  let since: number | null = null;
  return (moves, metadata) => {
    const registered = registeredBrokerIds(metadata);
    const isOffline = (id: number): boolean => !registered.has(id);
    const offline = [...new Set(moves.flatMap(({ to }) => to.filter(isOffline)))];
    since = offline.length === 0 ? null : (since ?? clock.now());
    const blocked = moves.filter(({ to }) => to.some(isOffline));
    if (since !== null && clock.now() - since > MAX_OFFLINE_MS) throw offlineTargetError(offline, blocked);
    return offline;
  };
}

const interruptedError = (moves: readonly Reassignment[]): AppError =>
  new AppError(
    'INTERRUPTED',
    `Interrupted. The reassignment of ${formatList(moves.map(partitionName), 3)} continues in the background; no further batch was started.`,
    { todo: ['Run the same command again to wait for it and resume.'] },
  );

const offlineTargetError = (offline: readonly number[], moves: readonly PartitionId[]): AppError =>
  reassignmentError(
    moves,
    `target broker ${offline.join(', ')} is offline`,
    `Start the broker or replace its host ("fams-ops replace HOST"); the reassignment then resumes automatically. ${RERUN}`,
  );

/** Keyed by `topic/partition`. */
const statesOf = ({ topics }: ClusterMetadata): ReadonlyMap<string, PartitionState> =>
  new Map(partitionStatesOf(topics).map((state) => [partitionName(state), state]));

const reassignmentError = (moves: readonly PartitionId[], why: string, todo: string): AppError =>
  new AppError('TOPIC_FAILED', `Could not reassign ${formatList(moves.map(partitionName), 3)}: ${why}.`, { todo: [todo] });

const stopRequestedError = (): AppError =>
  new AppError('INTERRUPTED', 'Reassignment stopped on request; no further batch was started.', { todo: [RERUN] });

/** Removes the replication throttle left by an interrupted run. */
export const unthrottleExecutor = sequentialExecutor<'unthrottle'>(async (_action, { cluster: { admin } }) => {
  await admin.throttle?.remove();
  return { result: 'changed' };
});
