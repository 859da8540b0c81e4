import { crit, ok, warn, remedy, conditional, reads, destroys, check, sshLoginTimeSource } from '../../model/checks/check.js';
import { defaultLoginUserOf } from '../../hosts/ssh/route.js';

export const hostSsh = check({
  id: 'host.ssh',
  title: 'Hosts are reachable',
  phase: 'any',
  needs: { reach: sshLoginTimeSource },
  disturbedBy: ['restart'],
  showsDown: () => true,
  explain:
    'Connects and logs in to each host in the inventory. An unreachable host is a warning, and the service checks report the impact. ' +
    'Critical if no host is reachable, because the state of the cluster is then unknown.',
  judge: ({ reach }, { cluster }) =>
    cluster.hosts.map((host) => {
      const reached = reach.get(host.name);
      if (reached !== undefined) return ok(host.name, reached.ms, `connected in ${reached.ms} ms`);
      const { port, host: sshHost } = host.ssh;
      const user = defaultLoginUserOf(host.ssh);
      const fix =
        host.connection === 'local'
          ? 'Check that /bin/sh works on this machine.'
          : remedy`Try ${reads('ssh -p', String(port), user === null ? sshHost : `${user}@${sshHost}`)}. Check that the host is up and that its host key has not changed.`;
      const movedHint = host.connection === 'local' ? '' : ' If the hosts have new addresses, put those in the inventory.';
      if (reach.size === 0) return crit(host.name, null, 'cannot be reached, and neither can any other host', remedy`${fix}${movedHint}`);
      const replaceHint = remedy`If the host is permanently lost, replace it with ${conditional(destroys('fams-ops replace', host.name))}.`;
      return warn(host.name, null, 'cannot be reached', host.connection === 'local' ? fix : remedy`${fix} ${replaceHint}`);
    }),
});
