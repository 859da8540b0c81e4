import { isIP } from 'node:net';
import { check, facts, okFindingWithAdvice, ok, warn, remedy, reads } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { Host } from '../../model/cluster.js';
import { isPublicIpv4 } from '../../util/private-networks.js';

export const hostPublic = check({
  id: 'host.public',
  title: 'The cluster does not listen on a public address',
  phase: 'any',
  needs: { facts },
  explain:
    'A host with a public address needs a firewall. Unless clients must authenticate, anyone who can reach the ports of the cluster ' +
    'can read, change and delete all data. "fams-ops firewall" prints the rules for each host. fams-ops cannot check whether the ' +
    'rules are loaded, because that requires root, so the warning clears once the inventory lists the allowed networks under ' +
    'clients:.',
  judge: ({ facts }, { cluster }) =>
    [...facts].flatMap(([name, { names }]) => {
      const host = cluster.hosts.find((candidate) => candidate.name === name);
      return host === undefined ? [] : [judgeHost(host, names[host.address] ?? [], cluster.clients !== null)];
    }),
});

function judgeHost({ name, address }: Host, resolvedIps: readonly string[], hasClientList: boolean): Finding {
  const addresses = isIP(address) === 4 ? [address] : resolvedIps;
  const publicIp = addresses.find(isPublicIpv4);
  if (publicIp === undefined) return ok(name, address, `${address} is not a public address`);
  const firewallFix = remedy`On the host, load the rules that ${reads('fams-ops firewall --limit', name)} prints, as root.`;
  if (hasClientList) {
    const message = `listens on the public address ${publicIp}; the inventory lists the allowed networks under clients:`;
    return okFindingWithAdvice(name, publicIp, message, firewallFix);
  }
  const message = `listens on the public address ${publicIp}; anyone who reaches an unauthenticated port can read, change and delete data`;
  const fix = remedy`List the networks of your applications under clients: in the inventory, or [] for none. ${firewallFix}`;
  return warn(name, publicIp, message, fix);
}
