// Lists the ports on other hosts that the services of a host connect to. A firewall may block all other ports.
import type { ComponentName, HostName } from '../model/cluster.js';
import type { Instance, PortSpec } from '../model/component.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { instancesPlacedOnHost } from './preflight/hosts.js';

export interface PeerService {
  readonly instance: Instance;
  /** The ports that a service on this host connects to; never empty. */
  readonly ports: readonly PortSpec[];
}

export function peerServicesOf(from: HostName, resolved: ResolvedCluster): readonly PeerService[] {
  const here = instancesPlacedOnHost(resolved, from);
  const isUsed = (component: ComponentName, { webUi, metrics, peersOnly, clients }: PortSpec): boolean => {
    if (webUi || metrics) return false;
    if (peersOnly) return here.some(({ instance }) => instance.component === component);
    return here.some(({ layout }) => layout.connectsTo.includes(component) && (!clients || layout.runsApplications));
  };
  return resolved.placed
    .filter(({ instance }) => instance.host.name !== from)
    .map(({ instance, layout: { ports } }) => ({ instance, ports: ports.filter((port) => isUsed(instance.component, port)) }))
    .filter(({ ports }) => ports.length > 0);
}
