// Builds one stage for each batch of moves between log directories. The brokers work on their parts of a batch in parallel.
import type { HostName } from '../../model/cluster.js';
import type { LogDirMove } from '../../model/log-dirs.js';
import { actionHead, type Action, type Stage } from '../../model/plan/action.js';
import { partitionName } from '../../model/plan/replicas.js';
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { DEFAULT_THROTTLE } from '../../model/queries/throttle.js';
import { groupBy, sumOf } from '../../util/collections.js';
import { formatDecimalBytes } from '../../util/units.js';
import type { ReassignmentLimits } from '../replicas/stages.js';

/** Each running move has open files and pauses the log cleaner for its partition. */
const MAX_MOVES_PER_BROKER = 100;

/** @param host the host under which all moves are listed, so that one executor gets the whole batch */
export function logDirMoveStages(moves: readonly LogDirMove[], host: HostName, pace: ReassignmentLimits): readonly Stage[] {
  const byBroker = [...groupBy(moves, ({ broker }) => broker).values()].map((own) => inBatches(own, pace.maxBytes));
  const length = Math.max(0, ...byBroker.map((batches) => batches.length));
  return Array.from({ length }, (_, i): Stage => ({
    id: `log-dirs:${i + 1}`,
    title: `Move replicas between log directories, batch ${i + 1} of ${length}`,
    actions: byBroker.flatMap((batches) => batches[i] ?? []).map((move) => moveAction(move, host, pace)),
    width: 'all',
    after: [],
  }));
}

/** Keeps the order, because a move can need the space that an earlier one frees. */
function inBatches(moves: readonly LogDirMove[], maxBytes: number): readonly (readonly LogDirMove[])[] {
  const batches: LogDirMove[][] = [];
  for (const move of moves) {
    const last = batches.at(-1) ?? [];
    const isFull = last.length === MAX_MOVES_PER_BROKER || sumOf([...last, move], ({ bytes }) => bytes) > maxBytes;
    if (last.length === 0 || isFull || last.some((other) => partitionName(other) === partitionName(move))) batches.push([move]);
    else last.push(move);
  }
  return batches;
}

function moveAction(move: LogDirMove, host: HostName, { pauseAboveMs, throttle = DEFAULT_THROTTLE }: ReassignmentLimits): Action {
  const { broker, from, to, bytes } = move;
  const summary = `${partitionName(move)} on broker ${broker}: from ${from} to ${to}, ${formatDecimalBytes(bytes)}`;
  const subject = `${broker}/${partitionName(move)}:${from}:${to}`;
  return { ...actionHead(host, KAFKA_COMPONENT, 'log-dir-move', subject), summary, move, pauseAboveMs, throttle };
}
