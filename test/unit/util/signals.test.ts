import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { combineAbortSignals, disableMaxListenersWarning } from '../../../src/util/signals.js';

/** Collects the process warnings that `work` causes. */
async function warningsOf(work: () => void): Promise<readonly string[]> {
  const warnings: string[] = [];
  const onWarning = (warning: Error): void => void warnings.push(warning.name);
  process.on('warning', onWarning);
  work();
  // Node emits warnings asynchronously.
  await sleep(20);
  process.off('warning', onWarning);
  return warnings;
}
const listenTo = (signal: AbortSignal): void => {
  for (let i = 0; i < 40; i++) signal.addEventListener('abort', () => undefined);
};

it('the signal of a run allows a listener for every host', async () => {
  const { signal } = new AbortController();
  // This limit shows that the assertions below can fail.
  setMaxListeners(10, signal);
  expect(await warningsOf(() => listenTo(signal))).toEqual(['MaxListenersExceededWarning']);
  expect(await warningsOf(() => listenTo(disableMaxListenersWarning(new AbortController().signal)))).toEqual([]);
  expect(await warningsOf(() => listenTo(combineAbortSignals(new AbortController().signal, undefined)))).toEqual([]);
});

it('a combined signal aborts with the reason of either input', () => {
  const [first, second] = [new AbortController(), new AbortController()];
  const signal = combineAbortSignals(first.signal, undefined, second.signal);
  expect(signal.aborted).toBe(false);
  second.abort(new Error('enough'));
  expect(signal.reason).toEqual(new Error('enough'));
});
