// Builds the reassignment stages: one per batch, followed by a preferred leader election.
import { KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { DEFAULT_THROTTLE } from '../../model/queries/throttle.js';
import type { Action, Stage } from '../../model/plan/action.js';
import type { HostName } from '../../model/cluster.js';
import { partitionName, type Reassignment } from '../../model/plan/replicas.js';
import { formatDecimalBytes } from '../../util/units.js';
import { preferredElectionStage } from '../preferred-election.js';
import { batchReassignments } from './reassignments.js';

export interface ReassignmentLimits {
  /** Maximum bytes to copy per reassignment batch. */
  readonly maxBytes: number;
  /** The next batch starts only once produce latency is at or below this; null starts it immediately. */
  readonly pauseAboveMs: number | null;
  /** Bytes per second per broker; null for no throttle. If omitted, the default applies on Kafka versions with replication throttles. */
  readonly throttle?: number | null;
}

/** @param host the host through which the request is sent to the controller */
export function reassignmentStages(moves: readonly Reassignment[], host: HostName, pace: ReassignmentLimits): readonly Stage[] {
  const batches = batchReassignments(moves, pace.maxBytes);
  const stages = batches.map((batch, i): Stage => ({
    id: `replicas:${i + 1}`,
    title: `Reassign partitions, batch ${i + 1} of ${batches.length}`,
    actions: batch.map((move) => reassignAction(move, host, pace)),
    width: 'all',
    after: [],
  }));
  return stages.length === 0 ? [] : [...stages, preferredElectionStage(host)];
}

export function reassignAction(
  move: Reassignment,
  host: HostName,
  { pauseAboveMs, throttle = DEFAULT_THROTTLE }: ReassignmentLimits,
): Action {
  const { from, to, bytes } = move;
  const lists = `from [${from.join(',')}] to [${to.join(',')}]`;
  const summary = bytes === 0 ? `${partitionName(move)}: ${lists}` : `${partitionName(move)}: ${lists}, ${formatDecimalBytes(bytes)}`;
  const id = `${host}/kafka/reassign/${partitionName(move)}`;
  return { id, host, component: KAFKA_COMPONENT, kind: 'reassign', summary, risks: [], move, pauseAboveMs, throttle };
}
