// Data sources for the host checks, which apply to every host regardless of its roles.
import { defineHostDataSource } from '../model/checks/sources.js';
import { probePeerPorts } from './peer-dials.js';

const PEER_TIMEOUT_MS = 4000;
/** Added to the read deadline so that the connection's own timeout, which has a more specific error, fires first. */
const GRACE_MS = 2000;

export const peerReachabilitySource = defineHostDataSource({
  id: 'reachability',
  maxAgeMs: 60_000,
  of: null,
  what: 'the connectivity to other hosts',
  fix: (host) => `Check that sshd on ${host} allows port forwarding (AllowTcpForwarding).`,
  deadlineMs: PEER_TIMEOUT_MS + GRACE_MS,
  read: (host, { resolved, live, reachable }) => probePeerPorts(host, reachable, { resolved, live, deadlineMs: PEER_TIMEOUT_MS }),
});
