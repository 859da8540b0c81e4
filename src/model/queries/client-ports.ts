import type { PlacedInstance } from '../resolved.js';
import { formatList } from '../../util/text.js';
import type { PortSpec } from '../component.js';

/** The running process's client ports by inventory name, ignoring pending changes. Empty if clients and brokers share one port. */
export function clientPorts({ layout, running }: PlacedInstance): readonly { readonly name: string; readonly port: number }[] {
  const planned = layout.ports.filter(({ clients }) => clients === true);
  if (running === null || planned.length === 0) return planned;
  const internal = layout.ports.filter(({ clients }) => clients !== true).map(({ name }) => name);
  return Object.entries(running.ports).flatMap(([name, port]) => (internal.includes(name) ? [] : [{ name, port }]));
}

/** The name and port that the running broker gives to clients for one of its client ports. */
export function advertisedAddressOf(
  { instance, running }: PlacedInstance,
  { name, port }: { readonly name: string; readonly port: number },
): { readonly host: string; readonly port: number } {
  const [host = running?.address ?? instance.host.address, advertisedPort = port] = running?.advertised?.[name]?.split(':') ?? [];
  return { host, port: Number(advertisedPort) };
}

/** The client ports that the inventory adds to brokers that have been deployed. */
export const openingPortsOf = (brokers: readonly PlacedInstance[]): readonly PortSpec[] =>
  brokers.flatMap(({ layout, running, onDisk }) => {
    const deployed = running ?? onDisk;
    return deployed === null ? [] : layout.ports.filter(({ name, clients }) => clients === true && deployed.ports[name] === undefined);
  });

export function unauthenticatedPortWarnings(brokers: readonly PlacedInstance[]): readonly string[] {
  const ports = new Set(openingPortsOf(brokers).flatMap(({ port, isUnauthenticated }) => (isUnauthenticated === true ? [port] : [])));
  const effect = 'Anyone who can reach it can read, write and delete every topic, whatever the ACLs say.';
  return ports.size === 0 ? [] : [`Brokers will listen on port ${formatList([...ports].map(String))} without authentication. ${effect}`];
}

/** One sentence on the ports that brokers listen on but that are no longer in the inventory; none if there are no such ports. */
export function closingPortWarnings(brokers: readonly PlacedInstance[]): readonly string[] {
  const ports = brokers.flatMap(({ layout, running, onDisk }) =>
    Object.values((running ?? onDisk)?.ports ?? {}).filter((port) => !layout.ports.some((wanted) => wanted.port === port)),
  );
  const list = formatList([...new Set(ports)].map(String));
  return ports.length === 0 ? [] : [`Brokers will stop listening on port ${list}. Clients that still use it will be disconnected.`];
}
