// Reconciles the observed state with the desired state. Only this file defines the steps: observe, decide, return if there is nothing to
// do, take the lock, observe and decide again, refuse if unsafe, apply, verify.
import { applyStages } from '../../apply/apply-stages.js';
import type { ApplyContext } from '../../apply/context.js';
import { actionReportOf } from '../../apply/ledger.js';
import { withToolVersionRecorded } from '../../apply/release-file.js';
import { ArchiveDistributor } from '../../apply/relay.js';
import { AppError, firstNonEmptyRefusals, throwIfRefused } from '../../errors/app-error.js';
import type { Action, ActionReport, RiskName, Stage } from '../../model/plan/action.js';
import { mergeStartStages } from '../../plan/order.js';
import { famsOpsUpgradeNotes, famsOpsDowngradeRefusal } from '../../plan/release.js';
import { withDependencyGates } from '../../plan/readiness-gates.js';
import { planRecordChange, withDeploymentsRecorded } from './deployments.js';
import { firstStagesOf } from './first-stages.js';
import { Confirmations, deletionRefusals, warningsOf, withPendingQuestions, type WarnedPlan } from './confirmations.js';
import { awaitStartingBrokers, observeAfterBrokersStart } from './await-brokers.js';
import { withClusterLock } from './locked-run.js';
import { requireAllHostFacts, type ObservationWithReadCache } from '../observe.js';
import type { Outcome } from '../options.js';
import { recordInHistory } from './record-history.js';
import { createRollingRestartPacer, type RollingRestartOptions } from './pacing.js';
import { addSparkAppRisks } from './spark-app-risks.js';
import { refuseUnacceptedRisks, addRestartRisks } from './risks.js';
import { confirmServiceStops } from './stop-warnings.js';
import type { Run } from '../run.js';
import { applyHostLimit } from '../scope.js';
import { guardAgainstBrokenJava } from './java-guard.js';
import type { Consequence, PlanWarning } from '../../model/plan/consequence.js';
import { findConsequences } from './consequences.js';
import { overtakenBy, reviewCheckout, withInventoryRecorded, type OriginRecord } from './inventory-record.js';
import type { DeploymentTier } from '../../model/component.js';
import { guardBrokers } from './broker-guard.js';
import { envFileNotes } from '../secrets.js';

/** The work that a command plans from an observation. */
export interface ReconcileDecision<S extends Stage = Stage> {
  readonly stages: readonly S[];
  readonly notes: readonly string[];
  /** Errors that abort the command, even with --plan. */
  readonly refusals: readonly AppError[];
  /** Errors that prevent applying the stages. They are only printed with --plan, and thrown if the run would change something. */
  readonly blockers?: readonly AppError[];
  /** Set if the stages bring this tier in line with the inventory, which is then compared with those applied before. */
  readonly appliesTier?: DeploymentTier;
  /** True if this plan leads to an intermediate state, so another plan is made and applied afterwards. */
  readonly needsAnotherRound?: boolean;
  /** True if the stopped instances leave the cluster permanently; stopping them is then checked for risks like a restart. */
  readonly removesInstances?: true;
  /** True if the user expects to start the stopped services again, so their Java must still work. */
  readonly stopsAreTemporary?: boolean;
  /** The risks of stopping the services need a confirmation. With `on-terminal`, a script only gets the warning. */
  readonly confirmsStops?: 'always' | 'on-terminal';
  /** Those that belong to no single action. */
  readonly consequences?: readonly Consequence[];
  /** Those that count only if the inventory is stale. */
  readonly consequencesIfStale?: readonly Consequence[];
  readonly originRecord?: OriginRecord;
  /** True for a command that is not meant to change any retention. A confirmation is then not enough to delete records. */
  readonly refusesDeletions?: true;
  /** A question that the user must answer with yes before anything is changed. */
  readonly confirmation?: string;
  /** Shown before that question and before anything is changed, whereas `notes` come with the result. */
  readonly warnings?: readonly string[];
}

