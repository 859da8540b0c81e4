import type { PlacedInstance } from '../resolved.js';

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
