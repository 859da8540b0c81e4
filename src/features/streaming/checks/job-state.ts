import type { Finding } from '../../../model/check.js';
import type { HostFacts } from '../../../model/facts.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import type { StreamingJobState } from '../../../model/streaming.js';
import { conditional, crit, restartRemedy, remedy, ops } from '../../../model/checks/check.js';
import { ageByHostClockMs, jobStateOf } from '../job-state.js';

/** Returns the job's state, or a critical finding if the job is not running or its state is missing or older than `maxAgeMs`. */
export function recentJobStateOrFinding(placed: PlacedInstance, facts: HostFacts, maxAgeMs: number): StreamingJobState | Finding {
  const { component, host } = placed.instance;
  const target = `${host.name}/${component}`;
  const logs = remedy`See ${ops.logs(component, host.name)}.`;
  const state = jobStateOf(placed, facts);
  const service = facts.services[component];
  if (service?.state !== 'running') {
    const why = service?.failure ?? state?.reason;
    const reason = why === undefined ? '' : `: ${why.trim().split('\n')[0] ?? ''}`;
    const isInstalled = service !== undefined && service.state !== 'absent';
    // A job that has failed gives the way out with its reason, and would fail again at a start.
    const restart =
      state?.state === 'failed'
        ? remedy`Do what that reason says, or fix its cause. ${logs} Then run ${conditional(ops.start(component, host.name))}.`
        : remedy`${logs} Start it with ${ops.start(component, host.name)}.`;
    const fix = isInstalled ? restart : remedy`Run ${ops.launch}.`;
    return crit(target, service?.state ?? 'absent', `is not running${reason}`, fix);
  }
  if (state === null) return crit(target, 'silent', 'is running, but has not reported its state yet', logs);
  const age = ageByHostClockMs(state.at, facts);
  if (age > maxAgeMs) {
    const message = `has not reported its state for ${Math.round(age / 1000)} s (last state: ${state.state})`;
    return crit(target, 'silent', message, restartRemedy(component, host.name));
  }
  return state;
}

export const isFinding = (state: StreamingJobState | Finding): state is Finding => 'target' in state;
