// Queries on the instances of a cluster: by component, the brokers, and the members of the metadata quorum.
import { AppError } from '../../errors/app-error.js';
import type { ComponentName, HostName, Cluster } from '../cluster.js';
import type { Instance, ResolvedInstances, ComponentSpec } from '../component.js';
import type { FactsByHost, HostFacts } from '../facts.js';
import type { PlacedInstance, ResolvedCluster } from '../resolved.js';
import type { RegisteredBroker, ClusterMetadata } from '../observed.js';

/** Memoizes values that are the same for every instance. Otherwise 1,000 hosts would each render the same 1,000 lines. */
export function memoizePerCluster<T>(compute: (resolved: ResolvedInstances) => T): (resolved: ResolvedInstances) => T {
  const results = new WeakMap<ResolvedInstances, { readonly value: T }>();
  return (resolved) => {
    const cached = results.get(resolved) ?? { value: compute(resolved) };
    results.set(resolved, cached);
    return cached.value;
  };
}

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

/** Calls `visit` for each instance whose host has reported its facts. */
export const flatMapWithFacts = <T>(
  placed: readonly PlacedInstance[],
  facts: FactsByHost,
  visit: (placement: PlacedInstance, host: HostFacts) => T | readonly T[],
): readonly T[] =>
  placed.flatMap((placement) => {
    const host = facts.get(placement.instance.host.name);
    return host === undefined ? [] : visit(placement, host);
  });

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

// Broker endpoints: those that the inventory expects and those that are registered.

export const KAFKA_COMPONENT = 'kafka' as const;

/** Name of the port that other brokers and fams-ops connect to. Kafka 4 has a dedicated internal listener. */
const interBrokerPort = (ports: Readonly<Record<string, number>>): string => (ports['internal'] === undefined ? 'broker' : 'internal');

/** `address:port` of the inter-broker listener. */
export const brokerEndpoint = (broker: Instance): string => instanceEndpoint(broker, interBrokerPort(broker.settings.ports));

export const desiredBrokerRegistration = (instance: Instance): RegisteredBroker => ({
  id: instance.id,
  host: instance.host.address,
  port: portOf(instance, interBrokerPort(instance.settings.ports)),
});

/** Hosts of the brokers with these ids; empty if any id is not in the inventory. */
export function brokerHosts(ids: readonly number[], placed: readonly PlacedInstance[]): readonly HostName[] {
  const hosts = ids.flatMap(
    (id) => placed.find(({ instance }) => instance.component === KAFKA_COMPONENT && instance.id === id)?.instance.host.name ?? [],
  );
  return hosts.length === ids.length ? hosts : [];
}

export const formatBrokerIds = (ids: readonly number[]): string => `broker${ids.length === 1 ? '' : 's'} ${ids.join(' and ')}`;

export const brokerAddress = ({ host, port }: RegisteredBroker): string => `${host}:${port}`;

export const sameBrokerRegistration = (a: RegisteredBroker, b: RegisteredBroker): boolean =>
  a.id === b.id && a.host === b.host && a.port === b.port;

/** An inventory broker and the config that its process was started with. */
export type PlacedBroker = Pick<PlacedInstance, 'instance' | 'running'>;

/** Acceptable registrations: the one from the inventory and, until the broker is restarted, the one it was started with. */
export function validBrokerRegistrations({ instance, running }: PlacedBroker): readonly RegisteredBroker[] {
  const wanted = desiredBrokerRegistration(instance);
  if (running === null) return [wanted];
  const { id, address, ports } = running;
  const current = { id: id ?? wanted.id, host: address ?? wanted.host, port: ports[interBrokerPort(ports)] ?? wanted.port };
  return sameBrokerRegistration(current, wanted) ? [wanted] : [wanted, current];
}

/** The id that the broker is running with. Partitions are assigned to this id, even if the inventory now specifies another. */
export const runningBrokerId = ({ instance, running }: PlacedBroker): number => running?.id ?? instance.id;

export const findBrokerRegistration = (broker: PlacedBroker, { brokers }: Pick<ClusterMetadata, 'brokers'>): RegisteredBroker | undefined =>
  validBrokerRegistrations(broker).find((expected) => brokers.some((registered) => sameBrokerRegistration(registered, expected)));

// The members of the metadata quorum: KRaft controllers or ZooKeeper servers.

export const majorityOf = (size: number): number => Math.floor(size / 2) + 1;

/** The component that forms the metadata quorum. Throws if there is none, which is a bug in the specs. */
export function quorumComponent(specs: readonly ComponentSpec[]): ComponentName {
  const quorum = specs.find(({ formsQuorum }) => formsQuorum);
  if (quorum === undefined) throw new Error('no component forms the metadata quorum');
  return quorum.name;
}

/** The component's name in messages: `Kafka controller`. */
export const quorumMemberTitle = (specs: readonly ComponentSpec[]): string =>
  specs.find(({ name }) => name === quorumComponent(specs))?.title ?? '';

export const quorumMembersOf = ({ placed, specs }: Pick<ResolvedCluster, 'placed' | 'specs'>): readonly PlacedInstance[] => {
  const quorum = quorumComponent(specs);
  return placed.filter(({ instance }) => instance.component === quorum);
};

/** Whether the quorum has ever been in service, as shown by data on an instance that depends on it. */
export function quorumWasInService({ specs, placed }: ResolvedCluster, facts: FactsByHost): boolean {
  const dependents = specs.filter(({ needs }) => needs.includes(quorumComponent(specs))).map(({ name }) => name);
  return placed.some((placement) => dependents.includes(placement.instance.component) && instanceHoldsData(placement, facts));
}
