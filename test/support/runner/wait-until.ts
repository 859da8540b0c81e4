// Polls a condition and reports the last observation on timeout.
import { setTimeout as sleep } from 'node:timers/promises';

const [MIN_PAUSE_MS, MAX_PAUSE_MS] = [100, 2000];

/** The callback returns true, or describes what it observed. A thrown error counts as an observation. */
export async function waitUntil(awaited: string, deadlineMs: number, poll: () => Promise<true | string>): Promise<void> {
  const end = performance.now() + deadlineMs;
  for (;;) {
    const began = performance.now();
    const detail = await poll().catch((error: unknown) => (error instanceof Error ? error.message : String(error)));
    if (detail === true) return;
    if (performance.now() > end) throw new Error(`timed out after ${deadlineMs} ms waiting for ${awaited}; last: ${detail}`);
    // A poll that starts the CLI or a JVM must leave CPU time for what it waits for.
    await sleep(Math.min(Math.max(performance.now() - began, MIN_PAUSE_MS), MAX_PAUSE_MS));
  }
}
