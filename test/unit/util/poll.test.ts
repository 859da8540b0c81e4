// Tests the polling helper against a clock that skips the pauses.
import { expect, it } from 'vitest';
import { poll, retry, type PollOptions } from '../../../src/util/poll.js';

function counter(): { readonly next: () => Promise<number>; readonly options: PollOptions } {
  let [now, count] = [0, 0];
  const clock = { now: () => now, sleep: (ms: number) => Promise.resolve(void (now += ms)) };
  return { next: () => Promise.resolve((count += 1)), options: { timeoutMs: 1000, intervalMs: 250, clock } };
}

it.each([
  ['the first result that is done', 3, 3],
  ['the result at the deadline', Infinity, 5],
])('returns %s', async (_, doneAt, expected) => {
  const { next, options } = counter();
  expect(await poll(next, (count) => count >= doneAt, options)).toBe(expected);
});

it('makes no further attempt after an abort', async () => {
  const { next, options } = counter();
  await expect(poll(next, () => false, { ...options, signal: AbortSignal.abort(new Error('SIGINT')) })).rejects.toThrow('SIGINT');
  expect(await next()).toBe(2);
});

it('retries until an attempt succeeds, and throws the last error at the deadline', async () => {
  const failUntil = (succeedsAt: number): Promise<number> => {
    const { next, options } = counter();
    return retry(() => next().then((count) => (count < succeedsAt ? Promise.reject(new Error(`attempt ${count}`)) : count)), options);
  };
  expect(await failUntil(2)).toBe(2);
  await expect(failUntil(Infinity)).rejects.toThrow('attempt 5');
});
