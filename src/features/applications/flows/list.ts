// applications: the state and progress of each application, as its host reports them.
import { loadInventory } from '../../../inventory/load.js';
import { withConnections } from '../../../run/connections.js';
import { observeHosts } from '../../../run/observe.js';
import type { FlowOptions, Outcome } from '../../../run/options.js';
import { withProgressMessage } from '../../../run/phase.js';
import { summarizeApplications, type ApplicationSummary } from '../checks/summary.js';

export interface ApplicationsResult {
  readonly applications: readonly ApplicationSummary[];
}

export async function listApplications(options: FlowOptions): Promise<Outcome<ApplicationsResult>> {
  const { cluster } = await loadInventory(options.inventory);
  return withConnections(cluster, options, async (connections) => {
    const { resolved, facts } = await withProgressMessage(options.sink, 'Inspecting hosts', () =>
      observeHosts(cluster, connections, options),
    );
    const applications = summarizeApplications(resolved, facts);
    const isComplete = applications.every(({ state }) => state !== 'unknown');
    return { cluster: cluster.name, ok: isComplete, exitCode: isComplete ? 0 : facts.size > 0 ? 3 : 4, result: { applications } };
  });
}
