// failover: makes the cluster of this inventory the primary. The steps and their invariants are in src/features/mirror/flows/failover/handover.ts.
import { interruptedRunError } from '../../../apply/wait.js';
import { AppError, toAppError } from '../../../errors/app-error.js';
import { medianHostTime } from '../../../model/checks/cluster-clock.js';
import type { Cluster } from '../../../model/cluster.js';
import type { RiskName } from '../../../model/plan/action.js';
import type { MemberContext } from './member/host-state.js';
import { connectToPeer, isInPair, readPeer, memberContextOf, memberNameOf, type Peer } from './peer.js';
import { createPairMember, pauseOf, waitOf } from './member/member.js';
import { comparisonProgress } from './verify.js';
import { applyAndRecordChange, type ChangeRecord } from '../../../run/reconcile/recorded-change.js';
import { requireConfirmation } from '../../../run/confirm.js';
import type { FlowOptions, Outcome } from '../../../run/options.js';
import { withProgressMessage } from '../../../run/phase.js';
import { withCommandRun, type Run } from '../../../run/run.js';
import { decideFailover } from './failover/decide.js';
import type { FailoverContext, FailoverDecision, FailoverMode, FailoverReport } from './failover/decision.js';
import type { PairMember } from '../model/member.js';
import { hasWorkers } from '../model/connect.js';
import type { FailoverParticipantOf } from './failover/participant.js';

export interface FailoverOptions extends FlowOptions {
  readonly mode: FailoverMode;
  readonly allow: readonly RiskName[];
  readonly planOnly: boolean;
  readonly participantOf: FailoverParticipantOf;
  readonly showPlan: (plan: FailoverResult) => void;
}

export interface FailoverResult extends FailoverReport {
  /** `planned`: only the plan was requested. `unchanged`: there was nothing to do. */
  readonly outcome: 'planned' | 'unchanged' | 'changed';
}

const notInPair = ({ file }: Cluster): AppError =>
  new AppError('USAGE', 'This cluster is neither a primary nor a standby.', {
    where: { file },
    todo: ['Add the mirror key to the inventory of the standby, and run "fams-ops provision".'],
  });

export async function failover(options: FailoverOptions): Promise<Outcome<FailoverResult>> {
  const { mode, limit } = options;
  if (limit.length > 0) throw new AppError('USAGE', 'A failover applies to whole clusters.', { todo: ['Omit --limit.'] });
  const validate = (cluster: Cluster): void => {
    if (!hasWorkers(cluster)) throw notInPair(cluster);
  };
  const spec = {
    command: 'failover',
    subject: mode === 'planned' ? [] : [`--${mode}`],
    installs: null,
    validate,
    hostPolicy: { skippable: 'any', skipHint: () => null },
  } as const;
  return withCommandRun(spec, options, async (run) => {
    const context = await withProgressMessage(options.sink, 'Inspecting hosts', () => memberContextOf(run, options));
    if (!isInPair(context.resolved)) throw notInPair(run.cluster);
    const peer = await connectToPeer(context.resolved, run.command, options);
    try {
      const result = await failOver(run, context, peer, options);
      const exitCode = result.problems.length === 0 || result.outcome === 'planned' ? 0 : 3;
      return { cluster: run.cluster.name, ok: exitCode === 0, exitCode, result };
    } finally {
      peer.run?.connections.close();
    }
  }).catch((error: unknown) => {
    const isDown = mode === 'abort' && error instanceof AppError && error.where.host !== undefined && error.exitCode === 4;
    throw isDown ? error.withTodo('If this cluster is lost, run --abort with the inventory of the old primary.') : error;
  });
}

