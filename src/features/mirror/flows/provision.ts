// Adds the mirror to the plan of provision. Either inventory of a pair converges both clusters.
import {
  catchAsFailedResult,
  runUntilFirstFailure,
  type ClusterActionContext,
  type ExecutorResult,
} from '../../../apply/executors/executor.js';
import { mirrorRecordOf } from '../model/claims.js';
import { errorReasonOf, AppError } from '../../../errors/app-error.js';
import type { ActionOfKind, Stage } from '../../../model/plan/action.js';
import type { ReconcileDecision } from '../../../run/reconcile/reconcile.js';
import type { ClusterObservation } from '../../../run/observe.js';
import type { Run } from '../../../run/run.js';
import { isInPair } from './peer.js';
import { hasBrokers, PairReader, type ReadPair } from './pair-reader.js';
import { pauseOf, waitOf } from './member/member.js';
import { applyMirrorStep } from '../live/steps.js';
import { forwardLimitsOf } from '../model/groups.js';
import { groupSteps } from '../plan/group-steps.js';
import { planHostFiles } from '../plan/host-files.js';
import { NO_MIRROR_PLAN, observePair, planMirror, previewMirror, type MirrorPlan, type ObservedPair } from '../plan/plan.js';
import { planMirrorRemoval, type PlannedStep } from '../plan/steps.js';
import type { ProvisionDecision, ProvisionParticipant, ProvisionRequest } from '../../../run/participants.js';
import type { ProvisionStage } from '../../../plan/provision-order.js';
import { withNewPasswords } from '../plan/password.js';
import { lossesAfterPrimaryChange, standbyLosses } from '../plan/standby-losses.js';
import type { Consequence } from '../../../model/plan/consequence.js';
import { activeRecordOf, type Wait } from '../model/member.js';
import { applyStartBlock, planStartBlock, startBlockIndex } from './start-block.js';
import { blockStages, mirrorStages, stageOf, startBlockStage, type Observation } from './stages.js';

declare module '../../../run/participants.js' {
  interface ProvisionRequest {
    readonly newMirrorPassword?: boolean;
  }
}

interface PlanningRun extends Pick<Run, 'cluster' | 'hasChanged'> {
  readonly options: Pick<Run['options'], 'limit' | 'signal' | 'sink'>;
  readonly dependencies: Pick<Run['dependencies'], 'clock'>;
}

/** Does nothing, and connects nowhere, unless the cluster is in a pair or is about to be. */
export class MirrorProvisioner {
  /** The clusters as the latest plan has read them. */
  #pair: ReadPair | undefined;
  /** Until the new passwords are applied, so that a later round of the run does not replace them again. */
  #needsNewPasswords: boolean;
  readonly #isPlanOnly: boolean;

  constructor({ newMirrorPassword = false, planOnly = false }: ProvisionRequest = {}) {
    this.#needsNewPasswords = newMirrorPassword;
    this.#isPlanOnly = planOnly;
  }

