// Builds the stages of provision and launch from the resolved cluster and the facts. Features add stages of their own.
import { isApplication } from '../model/queries/applications.js';
import { KAFKA_COMPONENT, instanceHoldsData, placedInstancesOf, quorumComponent, quorumWasInService } from '../model/queries/instances.js';
import type { Action, Risk, ReadinessGateRef, Plan, Stage } from '../model/plan/action.js';
import type { ReadResult, ClusterMetadata } from '../model/observed.js';
import type { ComponentName } from '../model/cluster.js';
import type { FactsByHost } from '../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import { enableAtBootStage } from './boot.js';
import { dropUnreachableHosts, filterComponents } from './component-filter.js';
import { hasIncompatibleCertificate, plannerOf } from '../kafka/index.js';
import { startDependencies } from './order.js';
import { electionStagesAfter } from './preferred-election.js';
import { supervisorUpdateStage } from './migrations/supervisors.js';
import { withRetriesStopped } from './supervisors.js';
import { planHostSetup } from './prepare.js';
import { planStorageRepairs } from './repair/stages.js';
import { planEmptyMemberStart } from './empty-members.js';
import { hasStaleSecret, changedStartupFiles, restartAction, restartReason, staleSparkReleaseOf } from '../service-files/restart.js';
import { startAction, stopAction } from '../service-files/actions.js';
import { stopOrphansStage, orphanedServiceNotes, orphanedServices, type OrphanedService } from './orphans.js';
import { deferSoftwareSwitch } from './software-switch.js';
import { deferGrowthFiles, quorumGrowthOf, quorumGrowthStages, type QuorumGrowth } from './quorum-growth.js';
import { hasOutdatedReplicationFactor } from './replication-factors.js';
import { NO_TOPIC_CHANGES, planTopics } from './topics.js';
import { inProvisionOrder, placeStages, type ProvisionStage } from './provision-order.js';
import { withRestartConsequences } from './restart-consequences.js';
import { withListenerRollback } from './listener-rollback.js';
import { topicStage } from './topic-stage.js';
import { addedLogDirNotes, withLogDirsRetired } from './log-dirs/retirement.js';

export interface ProvisionPlan extends Plan {
  readonly stages: readonly ProvisionStage[];
  /** True if replication factors may still differ afterwards, in a way that can only be seen once the plan is applied. */
  readonly needsAnotherRound: boolean;
}

/** If `metadata` is unreadable, topic changes are planned just before they run. `users` are the stages for users and ACLs. */
export function planProvision(
  fullCluster: ResolvedCluster,
  facts: FactsByHost,
  metadata: ReadResult<ClusterMetadata>,
  users: readonly Stage[] = [],
): ProvisionPlan {
  const resolved = dropUnreachableHosts(fullCluster, facts);
  // An orphaned broker or quorum member may hold the last copy of some data, so stopping it is left to the user.
  const storesData = (component: ComponentName): boolean =>
    resolved.specs.some(({ name, deployedConfig }) => name === component && deployedConfig !== null);
  const orphans = orphanedServices(resolved, facts).filter(({ component }) => !storesData(component));
  const annotated = withRestartConsequences(planServices(resolved, facts, orphans), resolved, facts);
  const planned = withListenerRollback(
    deferSoftwareSwitch(withLogDirsRetired(annotated, resolved, facts), resolved, facts),
    resolved,
    facts,
  );
  const clients = planned.filter((one) => startsClient(one, resolved));
  const services = planned.filter((one) => !clients.includes(one));
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT);
  // An unregistered broker with outdated files may need its restart to register, so no replica is planned for it.
  const starting = brokers.filter((broker) => requiredStep(broker, facts) !== 'restart').map(({ instance }) => instance.id);
  const topics = metadata.ok
    ? planTopics(resolved, metadata.value, fullCluster.cluster, starting)
    : { ...NO_TOPIC_CHANGES, notes: [TOPICS_LATER] };
  const recovering = brokers.filter((broker) => requiredStep(broker, facts) !== 'nothing').map(({ instance }) => instance.id);
  const stage = topicStage(resolved, fullCluster.cluster, metadata, topics, recovering);
  const topicsLate = !metadata.ok && services.length > 0;
  const stages = inProvisionOrder([
    ...placeServiceStages(services),
    ...placeStages(topics.protectsRestart ? 'add-replicas-first' : 'add-replicas', topics.raising),
    ...placeStages('topics', [topicsLate ? { ...stage, late: metadata.reason } : stage]),
    ...placeStages('users', metadata.ok || topicsLate ? users : []),
    ...placeStages('clients', clients),
    ...placeStages('remove-replicas', topics.lowering),
  ]);
  const hasData = brokers.some((broker) => instanceHoldsData(broker, facts));
  return {
    stages: inProvisionOrder([...stages, ...placeStages('leaders', electionStagesAfter(stages, resolved, facts))]),
    notes: [
      ...topics.notes,
      ...addedLogDirNotes(resolved, facts),
      ...orphanedServiceNotes(filterComponents(resolved, storesData), facts),
      ...plannerOf(resolved).replacedHostNotes(resolved, facts),
    ],
    needsAnotherRound:
      topics.lowering.length > 0 ||
      (hasData &&
        services.length > 0 &&
        (topicsLate || topics.isPostponed || brokers.some((one) => hasOutdatedReplicationFactor(one, facts)))),
  };
}

