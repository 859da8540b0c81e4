import type { ComponentName } from '../../model/cluster.js';
import { ok, unknown, warn, remedy, ops, conditional, on, reads, check, facts } from '../../model/checks/check.js';
import { pluralize } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { LogErrors } from '../../model/log-errors.js';

export const hostLogs = check({
  id: 'host.logs',
  title: 'Logs show no fatal errors',
  needs: { facts },
  failsInOutage: true,
  explain:
    'Searches the end of the log of each running service for FATAL, OutOfMemoryError, No space left on device, Too many open files, ' +
    'Halting, and threads that died. Only lines written since the process started count. Warns and shows the latest match, because ' +
    'such a service may keep running without some of its threads.',
  judge: ({ facts }, _resolved, placed) =>
    placed.flatMap(({ instance: { component, host }, layout }) => {
      const service = facts.get(host.name)?.services[component];
      return service === undefined ? [] : [judgeLog({ component, host: host.name, log: layout.service.logs[0] ?? '' }, service.complaints)];
    }),
});

interface ServiceLog {
  readonly component: ComponentName;
  readonly host: string;
  readonly log: string;
}

function judgeLog({ component, host, log }: ServiceLog, errors: LogErrors | null): Finding {
  const target = `${host}/${component}`;
  if (errors === null) return ok(target, null, 'is not running; "fams-ops logs" shows its earlier output');
  const { readable, count, newest } = errors;
  if (!readable) return unknown(target, `${log} is missing or unreadable`, remedy`Check ${on(host, reads('ls -l', log))}.`);
  if (count === 0) return ok(target, 0, 'no fatal errors logged since startup');
  const fix = remedy`Check ${ops.logs(component, host)} (${log}). After fixing the cause, run ${conditional(ops.restart(component, host))}.`;
  return warn(target, count, `${pluralize(count, 'line')} with fatal errors since startup; latest: ${newest ?? ''}`, fix);
}
