// Finds services that were started recently, by any run, and may not be ready yet.
import { KAFKA_COMPONENT, findBrokerRegistration, quorumComponent, placedInstancesOf } from '../model/queries/instances.js';
import type { ComponentName } from '../model/cluster.js';
import type { ComponentSpec } from '../model/component.js';
import type { FactsByHost, ServiceFacts } from '../model/facts.js';
import type { ClusterMetadata, ReadResult } from '../model/observed.js';
import type { ReadinessGateRef, Stage } from '../model/plan/action.js';
import type { PlacedInstance, ObservedCluster } from '../model/resolved.js';
import { startDependencies } from './order.js';
import { isServiceExpectedUp } from './orphans.js';

/** A service that is not ready after this time is considered stuck. A broker with many unflushed segments takes minutes to register. */
const MAX_STARTUP_MS = 600_000;

/** An unknown start time counts as recent. @param clockMs the time on the service's host */
export const startedRecently = ({ startedAt }: ServiceFacts, clockMs: number): boolean =>
  startedAt === null || clockMs - Date.parse(startedAt) < MAX_STARTUP_MS;

export function anyServiceStartedRecently(facts: FactsByHost, components: readonly ComponentName[]): boolean {
  return [...facts.values()].some(({ services, clockMs }) =>
    components.some((component) => {
      const service = services[component];
      return service !== undefined && isServiceExpectedUp(service) && startedRecently(service, clockMs);
    }),
  );
}

/** Readiness checks for the services that are running but not known to be ready, in start order. */
export function gatesForStartingServices({ resolved, facts, metadata }: ObservedCluster): readonly ReadinessGateRef[] {
  const { specs } = resolved;
  const quorumRole = quorumComponent(specs);
  return resolved.components.flatMap((component) => {
    const placed = placedInstancesOf(resolved, component);
    const active = placed.filter(({ instance }) => isServiceExpectedUp(facts.get(instance.host.name)?.services[component]));
    const hosts = active.filter((node) => !isKnownReady(node, quorumRole, metadata)).map(({ instance }) => instance.host.name);
    // A service is unavailable while a dependency is down, so a recently started dependency counts too.
    const isRecent = anyServiceStartedRecently(facts, [
      component,
      ...specs.filter(({ name }) => name === component).flatMap(({ needs }) => needs),
    ]);
    const canBecomeReady = component !== quorumRole || 2 * active.length > placed.length;
    return hosts.length > 0 && isRecent && canBecomeReady ? [{ component, hosts }] : [];
  });
}

/** Always false for streaming services, whose readiness the metadata does not show. */
function isKnownReady(placed: PlacedInstance, quorumRole: ComponentName, metadata: ReadResult<ClusterMetadata>): boolean {
  const { component } = placed.instance;
  if (component === quorumRole) return metadata.ok;
  return component === KAFKA_COMPONENT && metadata.ok && findBrokerRegistration(placed, metadata.value) !== undefined;
}

/** Adds readiness checks for dependencies that were started but may not be ready, unless an earlier stage waits for them. */
export function withDependencyGates(stages: readonly Stage[], observed: ObservedCluster): readonly Stage[] {
  const starting = gatesForStartingServices(observed);
  const awaited = new Set<ComponentName>();
  return stages.map((stage) => {
    const needs = neededBy(stage, observed.resolved.specs);
    const due = starting.filter(({ component }) => needs.includes(component) && !awaited.has(component));
    for (const { component } of [...due, ...stage.after]) awaited.add(component);
    return due.length === 0 ? stage : { ...stage, before: [...due, ...(stage.before ?? [])] };
  });
}

/** The components that must be ready before a stage runs. Admin requests and stages that are planned at run time need the brokers. */
const neededBy = ({ actions, late }: Stage, specs: readonly ComponentSpec[]): readonly ComponentName[] => [
  ...(late === undefined ? [] : [KAFKA_COMPONENT]),
  ...actions.flatMap(({ kind, component }): readonly ComponentName[] => {
    if (kind === 'service-start' || kind === 'service-restart') return startDependencies(component, specs);
    return ADMIN_ACTIONS.includes(kind) ? [component] : [];
  }),
];

const ADMIN_ACTIONS: readonly string[] = [
  'topic-create',
  'topic-alter',
  'topic-delete',
  'reassign',
  'succeed',
  'elect',
  'catch-up',
  'forget',
];
