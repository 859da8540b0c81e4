import { check, crit, ok, warn, remedy, on, inSequence } from '../../model/checks/check.js';
import { hostOsLimitsSource } from './sources.js';
import type { Finding } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import type { HostOsLimits } from './read-limits.js';

const MIN_OPEN_FILES = 4096;
const RECOMMENDED_OPEN_FILES = 16_384;

export const hostFileLimit = check({
  id: 'host.file-limit',
  title: 'The open file limit is high enough',
  phase: 'before',
  needs: { limits: hostOsLimitsSource },
  explain:
    'A broker keeps two files open per log segment and one per connection. At the limit, it refuses clients and may halt. Services ' +
    'raise their soft limit to the hard limit, so the check uses the hard limit of the SSH user.',
  judge: ({ limits }) => [...limits].map(([host, hostLimits]) => judgeLimit(host, hostLimits)),
});

function judgeLimit(host: HostName, { openFiles }: HostOsLimits): Finding {
  const fix = `Increase the limit in /etc/security/limits.conf on ${host} ("<user> hard nofile 100000"), then log in again.`;
  if (openFiles === null)
    return warn(host, null, 'could not read the open file limit', remedy`Check ${on(host, inSequence('reads', ['ulimit', '-Hn']))}.`);
  if (openFiles === Infinity) return ok(host, null, 'the number of open files is unlimited');
  const message = `the open file limit is ${openFiles}`;
  if (openFiles < MIN_OPEN_FILES) return crit(host, openFiles, `${message}, but at least ${MIN_OPEN_FILES} is required`, fix);
  if (openFiles < RECOMMENDED_OPEN_FILES) return warn(host, openFiles, `${message}, which is low for a broker`, fix);
  return ok(host, openFiles, message);
}
