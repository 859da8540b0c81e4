// applications reset: the only command that deletes a single checkpoint.
import { AppError } from '../../../errors/app-error.js';
import type { Cluster } from '../../../model/cluster.js';
import { actionHead, type ActionReport, type Stage } from '../../../model/plan/action.js';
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

export function resetApplication(options: FlowOptions & { readonly name: string }): Promise<Outcome<ResetResult>> {
  const { name, env } = options;
  const validate = (cluster: Cluster): void =>
    refuseUnknown(
      'application',
      [name],
      applicationsOf(cluster).map((one) => one.name),
    );
  const finish = ({ actions, notes }: ApplyResult, { cluster }: Run): Outcome<ResetResult> =>
    successOutcome(cluster.name, { changes: actions.filter(({ outcome }) => outcome === 'changed').length, actions, notes });
  const decide = (observed: ClusterObservation): ReconcileDecision => decideReset(name, observed);
  const spec = { command: 'applications reset', subject: [name], installs: null, validate, hostPolicy: SKIP_UNREACHABLE };
  return withCommandRun(spec, options, (run) =>
    withParticipants(run, [{ executors: applicationExecutors(env) }], (current) =>
      reconcile(current, { decide, finish }, { allow: [], planOnly: false }),
    ),
  );
}

const sinkWarning = (name: string, output: string): string =>
  `${name} will be held as long as ${output}/_spark_metadata has the batches of its old checkpoint, because Spark would drop as many new ones. Move ${output} away, or give the query a new output directory`;

export function decideReset(name: string, { resolved, facts }: Pick<ClusterObservation, 'resolved' | 'facts'>): ReconcileDecision {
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
    : `but keeps the consumer groups and topics of ${name}, from which Kafka Streams restores its state`;
  const action = {
    ...actionHead(host.host, component, 'application-reset'),
    summary: `delete the checkpoint${deletesOffsets ? ' and the offsets' : ''} of ${name}`,
    checkpoint,
    deletesOffsets,
  };
  const reset: Stage = { id: 'reset', title: `Reset ${name}`, actions: [action], width: 'all', after: [] };
  // A reset often goes with an update, and the old version would begin the new checkpoint.
  const starts = runsPlannedFiles(placed, host) && deployed.rejection === null;
  const inUse = deployed.queries.filter(({ isUnused }) => !isUnused);
  const locations = [checkpoint, ...inUse.filter(({ place }) => !place.startsWith('/')).map(({ location }) => location)];
  const warnings = [
    ...inUse.flatMap(({ output }) => (output === null ? [] : [sinkWarning(name, output)])),
    ...batchIdWarnings(inUse.map((query) => ({ ...query, batchId: -1 }))).map((warning) => `${name}: ${warning}`),
  ];
  return {
    stages: [
      ...planStop(resolved, facts, (instance) => instance.component === component, true),
      reset,
      ...(starts ? [startStage(component, [placed], [placed])] : []),
    ],
    notes: [
      ...warnings,
      ...(starts ? [] : [`${name} is stopped, and its checkpoint is deleted when it next starts. Run "fams-ops launch".`]),
    ],
    warnings,
    refusals: [],
    confirmation: `This deletes the checkpoint ${formatList(locations, Infinity)}, ${effect}. Go ahead?`,
  };
}
