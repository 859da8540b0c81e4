// firewall: prints rules for each host that restrict the cluster's ports to its own hosts and clients. It contacts no host.
import { AppError } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { renderIptablesScript, renderNftablesScript, type PortInterval, type FirewallRules } from './firewall-rules.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { requireHostsInInventory } from '../run/scope.js';
import { resolveClusterFromInventory } from '../run/assumed.js';

export const FIREWALL_FORMATS = { nftables: renderNftablesScript, iptables: renderIptablesScript } as const;
export type FirewallFormat = keyof typeof FIREWALL_FORMATS;

export interface FirewallResult {
  readonly format: FirewallFormat;
  readonly hosts: readonly { readonly host: HostName; readonly rules: string }[];
}

/** @throws AppError USAGE if the inventory has no `clients` key, because the rules would block every application */
export async function firewall(options: FlowOptions & { readonly format: FirewallFormat }): Promise<Outcome<FirewallResult>> {
  const { cluster } = await loadInventory(options.inventory);
  requireHostsInInventory(cluster, options.limit);
  const clients = requireClientNetworks(cluster);
  const resolved = resolveClusterFromInventory(cluster);
  const names = cluster.hosts.map(({ name }) => name).filter((name) => options.limit.length === 0 || options.limit.includes(name));
  const write = FIREWALL_FORMATS[options.format];
  const hosts = names.map((host) => ({ host, rules: write(firewallRulesOf(host, clients, resolved)) }));
  return successOutcome(cluster.name, { format: options.format, hosts });
}

function requireClientNetworks({ clients, file }: Cluster): readonly string[] {
  if (clients !== null) return clients;
  throw new AppError('USAGE', 'The inventory does not list the client networks, so the firewall rules would block every application.', {
    where: { file },
    todo: [
      'Add the networks or addresses of your applications to the inventory, for example: clients: [10.20.0.0/16]',
      "If only the cluster's own hosts connect to the brokers, add: clients: []",
    ],
  });
}

export function firewallRulesOf(host: HostName, clients: readonly string[], { cluster, placed }: ResolvedCluster): FirewallRules {
  const instances = placed.filter(({ instance }) => instance.host.name === host);
  const ports = instances.flatMap(({ layout }) => layout.ports);
  const single = ({ port }: (typeof ports)[number]): PortInterval => [port, port];
  const ranges = [...new Map(instances.flatMap(({ layout }) => layout.portRanges ?? []).map((range) => [range.join(), range])).values()];
  return {
    cluster: cluster.name,
    host,
    members: cluster.hosts.map(({ address }) => address),
    clients,
    // Without a dedicated client listener, clients use the same broker and ZooKeeper ports as fams-ops. Prometheus counts as a client.
    open: ports
      .filter(({ admin, webUi, internal, metrics, clients: forClients }) => metrics ?? forClients ?? (admin && !webUi && !internal))
      .map(single),
    // nftables rejects a set whose intervals overlap.
    closed: [
      ...ports.filter(({ port }) => !ranges.some(([first, last]) => port >= first && port <= last)).map(single),
      ...ranges.toSorted((a, b) => a[0] - b[0]),
    ],
  };
}
