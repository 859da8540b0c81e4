import { isIP } from 'node:net';
import { CLUSTER_FINDING_TARGET, crit, ok, warn, remedy, conditional, forHost, reads, check, facts } from '../../model/checks/check.js';
import { pluralize, formatList } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { Host } from '../../model/cluster.js';
import type { HostFacts } from '../../model/facts.js';
import { isLoopback } from '../preflight/hosts.js';

export const hostNames = check({
  id: 'host.names',
  title: 'Host names resolve correctly',
  needs: { facts },
  explain:
    'Resolves each host name in the inventory on every host. Critical if a host resolves its own name to 127.x (installers often add ' +
    'such a line to /etc/hosts), because its services then listen where no other host can reach them. Warns if a name does not ' +
    'resolve, or if the name of another host resolves to 127.x; host.peers reports the impact.',
  judge: ({ facts }, { cluster }) => {
    const names = cluster.hosts.filter(({ address }) => !isAddress(address));
    if (names.length === 0) return facts.size === 0 ? [] : [ok(CLUSTER_FINDING_TARGET, 0, 'the inventory uses only IP addresses')];
    return cluster.hosts.flatMap(({ name }) => {
      const host = facts.get(name);
      return host === undefined ? [] : [judgeHost(host, names, cluster.hosts.length)];
    });
  },
});

const isAddress = (text: string): boolean => isIP(text) !== 0;

function judgeHost(host: HostFacts, namedHosts: readonly Host[], hostCount: number): Finding {
  const lookups = namedHosts.map(({ name, address }) => ({ own: name === host.host, address, ips: host.names[address] ?? [] }));
  const loopback = lookups.filter(({ ips }) => ips.some(isLoopback));
  const fix = remedy`Fix /etc/hosts on ${host.host} or the DNS records, or use IP addresses in the inventory. Test with ${conditional(forHost(host.host, reads('getent ahosts NAME')))} on that host.`;
  const own = loopback.find((lookup) => lookup.own);
  if (own !== undefined && hostCount > 1) {
    const message = `resolves its own name ${own.address} to ${own.ips.join(', ')}, which other hosts cannot reach`;
    return crit(host.host, own.ips.join(' '), message, fix);
  }
  const others = loopback.filter((lookup) => !lookup.own).map(({ address }) => address);
  if (others.length > 0) return warn(host.host, others.length, `resolves ${formatList(others)} to a loopback address`, fix);
  const unresolved = lookups.filter(({ ips }) => ips.length === 0).map(({ address }) => address);
  if (unresolved.length > 0) return warn(host.host, unresolved.length, `cannot resolve ${formatList(unresolved)}`, fix);
  return ok(host.host, lookups.length, `resolves ${pluralize(lookups.length, 'host name')}`);
}