  async add(
    decision: ProvisionDecision,
    observation: Observation,
    run: PlanningRun,
    read: () => Promise<ReadPair>,
    isPaired = isInPair(observation.resolved),
  ): Promise<ProvisionDecision> {
    const { resolved } = observation;
    const isLimited = run.options.limit.length > 0;
    if (this.#needsNewPasswords && (mirrorRecordOf(resolved) === null || isLimited))
      throw new AppError('USAGE', '--new-mirror-password applies to all hosts of a primary and its standby.', {
        todo: [isLimited ? 'Omit --limit.' : 'Omit the flag: this cluster is in no pair.'],
      });
    if (!isPaired) return decision;
    if (isLimited && mirrorRecordOf(resolved)?.role !== 'standby')
      return { ...decision, notes: [...decision.notes, 'The mirror is not compared with --limit.'] };
    const pair = (this.#pair = await read());
    const isUp = pair.own !== null;
    const planned = await planOf(pair, run);
    const plan = this.#needsNewPasswords && isUp ? withNewPasswords(planned) : planned;
    const earlier = [...decision.stages, ...blockStages(plan, pair, observation)];
    const last = isLimited
      ? []
      : mirrorStages(plan, pair, observation, { hasChanged: run.hasChanged === true, isFirst: earlier.length === 0 });
    return {
      ...decision,
      stages: [...earlier, ...last],
      consequences: [...(decision.consequences ?? []), ...(await expectedLosses(decision, plan, pair, observation))],
      // Groups can be compared only in topics that are linked, and while the connectors exist.
      ...(plan.pair !== undefined && plan.block.length > 0 && { needsAnotherRound: true }),
      // A preview is outdated when a run prints its notes.
      notes: [...decision.notes, ...(isUp || this.#isPlanOnly ? plan.notes : [])],
      ...(plan.unreadable !== undefined && {
        warnings: [...(decision.warnings ?? []), `The mirror cannot be compared yet (${plan.unreadable})`],
      }),
      refusals: [...decision.refusals, ...plan.refusals],
    };
  }

  /** For a cluster in which no broker responds. */
  async addStartBlock<S extends Stage>(
    decision: ReconcileDecision<S>,
    observation: Observation,
    { options }: PlanningRun,
    read: () => Promise<ReadPair>,
  ): Promise<ReconcileDecision<S | ProvisionStage>> {
    const index = mirrorRecordOf(observation.resolved) === null ? null : startBlockIndex(decision.stages, observation, options.limit);
    if (index === null) return decision;
    const pair = (this.#pair = await read());
    const { step, warnings } = planStartBlock(pair);
    const added = step === null ? [] : [startBlockStage(step, pair, observation)];
    return {
      ...decision,
      stages: [...decision.stages.slice(0, index), ...added, ...decision.stages.slice(index)],
      warnings: [...(decision.warnings ?? []), ...warnings],
    };
  }

  /**
   * Gives a new machine the record and the workers' credentials, in a round of its own once its services run. A mirror that cannot be
   * planned must not keep a host from being replaced.
   */
  async addHostFiles(
    decision: ReconcileDecision,
    observation: Observation,
    run: PlanningRun,
    read: () => Promise<ReadPair>,
  ): Promise<ReconcileDecision> {
    if (mirrorRecordOf(observation.resolved) === null) return decision;
    if (decision.stages.length > 0) return { ...decision, needsAnotherRound: true };
    const { signal, sink } = run.options;
    const withNote = (text: string): ReconcileDecision => {
      // The result has only the notes of the first round.
      if (run.hasChanged === true) sink({ kind: 'note', text });
      return { ...decision, notes: [...decision.notes, text] };
    };
    try {
      const pair = (this.#pair = await read());
      if (pair.own === null) return decision;
      const { steps, deferred } = await planHostFiles(await observePair(pair.own, pair.peer));
      const noted =
        deferred === null
          ? decision
          : withNote(`The workers lack the mirror's credentials. Run "fams-ops provision" once the other cluster responds (${deferred}).`);
      return steps.length === 0 ? noted : { ...noted, stages: [stageOf('mirror', "Restore the mirror's files", steps, pair, observation)] };
    } catch (error) {
      signal.throwIfAborted();
      return withNote(`The mirror could not be read (${errorReasonOf(error)}). Run "fams-ops provision".`);
    }
  }

  /** Holds the peer's lock too while it applies steps that change the peer. */
  async apply(
    actions: readonly ActionOfKind<'mirror'>[],
    { sink, signal, clock }: Pick<ClusterActionContext, 'sink' | 'signal' | 'clock'>,
  ): Promise<readonly ExecutorResult[]> {
    const pair = this.#pair;
    if (pair === undefined) throw new Error('the mirror was not planned');
    const apply = (lost: AbortSignal) =>
      runUntilFirstFailure(actions, ({ step, onPeer }) =>
        catchAsFailedResult(async () => {
          lost.throwIfAborted();
          const wait = waitOf({ options: { sink, signal }, dependencies: { clock } });
          await applyStep({ step, onPeer }, pair, wait);
          if (step.kind === 'credentials' && step.isRotation) this.#needsNewPasswords = false;
          return { result: 'changed' };
        }),
      );
    return actions.some(({ step, onPeer }) => onPeer || step.kind === 'credentials') ? pair.withPeerLock(signal, apply) : apply(signal);
  }
}

function applyStep(
  { step, onPeer }: Pick<ActionOfKind<'mirror'>, 'step' | 'onPeer'>,
  { own, peer, stopped }: ReadPair,
  wait: Wait,
): Promise<void> {
  if (step.kind === 'block-before-start') return applyStartBlock(step, stopped, wait);
  if (own === null) throw new Error('the mirror was planned without brokers');
  const other = typeof peer === 'string' ? null : peer;
  return onPeer && other !== null ? applyMirrorStep(step, other, own, wait) : applyMirrorStep(step, own, other, wait);
}

export function mirrorParticipant(request: ProvisionRequest): ProvisionParticipant {
  const mirror = new MirrorProvisioner(request);
  const reader = new PairReader();
  const planStart = async <S extends Stage>(
    decision: ReconcileDecision<S>,
    observed: ClusterObservation,
    run: Run,
  ): Promise<ReconcileDecision<S | ProvisionStage>> =>
    hasBrokers(observed.metadata) ? decision : mirror.addStartBlock(decision, observed, run, () => reader.read(observed, run));
  return {
    executors: { mirror: { run: (actions, { cluster }) => mirror.apply(actions, cluster) } },
    async plan(decision, observed, run) {
      const blocked = await planStart(decision, observed, run);
      // `replace` changes only its own cluster.
      if (run.command === 'replace') return blocked;
      const read = (): Promise<ReadPair> => reader.read(observed, run);
      const primary = await reader.waitingPrimary(observed, run);
      if (primary === undefined) return mirror.add(blocked, observed, run, read);
      const warning = `The cluster of ${primary} has taken over, so this one becomes its standby and denies writes to the mirrored topics`;
      return mirror.add({ ...blocked, warnings: [...(blocked.warnings ?? []), warning] }, observed, run, read, true);
    },
    planStart,
    planReplacement: (decision, observed, run) => mirror.addHostFiles(decision, observed, run, () => reader.read(observed, run)),
    close: () => reader.close(),
  };
}

async function planOf({ own, peer, peerCluster }: ReadPair, run: PlanningRun): Promise<MirrorPlan> {
  if (own === null) return previewMirror(run.cluster, peer);
  if (own.cluster.mirror !== undefined || peerCluster === null || peerCluster.mirror !== undefined)
    return planOrDefer(await observePair(own, peer), run);
  const { block } = await planMirror(await observePair(own, 'it is not needed'));
  const isPaired = typeof peer !== 'string' && peer.record()?.peer.clusterId === own.clusterId;
  const notes = typeof peer === 'string' ? [`${peerCluster.name} keeps its role until it is provisioned (${peer}).`] : [];
  return { ...NO_MIRROR_PLAN, block, rest: planMirrorRemoval(isPaired ? [peer, own] : [own]), notes };
}

/** An offline partition or a damaged log of either cluster must not prevent the earlier stages, which may repair it. */
async function planOrDefer(observed: ObservedPair, { cluster, dependencies, options }: PlanningRun): Promise<MirrorPlan> {
  let plan: MirrorPlan | undefined;
  try {
    plan = await planMirror(observed);
    const pause = pauseOf(dependencies.clock, options.signal);
    const groups = plan.pair === undefined ? [] : await groupSteps(plan.pair, forwardLimitsOf(cluster), pause);
    return { ...plan, rest: [...(await withStandbyLosses(plan)), ...groups] };
  } catch (error) {
    options.signal.throwIfAborted();
    if (!(error instanceof AppError)) throw error;
    // The refusals of a new pair must come before any change.
    if (activeRecordOf(observed.own.member) === null) throw error;
    const unreadable = errorReasonOf(error);
    const { block, refusals } = plan ?? (await planMirror({ ...observed, observed: null, reason: unreadable }));
    return { ...NO_MIRROR_PLAN, block, refusals, unreadable };
  }
}

async function expectedLosses(
  { stages }: ProvisionDecision,
  { pair }: MirrorPlan,
  { own }: ReadPair,
  { resolved, facts }: Observation,
): Promise<readonly Consequence[]> {
  if (pair?.primary.member !== own) return [];
  const actions = stages.flatMap((stage) => stage.actions);
  return lossesAfterPrimaryChange(actions, pair, { resolved, facts, metadata: { ok: false, reason: 'it is not needed' } });
}

const withStandbyLosses = ({ rest, pair }: MirrorPlan): Promise<readonly PlannedStep[]> =>
  Promise.all(
    rest.map(async (planned) =>
      pair !== undefined && planned.step.kind === 'topics' && planned.member === pair.standby.member
        ? { ...planned, consequences: await standbyLosses(planned.step.alter, pair.standby) }
        : planned,
    ),
  );
