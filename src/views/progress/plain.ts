import type { RunEvent } from '../../model/event.js';
import { printNote } from '../terminal/terminal.js';
import type { ProgressDisplay } from './progress.js';

/** Interval at which an ongoing wait is logged again. */
const REMIND_MS = 10_000;

export function createPlainProgressDisplay(print: (line: string) => void = printNote): ProgressDisplay {
  const startedAt = performance.now();
  const waits = new Map<string, number>();
  let loggedAt = startedAt;
  const log = (text: string): void => {
    loggedAt = performance.now();
    print(`${((loggedAt - startedAt) / 1000).toFixed(1).padStart(6)}s  ${text}`);
  };
  // Progress is logged only for commands that change the cluster, so that read-only cron jobs do not trigger mail.
  let mutating = false;
  const sink = (event: RunEvent): void => {
    switch (event.kind) {
      case 'run-begins':
        mutating = true;
        break;
      case 'phase-begins':
        if (mutating) log(event.doing);
        break;
      case 'phase-detail':
        if (performance.now() - loggedAt >= REMIND_MS) log(event.detail);
        break;
      case 'stage-begins':
        log(`== ${event.stage.title}`);
        break;
      case 'action-ends':
        // Several actions can fail with the same error, which is printed only for the first of them.
        if (event.result === 'failed' && event.error === undefined) break;
        log(`${event.action.host}  ${event.result}  ${event.action.summary}${event.error === undefined ? '' : `: ${event.error}`}`);
        break;
      case 'waiting': {
        const last = waits.get(event.waitsFor) ?? -REMIND_MS;
        if (event.elapsedMs - last < REMIND_MS) break;
        waits.set(event.waitsFor, event.elapsedMs);
        log(`waiting for ${event.waitsFor}; status: ${event.saw}`);
        break;
      }
      case 'reached':
        waits.delete(event.waitsFor);
        log(`done waiting for ${event.waitsFor} (${event.saw})`);
        break;
      case 'not-reached':
        waits.delete(event.waitsFor);
        log(`gave up waiting for ${event.waitsFor} (${event.saw})`);
        break;
      case 'note':
        log(event.text);
        break;
      default:
        break;
    }
  };
  return { sink, end: () => undefined };
}
