import { asRootCause, crit, ok, remedy, on, forHost, reads, check, facts } from '../../model/checks/check.js';
import { pluralize } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import type { PeerConnectionTest } from '../../model/observed.js';
import { peerReachabilitySource } from '../sources.js';

/** The default of Java, ZooKeeper and Kafka. */
const LISTEN_BACKLOG = 50;

export const hostPeers = check({
  id: 'host.peers',
  title: 'Hosts can reach each other',
  needs: { reachability: peerReachabilitySource, facts },
  disturbedBy: ['restart'],
  impact: { crit: 'application-cut-off' },
  explain:
    'Each host connects to the ports that its services use on other hosts; SSH access from this machine does not prove that these ' +
    'connections work. If more than eight other hosts have a role, each host tests four of them, and together they cover all. A ' +
    'timeout or a missing route is critical, because it breaks replication and leader election. A refused connection is critical if ' +
    'the other host reports that the service is listening, and is ignored if the service is not running (see the host.service check). Ports ' +
    'that only the quorum leader listens on are left to the quorum checks.',
  judge: ({ reachability, facts }, { cluster }) =>
    cluster.hosts.flatMap(({ name }) => {
      const dials = reachability.get(name);
      return dials === undefined ? [] : judgeHost(name, dials, facts);
    }),
});

function judgeHost(from: string, dials: readonly PeerConnectionTest[], facts: ReadonlyMap<string, HostFacts>): readonly Finding[] {
  const bad = dials.filter(
    (dial) =>
      (dial.outcome === 'unreachable' && !isAcceptQueueFull(dial, facts.get(dial.to))) ||
      (dial.outcome === 'refused' && isListening(dial, facts.get(dial.to))),
  );
  const failedTo = (to: string): readonly PeerConnectionTest[] => bad.filter((dial) => dial.to === to);
  const pairs = [...new Set(bad.map(({ to }) => to))].map((to) =>
    asRootCause(runningServicesOf([from, to], failedTo(to), facts), judgePair(from, to, failedTo(to))),
  );
  if (pairs.length > 0) return pairs;
  const reached = dials.filter(({ outcome }) => outcome === 'connected').length;
  const message =
    dials.length === 0 ? 'no ports to test on other reachable hosts' : `can reach ${pluralize(reached, 'port')} on other hosts`;
  return [ok(from, reached, message)];
}

/** A service that is not running has a cause of its own. */
const runningServicesOf = (
  hosts: readonly string[],
  bad: readonly PeerConnectionTest[],
  facts: ReadonlyMap<string, HostFacts>,
): readonly string[] =>
  [...new Set(bad.map(({ component }) => component))].flatMap((component) =>
    hosts.filter((host) => facts.get(host)?.services[component]?.state === 'running').map((host) => `${host}/${component}`),
  );

function judgePair(from: string, to: string, bad: readonly PeerConnectionTest[]): Finding {
  const ports = bad.map(({ component, name, port }) => `${port} (${component} ${name})`).join(', ');
  const { address = to, port = 0, reason = '' } = bad[0] ?? {};
  const cause = bad.some(({ outcome }) => outcome === 'refused') ? `${reason}, although the service is listening` : reason;
  const fix = remedy`Test with ${on(from, reads('nc -vz', address, String(port)))}. Open these ports in any firewall between the hosts, and check with ${forHost(to, reads('ss -lnt'))} that ${to} listens on ${address}.`;
  return crit(from, bad.length, `cannot reach ${to} (${address}) on port ${ports}: ${cause}`, fix);
}

/** Whether the peer's host facts show its service listening on this port, on any address. */
const isListening = ({ component, port }: PeerConnectionTest, other: HostFacts | undefined): boolean =>
  other?.listeners.some((listener) => listener.port === port && listener.pid !== null && listener.pid === other.services[component]?.pid) ??
  false;

/** The kernel then drops new connections, as a firewall would. The service hangs, which its own checks report. */
const isAcceptQueueFull = ({ port }: PeerConnectionTest, other: HostFacts | undefined): boolean =>
  other?.listeners.some((listener) => listener.port === port && (listener.acceptQueue ?? 0) >= LISTEN_BACKLOG) ?? false;
