// Broker endpoints: those that the inventory expects and those that are registered.
import type { HostName } from '../cluster.js';
import type { Instance } from '../component.js';
import type { RegisteredBroker, ClusterMetadata } from '../observed.js';
import type { PlacedInstance } from '../resolved.js';
import { instanceEndpoint, portOf } from './instances.js';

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
