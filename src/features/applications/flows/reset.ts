// applications reset: the only command that deletes a single checkpoint.
import { AppError } from '../../../errors/app-error.js';
import type { Cluster } from '../../../model/cluster.js';
import { actionHead, type Action, type ActionReport, type Stage } from '../../../model/plan/action.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { planStop, startStage } from '../../../plan/services.js';
import { SKIP_UNREACHABLE } from '../../../run/connections.js';
import type { ClusterObservation } from '../../../run/observe.js';
import { successOutcome, type FlowOptions, type Outcome } from '../../../run/options.js';
import { withParticipants } from '../../../run/participants.js';
import { reconcile, type ApplyResult, type ReconcileDecision } from '../../../run/reconcile/reconcile.js';
import { withCommandRun, type Run } from '../../../run/run.js';
import { refuseUnknown } from '../../../run/scope.js';
import { runsPlannedFiles } from '../../../service-files/fingerprint.js';
import { applicationsOf, usesSpark } from '../model/settings.js';
import { deployedApplicationsOf } from '../plan/deployed.js';
import { applicationExecutors } from './executors.js';
import { formatList } from '../../../util/text.js';
import { batchIdWarnings } from '../model/consequences.js';

export interface ResetResult {
  readonly changes: number;
  readonly actions: readonly ActionReport[];
  readonly notes: readonly string[];
}

export function resetApplications(options: FlowOptions & { readonly names: readonly string[] }): Promise<Outcome<ResetResult>> {
  const { env } = options;
  const names = [...new Set(options.names)];
  const validate = (cluster: Cluster): void =>
    refuseUnknown(
      'application',
      names,
      applicationsOf(cluster).map((one) => one.name),
    );
  const finish = ({ actions, notes }: ApplyResult, { cluster }: Run): Outcome<ResetResult> =>
    successOutcome(cluster.name, { changes: actions.filter(({ outcome }) => outcome === 'changed').length, actions, notes });
  const decide = (observed: ClusterObservation): ReconcileDecision => decideReset(names, observed);
  const spec = { command: 'applications reset', subject: names, installs: null, validate, hostPolicy: SKIP_UNREACHABLE };
  return withCommandRun(spec, options, (run) =>
    withParticipants(run, [{ executors: applicationExecutors(env) }], (current) =>
      reconcile(current, { decide, finish }, { allow: [], planOnly: false }),
    ),
  );
}

const sinkWarning = (name: string, output: string): string =>
  `${name} will be held as long as ${output}/_spark_metadata has the batches of its old checkpoint, because Spark would drop as many new ones. Move ${output} away, or give the query a new output directory`;

type Observed = Pick<ClusterObservation, 'resolved' | 'facts'>;

export function decideReset(names: readonly string[], observed: Observed): ReconcileDecision {
  const plans = names.map((name) => planReset(name, observed));
  const components: readonly string[] = names.map(applicationComponentOf);
  const reset: Stage = {
    id: 'reset',
    title: `Reset ${formatList(names)}`,
    actions: plans.map(({ action }) => action),
    width: 'all',
    after: [],
  };
  return {
    stages: [
      ...planStop(observed.resolved, observed.facts, ({ component }) => components.includes(component), true),
      reset,
      ...plans.flatMap(({ start }) => start ?? []),
    ],
    notes: plans.flatMap(({ notes }) => notes),
    warnings: plans.flatMap(({ warnings }) => warnings),
    refusals: [],
    confirmation: `${plans.map(({ effect }) => effect).join(' ')} Go ahead?`,
  };
}

interface PlannedReset {
  readonly action: Action;
  readonly start: Stage | null;
  readonly notes: readonly string[];
  readonly warnings: readonly string[];
  readonly effect: string;
}

function planReset(name: string, { resolved, facts }: Observed): PlannedReset {
  const deployed = deployedApplicationsOf(resolved, facts).find(({ application }) => application.name === name);
  if (deployed?.host?.host !== deployed?.application.host || deployed?.host === undefined)
    throw new AppError(
      'NOT_READY',
      `Cannot reset ${name}: ${deployed ? `its host ${deployed.application.host} cannot be reached` : 'a standby runs no applications'}.`,
      {
        todo: [deployed ? 'If the host is lost, give the application another one in the inventory.' : 'Reset it on the primary.'],
      },
    );
  const { placed, host, checkpoint } = deployed;
  const component = applicationComponentOf(name);
  const deletesOffsets = usesSpark(deployed.application);
  const effect = deletesOffsets
    ? `so ${name} loses its state and begins at its starting offsets again`
    : `but keeps the working directory, the consumer groups and the topics of ${name}, from which Kafka Streams restores its state`;
  const action = {
    ...actionHead(host.host, component, 'application-reset'),
    summary: `delete the checkpoint${deletesOffsets ? ' and the offsets' : ''} of ${name}`,
    checkpoint,
    deletesOffsets,
  };
  // A reset often goes with an update, and the old version would begin the new checkpoint.
  const starts = runsPlannedFiles(placed, host) && deployed.rejection === null;
  const inUse = deployed.queries.filter(({ isUnused }) => !isUnused);
  const locations = [checkpoint, ...inUse.filter(({ place }) => !place.startsWith('/')).map(({ location }) => location)];
  const warnings = [
    ...inUse.flatMap(({ output }) => (output === null ? [] : [sinkWarning(name, output)])),
    ...batchIdWarnings(inUse.map((query) => ({ ...query, batchId: -1 }))).map((warning) => `${name}: ${warning}`),
  ];
  return {
    action,
    start: starts ? startStage(component, [placed], [placed]) : null,
    notes: [
      ...warnings,
      ...(starts ? [] : [`${name} is stopped, and its checkpoint is deleted when it next starts. Run "fams-ops launch".`]),
    ],
    warnings,
    effect: `This deletes the checkpoint ${formatList(locations, Infinity)}, ${effect}.`,
  };
}
