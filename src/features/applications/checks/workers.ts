// The part of application.state for a program whose process runs, but no longer does all its work.
import type { Finding } from '../../../model/check.js';
import { conditional, crit, ops, remedy, restartRemedy, warn } from '../../../model/checks/check.js';
import { formatSecondsOrMinutes } from '../../../model/queries/transactions.js';
import { escapeInvisibleChars } from '../../../util/text.js';
import type { ApplicationState } from '../model/state.js';
import type { Observed } from './observed.js';

/** Null if nothing is missing. */
export function judgeWorkers(
  { application, placed, host, target }: Observed,
  state: ApplicationState,
  limits: { readonly lostWorkerSeconds: number; readonly idleSeconds: number },
): Finding | null {
  const { component } = placed.instance;
  if (state.failingLoop !== undefined) {
    const { failures, cause } = state.failingLoop;
    const message = `has failed ${failures} times in a row in the loop of its script: ${escapeInvisibleChars(cause)}`;
    const fix = remedy`Check ${ops.logs(component)} and fix the cause. The script needs no loop: fams-ops restarts a program that fails, and repeats one with every.`;
    return crit(target, 'run-failed', message, fix);
  }
  if (state.lostThread !== undefined && state.lostThread.ms >= limits.lostWorkerSeconds * 1000) {
    const { exception, ms } = state.lostThread;
    const message = `has been running for ${formatSecondsOrMinutes(ms)} without a thread that it started with, which has raised ${escapeInvisibleChars(exception)}`;
    const fix = remedy`Check ${ops.logs(component)}, then run ${conditional(ops.restart(component, host.host))}. To have that done for you, make the program exit when that thread fails.`;
    return warn(target, 'lost-thread', message, fix);
  }
  if (state.lostWorkers !== undefined && state.lostWorkers.ms >= limits.lostWorkerSeconds * 1000 && application.isMeantToEnd !== true) {
    const message = `has been running without ${state.lostWorkers.count} of the processes that it started with for ${formatSecondsOrMinutes(state.lostWorkers.ms)}`;
    const fix = remedy`${restartRemedy(component, host.host)} To have that done for you, make it exit when a worker does. If that process is meant to end, give the application restart: on-failure.`;
    return warn(target, 'lost-worker', message, fix);
  }
  if (state.idleMs !== undefined && state.idleMs >= limits.idleSeconds * 1000) {
    const message = `has had no task in its executors for ${formatSecondsOrMinutes(state.idleMs)}, as after an exception in one`;
    const fix = remedy`An executor hides that exception, so catch and log it in the task, or call get() on its future. If the program has finished, shut the executor down. To start it again, run ${conditional(ops.restart(component, host.host))}.`;
    return warn(target, 'idle', message, fix);
  }
  return null;
}
