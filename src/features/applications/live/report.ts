// Reads the current state of one application from its host, more cheaply than the host's facts.
import { loadRemoteScript, requireScriptSuccess } from '../../../hosts/session/scripts.js';
import type { ServiceDefinition } from '../../../model/component.js';
import type { HostSession } from '../../../model/session.js';
import { isReady, parseApplicationState, parseFailure, parseRejection, type ApplicationState, type Failure } from '../model/state.js';

const REQUEST_TIMEOUT_MS = 20_000;
/** The launcher writes its state every second. */
const FRESH_MS = 5000;

export interface ApplicationReport {
  /** Null unless the current process has written it. */
  readonly state: ApplicationState | null;
  readonly isFinished: boolean;
  /** Whether it is ready, by a state that the launcher has written just now. */
  readonly isServing: boolean;
  /** False if it is not installed, was stopped, or keeps failing, so that waiting for it is pointless. */
  readonly isExpectedUp: boolean;
  /** Whether its process has exited, and the supervisor is about to start another. */
  readonly isInBackoff: boolean;
  /** How often the process has exited under its current supervisor. */
  readonly exits: number;
  /** Whether any version has ever started on this host. */
  readonly hasFallback: boolean;
  /** Whether the running version is unproven, and an earlier one could take its place. */
  readonly isOnTrial: boolean;
  readonly lastFailure: Failure;
  readonly rejection: Failure | null;
}

export async function readApplicationReport(
  session: HostSession,
  { base, component }: Pick<ServiceDefinition, 'base' | 'component'>,
  signal: AbortSignal,
): Promise<ApplicationReport> {
  const outcome = await session.run(loadRemoteScript('application-state'), [base, component], { deadlineMs: REQUEST_TIMEOUT_MS, signal });
  return parseApplicationReport(requireScriptSuccess(session, outcome, `report the state of ${component}`).stdout);
}

export function parseApplicationReport(output: string): ApplicationReport {
  const lines = output.split('\n');
  const file = (suffix: string): string | null => {
    const own = lines.flatMap((line) => (line.startsWith(`${suffix} `) ? [line.slice(suffix.length + 1)] : []));
    return own.length === 0 ? null : own.join('\n').trim();
  };
  const state = parseApplicationState(file('state') ?? '');
  const isInBackoff = file('retry') !== null;
  const tried = file('trial')?.split('\n')[0];
  const rejected = file('rejected');
  const current = !isInBackoff && String(state?.pid) === file('child')?.split(' ')[0] ? state : null;
  return {
    state: current,
    isServing: isReady(current) && Number(file('now')) * 1000 - Date.parse(current?.at ?? '') < FRESH_MS,
    isExpectedUp: (file('child') !== null || isInBackoff) && file('down') === null && file('failing') === null && current?.state !== 'held',
    isInBackoff,
    isFinished: file('finished') !== null,
    exits: Number(file('restarts')) + (isInBackoff ? 1 : 0),
    hasFallback: (file('versions/fallbacks') ?? '') !== '',
    isOnTrial: tried !== undefined && (file('versions/fallbacks')?.match(/\w+/g) ?? []).some((version) => version !== tried),
    lastFailure: parseFailure((isInBackoff ? file('failure') : file('last-failure')) ?? file('exit') ?? ''),
    rejection: rejected === null ? null : parseRejection(rejected),
  };
}

/**
 * Counts the exits since the first report. The supervisor raises its restart count just before it ends the backoff, so one report can
 * have an exit twice. An exit therefore counts once two reports in a row have it.
 */
export function newExitCounter(): (exits: number) => number {
  let first: number | undefined;
  let previous: number | undefined;
  return (exits) => {
    first ??= exits;
    const confirmed = Math.min(exits, previous ?? exits);
    previous = exits;
    return confirmed - first;
  };
}
