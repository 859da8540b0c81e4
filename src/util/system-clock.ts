// Monotonic clock, so that a wall-clock adjustment does not affect timeouts.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Clock } from './clock.js';

export const systemClock: Clock = {
  now: () => performance.now(),
  sleep: async (ms, signal) => {
    await sleep(ms, undefined, signal && { signal }).catch(() => undefined);
  },
};
