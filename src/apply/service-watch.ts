import { AppError } from '../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../hosts/session/scripts.js';
import type { HostName } from '../model/cluster.js';
import type { ServiceDefinition } from '../model/component.js';
import type { LiveCluster } from '../model/live.js';

const REQUEST_TIMEOUT_MS = 20_000;

/** Returns SERVICE_FAILED with the cause if the service keeps exiting or its supervisor has given up, and otherwise null. */
export async function detectServiceFailure(
  live: LiveCluster,
  host: HostName,
  { base, component, run }: ServiceDefinition,
): Promise<AppError | null> {
  const session = live.session(host);
  const outcome = await session.run(loadRemoteScript('service-failure'), [base, component], { deadlineMs: REQUEST_TIMEOUT_MS });
  const { stdout } = requireScriptSuccess(session, outcome, `report the state of ${component}`);
  if (stdout.trim() === '') return null;
  return new AppError('SERVICE_FAILED', `${component} on ${session.host} cannot start: ${stdout.trim()}`, {
    where: { host: session.host, file: run },
    todo: [
      'Fix the cause, then run the same command again. "fams-ops verify" says how to repair a full disk or a damaged file.',
      `See the full log with "fams-ops logs ${component} --limit ${session.host}".`,
    ],
  });
}
