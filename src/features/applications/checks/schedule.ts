// The part of application.state for an application with `every`.
import type { Finding } from '../../../model/check.js';
import { conditional, crit, ok, ops, remedy, warn } from '../../../model/checks/check.js';
import type { ComponentName } from '../../../model/cluster.js';
import type { HostFacts } from '../../../model/facts.js';
import { formatSecondsOrMinutes } from '../../../model/queries/transactions.js';
import { escapeInvisibleChars } from '../../../util/text.js';
import { ageByHostClockMs } from '../../streaming/index.js';
import type { ScheduleState } from '../model/state.js';

interface Subject {
  readonly target: string;
  readonly component: ComponentName;
  readonly host: HostFacts;
  readonly isWaiting: boolean;
}

export function judgeSchedule(schedule: ScheduleState, subject: Subject, overdueSeconds: number): Finding {
  const { failure, finalException, nextAt, startedAt, everyMs } = schedule;
  const { target, component, host, isWaiting } = subject;
  const next = isWaiting ? `the next run starts at ${nextAt}` : `a run has started at ${startedAt ?? nextAt}`;
  if (failure !== undefined) {
    const fix = remedy`Check ${ops.logs(component)}, and fix the cause. ${conditional(ops.launch)} runs it again at once.`;
    return crit(target, 'run-failed', `its last run has failed: ${failure}; ${next}`, fix);
  }
  const lateMs = ageByHostClockMs(nextAt, host);
  if (lateMs <= overdueSeconds * 1000 && finalException !== undefined) {
    const message = `its last run has exited with 0, but has printed ${escapeInvisibleChars(finalException)}; ${next}`;
    const fix = remedy`Check ${ops.logs(component)}, and fix the cause; this passes with the next clean run. In a shell script, add set -e, so that a failed run is repeated.`;
    return warn(target, 'run-failed', message, fix);
  }
  if (lateMs <= overdueSeconds * 1000) return ok(target, isWaiting ? 'waiting' : 'running', next);
  const judge = lateMs > everyMs + overdueSeconds * 1000 ? crit : warn;
  const overdue = `its next run is ${formatSecondsOrMinutes(lateMs)} overdue`;
  if (!isWaiting && startedAt !== undefined && startedAt > nextAt) {
    const fix = remedy`Check ${ops.logs(component)}. This passes once a run succeeds. If it hangs again, fix the cause and run ${conditional(ops.launch)}.`;
    return judge(target, 'overdue', `${overdue}; it was started again at ${startedAt}, and has not ended`, fix);
  }
  const message = `${overdue}${isWaiting ? '' : `, because the one of ${startedAt ?? ''} has not ended`}`;
  const fix = remedy`Check ${ops.logs(component)}. If it hangs, run ${conditional(ops.restart(component))}. Otherwise raise every, or remove it for a program that never ends.`;
  return judge(target, 'overdue', message, fix);
}
