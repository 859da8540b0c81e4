// Tests which ports a host can reach before the services run. The host opens each connection itself and closes it immediately.
import { AppError } from '../../errors/app-error.js';
import { ConnectionFailure } from '../../hosts/ssh/socket-failure.js';
import type { Host, HostName } from '../../model/cluster.js';
import type { PortSpec } from '../../model/component.js';
import type { FactsByHost, HostFacts } from '../../model/facts.js';
import type { LiveCluster } from '../../model/live.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { HostSession } from '../../model/session.js';
import type { PortProbeResult } from './read-limits.js';
import { closeTestConnection } from '../close-connection.js';
import { peerServicesOf } from '../neighbours.js';
import { isLoopback, instancesPlacedOnHost } from './hosts.js';

/** Allows for SYN retransmissions, which happen after one and three seconds. */
const DIAL_TIMEOUT_MS = 5000;
/** The probes of both tiers together stay below the SSH session's own limit, so that no connection waits in a queue and appears to time out. */
const MAX_CONCURRENT_DIALS = 12;

export interface PortProbeContext {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly reachable: readonly HostName[];
  /** Contains only the hosts whose facts could be read. */
  readonly hostFacts: FactsByHost;
}

/** Tests the ports that the host needs on its peers, and its own admin ports. Skips unreachable peers, which would look firewalled. */
export async function probePreflightPorts(
  host: HostName,
  { resolved, live, reachable, hostFacts }: PortProbeContext,
): Promise<readonly PortProbeResult[]> {
  const session = live.session(host);
  const from = hostNamed(host, resolved);
  const neighbours = peerServicesOf(host, resolved).filter(({ instance }) => reachable.includes(instance.host.name));
  const others = neighbours.flatMap(({ instance, ports }) => {
    const { host: peer, component } = instance;
    const running = hostFacts.get(peer.name)?.services[component]?.state === 'running';
    const address = addressOf(peer, hostFacts.get(host));
    // Skip a running peer's leader-only port: only the quorum leader listens on it, and the quorum health checks cover it.
    return ports.filter(({ leaderOnly = false }) => !(running && leaderOnly)).map((use) => ({ peer, use, address }));
  });
  // Use the exact address that later requests use, because PermitOpen compares it as a string.
  const localPorts = instancesPlacedOnHost(resolved, from.name).flatMap(({ layout }) => layout.ports.filter(({ admin = false }) => admin));
  const resolvesItself = canResolve(from, hostFacts.get(from.name));
  const jobs = [...others, ...localPorts.map((use) => ({ peer: from, use, address: resolvesItself ? from.address : null }))];
  const results: PortProbeResult[] = [];
  const queue = jobs.values();
  const work = async (): Promise<void> => {
    for (const { peer, use, address } of queue)
      results.push({
        to: peer.name,
        port: use.port,
        ...(address === null
          ? { outcome: 'unnamed', detail: `cannot resolve ${peer.address} to a usable address` }
          : await dial(session, address, use, live.signal)),
      });
  };
  await Promise.all(Array.from({ length: MAX_CONCURRENT_DIALS }, work));
  return results;
}

function hostNamed(name: HostName, { cluster }: ResolvedCluster): Host {
  const host = cluster.hosts.find((other) => other.name === name);
  if (host === undefined) throw new Error(`unknown host ${name}`);
  return host;
}

/** Resolves the peer's address as this host's JVMs would. sshd is given an IP, because its DNS lookup would block the SSH session. */
function addressOf({ address, connection }: Host, facts: HostFacts | undefined): string | null {
  if (facts === undefined) return /^[\d.]+$/.test(address) ? address : null;
  const ips = (facts.names[address] ?? []).filter((ip) => !ip.includes(':') || ip === address);
  const usable = connection === 'local' || isLoopback(address) ? ips : ips.filter((ip) => !isLoopback(ip));
  return usable[0] ?? null;
}

const canResolve = ({ address }: Host, facts: HostFacts | undefined): boolean =>
  /^[\d.]+$/.test(address) || (facts?.names[address] ?? []).length > 0;

const OUTCOMES: Readonly<Partial<Record<ConnectionFailure['kind'], PortProbeResult['outcome']>>> = {
  refused: 'refused',
  // The peer accepted the connection and closed it immediately, as a service at its connection limit does.
  reset: 'connected',
  silent: 'silent',
  'no-route': 'unreachable',
  forbidden: 'forbidden',
};

async function dial(
  session: HostSession,
  address: string,
  use: PortSpec,
  signal: AbortSignal,
): Promise<Pick<PortProbeResult, 'outcome' | 'detail'>> {
  try {
    const stream = await session.dial(address, use.port, { deadlineMs: DIAL_TIMEOUT_MS, signal });
    closeTestConnection(stream, use);
    return { outcome: 'connected', detail: 'connected' };
  } catch (error) {
    const failure = error instanceof AppError ? error.cause : error;
    if (!(failure instanceof ConnectionFailure)) throw error;
    // Rethrow if the SSH connection is lost or busy or the user interrupted, because the port was then not tested.
    if (['busy', 'client-failed', 'link-lost', 'aborted'].includes(failure.kind)) throw error;
    return { outcome: OUTCOMES[failure.kind] ?? 'failed', detail: failure.message };
  }
}
