// Adds the mirror to the plan of provision. Either inventory of a pair converges both clusters.
import {
  catchAsFailedResult,
  runUntilFirstFailure,
  type ClusterActionContext,
  type ExecutorResult,
} from '../../apply/executors/executor.js';
import { instancesOf } from '../../model/queries/instances.js';
import { mirrorRecordOf } from '../model/claims.js';
import { formatList } from '../../util/text.js';
import { errorReasonOf, AppError } from '../../errors/app-error.js';
import type { Action, ActionOfKind, Stage } from '../../model/plan/action.js';
import type { ReconcileDecision } from '../../run/reconcile/reconcile.js';
import type { ClusterObservation } from '../../run/observe.js';
import type { Run } from '../../run/run.js';
import { isInPair } from './peer.js';
import { PairReader, type ReadPair } from './pair-reader.js';
import { pauseOf, waitOf } from './member/member.js';
import { applyMirrorStep } from '../live/steps.js';
import { CONNECT } from '../model/connect.js';
import { groupSteps } from '../plan/group-steps.js';
import { NO_MIRROR_PLAN, observePair, planMirror, previewMirror, type MirrorPlan } from '../plan/plan.js';
import { planMirrorRemoval, type PlannedStep } from '../plan/steps.js';
import type { ProvisionDecision, ProvisionParticipant, ProvisionRequest } from '../../run/participants.js';
import { placeStages } from '../../plan/provision-order.js';
import { withNewPasswords } from '../plan/password.js';
import { lossesAfterPrimaryChange, standbyLosses } from '../plan/standby-losses.js';
import type { Consequence } from '../../model/plan/consequence.js';

declare module '../../run/participants.js' {
  interface ProvisionRequest {
    readonly newMirrorPassword?: boolean;
  }
}

export const mirrorFlagsOf = ({ newMirrorPassword }: ProvisionRequest): readonly string[] =>
  newMirrorPassword === true ? ['--new-mirror-password'] : [];

type Observation = Pick<ClusterObservation, 'resolved' | 'facts'>;