export interface ApplyResult {
  /** `planned`: only the plan was requested. `unchanged`: there was nothing to do. */
  readonly kind: 'planned' | 'unchanged' | 'changed';
  /** The cluster state observed before planning; null if the run has since changed the cluster. */
  readonly observation: ObservationWithReadCache | null;
  /** The plan that was made under the cluster lock, with the state before the change. Set only for `changed`. */
  readonly lockedPlan?: { readonly stages: readonly Stage[]; readonly observation: ObservationWithReadCache };
  readonly actions: readonly ActionReport[];
  readonly notes: readonly string[];
  readonly warnings?: readonly PlanWarning[];
}

/** The command-specific steps of `reconcile`: planning the changes and verifying the result. */
export interface Reconciler<R extends object> {
  /** True if brokers cannot register before the plan is applied, so waiting for them would only prolong the outage. */
  readonly restoresQuorum?: true;
  /** Plans the changes. Called before and after taking the cluster lock; `probing` (run slow host checks) is true only the first time. */
  decide(observation: ObservationWithReadCache, run: Run, probing: boolean): ReconcileDecision | Promise<ReconcileDecision>;
  /** Verifies that the cluster reached the desired state, and builds the result. */
  finish(applied: ApplyResult, run: Run): Outcome<R> | Promise<Outcome<R>>;
}

export interface ReconcileOptions extends RollingRestartOptions {
  readonly allow: readonly RiskName[];
  readonly planOnly: boolean;
}

/** @throws AppError RISK_REFUSED, LOCK_HELD, or any error from `decide` or a failed action */
export async function reconcile<R extends object>(run: Run, reconciler: Reconciler<R>, flags: ReconcileOptions): Promise<Outcome<R>> {
  const first = await decideFirst(run, reconciler, flags);
  const { observation, notes } = first;
  const warnings = warningsOf(first);
  if (flags.planOnly) {
    const refused =
      first.stages.length > 0 ? blockersOf(first, run, flags).map(({ message }) => `applying this plan would be refused: ${message}`) : [];
    return reconciler.finish({ kind: 'planned', observation, actions: reports(first), notes: [...notes, ...refused], warnings }, run);
  }
  if (first.stages.length === 0) return reconciler.finish({ kind: 'unchanged', observation, actions: first.skipped, notes, warnings }, run);
  withPendingQuestions(first, () => requireSafeToApply(first, run, flags));
  const confirmations = new Confirmations();
  await confirmations.require(first, run);
  const warned = await confirmStopsIfNeeded(first, run, flags, []);
  return withClusterLock(run, async (locked) => {
    // Another run may have changed the cluster before the lock was acquired.
    const replanned = await decide(await locked.observe(locked.options), locked, reconciler, false);
    const prepared = { ...replanned, stale: replanned.stale ?? overtakenBy(first, replanned) };
    requireSafeToApply(prepared, locked, flags);
    await confirmations.require(prepared, locked);
    await confirmStopsIfNeeded(prepared, locked, flags, warned);
    return recordInHistory(locked, prepared, async (current) => {
      const actions = await applyInRounds(current, { reconciler, confirmations }, prepared, flags);
      return reconciler.finish(
        { kind: 'changed', observation: null, lockedPlan: prepared, actions, notes, warnings: confirmations.shown },
        current,
      );
    });
  });
}

async function decideFirst<R extends object>(run: Run, reconciler: Reconciler<R>, { planOnly }: ReconcileOptions): Promise<PreparedPlan> {
  // A plan shows the current state and does not wait for starting brokers.
  if (planOnly || reconciler.restoresQuorum === true) return decide(await run.observe(run.options), run, reconciler, true);
  const first = await decide(await observeAfterBrokersStart(run), run, reconciler, true);
  if (first.stages.length > 0 || run.command !== 'provision' || first.observation.metadata.ok) return first;
  // After a killed run, all services may still be starting. Topics and users can be compared only once they are up.
  const observation = await awaitStartingBrokers(run, first.observation);
  return observation === first.observation ? first : decide(observation, run, reconciler, true);
}

