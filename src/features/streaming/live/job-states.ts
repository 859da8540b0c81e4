import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import { errorMessageOf } from '../../../errors/app-error.js';
import type { LiveCluster } from '../../../model/live.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import type { StreamingJobState } from '../../../model/streaming.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { parseJobState } from '../job-state.js';

const REQUEST_TIMEOUT_MS = 8000;

export interface JobStateReply {
  readonly host: string;
  /** Null unless the job's running process wrote the state file. */
  readonly state: StreamingJobState | null;
  /** Why the state is missing, or why the supervisor stopped restarting the job. */
  readonly reason: string;
}

/** Queries all hosts in parallel. Failures are returned in `reason`, not thrown. */
export function readJobStates(
  resolved: ResolvedCluster,
  component: string,
  live: LiveCluster,
  read: typeof readJobState = readJobState,
): Promise<readonly JobStateReply[]> {
  return Promise.all(placedInstancesOf(resolved, component).map((placed) => read(placed, live)));
}

export interface JobStateReader {
  readonly job: typeof readJobState;
}

export async function readJobState({ instance, layout }: PlacedInstance, live: LiveCluster): Promise<JobStateReply> {
  const host = instance.host.name;
  const noState = { host, state: null };
  try {
    const session = live.session(host);
    const options = { deadlineMs: REQUEST_TIMEOUT_MS, signal: live.signal };
    const outcome = await session.run(loadRemoteScript('job-state'), [layout.service.base, instance.component], options);
    const lines = requireScriptSuccess(session, outcome, 'read the job state').stdout.split('\n');
    const field = (key: string): string | undefined => lines.find((line) => line.startsWith(`${key} `))?.slice(key.length + 1);
    const failed = field('failed');
    if (failed !== undefined) return { ...noState, reason: failed };
    const state = parseJobState(field('state') ?? '');
    if (state === null || String(state.pid) !== field('pid')) return { ...noState, reason: 'no state reported yet' };
    return { host, state, reason: state.reason ?? '' };
  } catch (error) {
    return { ...noState, reason: errorMessageOf(error) };
  }
}

export const formatJobStateReply = ({ host, state, reason }: JobStateReply): string =>
  `${host}: ${state?.state ?? 'no state'}${reason === '' ? '' : ` (${reason})`}`;
