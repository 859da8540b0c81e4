// start, stop, restart: controls services in dependency order.
import type { FactsByHost } from '../model/facts.js';
import { firstNonEmptyRefusals, refusal, type AppError } from '../errors/app-error.js';
import type { ActionReport, Stage } from '../model/plan/action.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { Cluster, HostName } from '../model/cluster.js';
import { deploymentName, isDeployed } from '../model/deployments.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import { checkDirsBeforeStart } from '../plan/refusals/directories.js';
import { electionStagesAfter } from '../plan/preferred-election.js';
import { planIndexRepairs } from '../plan/repair/stages.js';
import { planRestart, planStart, planStop } from '../plan/services.js';
import { expectedComponentFilter, dropUnreachableHosts, filterComponents } from '../plan/component-filter.js';
import { isStreamingComponent } from '../plan/deployment-record.js';
import type { ClusterChangeOptions } from '../run/reconcile/locked-run.js';
import type { ClusterObservation } from '../run/observe.js';
import type { Outcome } from '../run/options.js';
import { SKIP_UNREACHABLE } from '../run/connections.js';
import { reconcile, type ApplyResult, type ReconcileDecision } from '../run/reconcile/reconcile.js';
import { withCommandRun, type Run } from '../run/run.js';
import { componentNamed, requireKnownComponents, hostAndComponentFilter } from '../run/scope.js';
import { resolveClusterFromInventory } from '../run/assumed.js';
import { withParticipants } from '../run/participants.js';
import { FEATURES, provisionParticipantsOf } from '../registry/flows.js';
import { decideElections } from './elect-leaders.js';

export interface ServiceControlResult {
  readonly changes: number;
  readonly actions: readonly ActionReport[];
  /** Targeted hosts that were skipped because they are unreachable. */
  readonly unreachable: readonly HostName[];
  /** The launched services that `start` or `restart` has not found on their hosts, as `HOST/COMPONENT`; absent if there are none. */
  readonly missing?: readonly string[];
}

export interface ServiceControlOptions extends ClusterChangeOptions {
  readonly verb: 'start' | 'stop' | 'restart';
  /** Empty means all components. */
  readonly components: readonly string[];
  /** For `start`: run unclean leader elections instead of starting services. */
  readonly electsLeaders?: boolean;
}

/** Returns an error if a service to start is not installed. Reports only the first, because one command installs them all. */
function notInstalledErrors(stages: readonly Stage[], facts: FactsByHost): readonly AppError[] {
  const absent = stages
    .flatMap(({ actions }) => actions)
    .find(({ kind, host, component }) => kind === 'service-start' && facts.get(host)?.services[component]?.state === 'absent');
  if (absent === undefined) return [];
  const command = isStreamingComponent(absent.component) ? 'launch' : 'provision';
  return refusal('NOT_READY', `${absent.component} is not installed on ${absent.host}.`, {
    where: { host: absent.host },
    todo: [`Run "fams-ops ${command}" to install and start the missing services.`],
  });
}

type ServiceRequest = Pick<ServiceControlOptions, 'verb' | 'limit' | 'components'>;

function planOf({ verb, limit, components }: ServiceRequest, resolved: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  const chosen = hostAndComponentFilter(limit, components);
  if (verb === 'restart') return planRestart(resolved, facts, chosen, components);
  if (verb === 'stop') return planStop(resolved, facts, chosen);
  // A finished application starts only if it is named. Nor may a service that only `launch` can install keep Kafka from starting.
  const starts = planStart(resolved, facts, (instance) => {
    const service = facts.get(instance.host.name)?.services[instance.component];
    const isIdle = isStreamingComponent(instance.component) && (service?.isFinished === true || service?.state === 'absent');
    return chosen(instance) && (!isIdle || components.length > 0);
  });
  return [...starts, ...FEATURES.flatMap((feature) => feature.startStagesOf?.(resolved, facts, components) ?? [])];
}