function placeServiceStages(stages: readonly Stage[]): readonly ProvisionStage[] {
  const roll = stages.findIndex(({ id }) => id === `roll:${KAFKA_COMPONENT}`);
  return stages.flatMap((stage, i) =>
    placeStages(stage.id === 'prepare' ? 'prepare' : roll === -1 || i < roll ? 'start' : 'restart-brokers', [stage]),
  );
}

const startsClient = ({ actions }: Stage, { specs }: ResolvedCluster): boolean =>
  actions.some(({ kind, component }) => kind.startsWith('service-') && startDependencies(component, specs).includes(KAFKA_COMPONENT));

/** Streaming services hold no data that a stop would lose, so orphaned ones are stopped. */
export function planLaunch(fullCluster: ResolvedCluster, facts: FactsByHost): Plan {
  const resolved = dropUnreachableHosts(fullCluster, facts);
  return { stages: planServices(resolved, facts, orphanedServices(resolved, facts)), notes: [] };
}

/** Plans only the quorum members of an existing cluster. They never bootstrap a new quorum, even if their disks are empty. */
export function planQuorum(fullCluster: ResolvedCluster, facts: FactsByHost): readonly Stage[] {
  const quorum = filterComponents(fullCluster, (component) => component === quorumComponent(fullCluster.specs));
  return deferSoftwareSwitch(planServices(dropUnreachableHosts(quorum, facts), facts, [], true), quorum, facts);
}

/** Stages that prepare the hosts and then start or restart the services. @param orphans orphaned services to stop */
function planServices(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  orphans: readonly OrphanedService[],
  hasRun = quorumWasInService(resolved, facts),
): readonly Stage[] {
  const planner = plannerOf(resolved);
  const growth = quorumGrowthOf(resolved, facts);
  const bootstrapping = !hasRun && growth === null && planner.needsQuorumBootstrap(resolved, facts);
  const setup = resolved.cluster.hosts.flatMap((host) => {
    const hostFacts = facts.get(host.name);
    const placed = resolved.placed.filter(({ instance }) => instance.host.name === host.name);
    if (hostFacts === undefined) return [];
    const actions = [
      ...planHostSetup(placed, hostFacts, resolved.trust, planner),
      ...planner.planStorageFormat(placed, facts, bootstrapping),
    ];
    return withRetriesStopped(actions, placed, hostFacts);
  });
  // src/features/applications plans when the applications start and stop.
  const components = resolved.components.filter((component) => !isApplication(component));
  const running = resolved.placed.filter((placement) => requiredStep(placement, facts) === 'nothing');
  const stages: readonly Stage[] = [
    ...planner.writeNodeIdListsLast(
      { id: 'prepare', title: 'Prepare the hosts', actions: setup, width: 'all', after: [] },
      resolved,
      facts,
    ),
    ...components
      .filter((component) => instancesToStart(resolved, component, facts).length === 0)
      .toReversed()
      .map((component) => stopOrphansStage(component, orphans, resolved.cluster)),
    ...components.flatMap((component) => serviceStages(resolved, component, facts, orphans, { hasRun, growth })),
    supervisorUpdateStage(running, facts),
    enableAtBootStage(running, facts),
  ];
  return deferGrowthFiles(stages, growth).filter((stage) => stage.actions.length > 0);
}

