// hot reset: discards today's totals. Invariant: afterwards they cover exactly the records from the new offsets on. No record is deleted.
import { sequentialExecutor, type ExecutorsByKind } from '../../../../apply/executors/executor.js';
import { AppError } from '../../../../errors/app-error.js';
import { actionHead, type ActionReport, type Stage } from '../../../../model/plan/action.js';
import { placedInstancesOf } from '../../../../model/queries/instances.js';
import { HOT_LIST_SNAPSHOT_TOPIC } from '../../../../model/queries/internal-topics.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import type { PlacedInstance } from '../../../../model/resolved.js';
import { planStop, startStage } from '../../../../plan/services.js';
import { SKIP_UNREACHABLE } from '../../../../run/connections.js';
import type { ClusterObservation } from '../../../../run/observe.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../../../run/options.js';
import { withParticipants } from '../../../../run/participants.js';
import { reconcile, type ApplyResult, type ReconcileDecision } from '../../../../run/reconcile/reconcile.js';
import { withCommandRun, type Run } from '../../../../run/run.js';
import { isServiceActive } from '../../../../service-files/actions.js';
import { changedStartupFiles } from '../../../../service-files/restart.js';
import type { FactsByHost } from '../../../../model/facts.js';
import { resetTotals } from '../../hot-list/live/snapshots.js';
import type { ResetMode } from '../../hot-list/snapshot-text.js';
import { SPARK_WORKER } from '../../spark/paths.js';
import { endsWithOldSamples } from '../samples.js';
import { requireCalculatorHost } from './reader.js';

export interface HotResetResult {
  readonly changes: number;
  readonly actions: readonly ActionReport[];
  readonly notes: readonly string[];
}

const executors: Pick<ExecutorsByKind, 'hot-list-reset'> = {
  'hot-list-reset': sequentialExecutor(async ({ mode }, { cluster }) => {
    await resetTotals(cluster, mode);
    return { result: 'changed' };
  }),
};

export function resetHotList(options: FlowOptions & { readonly recounts: boolean }): Promise<Outcome<HotResetResult>> {
  const finish = ({ actions, notes }: ApplyResult, { cluster }: Run): Outcome<HotResetResult> =>
    successOutcome(cluster.name, { changes: actions.filter(({ outcome }) => outcome === 'changed').length, actions, notes });
  const decide = async (observed: ClusterObservation, { connections }: Run): Promise<ReconcileDecision> => {
    if (options.recounts) return decideHotReset(observed, 'recount');
    return decideHotReset(
      observed,
      (await endsWithOldSamples(observed, { ...connections.live, signal: options.signal })) ? 'samples' : 'zero',
    );
  };
  const spec = { command: 'hot reset', installs: null, validate: requireCalculatorHost, hostPolicy: SKIP_UNREACHABLE };
  return withCommandRun(spec, options, (run) =>
    withParticipants(run, [{ executors }], (current) => reconcile(current, { decide, finish }, { allow: [], planOnly: false })),
  );
}

function decideHotReset(observed: ClusterObservation, mode: ResetMode): ReconcileDecision {
  const recounts = mode === 'recount';
  const { resolved, facts } = observed;
  const calculators = placedInstancesOf(resolved, HOT_LIST_JOB);
  requireResettable(observed, calculators);
  const summary = recounts ? "discard today's totals, for a recount" : "set today's totals to zero";
  const actions = calculators
    .slice(0, 1)
    .map(({ instance }) => ({ ...actionHead(instance.host.name, HOT_LIST_JOB, 'hot-list-reset'), summary, mode }));
  const reset: Stage = { id: 'reset', title: 'Reset the hot list', actions, width: 'all', after: [] };
  const installed = calculators.filter((placed) => isInstalled(placed, facts));
  const starts = installed.length > 0 && [...facts.values()].some(({ services }) => isServiceActive(services[SPARK_WORKER]));
  const { topic } = resolved.cluster.streaming.calculator;
  return {
    stages: [
      ...planStop(resolved, facts, ({ component }) => component === HOT_LIST_JOB, true),
      reset,
      ...(starts ? [startStage(HOT_LIST_JOB, installed, installed)] : []),
    ],
    notes: starts ? [] : ['The calculator is not started, because Spark is not running. Run "fams-ops launch".'],
    refusals: [],
    confirmation: recounts
      ? `This discards today's totals, and counts those of today's records again that ${topic} still has. Go ahead?`
      : `This sets today's totals to zero, and skips the records that are in ${topic} now${mode === 'samples' ? ', also in a later recount' : ''}. Go ahead?`,
  };
}

const isInstalled = ({ instance }: PlacedInstance, facts: FactsByHost): boolean =>
  (facts.get(instance.host.name)?.services[HOT_LIST_JOB]?.state ?? 'absent') !== 'absent';

/** Refuses before the calculator is stopped. */
function requireResettable({ resolved, facts, metadata }: ClusterObservation, calculators: readonly PlacedInstance[]): void {
  const refuse = (reason: string, todo: string): never => {
    throw new AppError('NOT_READY', `Cannot reset the hot list: ${reason}. Nothing was changed.`, { todo: [todo] });
  };
  const lost = calculators.find(({ instance }) => !facts.has(instance.host.name))?.instance.host.name;
  if (lost !== undefined)
    refuse(
      `${lost} cannot be reached, and its calculator may still be counting`,
      'If the host is lost, remove its calculator role from the inventory.',
    );
  // The old rules would do the recount.
  if (calculators.some((placed) => isInstalled(placed, facts) && changedStartupFiles(placed, facts).length > 0))
    refuse(
      'the calculator has changes that are not launched',
      'Run "fams-ops launch" first. It installs them even if the calculator then fails to start.',
    );
  if (!metadata.ok) return refuse(`Kafka is not available (${metadata.reason})`, 'Run "fams-ops verify".');
  for (const name of [resolved.cluster.streaming.calculator.topic, HOT_LIST_SNAPSHOT_TOPIC]) {
    const topic = metadata.value.topics.find((one) => one.name === name);
    if (topic === undefined) refuse(`topic ${name} does not exist`, 'Run "fams-ops provision".');
    else if (topic.partitions.some(({ leader }) => leader < 0)) refuse(`a partition of ${name} has no leader`, 'Run "fams-ops verify".');
  }
}
