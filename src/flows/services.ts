// start, stop, restart: controls services in dependency order.
import { componentSpecs } from '../registry/specs.js';
import type { FactsByHost } from '../model/facts.js';
import { firstNonEmptyRefusals, refusal, type AppError } from '../errors/app-error.js';
import type { ActionReport, Stage } from '../model/plan/action.js';
import type { ResolvedCluster } from '../model/resolved.js';
import type { Cluster, HostName } from '../model/cluster.js';
import { isApplication } from '../model/queries/applications.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import { checkDirsBeforeStart } from '../plan/refusals/directories.js';
import { electionStagesAfter } from '../plan/preferred-election.js';
import { planRestart, planStart, planStop } from '../plan/services.js';
import { launchedComponentFilter, dropUnreachableHosts, filterComponents, componentTierFilter } from '../plan/component-filter.js';
import type { ClusterChangeOptions } from '../run/reconcile/locked-run.js';
import type { ClusterObservation } from '../run/observe.js';
import type { Outcome } from '../run/options.js';
import { SKIP_UNREACHABLE } from '../run/connections.js';
import { reconcile, type ApplyResult, type ReconcileDecision } from '../run/reconcile/reconcile.js';
import { withCommandRun, type Run } from '../run/run.js';
import { componentNamed, requireKnownComponents, hostAndComponentFilter } from '../run/scope.js';
import { resolveClusterFromInventory } from '../run/assumed.js';
import { withParticipants } from '../run/participants.js';
import { featureStartStagesOf, provisionParticipantsOf } from '../registry/flows.js';
import { decideElections } from './elect-leaders.js';

export interface ServiceControlResult {
  readonly changes: number;
  readonly actions: readonly ActionReport[];
  /** Targeted hosts that were skipped because they are unreachable. */
  readonly unreachable: readonly HostName[];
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
  const command = componentTierFilter(componentSpecs, 'streaming')(absent.component) ? 'launch' : 'provision';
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
  // An application that has finished, or was never launched, starts only if it is named.
  const starts = planStart(resolved, facts, (instance) => {
    const service = facts.get(instance.host.name)?.services[instance.component];
    const isIdle = isApplication(instance.component) && (service?.isFinished === true || service?.state === 'absent');
    return chosen(instance) && (!isIdle || components.length > 0);
  });
  return [...starts, ...featureStartStagesOf(resolved, facts, components)];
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
    const isExpected = launchedComponentFilter(componentSpecs, facts.values());
    const chosen = dropUnreachableHosts(
      filterComponents(resolved, (component) => isExpected(component) || request.components.includes(component)),
      facts,
    );
    const stages = planOf(request, chosen, facts);
    const refusals = firstNonEmptyRefusals(notInstalledErrors(stages, facts), checkDirsBeforeStart(chosen, facts, stages));
    const elections = electionStagesAfter(stages, chosen, facts);
    return { stages: [...stages, ...elections], notes: [], refusals, ...stopConfirmationOf(request, resolved), stopsAreTemporary: true };
  };

function buildResult({ actions }: ApplyResult, { cluster, skippedHosts, options }: Run): Outcome<ServiceControlResult> {
  // With --limit, report no unreachable hosts: the named hosts were required to be reachable, and the others are not affected.
  const unreachable = options.limit.length > 0 ? [] : [...skippedHosts];
  const complete = unreachable.length === 0;
  const result = { changes: actions.filter(({ outcome }) => outcome === 'changed').length, actions, unreachable };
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
    return decision;
  };
  // An election is what goes on without the hosts that are down, so they do not make it partial.
  const finish = (applied: ApplyResult, run: Run): Outcome<ServiceControlResult> =>
    buildResult(applied, options.electsLeaders === true ? { ...run, skippedHosts: new Set() } : run);
  return withCommandRun({ command: verb, subject: components, installs: null, validate, hostPolicy: SKIP_UNREACHABLE }, options, (run) =>
    withParticipants(run, participants, (current) => reconcile(current, { decide, finish }, { ...options, planOnly: false })),
  );
}
