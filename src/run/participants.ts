// How a feature takes part in `provision`, `replace`, `start` and `launch`. See `participantOf` in src/feature.ts.
import type { ExecutorsByKind } from '../apply/executors/executor.js';
import type { ProvisionStage } from '../plan/provision-order.js';
import type { ClusterObservation, ObservationWithReadCache } from './observe.js';
import type { ReconcileDecision } from './reconcile/reconcile.js';
import type { Run } from './run.js';
import type { RiskName } from '../model/plan/action.js';

export type ProvisionDecision = ReconcileDecision<ProvisionStage>;

/** A feature adds the flags that it has in `provision` with `declare module`. */
export interface ProvisionRequest {
  /** Users to delete from the cluster after they were removed from the inventory. */
  readonly removeUsers?: readonly string[];
  readonly allow?: readonly RiskName[];
  readonly planOnly?: boolean;
}

/** Lasts for one run, so that its executors can use the connections that its plan has opened. */
export interface ProvisionParticipant {
  /** For the action kinds that it plans. */
  readonly executors: Partial<ExecutorsByKind>;
  /** Adds its stages, notes and refusals. `probing` is true only for the first plan of a run. */
  plan(decision: ProvisionDecision, observed: ClusterObservation, run: Run, probing: boolean): Promise<ProvisionDecision>;
  /** Completes the plan of `replace`. */
  planReplacement?(decision: ReconcileDecision, observed: ClusterObservation, run: Run): Promise<ReconcileDecision>;
  /** Completes the plan of `start` and `restart`. */
  planStart?(decision: ReconcileDecision, observed: ClusterObservation, run: Run): Promise<ReconcileDecision>;
  close?(): void;
}

/** Takes part in `launch`. */
export interface LaunchParticipant extends Pick<ProvisionParticipant, 'executors' | 'close'> {
  plan(decision: ReconcileDecision, observed: ObservationWithReadCache, run: Run): Promise<ReconcileDecision>;
}

/** Runs `work` with the executors of the participants, and closes them afterwards. */
export async function withParticipants<T>(
  run: Run,
  participants: readonly Pick<ProvisionParticipant, 'executors' | 'close'>[],
  work: (run: Run) => Promise<T>,
): Promise<T> {
  const executors = participants.reduce<Run['dependencies']['executors']>(
    (all, one) => Object.assign({}, all, one.executors),
    run.dependencies.executors,
  );
  try {
    return await work({ ...run, dependencies: { ...run.dependencies, executors } });
  } finally {
    for (const participant of participants) participant.close?.();
  }
}
