// Calls maintenance-control.sh, the host's side of exec --rolling.
import { requireScriptSuccess, concatRemoteScripts } from '../../hosts/session/scripts.js';
import type { HostName } from '../../model/cluster.js';
import { baseDirOf } from '../../service-files/paths.js';
import type { ClusterActionContext } from './executor.js';

/** Limit for the stdout and for the stderr of each host. */
export const MAX_MAINTENANCE_OUTPUT_BYTES = 1 << 20;
const REQUEST_MS = 30_000;

export async function controlMaintenance(
  { resolved: { cluster }, live }: Pick<ClusterActionContext, 'resolved' | 'live'>,
  name: HostName,
  verb: string,
  ...args: readonly string[]
): Promise<string> {
  const host = cluster.hosts.find((candidate) => candidate.name === name);
  if (host === undefined) throw new Error(`${name} is not in the inventory`);
  const session = live.session(name);
  const script = concatRemoteScripts('pending-reboot', 'maintenance-control');
  const options = { deadlineMs: REQUEST_MS, maxOutput: 2 * MAX_MAINTENANCE_OUTPUT_BYTES };
  const outcome = await session.run(script, [verb, baseDirOf(cluster, host), ...args], options);
  return requireScriptSuccess(session, outcome, verb === 'begin' ? 'start the command' : 'report the state of the command').stdout;
}
