import { setTimeout as sleep } from 'node:timers/promises';

/** Injectable, so that tests can skip hours of waiting. */
export interface Clock {
  /** Monotonic time in ms. */
  now(): number;
  /** Resolves after `ms`, or as soon as the signal aborts. Never rejects. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

export const systemClock: Clock = {
  now: () => performance.now(),
  sleep: (ms, signal) => sleep(ms, undefined, signal && { signal }).catch(() => undefined),
};
