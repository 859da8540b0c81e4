// Polls the KRaft controllers. Only the active controller describes the quorum; the others just show that they are up.
import { errorMessageOf } from '../../../../errors/app-error.js';
import type { HostName } from '../../../../model/cluster.js';
import type { LiveCluster } from '../../../../model/live.js';
import type { PlacedInstance, ResolvedCluster } from '../../../../model/resolved.js';
import { majorityOf, placedInstancesOf, portOf } from '../../../../model/queries/instances.js';
import { loadAdminCredentials } from '../../admin/admin-certificate.js';
import { withNodeConnection, withAnyBroker, type AdminContext } from '../../admin/connections.js';
import { readFeatures } from '../../admin/features.js';
import { CONTROLLER_LISTENER } from '../../config/listeners.js';
import { readQuorum, type Quorum } from '../../admin/quorum.js';
import { CONTROLLER } from '../../controller-spec.js';
import { RequestTimeoutError } from '../../../../wire/dial.js';

/** Minimum timeout, enough for a broker that responds immediately. */
const MIN_TIMEOUT_MS = 1000;

export interface ControllerReply {
  readonly host: HostName;
  readonly id: number;
  /** False if the controller's host is considered down, so that waiting will not help. */
  readonly reached: boolean;
  /** The quorum as described by the active controller; null if this reply does not include it. */
  readonly quorum: Quorum | null;
  readonly responded: boolean;
  /** Set until the controller has replayed the metadata log. A release that cannot read the log joins the quorum before it fails. */
  readonly replaying?: true;
  /** Set if the controller's port is not closed, but it did not say in time whether it is active. */
  readonly timedOut?: true;
  /** Why the controller did not describe the quorum. */
  readonly reason: string;
}

export interface ControllerQueries {
  readonly controller: typeof queryController;
  /** Queries the active controller through a broker; null if no broker can reach it. */
  readonly active: (context: AdminContext) => Promise<Quorum | null>;
}

export const controllerQueries: ControllerQueries = {
  controller: queryController,
  active: (context) => withAnyBroker(context, (_broker, quorum) => Promise.resolve(quorum)).catch(() => null),
};

/** Why the replies do not show whether a controller is active, or null. A follower gives the same reply with and without one. */
export function whyQuorumIsUnknown(replies: readonly ControllerReply[]): string | null {
  const slow = replies.find(({ timedOut }) => timedOut);
  const hasMajority = replies.filter(({ responded }) => responded).length >= majorityOf(replies.length);
  if (slow === undefined || !hasMajority || replies.some(({ quorum }) => quorum !== null)) return null;
  return `the controller on ${slow.host} is running, but did not describe the quorum in time`;
}

/** Followers fetch from the active controller twice a second. */
const RECENT_FETCH_MS = 1000;

/**
 * Asks the active controller, then only the controllers that have not fetched recently. Use `pollAllControllers` before stopping one.
 * @throws if it is unknown whether a controller is active
 */
export async function pollControllersViaLeader(
  resolved: ResolvedCluster,
  live: LiveCluster,
  deadlineMs: number,
  reads: ControllerQueries = controllerQueries,
): Promise<readonly ControllerReply[]> {
  // There are two requests in sequence, so each gets half of the timeout.
  const context: AdminContext = { resolved, live, deadlineMs: deadlineMs / 2, access: () => loadAdminCredentials(resolved, live) };
  const quorum = await reads.active(context);
  if (quorum === null) {
    const replies = await queryAll(context, reads);
    const reason = whyQuorumIsUnknown(replies);
    if (reason !== null) throw new Error(reason);
    return replies;
  }
  const now = Math.max(...quorum.voters.map(({ fetchedAt }) => fetchedAt));
  const recentlyFetched = new Set(
    [...quorum.voters, ...quorum.observers].filter(({ fetchedAt }) => now - fetchedAt < RECENT_FETCH_MS).map(({ id }) => id),
  );
  return Promise.all(
    sortedControllers(resolved).map(async (controller) => {
      const [id, host] = [controller.running?.id ?? controller.instance.id, controller.instance.host.name];
      if (recentlyFetched.has(id)) return { host, id, reached: live.isReachable(host), quorum, responded: true, reason: '' };
      return { ...(await reads.controller(controller, context)), quorum };
    }),
  );
}

/** Queries all controllers in parallel. A failure is reported in the reply, not thrown. */
export async function pollAllControllers(
  resolved: ResolvedCluster,
  live: LiveCluster,
  deadlineMs: number,
  reads: ControllerQueries = controllerQueries,
): Promise<readonly ControllerReply[]> {
  const startedAt = performance.now();
  const context: AdminContext = { resolved, live, deadlineMs, access: () => loadAdminCredentials(resolved, live) };
  const replies = await queryAll(context, reads);
  const first = replies.find(({ responded }) => responded);
  if (first === undefined || replies.some(({ quorum }) => quorum !== null)) return replies;
  // The active controller may be on a host that has left the inventory. The brokers can still reach it.
  const quorum = await reads.active({ ...context, deadlineMs: Math.max(MIN_TIMEOUT_MS, deadlineMs - (performance.now() - startedAt)) });
  return replies.map((reply) => (reply === first ? { ...reply, quorum } : reply));
}

const sortedControllers = (resolved: ResolvedCluster): readonly PlacedInstance[] =>
  placedInstancesOf(resolved, CONTROLLER).toSorted((a, b) => a.instance.id - b.instance.id);

const queryAll = (context: AdminContext, reads: ControllerQueries): Promise<readonly ControllerReply[]> =>
  Promise.all(sortedControllers(context.resolved).map((controller) => reads.controller(controller, context)));

export async function queryController(
  { instance, running }: Pick<PlacedInstance, 'instance' | 'running'>,
  context: AdminContext,
): Promise<ControllerReply> {
  const host = instance.host.name;
  const port = running?.ports[CONTROLLER_LISTENER.port] ?? portOf(instance, CONTROLLER_LISTENER.port);
  const reply = { host, id: running?.id ?? instance.id, reached: context.live.isReachable(host) };
  let state: Pick<ControllerReply, 'responded' | 'replaying'> = { responded: false };
  try {
    const quorum = await withNodeConnection(context, host, port, async (controller) => {
      state = { responded: true, replaying: true };
      if ((await readFeatures(controller)) !== null) state = { responded: true };
      return readQuorum(controller);
    });
    return { ...reply, ...state, quorum, reason: '' };
  } catch (error) {
    const timedOut = reply.reached && error instanceof RequestTimeoutError;
    return { ...reply, ...state, ...(timedOut && { timedOut }), quorum: null, reason: errorMessageOf(error) };
  }
}
