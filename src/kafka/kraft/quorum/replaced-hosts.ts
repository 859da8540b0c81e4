// Finds the addresses of replaced hosts, which the KRaft controllers block so that their nodes can neither vote nor register. If such a
// host is powered on again, it still has a valid certificate and the same node ids as its replacement.
import { isIP } from 'node:net';
import type { ComponentSpec } from '../../../model/component.js';
import type { FactsByHost, HostFacts } from '../../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { instanceHoldsData } from '../../../model/queries/instances.js';
import { deployedConfigsOf } from '../../../service-files/deployed-config.js';

type Nodes = Pick<ResolvedCluster, 'placed' | 'specs'>;

/**
 * The sorted IP addresses that the controllers must block. A replaced host is first detected in the node id lists (brokers.properties,
 * controllers.properties), and is then remembered in the controller configs until the inventory uses its address again.
 */
export function replacedHostIps(nodes: Nodes, facts: FactsByHost): readonly string[] {
  const recorded = nodesWithSpecs(nodes).flatMap(
    ({ node, spec }) => deployedConfigsOf(facts.get(node.instance.host.name), spec, node.layout).onDisk?.replaced ?? [],
  );
  const found = formerNodeAddresses(nodes, facts).flatMap((address) => resolvedIps(address, facts));
  const inUse = new Set(nodes.placed.flatMap(({ instance }) => resolvedIps(instance.host.address, facts)));
  return [...new Set([...recorded, ...found])].filter((ip) => !inUse.has(ip)).toSorted();
}

/** The previous addresses of nodes whose id the inventory now assigns to a host without data, according to the node id lists. */
export function formerNodeAddresses(nodes: Nodes, facts: FactsByHost): readonly string[] {
  const hostsWithData = new Set(nodes.placed.filter((node) => instanceHoldsData(node, facts)).map(({ instance }) => instance.host.name));
  const successors = new Set(
    nodes.placed
      .filter(({ instance: { host, component } }) => !hostsWithData.has(host.name) && host.ids[component] !== undefined)
      .map(({ instance: { component, id } }) => `${component} ${id}`),
  );
  if (successors.size === 0) return [];
  const entries = [...facts.values()].flatMap((host) => formerEntries(nodes, host));
  return [...new Set(entries.filter(({ node }) => successors.has(node)).map(({ address }) => address))];
}

/** DNS names that this host's node id lists still contain but the inventory does not. They are resolved on the host. */
export const formerHostnames = (nodes: Nodes, host: HostFacts): readonly string[] =>
  [...new Set(formerEntries(nodes, host).map(({ address }) => address))].filter((address) => isIP(address) === 0);

/** The IP addresses that `address` resolves to on the hosts. Excludes loopback, which all nodes of a single-machine cluster share. */
export function resolvedIps(address: string, facts: FactsByHost): readonly string[] {
  const ips = isIP(address) === 0 ? [...facts.values()].flatMap(({ names }) => names[address] ?? []) : [address];
  return [...new Set(ips)].filter((ip) => isIP(ip) !== 0 && !/^(127\.|::1$)/.test(ip));
}

const nodesWithSpecs = ({ placed, specs }: Nodes): readonly { readonly node: PlacedInstance; readonly spec: ComponentSpec }[] =>
  placed.flatMap((node) => {
    const spec = specs.find(({ name }) => name === node.instance.component);
    return spec === undefined || node.layout.membership === undefined ? [] : [{ node, spec }];
  });

/** Entries of this host's node id files whose address is not in the inventory. */
function formerEntries(nodes: Nodes, host: HostFacts): readonly { readonly node: string; readonly address: string }[] {
  const current = new Set(nodes.placed.map(({ instance }) => instance.host.address));
  const placed = nodes.placed.filter(({ instance }) => instance.host.name === host.host);
  return nodesWithSpecs({ ...nodes, placed }).flatMap(({ node, spec: { name, roster } }) => {
    const file = host.files[node.layout.files.find(({ path }) => path.endsWith(`/${roster?.file ?? ''}`))?.path ?? ''];
    if (roster === null || file?.kind !== 'file') return [];
    return [...roster.read(file.text ?? '')].flatMap(([address, id]) => (current.has(address) ? [] : [{ node: `${name} ${id}`, address }]));
  });
}
