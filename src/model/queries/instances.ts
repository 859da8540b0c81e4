import { AppError } from '../../errors/app-error.js';
import type { ComponentName, HostName, Cluster } from '../cluster.js';
import type { Instance, ResolvedInstances, ComponentSpec } from '../component.js';
import type { FactsByHost } from '../facts.js';
import type { PlacedInstance, ResolvedCluster } from '../resolved.js';
import { memoizePerCluster } from './once-per-cluster.js';

const cache = memoizePerCluster(() => new Map<ComponentName, readonly Instance[]>());

/** Sorted by id, so that the same cluster always renders the same files. */
export function instancesOf(resolved: ResolvedInstances, component: ComponentName): readonly Instance[] {
  const cached = cache(resolved).get(component);
  if (cached !== undefined) return cached;
  const sorted = resolved.instances.filter((instance) => instance.component === component).toSorted((a, b) => a.id - b.id);
  cache(resolved).set(component, sorted);
  return sorted;
}

export const placedInstancesOf = ({ placed }: Pick<ResolvedCluster, 'placed'>, component: string): readonly PlacedInstance[] =>
  placed.filter(({ instance }) => instance.component === component);

/** @throws AppError BUG if the component's section has no such port */
export function portOf({ component, settings }: Instance, name: string): number {
  const port = settings.ports[name];
  if (port === undefined) throw new AppError('BUG', `${component} has no port "${name}"`, { todo: ['Report this bug.'] });
  return port;
}

/** @throws AppError BUG if the component's section has no such directory key */
export function instanceDirsOf({ component, settings }: Instance, key: string): readonly string[] {
  const dirs = settings.dirs[key];
  if (dirs === undefined) throw new AppError('BUG', `${component} has no directory "${key}"`, { todo: ['Report this bug.'] });
  return dirs;
}

export function instanceDirOf(instance: Instance, key: string): string {
  const [dir, second] = instanceDirsOf(instance, key);
  if (dir === undefined || second !== undefined)
    throw new AppError('BUG', `${instance.component} takes one directory for "${key}"`, { todo: ['Report this bug.'] });
  return dir;
}

export const instanceEndpoint = (instance: Instance, port: string): string => `${instance.host.address}:${portOf(instance, port)}`;

export function instanceOnHost(host: HostName, component: ComponentName, { instances }: ResolvedInstances): Instance {
  const instance = instances.find((other) => other.component === component && other.host.name === host);
  if (instance === undefined) throw new Error(`there is no ${component} on ${host}`);
  return instance;
}

export function instanceHoldsData({ instance: { host }, layout }: PlacedInstance, facts: FactsByHost): boolean {
  return layout.dataDirs.some((dataDir) => {
    const dir = facts.get(host.name)?.dirs[dataDir.path];
    return dir?.kind === 'dir' && dataDir.holdsData(dir.entries);
  });
}

/** The specs of the components whose role some host has. */
export const assignedSpecs = ({
  cluster,
  specs,
}: {
  cluster: Pick<Cluster, 'hosts'>;
  specs: readonly ComponentSpec[];
}): readonly ComponentSpec[] => specs.filter(({ name }) => cluster.hosts.some(({ roles }) => roles.includes(name)));
