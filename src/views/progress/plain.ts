// Progress as a log, for output that is not a terminal.
import type { RunEvent } from '../../model/event.js';
import { printNote } from '../terminal/terminal.js';
import type { ProgressDisplay } from './progress.js';
import { RoutineActions } from './routine-actions.js';

/** Interval at which an ongoing wait is logged again. */
const REMIND_MS = 10_000;
/** A start that takes longer than this is unusual, so its status is logged from then on. */
const NORMAL_START_MS = 45_000;

type EventOf<K extends RunEvent['kind']> = Extract<RunEvent, { kind: K }>;

/** @param showAll log every action, and the status of starting services */
export function createPlainProgressDisplay(showAll: boolean, print: (line: string) => void = printNote): ProgressDisplay {
  const log = new ProgressLog(showAll, print);
  return { sink: (event) => log.add(event), end: () => log.endStage() };
}

class ProgressLog {
  private readonly showAll: boolean;
  private readonly print: (line: string) => void;
  private readonly startedAt = performance.now();
  private loggedAt = this.startedAt;
  /** For each ongoing wait, its elapsed time when it was last logged. */
  private readonly waits = new Map<string, number>();
  /** Phases are logged only for commands that change the cluster, so that read-only cron jobs do not trigger mail. */
  private isMutating = false;
  private routine: RoutineActions | null = null;

  constructor(showAll: boolean, print: (line: string) => void) {
    this.showAll = showAll;
    this.print = print;
  }

  add(event: RunEvent): void {
    switch (event.kind) {
      case 'run-begins':
        this.isMutating = true;
        break;
      case 'phase-begins':
        if (this.isMutating) this.printTimed(event.doing);
        break;
      case 'phase-detail':
        if (performance.now() - this.loggedAt >= REMIND_MS) this.printTimed(event.detail);
        break;
      case 'stage-begins':
        this.printTimed(`== ${event.stage.title}`);
        this.routine = this.showAll ? null : new RoutineActions(event.stage);
        break;
      case 'stage-ends':
      case 'run-ends':
        this.endStage();
        break;
      case 'action-ends':
        this.logAction(event);
        break;
      case 'waiting':
        this.logWait(event);
        break;
      case 'reached':
        if (this.waits.delete(event.waitsFor) || this.showAll) this.printTimed(`done waiting for ${event.waitsFor} (${event.saw})`);
        break;
      case 'not-reached':
        this.waits.delete(event.waitsFor);
        this.printTimed(`gave up waiting for ${event.waitsFor} (${event.saw})`);
        break;
      case 'note':
        this.printTimed(event.text);
        break;
      default:
        break;
    }
  }

  endStage(): void {
    for (const line of this.routine?.takeLines(true) ?? []) this.printTimed(line);
    this.routine = null;
  }

  private logAction({ action, result, error }: EventOf<'action-ends'>): void {
    const isSummarized = this.routine?.absorb(action, result) === true;
    // Several actions can fail with the same error, which is printed only for the first of them.
    const isRepeated = result === 'failed' && error === undefined;
    if (!isSummarized && !isRepeated)
      this.printTimed(`${action.host}  ${result}  ${action.summary}${error === undefined ? '' : `: ${error}`}`);
    for (const line of this.routine?.takeLines(false) ?? []) this.printTimed(line);
  }

  private logWait({ waitsFor, saw, elapsedMs, isStartup }: EventOf<'waiting'>): void {
    const last = this.waits.get(waitsFor);
    const isNormalStart = isStartup === true && !this.showAll && elapsedMs < NORMAL_START_MS;
    if (last !== undefined && (isNormalStart || elapsedMs - last < REMIND_MS)) return;
    this.waits.set(waitsFor, elapsedMs);
    this.printTimed(isNormalStart ? `waiting for ${waitsFor}` : `waiting for ${waitsFor}; status: ${saw}`);
  }

  private printTimed(text: string): void {
    this.loggedAt = performance.now();
    this.print(`${((this.loggedAt - this.startedAt) / 1000).toFixed(1).padStart(6)}s  ${text}`);
  }
}
