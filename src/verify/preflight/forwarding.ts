import { check, crit, ok } from '../../model/checks/check.js';
import { portProbeSource } from './sources.js';
import { defaultLoginUserOf } from '../../hosts/ssh/route.js';

export const hostForwarding = check({
  id: 'host.forwarding',
  title: 'SSH port forwarding is allowed',
  phase: 'before',
  needs: { dials: portProbeSource },
  explain:
    'fams-ops connects to the services through SSH port forwarding. This fails if sshd has AllowTcpForwarding no, DisableForwarding ' +
    'or a PermitOpen without the service ports, or if the authorized key has the restrict, no-port-forwarding or permitopen option.',
  judge: ({ dials }, { cluster }) =>
    [...dials].map(([host, results]) => {
      const local = results.filter(({ to }) => to === host);
      const forbidden = local.filter(({ outcome }) => outcome === 'forbidden');
      const [first] = forbidden;
      if (first === undefined) return ok(host, local.length, 'sshd allows port forwarding to the services');
      const { address = host, ssh } = cluster.hosts.find(({ name }) => name === host) ?? {};
      const user = (ssh && defaultLoginUserOf(ssh)) ?? 'your SSH user';
      const endpoints = forbidden.map(({ port }) => `${address}:${port}`);
      return crit(
        host,
        forbidden.length,
        `sshd refuses port forwarding to ${endpoints.join(', ')}: ${first.detail}`,
        `fams-ops reaches all services through SSH. Set "AllowTcpForwarding local" for ${user} in /etc/ssh/sshd_config on ${host} ` +
          `and reload sshd. If forwarding is already allowed, add ${endpoints.join(' ')} to PermitOpen, and check the key in ` +
          '~/.ssh/authorized_keys for the restrict, no-port-forwarding and permitopen options.',
      );
    }),
});
