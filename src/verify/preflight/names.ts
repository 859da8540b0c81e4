import { check, facts, CLUSTER_FINDING_TARGET, crit, ok, warn, remedy, reads } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import { isLoopback } from './hosts.js';

export const hostNamesKnown = check({
  id: 'host.names-known',
  title: 'Every host can resolve every address',
  phase: 'before',
  needs: { facts },
  explain:
    'Services find each other, and clients find the brokers, by the addresses in the inventory. Critical if a host cannot resolve a ' +
    'name, or a warning if the host has no getent to query DNS with. Also warns if two hosts resolve a name to different IP ' +
    'addresses.',
  judge: ({ facts }, { cluster }) => {
    const hosts = [...facts.values()];
    if (hosts.length === 0) return [];
    const addresses = [...new Set(cluster.hosts.map((host) => host.address))];
    const findings = [
      ...hosts.flatMap((host) => unresolvedNameFindings(host, addresses)),
      ...addresses.flatMap((address) => inconsistentNameFindings(address, hosts)),
    ];
    return findings.length > 0
      ? findings
      : [ok(CLUSTER_FINDING_TARGET, addresses.length, `every host resolves all ${addresses.length} addresses`)];
  },
});

function unresolvedNameFindings({ host, names, resolver }: HostFacts, addresses: readonly string[]): readonly Finding[] {
  const unresolved = addresses.filter((address) => (names[address] ?? []).length === 0);
  if (unresolved.length === 0) return [];
  const theNames = unresolved.length === 1 ? 'the name' : 'the names';
  if (!resolver) {
    const message = `has no entry for ${unresolved.join(', ')} in /etc/hosts, and no getent to query DNS with`;
    return [warn(host, unresolved.length, message, `Install getent on ${host}, or add ${theNames} to /etc/hosts there.`)];
  }
  const fix = `Add ${theNames} to DNS or to /etc/hosts on ${host}, or use IP addresses in the inventory.`;
  return [crit(host, unresolved.length, `cannot resolve ${unresolved.join(', ')}`, fix)];
}

/** Compares only IPv4 addresses, because the JVMs are configured for IPv4. host.loopback covers loopback addresses. */
function inconsistentNameFindings(address: string, hosts: readonly HostFacts[]): readonly Finding[] {
  const hostsByIps = new Map<string, string[]>();
  for (const { host, names } of hosts) {
    const ips = (names[address] ?? []).filter((ip) => !ip.includes(':') && !isLoopback(ip)).toSorted();
    if (ips.length > 0) hostsByIps.set(ips.join(' '), [...(hostsByIps.get(ips.join(' ')) ?? []), host]);
  }
  if (hostsByIps.size < 2) return [];
  const each = [...hostsByIps].map(([ips, resolvers]) => `${ips} on ${resolvers.join(', ')}`).join('; ');
  const fix = remedy`Compare the results with ${reads('fams-ops exec -- getent hosts', address)}, and make /etc/hosts consistent on these hosts.`;
  return [warn(CLUSTER_FINDING_TARGET, hostsByIps.size, `${address} resolves differently across hosts: ${each}`, fix)];
}
