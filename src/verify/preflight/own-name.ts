import { check, ok, unknown, warn } from '../../model/checks/check.js';
import { hostOsLimitsSource } from './sources.js';
import type { Finding } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import type { HostOsLimits } from './read-limits.js';

export const hostOwnName = check({
  id: 'host.own-name',
  title: 'Hosts can resolve their own hostname',
  phase: 'before',
  needs: { limits: hostOsLimitsSource },
  explain:
    'Java resolves the local hostname to find its IP address. The services that fams-ops starts do not need this, but old consumers ' +
    "fail to start without it: the Kafka 0.8 console consumer and Spark's receivers (createStream).",
  judge: ({ limits }) => [...limits].map(([host, { hostname }]) => judgeName(host, hostname)),
});

function judgeName(host: HostName, { name, answer }: HostOsLimits['hostname']): Finding {
  const fix = `Add "127.0.1.1 ${name}" to /etc/hosts on ${host}, or add ${name} to DNS.`;
  switch (answer) {
    case 'known':
      return ok(host, name, `resolves its own hostname ${name}`);
    case 'unknown':
      return warn(
        host,
        name,
        `cannot resolve its own hostname ${name}, so old consumers (Kafka 0.8 console consumer, Spark receivers) cannot start on it`,
        fix,
      );
    case 'unasked':
      return unknown(host, `its hostname ${name} is not in /etc/hosts, and there is no getent to query DNS with`, fix);
  }
}
