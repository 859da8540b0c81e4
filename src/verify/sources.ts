// Data sources for the host checks, which apply to every host regardless of its roles.
import { defineHostDataSource } from '../model/checks/check.js';
import { ConnectionFailure } from '../hosts/ssh/socket-failure.js';
import type { HostName } from '../model/cluster.js';
import type { PortSpec } from '../model/component.js';
import type { LiveCluster } from '../model/live.js';
import type { PeerConnectionTest } from '../model/observed.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { isInconclusiveError } from '../hosts/session/inconclusive.js';
import { closeTestConnection } from './close-connection.js';
import { peerServicesOf } from './neighbours.js';

const PEER_TIMEOUT_MS = 4000;
/** Added to the read deadline so that the connection's own timeout, which has a more specific error, fires first. */
const GRACE_MS = 2000;

export const peerReachabilitySource = defineHostDataSource({
  id: 'reachability',
  maxAgeMs: 60_000,
  what: 'the connectivity to other hosts',
  fix: (host) => `Check that sshd on ${host} allows port forwarding (AllowTcpForwarding).`,
  deadlineMs: PEER_TIMEOUT_MS + GRACE_MS,
  read: (host, { resolved, live, reachable }) => probePeerPorts(host, reachable, { resolved, live, deadlineMs: PEER_TIMEOUT_MS }),
});

// Tests which ports a host can reach on its peers. The host opens each connection itself and closes it immediately.

/** A host tests all peers of a component if there are at most this many. A full mesh of 60 hosts needs thousands of connections. */
const FULL_MESH_MAX_PEERS = 8;
/** Number of peers that each host tests in a larger cluster. Each host is in turn tested by this many others. */
const SAMPLED_PEERS = 4;

/** Tests connections from a host to its peers' ports. Throws if SSH itself fails. @param others the other reachable hosts */
export async function probePeerPorts(
  from: HostName,
  others: readonly HostName[],
  { resolved, live, deadlineMs }: { readonly resolved: ResolvedCluster; readonly live: LiveCluster; readonly deadlineMs: number },
): Promise<readonly PeerConnectionTest[]> {
  const hostIndex = resolved.cluster.hosts.findIndex(({ name }) => name === from);
  const neighbours = peerServicesOf(from, resolved).filter(({ instance }) => others.includes(instance.host.name));
  const targets = resolved.components.flatMap((component) => {
    const peers = neighbours.filter(({ instance }) => instance.component === component);
    return samplePeerHosts(peers, hostIndex).flatMap(({ instance, ports }) =>
      // Skip ports on which only the quorum leader listens: followers refuse connections, and the quorum health checks cover them.
      ports.filter(({ leaderOnly = false }) => !leaderOnly).map((port) => ({ to: instance.host.name, component, ...port })),
    );
  });
  return Promise.all(targets.map(async (dial) => ({ ...dial, ...(await testConnection(from, dial, live, deadlineMs)) })));
}

/** Throws if SSH itself fails. */
export async function testConnection(
  from: HostName,
  to: Pick<PortSpec, 'address' | 'port' | 'closingText'>,
  live: LiveCluster,
  deadlineMs = PEER_TIMEOUT_MS,
): Promise<Pick<PeerConnectionTest, 'outcome' | 'reason'>> {
  try {
    closeTestConnection(await live.session(from).dial(to.address, to.port, { deadlineMs, signal: live.signal }), to);
    return { outcome: 'connected', reason: '' };
  } catch (error) {
    return failureOf(error);
  }
}

/** Picks the peers that one host tests: all if there are few, otherwise an evenly spaced sample that differs for each `hostIndex`. */
export function samplePeerHosts<T>(items: readonly T[], hostIndex: number): readonly T[] {
  if (items.length <= FULL_MESH_MAX_PEERS) return items;
  const offsets = Array.from({ length: SAMPLED_PEERS }, (_, k) => Math.floor((k * items.length) / SAMPLED_PEERS));
  const indexes = offsets.map((offset) => (hostIndex + offset) % items.length);
  return items.filter((_, i) => indexes.includes(i));
}

/** Classifies a failed connection test. Rethrows errors that are not caused by the network between the two hosts. */
function failureOf(error: unknown): Pick<PeerConnectionTest, 'outcome' | 'reason'> {
  const cause = error instanceof Error ? error.cause : undefined;
  if (!(cause instanceof ConnectionFailure) || isInconclusiveError(cause)) throw error;
  return cause.kind === 'refused'
    ? { outcome: 'refused', reason: 'connection refused' }
    : { outcome: 'unreachable', reason: cause.message };
}