const confirmStopsIfNeeded = async (
  prepared: PreparedPlan,
  run: Run,
  { allow }: ReconcileOptions,
  warned: readonly RiskName[],
): Promise<readonly RiskName[]> => (prepared.confirmsStops === undefined ? warned : confirmServiceStops(prepared, run, allow, warned));

/** A run that needs more plan-and-apply rounds than this is not converging. */
const MAX_ROUNDS = 3;

interface Planning<R extends object> {
  readonly reconciler: Reconciler<R>;
  readonly confirmations: Confirmations;
}

/** Plans each round from the state that the previous one left. Stops after a round that was not fully applied. */
async function applyInRounds<R extends object>(
  run: Run,
  planning: Planning<R>,
  first: PreparedPlan,
  flags: ReconcileOptions,
): Promise<readonly ActionReport[]> {
  const done: ActionReport[] = [];
  let prepared = first;
  for (let round = 1; ; round += 1) {
    const actions = [...(await applyPlan(run, planning, prepared, flags)), ...prepared.skipped];
    done.push(...actions);
    const complete = actions.every(({ outcome }) => outcome === 'changed' || outcome === 'ok');
    if (prepared.needsAnotherRound !== true || !complete || round === MAX_ROUNDS) return done;
    prepared = await decide(await run.observe(run.options), { ...run, hasChanged: true }, planning.reconciler, false);
    if (prepared.stages.length === 0) return done;
    requireSafeToApply(prepared, run, flags);
    await planning.confirmations.require(prepared, { ...run, hasChanged: true });
  }
}

interface PreparedPlan extends ReconcileDecision, Pick<WarnedPlan, 'stale'> {
  readonly observation: ObservationWithReadCache;
  /** Actions on hosts excluded by --limit. */
  readonly skipped: readonly ActionReport[];
}

async function decide<R extends object>(
  observation: ObservationWithReadCache,
  run: Run,
  reconciler: Reconciler<R>,
  probing: boolean,
): Promise<PreparedPlan> {
  requireAllHostFacts(observation, run.skippedHosts);
  const decision = await reconciler.decide(observation, run, probing);
  throwIfRefused(decision.refusals, run.hasChanged);
  const firstStages = await firstStagesOf(decision.stages, decision.appliesTier === 'storage', observation);
  const recordChange = planRecordChange({ ...decision, observation }, run);
  const { stages, skipped } = applyHostLimit([...firstStages, ...decision.stages, ...recordChange.stages], run.options.limit);
  const live = liveOf(run);
  const { resolved } = observation;
  const gated = withDependencyGates(mergeStartStages(stages, resolved.specs), observation);
  const assessed = await addRestartRisks(gated, decision.removesInstances === true, {
    resolved,
    live,
    runtimeOf: run.dependencies.runtimeOf,
  });
  const guarded = await guardBrokers(assessed, observation, { ...run.dependencies, live });
  const withAppRisks = await addSparkAppRisks(guarded, observation, live);
  const java = await guardAgainstBrokenJava(withAppRisks, decision.stopsAreTemporary === true, observation, { ...run.dependencies, live });
  const checkout = await reviewCheckout({ ...decision, observation, stages: java.stages }, run);
  return {
    ...decision,
    // A preflight check that finds no Java says more than the services that lack it.
    blockers: firstNonEmptyRefusals(decision.blockers ?? [], java.blockers),
    notes: [
      ...famsOpsUpgradeNotes(run.dependencies.release, run.cluster, observation.facts, stages),
      ...(decision.appliesTier === undefined ? [] : await envFileNotes(run.cluster)),
      ...checkout.warnings,
      ...decision.notes,
    ],
    observation,
    stages: java.stages,
    stale: checkout.stale,
    warnings: [...checkout.warnings, ...(decision.warnings ?? [])],
    consequences: [...(await findConsequences(java.stages, observation, run)), ...(decision.consequences ?? [])],
    consequencesIfStale: [...(decision.consequencesIfStale ?? []), ...recordChange.consequencesIfStale],
    skipped: skipped.map((action: Action) => ({ ...actionReportOf(action), outcome: 'skipped' })),
  };
}