export const TOPICS_LATER = 'The Kafka metadata cannot be read yet; topics will be compared once it is available.';

const instancesToStart = (resolved: ResolvedCluster, component: ComponentName, facts: FactsByHost): readonly PlacedInstance[] =>
  placedInstancesOf(resolved, component).filter((placement) => requiredStep(placement, facts) === 'start');

/**
 * Stopped instances start together, because a single member cannot form a quorum. Instances with outdated files then get a rolling restart.
 * If a service moves, the new instance is started, the old one is stopped, and only then is readiness checked. An interrupted run therefore
 * always leaves one of the two running.
 */
function serviceStages(
  resolved: ResolvedCluster,
  component: ComponentName,
  facts: FactsByHost,
  orphans: readonly OrphanedService[],
  { hasRun, growth }: { readonly hasRun: boolean; readonly growth: QuorumGrowth | null },
): readonly Stage[] {
  const placed = placedInstancesOf(resolved, component);
  const planner = plannerOf(resolved);
  const repairs = planStorageRepairs(resolved, component, facts);
  const others = placed.filter((placement) => !repairs.late.includes(placement));
  const start = others.filter((placement) => repairs.early.includes(placement) || requiredStep(placement, facts) === 'start');
  const running = others.filter((placement) => !start.includes(placement));
  const blocking = planner.controllersBlockingJoin(start, running, facts);
  const restart = running.filter((placement) => requiredStep(placement, facts) === 'restart' && !blocking.includes(placement));
  const lateHosts = repairs.late.map(({ instance }) => instance.host.name);
  const withoutLate = (gates: readonly ReadinessGateRef[]): readonly ReadinessGateRef[] =>
    gates.map((gate) => ({ ...gate, hosts: gate.hosts.filter((host) => !lateHosts.includes(host)) }));
  const ready = [{ component, hosts: placed.map(({ instance }) => instance.host.name) }];
  const moved = start.length > 0 && orphans.some((orphan) => orphan.component === component);
  const { trust } = resolved;
  const rejected = restart.filter(
    ({ instance, running }) => trust && hasIncompatibleCertificate(running, trust, facts.get(instance.host.name)?.clockMs ?? 0),
  );
  if (growth !== null && component === quorumComponent(resolved.specs)) {
    const added = restart.filter((placement) => !growth.existing.includes(placement));
    return [
      ...planner.planControllerUnblocking(blocking, running, facts),
      ...repairs.before,
      ...quorumGrowthStages(growth, { start, restart }, facts),
      ...repairs.after,
      ...restartStages(component, added, [], facts, ready, planner.listenerReloadStage(placed, facts, trust)),
    ];
  }
  const { empty, gates, risks } = planEmptyMemberStart(resolved, component, start, facts, hasRun);
  return [
    ...planner.planControllerUnblocking(blocking, running, facts),
    ...repairs.before,
    {
      id: `start:${component}`,
      title: `Start ${component}`,
      actions: start.filter((placement) => !empty.includes(placement)).map(startAction),
      width: 'all',
      // Do not wait for readiness if a node's certificate is rejected: that node cannot be ready until a later stage restarts it.
      after: withoutLate(empty.length > 0 ? gates : moved || rejected.length > 0 || changesSparkRelease(restart, facts) ? [] : ready),
    },
    {
      id: `refill:${component}`,
      title: `Start ${component} on hosts without data`,
      actions: empty.map((placement) => ({ ...startAction(placement), risks })),
      width: 'all',
      before: withoutLate(gates),
      after: withoutLate(ready),
    },
    ...repairs.after,
    ...(moved ? [stopOrphansStage(component, orphans, resolved.cluster, ready)] : []),
    ...restartStages(component, restart, rejected, facts, ready, planner.listenerReloadStage(placed, facts, trust)),
  ];
}

