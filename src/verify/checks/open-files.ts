// host.open-files: checks file descriptor usage. A JVM that runs out of descriptors stops serving but does not exit.
import { crit, notCompared, ok, unknown, warn, remedy, ops, conditional, check, facts, on, reads } from '../../model/checks/check.js';
import { isScheduledApplication } from '../../model/queries/applications.js';

const CONNECTIONS_BY_CLIENT = `ss -Htn state established | awk '{ sub(/:[0-9]+$/, "", $4); print $4 }' | sort | uniq -c | sort -n | tail`;

export const hostOpenFiles = check({
  id: 'host.open-files',
  title: 'Services have enough file descriptors',
  needs: { facts },
  limits: { warnPercent: 80, critPercent: 95 },
  explain:
    'Compares the open files of each running process with its own limit. A broker keeps a few files open per log segment and one per ' +
    'connection. At the limit, it refuses clients and may halt.',
  judge: ({ facts }, _resolved, placed, limits) =>
    placed.flatMap((one) => {
      const { instance } = one;
      const name = instance.host.name;
      const service = facts.get(name)?.services[instance.component];
      const target = `${name}/${instance.component}`;
      if (service === undefined) return [];
      const { openFiles, openFilesLimit, state } = service;
      if (state !== 'running') return [ok(target, null, 'is not running, so it has no open files')];
      const fix = remedy`A client that leaks connections is the usual cause: ${on(name, reads('sh -c', CONNECTIONS_BY_CLIENT))} counts them by address. Otherwise increase "ulimit -n" for the user there, then run ${conditional(ops.restart(instance.component, name))}.`;
      if ((openFiles === null || openFilesLimit === null) && isScheduledApplication(one))
        return [notCompared(target, 'its scheduled run may just have ended')];
      if (openFiles === null || openFilesLimit === null)
        return [unknown(target, 'could not read the number of open files', `Check /proc/${String(service.pid)}/limits on ${name}.`)];
      const percent = Math.round((openFiles / openFilesLimit) * 100);
      const message = `${openFiles} of ${openFilesLimit} file descriptors in use (${percent}%)`;
      if (percent >= limits.critPercent) return [crit(target, percent, message, fix)];
      return [percent >= limits.warnPercent ? warn(target, percent, message, fix) : ok(target, percent, message)];
    }),
});
