// Tells `destroy` what the connectors leave outside the cluster.
import type { Run } from '../../../run/run.js';
import { CONNECT } from '../model/names.js';
import { createConnectAdmin } from '../live/admin.js';
import { abandonedResourceNotes } from '../model/claims.js';
import { instancesOf } from '../../../model/queries/instances.js';
import type { ClusterObservation } from '../../../run/observe.js';

/** The database resources that the connectors leave once no worker is left. The inventory stands in for workers that do not respond. */
export async function abandonedByConnectors({ resolved, facts }: ClusterObservation, run: Run): Promise<readonly string[]> {
  const { cluster, connections, options } = run;
  const { limit } = options;
  const workers = instancesOf(resolved, CONNECT).map(({ host }) => host.name);
  if (cluster.connect === undefined || (limit.length > 0 && workers.some((host) => !limit.includes(host)))) return [];
  const admin = createConnectAdmin(resolved, { ...connections.live, signal: options.signal });
  const isRunning = workers.some((host) => facts.get(host)?.services[CONNECT]?.state === 'running');
  const deployed = isRunning ? await admin.connectors().catch(() => null) : null;
  return (deployed ?? cluster.connect.connectors).flatMap((connector) => abandonedResourceNotes(connector, []));
}
