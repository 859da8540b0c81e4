// Attributes a host's listening sockets to processes.
import type { HostFacts, ListeningSocket, ServiceFacts } from '../facts.js';
import type { PortSpec } from '../component.js';

/** A process that exits while facts are collected can still appear as a listener, but it no longer has a command line. */
export const hasExited = ({ pid, command }: ListeningSocket): boolean => pid !== null && command === null;

/** Whether the socket is known to belong to the service's JVM, or to its current start attempt. */
export const belongsTo = ({ pid }: ListeningSocket, service: ServiceFacts | undefined): boolean =>
  pid !== null && pid === (service?.pid ?? service?.attemptPid);

const WILDCARD_ADDRESSES: readonly string[] = ['0.0.0.0', '::'];

/** Returns the sockets that listen on the port, resolving a host name in its address the way the inspected host does. */
export function listenersOn(
  { address, port }: Pick<PortSpec, 'address' | 'port'>,
  { listeners, names }: HostFacts,
): readonly ListeningSocket[] {
  const addresses = [address, ...(names[address] ?? []), ...WILDCARD_ADDRESSES];
  return listeners.filter((listener) => listener.port === port && addresses.includes(listener.address));
}
