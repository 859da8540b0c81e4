// Plans `start`, `stop` and `restart`, including the stop that precedes `destroy`.
import { isApplication } from '../model/queries/applications.js';
import { placedInstancesOf } from '../model/queries/instances.js';
import type { ComponentName, HostName } from '../model/cluster.js';
import type { Instance } from '../model/component.js';
import type { FactsByHost, ServiceFacts } from '../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import type { Stage } from '../model/plan/action.js';
import { restartAction } from '../service-files/restart.js';
import { startAction, stopAction, isServiceActive } from '../service-files/actions.js';
import { isServiceExpectedUp, stopOrphanAction, orphanedServices } from './orphans.js';

type InstanceFilter = (instance: Pick<Instance, 'component' | 'host'>) => boolean;

const serviceOf = ({ instance }: PlacedInstance, facts: FactsByHost): ServiceFacts | undefined =>
  facts.get(instance.host.name)?.services[instance.component];

const running = (facts: FactsByHost) => (placed: PlacedInstance) => serviceOf(placed, facts)?.state === 'running';
const active = (facts: FactsByHost) => (placed: PlacedInstance) => isServiceActive(serviceOf(placed, facts));

const hostsOf = (placed: readonly PlacedInstance[]): readonly HostName[] => placed.map(({ instance }) => instance.host.name);

export const startStage = (component: ComponentName, stopped: readonly PlacedInstance[], awaited: readonly PlacedInstance[]): Stage => ({
  id: `start:${component}`,
  title: `Start ${component}`,
  actions: stopped.map(startAction),
  width: 'all',
  after: [{ component, hosts: hostsOf(awaited) }],
});

export function planStart(resolved: ResolvedCluster, facts: FactsByHost, isSelected: InstanceFilter): readonly Stage[] {
  return stagesByComponent(resolved, (component, placed) => {
    const runs = running(facts);
    const stopped = placed.filter((placement) => isSelected(placement.instance) && !runs(placement));
    // The instances of an application do not depend on each other.
    const peers = isApplication(component) ? placed.filter(({ instance }) => isSelected(instance)) : placed;
    const expected = peers.filter((placement) => runs(placement) || stopped.includes(placement));
    return [startStage(component, stopped, expected)];
  });
}

/**
 * Stopped instances start first and in parallel, because a quorum member started alone would wait for the others.
 * @param named components named on the command line; only their stopped and failing instances are started
 */
export function planRestart(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  isSelected: InstanceFilter,
  named: readonly string[],
): readonly Stage[] {
  const isUp = (placed: PlacedInstance): boolean => isServiceExpectedUp(serviceOf(placed, facts));
  return stagesByComponent(resolved, (component, placed) => {
    const selected = placed.filter(({ instance }) => isSelected(instance));
    const stopped = named.includes(component) ? selected.filter((placement) => !isUp(placement)) : [];
    const toRestart = selected.filter(isUp);
    const expected = placed.filter(
      (placement) => running(facts)(placement) || toRestart.includes(placement) || stopped.includes(placement),
    );
    return [
      startStage(component, stopped, stopped),
      {
        id: `roll:${component}`,
        title: `Rolling restart of ${component}`,
        actions: toRestart.map((placement) => restartAction(placement, facts)),
        width: 'one',
        after: [{ component, hosts: hostsOf(expected) }],
      },
    ];
  });
}

/** Stops in reverse start order, including orphaned services. */
export function planStop(resolved: ResolvedCluster, facts: FactsByHost, isSelected: InstanceFilter, kill = false): readonly Stage[] {
  const orphans = orphanedServices(resolved, facts).filter(isSelected);
  return stagesByComponent(resolved, (component, placed) => {
    const selected = placed.filter((placement) => isSelected(placement.instance) && active(facts)(placement));
    const actions = [
      ...selected.map(({ instance, layout }) => stopAction(instance.host.name, layout.service, kill)),
      ...orphans.filter((orphan) => orphan.component === component).map((orphan) => stopOrphanAction(orphan, resolved.cluster, kill)),
    ];
    return [{ id: `stop:${component}`, title: `Stop ${component}`, actions, width: 'all', after: [] }];
  }).toReversed();
}

/** Builds the stages of each component in start order, and drops the empty ones. */
function stagesByComponent(
  resolved: ResolvedCluster,
  make: (component: ComponentName, placed: readonly PlacedInstance[]) => readonly Stage[],
): readonly Stage[] {
  return resolved.components
    .flatMap((component) => make(component, placedInstancesOf(resolved, component)))
    .filter((stage) => stage.actions.length > 0);
}
