// Data sources for the KRaft controller checks.
import { remedy, ops } from '../../../../model/checks/remedy.js';
import { defineClusterDataSource } from '../../../../model/checks/check.js';
import { pollControllersViaLeader } from './controllers.js';
import { latestQuorum } from './voters.js';
import { isIPv6 } from 'node:net';
import { placedInstancesOf, portOf } from '../../../../model/queries/instances.js';
import { decodeProcNetAddress, isBigEndian } from '../../../../hosts/facts/listeners.js';
import { requireScriptSuccess, loadRemoteScript } from '../../../../hosts/session/scripts.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { CONTROLLER_LISTENER } from '../../config/listeners.js';
import { CONTROLLER } from '../../controller-spec.js';

const REQUEST_TIMEOUT_MS = 5000;
/** Extra time to try brokers in turn, and to let the inner timeout fire first, since its error is more specific. */
const TIMEOUT_MARGIN_MS = 4000;

export const controllerStatusSource = defineClusterDataSource({
  id: 'controllers',
  what: 'the controllers',
  fix: remedy`Check that the controllers are running with ${ops.status} and ${ops.logs('controller')}.`,
  deadlineMs: REQUEST_TIMEOUT_MS + TIMEOUT_MARGIN_MS,
  read: ({ resolved, live }) => pollControllersViaLeader(resolved, live, REQUEST_TIMEOUT_MS),
});

/** The addresses connected to the controllers. Empty unless a host was replaced or the quorum lists a node id twice. */
export const controllerConnections = defineClusterDataSource<ControllerConnections>({
  id: 'controllerConnections',
  what: 'the connections to the controllers',
  fix: remedy`Check that the controllers are running with ${ops.status} and ${ops.logs('controller')}.`,
  deadlineMs: 2 * (REQUEST_TIMEOUT_MS + TIMEOUT_MARGIN_MS),
  read: async (context) => {
    const { resolved, live } = context;
    const { voters = [], observers = [] } = latestQuorum(await context.once(controllerStatusSource)) ?? {};
    const ids = [...voters, ...observers].map(({ id }) => id);
    const needed = resolved.trust?.replaced !== undefined || new Set(ids).size < ids.length;
    return needed ? readControllerConnections(resolved, live, REQUEST_TIMEOUT_MS + TIMEOUT_MARGIN_MS) : { connected: [], rejected: [] };
  },
});

// Lists the addresses that connect to the controllers by inspecting their hosts. Kafka reports none for observers or rejected nodes.

/** The IP addresses that connect to the controllers. */
export interface ControllerConnections {
  readonly connected: readonly string[];
  /** Addresses whose connections were rejected within the last minute. */
  readonly rejected: readonly string[];
}

/** How far back to look for rejections. A broker that cannot register exits, and is restarted up to 30 s later. */
const REJECTED_CONNECTION_WINDOW_S = 60;

/** @throws AppError if a reachable host does not respond */
async function readControllerConnections(resolved: ResolvedCluster, live: LiveCluster, deadlineMs: number): Promise<ControllerConnections> {
  const reachable = placedInstancesOf(resolved, CONTROLLER).filter(({ instance }) => live.isReachable(instance.host.name));
  const all = await Promise.all(
    reachable.map(async ({ instance, layout, running }) => {
      const session = live.session(instance.host.name);
      const port = running?.ports[CONTROLLER_LISTENER.port] ?? portOf(instance, CONTROLLER_LISTENER.port);
      const args = [port.toString(16).toUpperCase().padStart(4, '0'), layout.service.logs[0] ?? '', String(REJECTED_CONNECTION_WINDOW_S)];
      const outcome = await session.run(loadRemoteScript('controller-peers'), args, { deadlineMs, signal: live.signal });
      return parseControllerConnections(requireScriptSuccess(session, outcome, 'list the connections of its controller').stdout);
    }),
  );
  return { connected: [...new Set(all.flatMap((one) => one.connected))], rejected: [...new Set(all.flatMap((one) => one.rejected))] };
}

/** Parses the output of controller-peers.sh. */
export function parseControllerConnections(text: string): ControllerConnections {
  const values = (label: string): readonly string[] =>
    text.split('\n').flatMap((line) => (line.startsWith(`${label} `) ? [line.slice(label.length + 1)] : []));
  const bigEndian = isBigEndian(values('system')[0] ?? '');
  const [since = ''] = values('since');
  const recent = values('rejected').filter((line) => line >= since);
  return {
    connected: values('connected').flatMap((hex) => decodeProcNetAddress(hex, bigEndian) ?? []),
    rejected: [...new Set(recent.map((line) => compressIpv6(line.slice(line.lastIndexOf(' ') + 1))))],
  };
}

/** Compresses an IPv6 address, which Java prints in full. */
const compressIpv6 = (ip: string): string => (isIPv6(ip) ? new URL(`http://[${ip}]/`).hostname.slice(1, -1) : ip);
