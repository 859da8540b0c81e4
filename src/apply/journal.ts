// Local journal: one file per run, with one JSON line per event, written immediately. It is never used for planning.
import { mkdirSync, openSync, writeSync, closeSync, readdirSync, unlinkSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { errorMessageOf } from '../errors/app-error.js';
import type { Action } from '../model/plan/action.js';
import type { RunEvent, EventSink } from '../model/event.js';

const MAX_JOURNALS = 200;

export interface RunJournal {
  /** Null if the journal could not be created; the run continues without one. */
  readonly path: string | null;
  readonly sink: EventSink;
  close(): void;
}

export const journalDirOf = (cluster: string, env: NodeJS.ProcessEnv): string => join(stateDirOf(cluster, env), 'runs');

/** What the operator's machine keeps about a cluster. */
export const stateDirOf = (cluster: string, env: NodeJS.ProcessEnv): string =>
  join(env['XDG_STATE_HOME'] ?? join(env['HOME'] ?? homedir(), '.local', 'state'), 'fams-ops', cluster);

/** @param warn called once if the journal cannot be written; the run continues without it */
export function openJournal(cluster: string, command: string, env: NodeJS.ProcessEnv, warn: (text: string) => void): RunJournal {
  const dir = journalDirOf(cluster, env);
  const path = join(dir, `${new Date().toISOString().replace(/[:.]/g, '-')}-${command.replaceAll(' ', '-')}-${process.pid}.jsonl`);
  try {
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    pruneJournals(dir);
    const file = openSync(path, 'ax', 0o600);
    return { path, ...bestEffort(file, (why) => warn(`The journal ${path} is incomplete: ${why}`)) };
  } catch (error) {
    warn(`Could not create a journal for this run: ${errorMessageOf(error)}`);
    return { path: null, sink: () => undefined, close: () => undefined };
  }
}

/** A write error, such as a full disk, truncates the journal but does not fail the run. */
function bestEffort(file: number, warn: (why: string) => void): Pick<RunJournal, 'sink' | 'close'> {
  let broken = false;
  const attempt = (step: () => void): void => {
    try {
      step();
    } catch (error) {
      if (broken) return;
      broken = true;
      warn(errorMessageOf(error));
    }
  };
  return {
    sink: (event) => {
      // An upload reports its progress sixteen times per megabyte.
      if (event.kind === 'bytes' && event.sent < event.total) return;
      if (!broken) attempt(() => void writeSync(file, formatEvent(event)));
    },
    close: () => attempt(() => closeSync(file)),
  };
}

function pruneJournals(dir: string): void {
  const runs = readdirSync(dir)
    .filter((name) => name.endsWith('.jsonl'))
    .toSorted();
  for (const name of runs.slice(0, Math.max(0, runs.length - MAX_JOURNALS))) unlinkSync(join(dir, name));
}

/** Omits file contents, which are long and available on the host. */
function formatEvent(event: RunEvent): string {
  const { kind } = event;
  const short = ((): object => {
    switch (event.kind) {
      case 'run-begins':
        return { ...event, stages: event.stages.map((stage) => ({ id: stage.id, actions: stage.actions.map(actionSummary) })) };
      case 'stage-begins':
      case 'stage-ends':
        return { stage: event.stage.id };
      case 'action-begins':
      case 'action-ends':
        return { ...event, action: actionSummary(event.action) };
      default:
        return event;
    }
  })();
  return `${JSON.stringify({ at: new Date().toISOString(), kind, ...short })}\n`;
}

const actionSummary = ({ id, host, component, kind, summary, risks }: Action): object => ({ id, host, component, kind, summary, risks });
