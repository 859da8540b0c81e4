// The deadline of a wait resets on progress, because the amount of work depends on the user.
import { describe, expect, it } from 'vitest';
import { waitUntil } from '../../../src/apply/wait.js';
import { instantClock } from '../../support/fakes/instant-clock.js';

/** Waits with a one-minute deadline for `things` items. Each poll completes one, until `stuckAt` are left. */
function wait(things: number, stuckAt: number): Promise<string> {
  let left = things;
  return waitUntil({
    waitsFor: 'the leaders',
    deadlineMs: 60_000,
    signal: new AbortController().signal,
    sink: () => undefined,
    clock: instantClock(),
    todo: [],
    poll: () => {
      left = Math.max(stuckAt, left - 1);
      return Promise.resolve({ done: left === 0, left, detail: `${left} left` });
    },
  });
}

describe('a wait that reports the remaining work', () => {
  it('continues while the remaining work decreases', async () => {
    expect(await wait(5000, 0)).toBe('0 left');
  });

  it('times out when there is no progress within the deadline, and reports the total time', async () => {
    await expect(wait(5000, 4000)).rejects.toThrow(/^Timed out after \d{4} s waiting for the leaders\. Last status: 4000 left\.$/);
  });
});
