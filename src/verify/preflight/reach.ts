// Connections are opened through SSH port forwarding, so hosts need no tools. Before the services run, "connection refused" proves that
// packets pass both ways. No test listener is started: no POSIX tool can listen, and sshd binds remote forwardings to loopback only.
import { check, crit, ok, warn } from '../../model/checks/check.js';
import { peerServicesOf } from '../neighbours.js';
import { portProbeSource } from './sources.js';
import { pluralize, formatList } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import type { PortProbeResult } from './read-limits.js';

export const hostReach = check({
  id: 'host.reach',
  title: 'Hosts can reach each other',
  phase: 'before',
  needs: { dials: portProbeSource },
  explain:
    'Each host connects to the ports that its services will use on other hosts. An accepted or refused connection proves that packets ' +
    'flow both ways. A timeout or a missing route is critical and points to a firewall or a wrong address. A firewall that rejects ' +
    'with a TCP reset looks like a refused connection; verify detects it once the services are running.',
  judge: ({ dials }, resolved) =>
    [...dials].flatMap(([host, results]) => {
      const others = new Set(peerServicesOf(host, resolved).map(({ instance }) => instance.host.name));
      return judgeHost(host, results, [...others]);
    }),
});

const FAILED_OUTCOMES: readonly PortProbeResult['outcome'][] = ['silent', 'unreachable', 'failed'];

function judgeHost(host: HostName, results: readonly PortProbeResult[], others: readonly HostName[]): readonly Finding[] {
  if (others.length === 0) return [ok(host, 0, 'its services do not connect to other hosts')];
  const findings = others.flatMap((to) => {
    const dials = results.filter((dial) => dial.to === to);
    return [...unreachableFindings(host, to, dials), ...untestedFindings(host, to, dials)];
  });
  if (findings.length > 0) return findings;
  const reached = others.filter((to) => results.some((dial) => dial.to === to));
  const untested = others.filter((to) => !reached.includes(to));
  const answered = results.filter(({ to }) => to !== host);
  const open = answered.filter(({ outcome }) => outcome === 'connected').length;
  const rest = untested.length === 0 ? '' : `; could not test ${formatList(untested)}`;
  const ports = `${pluralize(answered.length, 'port')} (${open} in use)`;
  const message = reached.length === 0 ? 'no other host was tested' : `can reach ${formatList(reached)} on ${ports}`;
  return [ok(host, answered.length, `${message}${rest}`)];
}

function unreachableFindings(host: HostName, to: HostName, dials: readonly PortProbeResult[]): readonly Finding[] {
  const bad = dials.filter(({ outcome }) => FAILED_OUTCOMES.includes(outcome));
  const [first] = bad;
  if (first === undefined) return [];
  const ports = bad.map(({ port }) => String(port)).join(', ');
  const fix =
    bad.length === dials.length
      ? `Check that ${host} and ${to} have a route to each other ("ping" on ${host}), and that no firewall on either host drops the packets.`
      : `Allow ${host} to reach ${bad.length === 1 ? 'this port' : 'these ports'} in the firewall on ${to} or between the hosts. Other ports are reachable.`;
  return [crit(host, bad.length, `cannot reach ${to} on port ${ports}: ${first.detail}`, fix)];
}

function untestedFindings(host: HostName, to: HostName, dials: readonly PortProbeResult[]): readonly Finding[] {
  const unnamed = dials.find(({ outcome }) => outcome === 'unnamed');
  const forbidden = dials.filter(({ outcome }) => outcome === 'forbidden');
  const [firstForbidden] = forbidden;
  if (unnamed !== undefined)
    return [
      warn(host, null, `did not test ${to}: ${unnamed.detail}`, `Fix the host.names-known and host.loopback findings for ${host} first.`),
    ];
  if (firstForbidden === undefined) return [];
  const ports = forbidden.map(({ port }) => String(port)).join(', ');
  const message = `could not test ${to} on port ${ports}: sshd refuses port forwarding (${firstForbidden.detail})`;
  const fix = `See the host.forwarding finding for ${host}. After provisioning, verify checks whether the services can reach each other.`;
  return [warn(host, forbidden.length, message, fix)];
}
