import { check, facts, crit, ok, warn, remedy, conditional, on, forHost, reads, changes } from '../../model/checks/check.js';
import { hostOsLimitsSource } from './sources.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import type { HostOsLimits } from './read-limits.js';

export const hostLogout = check({
  id: 'host.logout',
  title: 'Services keep running after logout',
  phase: 'before',
  needs: { facts, limits: hostOsLimitsSource },
  explain:
    'With KillUserProcesses=yes, systemd-logind kills all processes of a login when it ends, even those in their own session, so the ' +
    'services would die seconds after provision exits. If lingering is enabled for the user, fams-ops starts them under the systemd ' +
    'user manager instead, where logind does not kill them.',
  judge: ({ facts, limits }) =>
    [...facts.values()].flatMap((host) => {
      const hostLimits = limits.get(host.host);
      return hostLimits === undefined ? [] : [judgeLogout(host, hostLimits)];
    }),
});

function judgeLogout({ host, user, boot }: HostFacts, { killsOnLogout }: HostOsLimits): Finding {
  const linger = conditional(forHost(host, changes('loginctl enable-linger', user)));
  const fix = remedy`Run ${on(host, linger)} (as root, or as ${user} if permitted), then run the same command again.`;
  if (killsOnLogout === null || killsOnLogout === 'no') return ok(host, null, 'processes keep running after logout');
  if (boot.lingers) return ok(host, 'lingers', `lingering is enabled for ${user}, so services keep running under the systemd user manager`);
  if (killsOnLogout === 'unknown') {
    const howToCheck = remedy`Check ${forHost(host, reads('loginctl show-session'))} and /etc/systemd/logind.conf on ${host}. To be safe, run ${linger} there.`;
    return warn(host, null, 'could not determine whether systemd-logind kills processes at logout (KillUserProcesses)', howToCheck);
  }
  return crit(host, 'KillUserProcesses', `systemd-logind kills all processes of ${user} at logout (KillUserProcesses=yes)`, fix);
}
