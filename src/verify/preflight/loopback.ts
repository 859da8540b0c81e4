import { check, facts, crit, ok } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { isLoopback } from './hosts.js';

export const hostLoopback = check({
  id: 'host.loopback',
  title: 'Host addresses do not resolve to loopback',
  phase: 'before',
  needs: { facts },
  explain:
    'Debian and its derivatives map the hostname to 127.0.1.1 in /etc/hosts. If the inventory uses that name as the address, the services listen on the loopback interface, where other hosts cannot reach them. The metadata quorum then cannot form, and the brokers are isolated.',
  judge: ({ facts }, resolved) =>
    [...facts.values()].flatMap((host) => {
      const findings = loopbackFindings(host, resolved);
      return findings.length > 0 ? findings : [ok(host.host, 0, 'no host address resolves to loopback')];
    }),
});

function loopbackFindings(host: HostFacts, { cluster }: ResolvedCluster): readonly Finding[] {
  return cluster.hosts.flatMap(({ address, connection }) => {
    const loopback = (host.names[address] ?? []).filter(isLoopback);
    if (connection === 'local' || isLoopback(address) || loopback.length === 0) return [];
    const message = `resolves ${address} to ${loopback.join(', ')}, which other hosts cannot reach`;
    const fix = `In /etc/hosts on ${host.host}, map ${address} to the IP address that the other hosts use instead, or use that IP address in the inventory.`;
    return [crit(host.host, loopback.join(' '), message, fix)];
  });
}
