// launch: starts or stops Spark, the producer and the calculator on a running Kafka cluster.
import { AppError } from '../../../errors/app-error.js';
import { requireClientCompatibility } from '../live/client-compatibility.js';
import { kafkaGenerationOf } from '../../../kafka/index.js';
import { createAdmin, usersAndAclsSource } from '../../../kafka/live.js';
import { loadInventory } from '../../../inventory/load.js';
import type { Cluster } from '../../../model/cluster.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { hadTotals } from '../../../model/deployments.js';
import type { Plan, Risk, Stage } from '../../../model/plan/action.js';
import { HOT_LIST_JOB, PRODUCER_JOB } from '../../../model/queries/jobs.js';
import { planLaunch } from '../../../plan/plan.js';
import { planStreamingUsers } from '../../../plan/users.js';
import { unprefixedSecretRefusals } from '../../../plan/migrations/spark-secret.js';
import { deployRefusals } from '../../../plan/refusals/refusals.js';
import { assignedRolesOf, filterComponents, componentTierFilter, isComponentName } from '../../../plan/component-filter.js';
import { deployUnreachablePolicy, verifyDeployedTier, type DeployOptions, type DeployResult } from '../../../flows/provision/result.js';
import type { ClusterObservation, ObservationWithReadCache } from '../../../run/observe.js';
import { addPreflightResults } from '../../../flows/provision/preflight.js';
import type { Outcome } from '../../../run/options.js';
import { reconcile, type ReconcileDecision } from '../../../run/reconcile/reconcile.js';
import { withParticipants, type LaunchParticipant } from '../../../run/participants.js';
import { applicationComponentOf, applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import { withCommandRun, type Run } from '../../../run/run.js';
import { controlServices, type ServiceControlOptions, type ServiceControlResult } from '../../../flows/services.js';
import { hotListChangeNotes } from '../hot-list/change-notes.js';
import { readCommittedSnapshot } from '../hot-list/live/snapshots.js';
import { uiAccessNotes } from '../spark/authentication.js';
import { sampleStartQuestionOf } from './samples.js';
import { selectionFilter } from '../../../plan/selection-filter.js';
import { planSelectedLaunch } from '../../../plan/selection.js';

export interface LaunchOptions extends DeployOptions {
  /** The applications to deploy; by default the whole tier. */
  readonly names?: readonly string[];
}

export async function launch(options: LaunchOptions, participant: LaunchParticipant): Promise<Outcome<DeployResult>> {
  const reconciler = { decide: decideWith(participant), finish: verifyDeployedTier('streaming') };
  const subject = [...new Set(options.names)];
  const only = subject.length === 0 ? undefined : subject.map(applicationComponentOf);
  let declared: readonly string[] = [];
  const validate = (cluster: Cluster): void => {
    declared = assignedRolesOf(cluster, 'streaming').filter(isApplication).map(applicationNameOf);
  };
  const hostPolicy = deployUnreachablePolicy(options);
  try {
    return await withCommandRun({ command: 'launch', subject, only, installs: 'streaming', validate, hostPolicy }, options, (run) =>
      withParticipants(run, [participant], (current) => reconcile(current, reconciler, options)),
    );
  } catch (error) {
    if (only !== undefined || declared.length < 2 || !(error instanceof AppError) || !BLOCKING_ERRORS.includes(error.code)) throw error;
    throw error.withTodo(
      `To deploy the applications that this does not affect, run "fams-ops launch NAME..." (any of ${declared.join(', ')}).`,
    );
  }
}

/** Those with which one application can end the run before any has started. */
const BLOCKING_ERRORS: readonly AppError['code'][] = [
  'BUNDLE_MISSING',
  'BUNDLE_REFUSED',
  'HOST_UNFIT',
  'HOST_UNREACHABLE',
  'HOSTS_FAILED',
  'DATA_REFUSED',
  'USAGE',
];

const streamingTierOf = ({ resolved }: ClusterObservation, only?: Run['only']): ResolvedCluster =>
  filterComponents(
    resolved,
    only === undefined ? componentTierFilter(resolved.specs, 'streaming') : selectionFilter(only, resolved.cluster),
  );

/** @throws AppError NOT_READY if Kafka is not available */
const decideWith =
  (participant: LaunchParticipant) =>
  async (observation: ObservationWithReadCache, run: Run, probing: boolean): Promise<ReconcileDecision> => {
    // The last service may have been removed from the inventory, and still be on its host or in the record.
    const { components, deploymentRecord } = observation.resolved;
    if (run.only === undefined && !components.some(isApplication) && deploymentRecord.deployments.length === 0)
      requireStreamingRoles(run.cluster);
    const decision = decideLaunch(observation, run);
    if (decision.refusals.length > 0) return decision;
    const { metadata, resolved } = observation;
    const live = { ...run.connections.live, signal: run.options.signal };
    if (metadata.ok) await requireClientCompatibility({ resolved, live, metadata: metadata.value, deadlineMs: CLIENT_CHECK_TIMEOUT_MS });
    const complete = await participant.plan(
      run.only === undefined ? await withExampleJob(decision, observation, live) : decision,
      observation,
      run,
    );
    return addPreflightResults(complete, streamingTierOf(observation, run.only), observation, probing);
  };

async function withExampleJob(
  decision: ReconcileDecision,
  observation: ObservationWithReadCache,
  live: LiveCluster,
): Promise<ReconcileDecision> {
  const { stages, notes } = await planStreamingAcls(observation);
  const isEmpty = await lacksFormerTotals(observation, live);
  return {
    ...decision,
    ...(await sampleStartQuestionOf(observation, live)),
    stages: [...stages, ...(isEmpty ? decision.stages.map(withLostTotalsRisk) : decision.stages)],
    notes: [
      ...decision.notes,
      ...notes,
      ...hotListChangeNotes(observation.resolved, observation.facts),
      ...uiAccessNotes(observation.resolved, observation.facts),
    ],
  };
}

async function lacksFormerTotals({ resolved }: ClusterObservation, live: LiveCluster): Promise<boolean> {
  if (!hadTotals(resolved.deploymentRecord)) return false;
  return (await readCommittedSnapshot({ resolved, live, admin: createAdmin(resolved, live) })) === null;
}

const LOST_TOTALS: Risk = {
  name: 'data-loss',
  detail: 'the totals of the hot list are gone since the cluster was built again, and new records would be in the way of a restore',
  lasting: true,
  remedy: 'If you have a backup, first run "fams-ops restore DIR".',
};

const withLostTotalsRisk = (stage: Stage): Stage => ({
  ...stage,
  actions: stage.actions.map((action) =>
    action.kind === 'service-start' && [HOT_LIST_JOB, PRODUCER_JOB].some((job) => job === action.component)
      ? { ...action, risks: [...action.risks, LOST_TOTALS] }
      : action,
  ),
});

/** Plans the ACLs of the streaming jobs. The plan is empty if clients do not authenticate. */
async function planStreamingAcls({ resolved, reads }: ObservationWithReadCache): Promise<Plan> {
  if (!kafkaGenerationOf(resolved.cluster.software.kafka.version).supports.acls) return { stages: [], notes: [] };
  const security = await reads.read(usersAndAclsSource);
  if (!security.ok)
    throw new AppError('NOT_READY', `Cannot read the ACLs of the streaming jobs: ${security.reason}. Nothing was changed.`, {
      todo: PROVISION_FIRST,
    });
  return security.value === null ? { stages: [], notes: [] } : planStreamingUsers(resolved, security.value);
}

export function decideLaunch(observation: ClusterObservation, { only }: Pick<Run, 'only'>): ReconcileDecision {
  const { facts } = observation;
  const scope = streamingTierOf(observation, only);
  requireKafkaReady({ ...observation, resolved: scope });
  const plan =
    only === undefined ? { ...planLaunch(scope, facts), refusals: [] } : planSelectedLaunch(streamingTierOf(observation), facts, only);
  return {
    ...plan,
    appliesTier: 'streaming',
    refusals: [...deployRefusals(scope, observation), ...unprefixedSecretRefusals(scope, facts), ...plan.refusals],
  };
}

/** `components` selects components of the streaming tier; empty means all of them. */
export async function stopStreaming(options: Omit<ServiceControlOptions, 'verb'>): Promise<Outcome<ServiceControlResult>> {
  const { cluster } = await loadInventory(options.inventory);
  requireStreamingRoles(cluster);
  const assigned = assignedRolesOf(cluster, 'streaming');
  const invalid = options.components.find((component) => isComponentName(component) && !assigned.includes(component));
  if (invalid !== undefined)
    throw new AppError('USAGE', `${invalid} is not a streaming component of this cluster.`, {
      todo: [`Streaming components: ${assigned.join(', ')}. To stop ${invalid}, run "fams-ops stop ${invalid}".`],
    });
  return controlServices({ ...options, verb: 'stop', components: options.components.length > 0 ? options.components : assigned });
}

function requireStreamingRoles(cluster: Cluster): void {
  if (assignedRolesOf(cluster, 'streaming').length > 0) return;
  throw new AppError('USAGE', 'No host has a streaming role, so there is nothing to launch.', {
    todo: ['Add an entry to applications, or assign the roles spark-master, spark-worker, calculator and producer to hosts.'],
  });
}

const CLIENT_CHECK_TIMEOUT_MS = 8000;

const PROVISION_FIRST = ['Run "fams-ops provision" first, or "fams-ops verify" to diagnose the cluster.'];

/** Throws unless brokers are registered and the topics that the streaming jobs need exist. */
function requireKafkaReady({ metadata, resolved }: ClusterObservation): void {
  if (!metadata.ok)
    throw new AppError('NOT_READY', `Cannot launch because Kafka is not available: ${metadata.reason}.`, { todo: PROVISION_FIRST });
  const { brokers, topics } = metadata.value;
  if (brokers.length === 0)
    throw new AppError('NOT_READY', 'Cannot launch because Kafka is not available: no broker is registered.', { todo: PROVISION_FIRST });
  const { producer, calculator } = resolved.cluster.streaming;
  const has = (job: 'producer' | 'calculator'): boolean => resolved.placed.some(({ instance }) => instance.component === job);
  const declared = resolved.cluster.topics.map(({ name }) => name);
  const needed = [
    ...(has('producer') ? [producer.topic] : []),
    ...(has('calculator') ? [calculator.topic, calculator.output] : []),
    ...declared,
  ];
  const missing = [...new Set(needed)].filter((name) => !topics.some((topic) => topic.name === name));
  if (missing.length === 0) return;
  const undeclared = missing.filter((name) => !declared.includes(name));
  const declareFirst = [
    `Add ${undeclared.map((name) => `{ name: ${name}${name === calculator.output ? ', partitions: 1' : ''} }`).join(' and ')} to topics in the inventory, then run "fams-ops provision".`,
    'If you do not want the example jobs, set streaming: false.',
  ];
  throw new AppError('NOT_READY', `Missing topics: ${missing.join(', ')}. Nothing was changed.`, {
    todo: undeclared.length > 0 ? declareFirst : PROVISION_FIRST,
  });
}