/** Whoever stops the whole cluster, or every broker, intends the outage. */
function stopConfirmationOf(
  { verb, limit, components }: ServiceRequest,
  resolved: ResolvedCluster,
): Pick<ReconcileDecision, 'confirmsStops'> {
  if (verb !== 'stop' || limit.length + components.length === 0) return {};
  const chosen = hostAndComponentFilter(limit, components);
  return {
    confirmsStops: placedInstancesOf(resolved, KAFKA_COMPONENT).every(({ instance }) => chosen(instance)) ? 'on-terminal' : 'always',
  };
}

/** Without component names, selects the Kafka tier, plus the streaming tier if it has been launched. */
export const decideServiceActions =
  (request: ServiceRequest) =>
  ({ resolved, facts }: ClusterObservation): ReconcileDecision => {
    const isExpected = expectedComponentFilter(resolved);
    const chosen = dropUnreachableHosts(
      filterComponents(resolved, (component) => isExpected(component) || request.components.includes(component)),
      facts,
    );
    const planned = planOf(request, chosen, facts);
    const stages = [...planIndexRepairs(chosen, facts, planned), ...planned];
    const refusals = firstNonEmptyRefusals(notInstalledErrors(stages, facts), checkDirsBeforeStart(chosen, facts, stages));
    const elections = electionStagesAfter(stages, chosen, facts);
    return { stages: [...stages, ...elections], notes: [], refusals, ...stopConfirmationOf(request, resolved), stopsAreTemporary: true };
  };

function missingServicesOf({ observation, lockedPlan }: ApplyResult, { verb, limit, components }: ServiceRequest): readonly string[] {
  const observed = observation ?? lockedPlan?.observation;
  if (observed === undefined || verb === 'stop' || components.length > 0) return [];
  const { resolved, facts } = observed;
  return resolved.placed
    .map(({ instance }) => instance)
    .filter(hostAndComponentFilter(limit, []))
    .map(({ component, host }) => ({ component, host: host.name }))
    .filter(
      ({ component, host }) => isDeployed(resolved.deploymentRecord, component) && facts.get(host)?.services[component]?.state === 'absent',
    )
    .map(deploymentName);
}

function buildResult(
  applied: ApplyResult,
  { cluster, skippedHosts, options }: Run,
  request: ServiceRequest,
): Outcome<ServiceControlResult> {
  const { actions } = applied;
  const missing = missingServicesOf(applied, request);
  // With --limit, report no unreachable hosts: the named hosts were required to be reachable, and the others are not affected.
  const unreachable = options.limit.length > 0 ? [] : [...skippedHosts];
  const complete = unreachable.length + missing.length === 0;
  const result = {
    changes: actions.filter(({ outcome }) => outcome === 'changed').length,
    actions,
    unreachable,
    ...(missing.length > 0 && { missing }),
  };
  return { cluster: cluster.name, ok: complete, exitCode: complete ? 0 : 3, result };
}

export function controlServices(options: ServiceControlOptions): Promise<Outcome<ServiceControlResult>> {
  const { verb, components } = options;
  const validate = (cluster: Cluster): void => requireKnownComponents(resolveClusterFromInventory(cluster), components);
  const participants = verb === 'stop' ? [] : provisionParticipantsOf({});
  const decide = async (observed: ClusterObservation, run: Run): Promise<ReconcileDecision> => {
    if (options.electsLeaders === true) return decideElections(observed, run);
    let decision = decideServiceActions({ ...options, components: components.map((name) => componentNamed(name, run.cluster)) })(observed);
    for (const one of participants) decision = (await one.planStart?.(decision, observed, run)) ?? decision;
    const { stages, consequences = [] } = decision;
    const ofFeatures = await Promise.all(FEATURES.flatMap((feature) => feature.startConsequencesOf?.(stages, observed, run) ?? []));
    return { ...decision, consequences: [...consequences, ...ofFeatures.flat()] };
  };
  // An election is what goes on without the hosts that are down, so they do not make it partial.
  const finish = (applied: ApplyResult, run: Run): Outcome<ServiceControlResult> =>
    buildResult(applied, options.electsLeaders === true ? { ...run, skippedHosts: new Set() } : run, options);
  return withCommandRun({ command: verb, subject: components, installs: null, validate, hostPolicy: SKIP_UNREACHABLE }, options, (run) =>
    withParticipants(run, participants, (current) => reconcile(current, { decide, finish }, { ...options, planOnly: false })),
  );
}
