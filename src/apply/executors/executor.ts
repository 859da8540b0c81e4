// An executor runs the actions of one kind on one host. It relies only on the host's current state, so it can be killed and rerun.
import { toAppError, type AppError } from '../../errors/app-error.js';
import type { ActionKind, ActionOfKind, CoreActionKind } from '../../model/plan/action.js';
import type { Clock } from '../../util/clock.js';
import type { EventSink } from '../../model/event.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { HostSession } from '../../model/session.js';
import type { PeerHost } from '../../hosts/session/peer.js';
import type { ArchiveDistributor } from '../relay.js';
import type { RiskName } from '../../model/plan/action.js';

export type ExecutorResult =
  /** `ok`: already in the desired state. */
  | { readonly result: 'changed' | 'ok' }
  | { readonly result: 'failed'; readonly error: AppError }
  /** Skipped because an earlier action in the same batch failed. */
  | { readonly result: 'not-run' };

export interface LocalBundleArchive {
  readonly archive: string;
  readonly sha256: string;
  readonly bytes: number;
}

export interface ExecutorContext {
  readonly session: HostSession;
  /** Aborts a running script; the next run completes its work. */
  readonly signal?: AbortSignal;
  /** `<home>/.fams-ops/<cluster>` */
  readonly base: string;
  /** By bundle name. */
  readonly bundles: Readonly<Record<string, LocalBundleArchive>>;
  /** Copies archives between hosts where that is faster. If absent, each host gets a direct upload. */
  readonly sharing?: { readonly relay: ArchiveDistributor; readonly peer: PeerHost };
  readonly onBytes?: (file: string, sent: number, total: number) => void;
}

export interface ActionExecutor<K extends ActionKind, C = ExecutorContext> {
  /** @returns one result per action, in order; failures are returned, not thrown */
  run(actions: readonly ActionOfKind<K>[], context: C): Promise<readonly ExecutorResult[]>;
}

export interface ClusterActionContext {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly admin: KafkaAdmin;
  readonly sink: EventSink;
  readonly signal: AbortSignal;
  readonly clock: Clock;
  readonly allow?: ReadonlySet<RiskName>;
}

export type ClusterExecutorContext = ExecutorContext & { readonly cluster: ClusterActionContext };

export type ExecutorsByKind = { readonly [K in ActionKind]: ActionExecutor<K, ClusterExecutorContext> };

export type CoreExecutors = Pick<ExecutorsByKind, CoreActionKind>;

/** An executor that runs its actions in order, and stops at the first one that fails or throws. */
export const sequentialExecutor = <K extends ActionKind, C = ClusterExecutorContext>(
  execute: (action: ActionOfKind<K>, context: C) => Promise<ExecutorResult>,
): ActionExecutor<K, C> => ({
  run: (actions, context) => runUntilFirstFailure(actions, (action) => catchAsFailedResult(() => execute(action, context))),
});

export async function runUntilFirstFailure<A>(
  actions: readonly A[],
  execute: (action: A) => Promise<ExecutorResult>,
): Promise<readonly ExecutorResult[]> {
  const done: ExecutorResult[] = [];
  let failed = false;
  for (const action of actions) {
    const outcome: ExecutorResult = failed ? { result: 'not-run' } : await execute(action);
    failed ||= outcome.result === 'failed';
    done.push(outcome);
  }
  return done;
}

export async function catchAsFailedResult(attempt: () => Promise<ExecutorResult>): Promise<ExecutorResult> {
  try {
    return await attempt();
  } catch (error) {
    return { result: 'failed', error: toAppError(error) };
  }
}
