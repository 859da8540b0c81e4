import { systemClock, type Clock } from './clock.js';

export interface PollOptions {
  /** Infinity if the attempts have their own deadline, such as that of their connection. */
  readonly timeoutMs: number;
  readonly intervalMs: number;
  readonly signal?: AbortSignal;
  readonly clock?: Clock;
}

/**
 * Repeats `attempt` until its result is done or the timeout has passed. For a wait that shows its progress, see apply/wait.ts.
 * @returns the last result, from which the caller reports a timeout
 * @throws the error of an attempt, or the signal's reason
 */
export async function poll<T>(attempt: () => Promise<T>, isDone: (result: T) => boolean, options: PollOptions): Promise<T> {
  const { timeoutMs, intervalMs, signal, clock = systemClock } = options;
  const deadline = clock.now() + timeoutMs;
  for (;;) {
    const result = await attempt();
    if (isDone(result) || clock.now() >= deadline) return result;
    await clock.sleep(intervalMs, signal);
    signal?.throwIfAborted();
  }
}

/** Repeats `attempt` until it does not throw. After the timeout, throws its last error. */
export async function retry<T>(attempt: () => Promise<T>, options: PollOptions): Promise<T> {
  const [last] = await poll(
    () => Promise.allSettled([attempt()]),
    ([{ status }]) => status === 'fulfilled',
    options,
  );
  if (last.status === 'rejected') throw last.reason;
  return last.value;
}
