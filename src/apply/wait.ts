// Polls until a condition holds or a deadline passes, and reports progress.
import { AppError, toAppError } from '../errors/app-error.js';
import type { Clock } from '../util/clock.js';
import type { EventSink } from '../model/event.js';
import type { GatePollResult } from '../model/live.js';

interface WaitOptions {
  /** The awaited condition, for "waiting for ..." messages, such as `a majority of the controllers`. */
  readonly waitsFor: string;
  /** Timeout of the wait. It restarts whenever a poll reports less remaining work (`left`). */
  readonly deadlineMs: number;
  readonly signal: AbortSignal;
  readonly sink: EventSink;
  readonly clock: Clock;
  readonly todo: readonly string[];
  /** Set for a wait for starting services. */
  readonly isStartup?: true;
  readonly poll: () => Promise<GatePollResult>;
}

const MIN_INTERVAL_MS = 50;
const MAX_INTERVAL_MS = 2000;
/** Poll interval as a fraction of the time since the status last changed. Changes come in bursts, so poll faster after one. */
const IDLE_BACKOFF_RATIO = 1 / 16;
/** Minimum poll interval as a fraction of the total elapsed time, so that polling slows down even if the status keeps changing. */
const ELAPSED_BACKOFF_RATIO = 1 / 64;

/**
 * Also returns normally when a poll reports that further waiting is pointless (`giveUp`).
 * @throws AppError GATE_TIMEOUT with the last status, INTERRUPTED on Ctrl-C, or any error thrown by `poll`
 */
export async function waitUntil({ waitsFor, deadlineMs, signal, sink, clock, todo, isStartup, poll }: WaitOptions): Promise<string> {
  const began = clock.now();
  /** The timeout restarts whenever the remaining work shrinks, so that a large task does not time out while it progresses. */
  const steps = { least: Infinity, since: began };
  const elapsed = (): number => Math.round(clock.now() - began);
  let last = '';
  let changedAt = began;
  for (;;) {
    const { done, detail, giveUp = false, left } = await poll();
    if (done || giveUp) {
      sink({ kind: done ? 'reached' : 'not-reached', waitsFor, saw: detail, ms: elapsed() });
      return detail;
    }
    if (left !== undefined && left < steps.least) Object.assign(steps, { least: left, since: clock.now() });
    const timeoutMs = steps.since - began + deadlineMs;
    sink({
      kind: 'waiting',
      waitsFor,
      saw: detail,
      elapsedMs: elapsed(),
      deadlineMs: Math.round(timeoutMs),
      ...(isStartup && { isStartup }),
    });
    if (signal.aborted) throw interruptedRunError(`while waiting for ${waitsFor}`);
    if (detail !== last) changedAt = clock.now();
    last = detail;
    const backoff = Math.max((clock.now() - changedAt) * IDLE_BACKOFF_RATIO, elapsed() * ELAPSED_BACKOFF_RATIO);
    const pause = Math.min(MAX_INTERVAL_MS, Math.max(MIN_INTERVAL_MS, backoff));
    if (elapsed() + pause > timeoutMs) {
      const problem = `Timed out after ${Math.round(timeoutMs / 1000)} s waiting for ${waitsFor}. Last status: ${detail}.`;
      throw new AppError('GATE_TIMEOUT', problem, { todo });
    }
    await clock.sleep(pause, signal);
  }
}

export const interruptedRunError = (when: string): AppError =>
  new AppError('INTERRUPTED', `Interrupted ${when}. The current step was completed; the remaining steps were not started.`, {
    todo: ['Run the same command again to resume.'],
  });

/** For a poll whose requests can fail while the cluster changes: the wait goes on, and shows the error as its last state. */
export const pendingOnError = (poll: () => Promise<GatePollResult>) => (): Promise<GatePollResult> =>
  poll().catch((error: unknown) => ({ done: false, detail: toAppError(error).message }));