const reports = ({ stages, skipped }: PreparedPlan): readonly ActionReport[] => [
  ...stages.flatMap((stage) => stage.actions.map(actionReportOf)),
  ...skipped,
];

const liveOf = ({ connections, options }: Run): ApplyContext['live'] => ({ ...connections.live, signal: options.signal });

/** Errors that prevent applying the plan. If a newer fams-ops deployed the cluster, returns only that error: the rest may be outdated. */
function blockersOf(plan: PreparedPlan, { cluster, dependencies }: Run, { allow }: ReconcileOptions): readonly AppError[] {
  const older = famsOpsDowngradeRefusal(dependencies.release, cluster, plan.observation.facts, allow);
  const deletions = plan.refusesDeletions === true && !allow.includes('data-loss') ? deletionRefusals(plan) : [];
  return older === null ? [...(plan.blockers ?? []), ...deletions] : [older];
}

function requireSafeToApply(prepared: PreparedPlan, run: Run, flags: ReconcileOptions): void {
  const obstacles = blockersOf(prepared, run, flags);
  const [first, ...others] = obstacles;
  if (first !== undefined && others.length === 0) throw first;
  if (first !== undefined)
    throw new AppError('HOST_UNFIT', `Preflight checks found ${obstacles.length} problems. Nothing was changed.`, {
      todo: ['Fix these problems, then run the same command again.'],
      causes: obstacles,
    });
  refuseUnacceptedRisks(prepared.stages, flags.allow);
}

function applyPlan<R extends object>(
  run: Run,
  { reconciler, confirmations }: Planning<R>,
  prepared: PreparedPlan,
  { allow, ...pace }: ReconcileOptions,
) {
  const { command, cluster, options, bundles, dependencies } = run;
  const { sink, signal } = options;
  const { stages, observation } = prepared;
  sink({ kind: 'run-begins', command, cluster: cluster.name, hosts: cluster.hosts.map(({ name }) => name), stages });
  const decideLate = async (stage: Stage): Promise<Stage> => {
    const now = await decide(await run.observe(options), { ...run, hasChanged: true }, reconciler, false);
    const replanned = now.stages.find(({ id }) => id === stage.id);
    if (replanned === undefined) return { ...stage, actions: [] };
    if (replanned.late !== undefined)
      throw new AppError('NOT_READY', `Cannot plan the stage "${stage.title}": ${replanned.late}.`, {
        todo: ['Run "fams-ops verify", fix the reported problems, then run the same command again.'],
      });
    refuseUnacceptedRisks([replanned], allow);
    await confirmations.require(now, { ...run, hasChanged: true });
    return replanned;
  };
  const context: ApplyContext = {
    ...dependencies,
    resolved: observation.resolved,
    live: liveOf(run),
    admin: dependencies.createAdmin(observation.resolved, liveOf(run)),
    bundles,
    allow: new Set(allow),
    pacing: createRollingRestartPacer(run, pace),
    relay: new ArchiveDistributor(dependencies.clock),
    sink,
    signal,
    planLate: decideLate,
  };
  return withDeploymentsRecorded(prepared, run, context, (recordingSink) => {
    const apply = () => applyStages(stages, { ...context, sink: recordingSink });
    return withInventoryRecorded(prepared, run, context, () => withToolVersionRecorded(stages, observation.facts, context, apply));
  });
}
