// A fake clock: sleep returns immediately and advances the time.
import type { Clock } from '../../../src/util/clock.js';

export function instantClock(): Clock {
  let time = 0;
  return {
    now: () => time,
    sleep: (ms) => {
      time += ms;
      return Promise.resolve();
    },
  };
}