interface PlanningRun extends Pick<Run, 'cluster' | 'hasChanged'> {
  readonly options: Pick<Run['options'], 'limit' | 'signal'>;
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
  ): Promise<ProvisionDecision> {
    const { resolved } = observation;
    const { options } = run;
    if (this.#needsNewPasswords && (mirrorRecordOf(resolved) === null || options.limit.length > 0))
      throw new AppError('USAGE', '--new-mirror-password applies to all hosts of a primary and its standby.', {
        todo: [options.limit.length > 0 ? 'Omit --limit.' : 'Omit the flag: this cluster is in no pair.'],
      });
    if (!isInPair(resolved)) return decision;
    if (options.limit.length > 0 && mirrorRecordOf(resolved)?.role !== 'standby')
      return { ...decision, notes: [...decision.notes, 'The mirror is not compared with --limit.'] };
    const pair = (this.#pair = await read());
    const isUp = pair.own !== null;
    const planned = await planOf(pair, run);
    const plan = this.#needsNewPasswords && isUp ? withNewPasswords(planned) : planned;
    const block = {
      ...stageOf('mirror-block', 'Record the roles and block writes on the standby', plan.block, pair, observation),
      ...(!isUp && { late: 'the brokers do not respond' }),
    };
    const stages = [...decision.stages, ...placeStages(isUp ? 'block-writes' : 'block-writes-late', [block])];
    const isLate = stages.length > 0 && run.hasChanged === undefined;
    // An earlier stage may have created a topic that must be blocked too.
    const rest = {
      ...stageOf(
        'mirror',
        'Apply the mirror',
        options.limit.length > 0 ? [] : [...(run.hasChanged ? plan.block : []), ...plan.rest],
        pair,
        observation,
      ),
      ...(options.limit.length === 0 && { before: [{ component: CONNECT, hosts: workersOf(observation) }] as const }),
      ...(isLate && { late: 'it depends on the earlier stages' }),
    };
    return {
      ...decision,
      stages: [...stages, ...placeStages('mirror', [rest])],
      consequences: [...(decision.consequences ?? []), ...(await expectedLosses(decision, plan, pair, observation))],
      // Groups can be compared only in topics that are linked, and while the connectors exist.
      ...(plan.pair !== undefined && plan.block.length > 0 && { needsAnotherRound: true }),
      // A preview is outdated when a run prints its notes.
      notes: [...decision.notes, ...(isUp || this.#isPlanOnly ? plan.notes : [])],
      refusals: [...decision.refusals, ...plan.refusals],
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
    try {
      const pair = (this.#pair = await read());
      const { block, rest } = pair.own === null ? NO_MIRROR_PLAN : await planMirror(await observePair(pair.own, pair.peer));
      const steps = [...block.filter(({ step }) => step.kind !== 'stop'), ...rest.filter(({ step }) => step.kind === 'credentials')].filter(
        ({ member }) => member === pair.own,
      );
      return steps.length === 0
        ? decision
        : { ...decision, stages: [stageOf('mirror', "Restore the mirror's files", steps, pair, observation)] };
    } catch (error) {
      run.options.signal.throwIfAborted();
      return {
        ...decision,
        notes: [...decision.notes, `The mirror could not be read (${errorReasonOf(error)}). Run "fams-ops provision".`],
      };
    }
  }

  /** Holds the peer's lock too while it applies steps that change the peer. */
  async apply(
    actions: readonly ActionOfKind<'mirror'>[],
    { sink, signal, clock }: Pick<ClusterActionContext, 'sink' | 'signal' | 'clock'>,
  ): Promise<readonly ExecutorResult[]> {
    const { own = null, peer = '', withPeerLock } = this.#pair ?? {};
    if (own === null || withPeerLock === undefined) throw new Error('the mirror was not planned');
    const other = typeof peer === 'string' ? null : peer;
    const apply = (lost: AbortSignal) =>
      runUntilFirstFailure(actions, ({ step, onPeer }) =>
        catchAsFailedResult(async () => {
          lost.throwIfAborted();
          const wait = waitOf({ options: { sink, signal }, dependencies: { clock } });
          await (onPeer && other !== null ? applyMirrorStep(step, other, own, wait) : applyMirrorStep(step, own, other, wait));
          if (step.kind === 'credentials' && step.isRotation) this.#needsNewPasswords = false;
          return { result: 'changed' };
        }),
      );
    return actions.some(({ step, onPeer }) => onPeer || step.kind === 'credentials') ? withPeerLock(signal, apply) : apply(signal);
  }
}

export function mirrorParticipant(request: ProvisionRequest): ProvisionParticipant {
  const [mirror, reader] = [new MirrorProvisioner(request), new PairReader()];
  return {
    executors: { mirror: { run: (actions, { cluster }) => mirror.apply(actions, cluster) } },
    // `replace` changes only its own cluster.
    plan: async (decision, observed, run) =>
      run.command === 'replace' ? decision : mirror.add(decision, observed, run, () => reader.read(observed, run)),
    planReplacement: (decision, observed, run) => mirror.addHostFiles(decision, observed, run, () => reader.read(observed, run)),
    close: () => reader.close(),
  };
}

const workersOf = ({ resolved, facts }: Observation): readonly string[] =>
  instancesOf(resolved, CONNECT)
    .map(({ host }) => host.name)
    .filter((host) => facts.has(host));

function stageOf(id: string, title: string, steps: readonly PlannedStep[], { own }: ReadPair, observation: Observation): Stage {
  const host = workersOf(observation)[0] ?? [...observation.facts.keys()][0] ?? '';
  const actions = steps.map((one, i) => actionOf(one, `${host}/${CONNECT}/${id}/${i}`, host, one.member !== own));
  return { id, title, actions, width: 'all', ignoresLimit: true, after: [] };
}

async function planOf({ own, peer, peerCluster }: ReadPair, { cluster, dependencies, options }: PlanningRun): Promise<MirrorPlan> {
  if (own === null) return previewMirror(cluster, peer);
  if (own.cluster.mirror !== undefined || peerCluster === null || peerCluster.mirror !== undefined) {
    const plan = await planMirror(await observePair(own, peer));
    const groups = plan.pair === undefined ? [] : await groupSteps(plan.pair, pauseOf(dependencies.clock, options.signal));
    return { ...plan, rest: [...(await withStandbyLosses(plan)), ...groups] };
  }
  const { block } = await planMirror(await observePair(own, 'it is not needed'));
  const isPaired = typeof peer !== 'string' && peer.record()?.peer.clusterId === own.clusterId;
  const notes = typeof peer === 'string' ? [`${peerCluster.name} keeps its role until it is provisioned (${peer}).`] : [];
  return { ...NO_MIRROR_PLAN, block, rest: planMirrorRemoval(isPaired ? [peer, own] : [own]), notes };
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

function actionOf(
  { member, step, summary, unblocks = [], consequences = [] }: PlannedStep,
  id: string,
  host: string,
  onPeer: boolean,
): Action {
  const detail = `applications can then write to ${formatList(unblocks)} on both clusters`;
  const remedy = 'To keep the mirror, restore mirror.topics in the inventory.';
  const risks = unblocks.length === 0 ? [] : [{ name: 'unblock-writes', detail, lasting: true, remedy } as const];
  const head = { id, host, component: CONNECT, summary: `mirror, on ${member.name}: ${summary}`, risks } as const;
  return { ...head, kind: 'mirror', step, onPeer, ...(consequences.length > 0 && { consequences }) };
}