async function failOver(run: Run, first: MemberContext, peer: Peer, options: FailoverOptions): Promise<FailoverResult> {
  const { mode, allow } = options;
  const decide = async (own: MemberContext | null, current: FlowOptions): Promise<FailoverDecision & { readonly member: PairMember }> => {
    const [context, other] = await Promise.all([own ?? memberContextOf(run, current), readPeer(peer, run.cluster, current)]);
    const member = createPairMember(memberNameOf(run.cluster, peer.cluster), context);
    const request = {
      allow,
      participant: options.participantOf(context, other.context),
      pause: pauseOf(run.dependencies.clock, current.signal),
      onProgress: comparisonProgress(current.sink),
    };
    return { ...(await decideFailover(member, other.member, mode, request)), member };
  };
  const planned = await withProgressMessage(options.sink, 'Checking both clusters', () => decide(first, options));
  const { plan } = planned;
  if (planned.run === null) return { ...plan, outcome: 'unchanged' };
  if (options.planOnly) return { ...plan, outcome: 'planned' };
  options.showPlan({ ...plan, outcome: 'planned' });
  if (mode === 'source-lost' && plan.epoch !== planned.member.record()?.epoch && !allow.includes('data-loss'))
    throw new AppError(
      'RISK_REFUSED',
      `Records that were not copied stay on ${plan.standby}, and consumers read some records again. Nothing was changed.`,
      {
        todo: [`Make sure that no producer can reach ${plan.standby}, and accept the risk with --allow data-loss.`],
      },
    );
  await requireConfirmation(
    options,
    'failover',
    mode === 'abort' ? `Keep ${plan.primary} as the primary?` : `Make ${plan.primary} the primary?`,
  );
  const record: ChangeRecord = {
    changes: [{ of: 'mirror', what: 'primary', to: `${plan.primary}, epoch ${plan.epoch}`, hosts: [] }],
    clockOffsetMs: medianHostTime(first.facts) - Date.now(),
    changesTopics: true,
  };
  const apply = async (locked: FlowOptions): Promise<FailoverResult> => {
    locked.sink({ kind: 'run-begins', command: run.command, cluster: run.cluster.name, hosts: [], stages: [] });
    // Another run may have changed either cluster before the locks were acquired.
    const decision = await decide(null, locked);
    if (decision.run === null) return { ...decision.plan, outcome: 'unchanged' };
    if (decision.plan.epoch !== plan.epoch || decision.changesPeer !== planned.changesPeer)
      throw new AppError('LOCK_HELD', 'The mirror has changed since the plan was shown. Nothing was changed.', {
        todo: ['Run the same command again.'],
      });
    const report = await decision.run(contextOf(run, locked, allow)).catch((error: unknown) => {
      throw toAppError(error).withTodo(...stateAfterFailure(decision.member, plan));
    });
    return { ...report, outcome: 'changed' };
  };
  return applyAndRecordChange(run, record, ({ options: locked }) =>
    peer.run === null || !planned.changesPeer
      ? apply(locked)
      : applyAndRecordChange({ ...peer.run, subject: run.subject, options: { ...locked, sink: () => undefined } }, record, (both) =>
          apply({ ...locked, signal: both.options.signal }),
        ),
  );
}

const contextOf = ({ dependencies }: Run, options: FlowOptions, allow: readonly RiskName[]): FailoverContext => ({
  allow,
  wait: waitOf({ options, dependencies }),
  pause: pauseOf(dependencies.clock, options.signal),
  now: () => dependencies.clock.now(),
  step: (title, work) => {
    if (options.signal.aborted) throw interruptedRunError(`before the step "${title}"`);
    return withProgressMessage(options.sink, title, work);
  },
});

function stateAfterFailure(member: PairMember, { mode, standby }: FailoverReport): readonly string[] {
  if (mode !== 'planned' || member.record()?.role !== 'standby') return ['The failover is unfinished until the same command succeeds.'];
  if (member.record()?.phase === null) return [`The failover was taken back: ${standby} is still the primary, and accepts writes.`];
  return [
    `Writes may be blocked on both clusters now. The same command finishes the failover; with --abort, ${standby} stays the primary.`,
  ];
}
