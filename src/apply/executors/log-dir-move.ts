// Starts a batch of moves between log directories and waits. If killed, the brokers complete them under the throttle.
import { AppError, toAppError } from '../../errors/app-error.js';
import type { GatePollResult } from '../../model/live.js';
import type { LogDirAdmin, LogDirMove, LogDirUsage } from '../../model/log-dirs.js';
import type { ActionOfKind } from '../../model/plan/action.js';
import { partitionName } from '../../model/plan/replicas.js';
import { hasRoomFor } from '../../model/queries/log-dirs.js';
import { groupBy, sumOf } from '../../util/collections.js';
import { formatList, pluralize } from '../../util/text.js';
import { formatDecimalBytes } from '../../util/units.js';
import { waitUntil } from '../wait.js';
import type { ClusterActionContext } from './executor.js';
import { batchExecutor, waitBeforeBatch } from './reassign.js';

/** Restarts whenever less is left to copy. Longer than a broker takes to restart, or to delete the replicas that it has moved. */
const STALLED_MS = 600_000;
/** Running moves are cancelled if other writes leave less of their target free. */
const CANCEL_BELOW_SHARE = 0.03;

export const logDirMoveExecutor = batchExecutor<'log-dir-move'>(moveBatch);

async function moveBatch(actions: readonly ActionOfKind<'log-dir-move'>[], context: ClusterActionContext): Promise<void> {
  const { logDirMoves: admin, throttle } = context.admin;
  const [first] = actions;
  if (admin === undefined || first === undefined) throw new Error('no log directory moves to run');
  await waitBeforeBatch(first.pauseAboveMs, context);
  const moves = actions.map(({ move }) => move);
  try {
    for (const broker of new Set(moves.map((move) => move.broker))) await admin.throttle(broker, first.throttle);
    await waitUntil({
      ...context,
      waitsFor: `${pluralize(moves.length, 'replica')} to move to another log directory`,
      deadlineMs: STALLED_MS,
      todo: ['Run "fams-ops verify". If it passes, the partitions grow faster than they are copied: run again with a higher --throttle.'],
      poll: () => pollBrokers(moves, admin),
    });
  } catch (error) {
    if (context.signal.aborted) throw interruptedError();
    // The first error says more. A throttle that stays is reported by verify, and removed by the next run.
    await throttle?.remove().catch(() => undefined);
    throw error;
  }
  await throttle?.remove();
}

async function pollBrokers(moves: readonly LogDirMove[], admin: LogDirAdmin): Promise<GatePollResult> {
  const unfinished: UnfinishedMove[] = [];
  for (const [broker, own] of groupBy(moves, (move) => move.broker)) {
    const dirs = await admin.usage(broker).catch(toAppError);
    // A broker resumes its moves after a restart.
    if (dirs instanceof AppError && dirs.code === 'WIRE_FAILED') return { done: false, detail: dirs.message };
    if (dirs instanceof AppError) throw dirs;
    const open = unfinishedMoves(own, dirs);
    await cancelIfTargetIsFull(broker, open, admin);
    const ready = movesThatFit(open, dirs);
    if (ready.length > 0) await admin.move(broker, ready);
    unfinished.push(...open);
  }
  const bytes = sumOf(unfinished, ({ bytesLeft }) => bytesLeft);
  const detail = `${moves.length - unfinished.length} of ${moves.length} moved, ${formatDecimalBytes(bytes)} left`;
  return { done: unfinished.length === 0, left: bytes + unfinished.length, detail };
}

interface UnfinishedMove {
  /** With the directory that has the replica now as `from`. */
  readonly move: LogDirMove;
  readonly target: LogDirUsage;
  readonly isRunning: boolean;
  readonly bytesLeft: number;
}

/** A replica that has left the broker needs no move. */
function unfinishedMoves(moves: readonly LogDirMove[], dirs: readonly LogDirUsage[]): readonly UnfinishedMove[] {
  const copies = groupBy(
    dirs.flatMap(({ path, replicas }) => replicas.map((replica) => ({ ...replica, path }))),
    partitionName,
  );
  return moves.flatMap((move): readonly UnfinishedMove[] => {
    const current = copies.get(partitionName(move))?.find(({ isFuture }) => !isFuture);
    const future = copies.get(partitionName(move))?.find(({ isFuture }) => isFuture);
    if (current === undefined || (current.path === move.to && future === undefined)) return [];
    const target = dirs.find(({ path }) => path === move.to);
    if (target === undefined) throw moveError([move], `the broker no longer uses ${move.to}`);
    const isRunning = future?.path === move.to;
    const bytesLeft = current.path === move.to ? 0 : Math.max(0, current.bytes - (isRunning ? future.bytes : 0));
    return [{ move: { ...move, from: current.path }, target, isRunning, bytesLeft }];
  });
}

async function cancelIfTargetIsFull(broker: number, open: readonly UnfinishedMove[], admin: LogDirAdmin): Promise<void> {
  const moves = open
    .filter(({ isRunning, target }) => isRunning && target.freeBytes < target.sizeBytes * CANCEL_BELOW_SHARE)
    .map(({ move }) => move);
  if (moves.length === 0) return;
  await admin.move(
    broker,
    moves.map((move) => ({ ...move, to: move.from })),
  );
  throw moveError(moves, 'the target is almost full, so the copy was cancelled');
}

/** The moves that can start now, in the planned order. @throws AppError if the next one has no room, and waiting would not make any */
function movesThatFit(open: readonly UnfinishedMove[], dirs: readonly LogDirUsage[]): readonly LogDirMove[] {
  const active = open.filter(({ isRunning }) => isRunning);
  for (const next of open.filter(({ isRunning }) => !isRunning)) {
    const { move, target } = next;
    const arriving = [...active, next].filter((other) => other.target.device === target.device);
    if (
      move.from === move.to ||
      hasRoomFor(
        sumOf(arriving, ({ bytesLeft }) => bytesLeft),
        target,
      )
    )
      active.push(next);
    else if (active.length > 0 || dirs.some(({ device, deletingBytes }) => device === target.device && deletingBytes > 0)) break;
    else throw moveError([move], `${target.path} has only ${formatDecimalBytes(target.freeBytes)} free`);
  }
  return active.filter(({ isRunning }) => !isRunning).map(({ move }) => move);
}

function moveError(moves: readonly LogDirMove[], why: string): AppError {
  const names = moves.map((move) => `${partitionName(move)} on broker ${move.broker} to ${move.to}`);
  return new AppError('TOPIC_FAILED', `Could not move ${formatList(names, 3)}: ${why}. No record was lost.`, {
    todo: ['Run the same command again to plan from the current free space.'],
  });
}

const interruptedError = (): AppError =>
  new AppError('INTERRUPTED', 'Interrupted. The brokers complete the moves that have started; no further batch was started.', {
    todo: ['Run the same command again to wait for them and resume.'],
  });
