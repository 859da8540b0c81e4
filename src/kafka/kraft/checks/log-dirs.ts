import { asRootCause, check, crit, ok, remedy, ops, conditional } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import type { HostName } from '../../../model/cluster.js';
import type { LogDirectory } from '../../../model/observed.js';
import { logDirs } from '../../live/node-sources.js';
import { failedDiskRemedy } from '../../../model/checks/log-dirs.js';

export const kafkaLogDirs = check({
  id: 'kafka.log-dirs',
  title: 'Log directories are online',
  needs: { logDirs },
  of: 'kafka',
  // A full or unmounted disk is the deeper cause.
  failsInOutage: true,
  impact: { crit: 'data-at-risk' },
  explain:
    'After an I/O error, a broker with several log directories takes the failed one offline and keeps running. The replicas in it ' +
    'stay offline until the broker is restarted, even if the disk has recovered. This is critical.',
  judge: ({ logDirs }) => [...logDirs].map(([host, dirs]) => judgeBroker(host, dirs)),
});

function judgeBroker(host: HostName, dirs: readonly LogDirectory[]): Finding {
  const target = `${host}/kafka`;
  const offline = dirs.flatMap(({ path, error }) => (error === null ? [] : [`log directory ${path} is offline (${error})`]));
  if (offline.length === 0) return ok(target, 0, `${dirs.length} of ${dirs.length} log directories online`);
  const fix = remedy`Repair the disk or its permissions (${ops.logs('kafka', host)} shows the I/O error), then restart the broker: ${conditional(ops.restart('kafka', host))}. ${failedDiskRemedy(host)}`;
  return asRootCause([target], crit(target, offline.length, offline.join('; '), fix));
}
