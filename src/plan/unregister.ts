// Plans the removal of departed brokers and voters from the cluster metadata.
import type { HostName } from '../model/cluster.js';
import type { RegisteredNode } from '../model/observed.js';
import type { Action, Stage } from '../model/plan/action.js';

/** Must run before any restart, because a departed voter counts towards the quorum size until removed. `host`: any remaining host. */
export const unregisterNodesStage = (host: HostName, nodes: readonly Pick<RegisteredNode, 'component' | 'id'>[]): Stage => ({
  id: 'forget',
  title: 'Unregister departed nodes',
  actions: nodes.map(({ component, id }): Action => ({
    id: `${host}/${component}/forget/${id}`,
    host,
    component,
    kind: 'forget',
    node: id,
    risks: [],
    summary: `remove departed ${component} ${id} from the cluster metadata`,
  })),
  width: 'one',
  ignoresLimit: true,
  after: [],
});
