import { okFindingWithAdvice, ok, warn, remedy, ops, conditional, on, changes, check, facts } from '../../model/checks/check.js';
import { deployCommandOf } from '../../registry/specs.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { bootMechanism } from '../../plan/boot.js';
import { stopsAtLogout } from '../../service-files/restart.js';

export const hostBoot = check({
  id: 'host.boot',
  title: 'Services start after a reboot',
  phase: 'any',
  needs: { facts },
  explain:
    'If lingering is enabled for the service account, the systemd user manager starts the services after a reboot. Otherwise cron starts ' +
    'them from @reboot entries in the crontab. If neither is available, they stay stopped until you run "fams-ops start"; the cluster ' +
    'still works, so this is only a note. The check warns if systemd or cron is available but a running service is not registered ' +
    'with it. With connection: local, services are never started at boot.',
  judge: ({ facts }, { cluster }, placed) =>
    cluster.hosts.flatMap(({ name, connection }) => {
      const host = facts.get(name);
      if (host === undefined) return [];
      if (connection === 'local') return [ok(name, null, 'services do not start at boot with connection: local')];
      const services = placed.filter(({ instance }) => instance.host.name === name).flatMap((service) => judgeService(service, host));
      return services.length > 0 ? services : [judgeHost(host)];
    }),
});

function judgeHost({ host, user, boot }: HostFacts): Finding {
  const { way, mayLinger } = boot;
  if (way === 'unwanted') return ok(host, way, 'start at boot is disabled by the file bin/no-boot');
  if (way === 'systemd') return ok(host, way, `systemd starts services after a reboot (lingering is enabled for ${user})`);
  if (way === 'cron') return ok(host, way, 'cron starts services after a reboot');
  const consequence = 'services will not start after a reboot';
  const messages = {
    idle: `no running cron daemon was found: ${consequence}`,
    refused: `${user} is not allowed to use crontab: ${consequence}`,
    absent: `crontab is not installed: ${consequence}`,
  };
  const remedies = {
    idle: remedy`Start and enable cron on ${host}, then run ${conditional(ops.provision)}.`,
    refused: remedy`Allow the user in /etc/cron.allow or /etc/cron.deny on ${host}, then run ${conditional(ops.provision)}.`,
    absent: remedy`Install cron on ${host}, then run ${conditional(ops.provision)}.`,
  };
  const linger = remedy`Run ${on(host, conditional(changes('loginctl enable-linger', user)))} (as root, or as ${user} if permitted), then run ${conditional(ops.provision)}.`;
  const fix = remedy`${mayLinger ? linger : remedies[way]} Otherwise, run ${conditional(changes('fams-ops start'))} after each reboot of ${host}.`;
  return okFindingWithAdvice(host, way, messages[way], fix);
}

/** Reports a running service that would not survive a logout, or would not start at boot although the host supports that. */
function judgeService({ instance: { component } }: PlacedInstance, host: HostFacts): readonly Finding[] {
  const service = host.services[component];
  if (service?.state !== 'running') return [];
  const bootWarning = (message: string): readonly Finding[] => [
    warn(`${host.host}/${component}`, service.bootedBy, message, remedy`Run ${ops[deployCommandOf(component)]}.`),
  ];
  if (stopsAtLogout(service, host))
    return bootWarning(`will stop when the last session of ${host.user} ends, because lingering is no longer enabled`);
  const way = bootMechanism(host.boot);
  return way === null || service.bootedBy !== null ? [] : bootWarning(`will not start after a reboot: it is not registered with ${way}`);
}
