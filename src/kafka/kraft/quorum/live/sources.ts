// Data sources for the KRaft controller checks.
import { remedy, ops } from '../../../../model/checks/remedy.js';
import { defineClusterDataSource } from '../../../../model/checks/sources.js';
import { readControllerConnections, type ControllerConnections } from './peers.js';
import { pollControllersViaLeader } from './controllers.js';
import { latestQuorum } from './voters.js';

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