/**
 * @param rejected the instances in `restart` whose certificates the other nodes reject
 * @param reload needs the controllers, and precedes the rolling restart so that its gate finds the renewed listener certificates
 */
function restartStages(
  component: ComponentName,
  restart: readonly PlacedInstance[],
  rejected: readonly PlacedInstance[],
  facts: FactsByHost,
  ready: readonly ReadinessGateRef[],
  reload: Stage,
): readonly Stage[] {
  const changesRelease = changesSparkRelease(restart, facts);
  const together = restart.filter((placement) => changesRelease || hasStaleSecret(placement, facts));
  return [
    {
      // Restart all at once: in a rolling restart, each instance would wait for peers that still reject its new secret or release.
      id: `${changesRelease ? 'release' : 'secret'}:${component}`,
      title: `Restart ${component} with ${changesRelease ? 'the selected release of Spark' : 'the cluster secret'}`,
      actions: together.map((placement) => restartAction(placement, facts, changedStartupFiles(placement, facts))),
      width: 'all',
      after: ready,
    },
    {
      id: `certificates:${component}`,
      title: `Restart ${component} with trusted certificates`,
      actions: rejected.flatMap(stopAndStart),
      width: 'all',
      after: ready,
    },
    reload,
    {
      id: `roll:${component}`,
      title: `Rolling restart of ${component}`,
      actions: restart
        .filter((placement) => !together.includes(placement) && !rejected.includes(placement))
        .map((placement) => restartAction(placement, facts, changedStartupFiles(placement, facts))),
      width: 'one',
      after: ready,
    },
  ];
}

const changesSparkRelease = (placed: readonly PlacedInstance[], facts: FactsByHost): boolean =>
  placed.some((placement) => staleSparkReleaseOf(placement, facts) !== null);

/** Short stop timeout for a broker whose certificate the controllers reject: its controlled shutdown would hang for minutes. */
const REJECTED_STOP_MS = 30_000;

const stopAndStart = (placed: PlacedInstance): readonly Action[] => {
  const { instance, layout } = placed;
  const stop = stopAction(instance.host.name, { ...layout.service, stopMs: REJECTED_STOP_MS }, true);
  return [{ ...stop, summary: `${stop.summary}: its certificate is rejected`, risks: [FULL_RESTART_RISK] }, startAction(placed)];
};

const FULL_RESTART_RISK: Risk = {
  name: 'downtime',
  detail: 'nodes with old and new certificates reject each other, so all of them restart at once',
  lasting: true,
  remedy: 'Choose a time when clients can tolerate an outage of a minute or two.',
};

type ServiceStep = 'nothing' | 'start' | 'restart';

export function requiredStep(placed: PlacedInstance, facts: FactsByHost): ServiceStep {
  const { instance } = placed;
  const host = facts.get(instance.host.name);
  const service = host?.services[instance.component];
  // A start script that is still waiting to launch the JVM has already read its config files, so a change needs a restart.
  const isWaiting = service?.state === 'starting' && service.fingerprint !== null;
  if (host === undefined || (service?.state !== 'running' && !isWaiting)) return 'start';
  if (restartReason(service, placed, host) !== null) return 'restart';
  return isWaiting ? 'start' : 'nothing';
}
