// The listeners of Kafka 4 nodes: mTLS for internal traffic, SASL_SSL, mTLS or plaintext for clients.
import type { ClientAccessMode, Host, Cluster } from '../../../model/cluster.js';
import type { Instance } from '../../../model/component.js';
import { instanceEndpoint } from '../../../model/queries/instances.js';
import { hasCertificateUsers } from '../../../model/queries/users.js';

interface Listener {
  /** The listener name in server.properties. */
  readonly name: string;
  /** The key under `ports:` in the inventory. */
  readonly port: string;
}

/** For other nodes and fams-ops, which authenticate with mTLS. */
export const INTERNAL_LISTENER: Listener = { name: 'INTERNAL', port: 'internal' };
export const CONTROLLER_LISTENER: Listener = { name: 'CONTROLLER', port: 'controller' };
/** For applications that authenticate with SASL/SCRAM over TLS. */
export const SASL_LISTENER: Listener = { name: 'CLOSED', port: 'secure' };
/** For applications that authenticate with a client certificate. */
export const MTLS_LISTENER: Listener = { name: 'MTLS', port: 'mtls' };
export const PLAINTEXT_LISTENER: Listener = { name: 'OPEN', port: 'broker' };

const CLIENT_LISTENERS: Readonly<Record<ClientAccessMode, readonly Listener[]>> = {
  closed: [SASL_LISTENER],
  both: [PLAINTEXT_LISTENER, SASL_LISTENER],
  open: [PLAINTEXT_LISTENER],
};

type Access = Pick<Cluster, 'access' | 'users'>;

const clientListenersOf = (cluster: Access): readonly Listener[] => [
  ...CLIENT_LISTENERS[cluster.access],
  ...(hasCertificateUsers(cluster) ? [MTLS_LISTENER] : []),
];

/** A broker's listeners, client listeners first. */
export const brokerListenersFor = (cluster: Access): readonly Listener[] => [...clientListenersOf(cluster), INTERNAL_LISTENER];

/** The `ports:` key that applications should use. With `access: both` it is the SASL_SSL port, so that they migrate to it. */
export const clientPortKey = (access: ClientAccessMode): string => (access === 'open' ? PLAINTEXT_LISTENER : SASL_LISTENER).port;

export const formatListenersConfig = (instance: Instance, listeners: readonly Listener[]): string =>
  listeners.map(({ name, port }) => `${name}://${instanceEndpoint(instance, port)}`).join(',');

export const listenerPortKey = (name: string): string | undefined =>
  [INTERNAL_LISTENER, CONTROLLER_LISTENER, SASL_LISTENER, MTLS_LISTENER, PLAINTEXT_LISTENER].find((listener) => listener.name === name)
    ?.port;

/** The endpoint that clients are sent to. A port in `advertise` stands for the listener that applications should use. */
export function advertisedEndpointOf(host: Host, access: ClientAccessMode, portKey: string): string {
  const port = host.settings.kafka?.ports[portKey];
  const { advertise, address } = host;
  if (advertise === undefined || portKey === INTERNAL_LISTENER.port) return `${address}:${port ?? ''}`;
  return `${advertise.host}:${(portKey === clientPortKey(access) ? advertise.port : null) ?? port ?? ''}`;
}

/** Empty for a host without a broker. */
export const advertisedClientEndpoints = (host: Host, cluster: Access): readonly string[] =>
  host.settings.kafka === undefined ? [] : clientListenersOf(cluster).map(({ port }) => advertisedEndpointOf(host, cluster.access, port));

export const certificateBootstrapServers = ({ hosts, access }: Cluster): readonly string[] =>
  hosts.filter(({ roles }) => roles.includes('kafka')).map((host) => advertisedEndpointOf(host, access, MTLS_LISTENER.port));

export const formatAdvertisedListeners = (host: Host, cluster: Access): string =>
  brokerListenersFor(cluster)
    .map(({ name, port }) => `${name}://${advertisedEndpointOf(host, cluster.access, port)}`)
    .join(',');
