// applications reset: the only command that deletes a single checkpoint.
import { AppError } from '../../../errors/app-error.js';
import type { Cluster } from '../../../model/cluster.js';
import type { HostFacts } from '../../../model/facts.js';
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
import { applicationsOf, hasInstances, hostsOf, usesSpark } from '../model/settings.js';
import { deployedApplicationsOf, type DeployedApplication } from '../plan/deployed.js';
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
  const decide = (observed: ClusterObservation): ReconcileDecision => decideReset(names, observed, options.limit);
  const spec = {
    command: 'applications reset',
    subject: names,
    installs: null,
    comparesCode: true,
    validate,
    hostPolicy: SKIP_UNREACHABLE,
  };
  return withCommandRun(spec, options, (run) =>
    withParticipants(run, [{ executors: applicationExecutors(env) }], (current) =>
      reconcile(current, { decide, finish }, { allow: [], planOnly: false }),
    ),
  );
}

const sinkWarning = (name: string, output: string): string =>
  `${name} will be held as long as ${output}/_spark_metadata has the batches of its old checkpoint, because Spark would drop as many new ones. Move ${output} away, or give the query a new output directory`;

type Observed = Pick<ClusterObservation, 'resolved' | 'facts'>;

export function decideReset(names: readonly string[], observed: Observed, limit: readonly string[] = []): ReconcileDecision {
  const plans = names.flatMap((name) => instancesToReset(name, observed, limit)).map(planReset);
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

type ObservedInstance = DeployedApplication & { readonly host: HostFacts };

function instancesToReset(name: string, { resolved, facts }: Observed, limit: readonly string[]): readonly ObservedInstance[] {
  const refuse = (reason: string, todo: string): AppError =>
    new AppError('NOT_READY', `Cannot reset ${name}: ${reason}.`, { todo: [todo] });
  const all = deployedApplicationsOf(resolved, facts).filter(({ application }) => application.name === name);
  if (all[0] === undefined) throw refuse('a standby runs no applications', 'Reset it on the primary.');
  const declared = hostsOf(all[0].application);
  const chosen = declared.filter((host) => limit.length === 0 || limit.includes(host));
  if (chosen.length === 0) throw refuse('it runs on none of the hosts in --limit', `Name one of ${declared.join(', ')}.`);
  return chosen.map((host) => {
    const deployed = all.find((one) => one.host?.host === host);
    if (deployed?.host !== undefined) return { ...deployed, host: deployed.host };
    throw refuse(`its host ${host} cannot be reached`, 'If the host is lost, give the application another one in the inventory.');
  });
}

function planReset(deployed: ObservedInstance): PlannedReset {
  const { placed, host, checkpoint } = deployed;
  const { name } = deployed.application;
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
    start: starts
      ? {
          ...startStage(component, [placed], [placed]),
          id: `start:${component}${hasInstances(deployed.application) ? `:${host.host}` : ''}`,
        }
      : null,
    notes: [
      ...warnings,
      ...(starts ? [] : [`${name} is stopped, and its checkpoint is deleted when it next starts. Run "fams-ops launch".`]),
    ],
    warnings,
    effect: `This deletes the checkpoint ${formatList(locations, Infinity)}${hasInstances(deployed.application) ? ` on ${host.host}` : ''}, ${effect}.`,
  };
}
