// Searches the logs of a service on its host, with their rotated files.
import { AppError } from '../../errors/app-error.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { HostSession } from '../../model/session.js';
import { combineAbortSignals } from '../../util/signals.js';
import { LogLineSplitter } from './lines.js';
import { DATED_LINE, linesSincePattern, timeOfLine } from './times.js';

export interface LogQuery {
  /** Empty for all lines. */
  readonly text: string;
  /** Epoch ms; 0 for all lines. */
  readonly since: number;
  /** At least this many of the last lines are returned, if the log has them. */
  readonly count: number;
  readonly signal: AbortSignal;
}

export interface SearchedLog {
  readonly path: string;
  /** Whether a line without a time belongs to the entry before it. In other output it may be much newer, so it is never cut off. */
  readonly hasEntries: boolean;
  readonly utcOffsetMs: number;
}

export interface FoundLine {
  /** For merging logs: it never decreases within one. */
  readonly time: number;
  readonly line: string;
}

export interface LogFindings {
  readonly lines: readonly FoundLine[];
  /** The time of the log's first line. */
  readonly oldest: number | null;
}

const MINUTE_MS = 60_000;
const SEARCH_MINUTES = 10;
/** A match, the line before it, and grep's separator. */
const OUTPUT_LINES_PER_MATCH = 3;

export async function readUtcOffsetMs(session: HostSession, at: number, signal: AbortSignal): Promise<number> {
  const step = 'read its time zone';
  const outcome = await session.run(loadRemoteScript('utc-offset'), [String(Math.floor(at / 1000))], { deadlineMs: MINUTE_MS, signal });
  const [, sign, hours, minutes] = /^([-+])(\d\d)(\d\d)$/m.exec(requireScriptSuccess(session, outcome, step).stdout) ?? [];
  if (sign === undefined) throw new AppError('COMMAND_FAILED', `${session.host} could not ${step}`, { todo: [] });
  return (sign === '-' ? -1 : 1) * (60 * Number(hours) + Number(minutes)) * MINUTE_MS;
}

/** A match without a time, as in a stack trace, comes with the first line of its entry. @throws AppError */
export async function searchLog(session: HostSession, log: SearchedLog, query: LogQuery): Promise<LogFindings> {
  const lines: FoundLine[] = [];
  let oldest: number | null | undefined;
  let [time, previous]: [number, string | null] = [query.since, null];
  await runSearch(session, log, query, (output) => {
    if (oldest === undefined) {
      oldest = timeOfLine(output, log.utcOffsetMs);
      return;
    }
    const [prefix = '', separator] = /^\d+([:-])/.exec(output) ?? [];
    const line = output.slice(prefix.length);
    const own = timeOfLine(line, log.utcOffsetMs);
    time = Math.max(time, own ?? time);
    if (separator === ':' && own === null && previous !== null) lines.push({ time, line: previous });
    if (separator === ':') lines.push({ time, line });
    previous = separator === '-' ? line : null;
  });
  return { lines, oldest: oldest ?? null };
}

async function runSearch(session: HostSession, log: SearchedLog, query: LogQuery, onLine: (line: string) => void): Promise<void> {
  const { text, since, count } = query;
  const range = [String(Math.floor(since / 1000)), linesSincePattern(since, log.utcOffsetMs), log.hasEntries ? '^' : DATED_LINE];
  const outputLines = text === '' ? count : OUTPUT_LINES_PER_MATCH * count;
  const args = [log.path, String(outputLines), DATED_LINE, ...range, text, text.replace(/[$()*+.?[\\^{|]/g, '\\$&') || '^'];
  const signal = combineAbortSignals(query.signal, AbortSignal.timeout(SEARCH_MINUTES * MINUTE_MS));
  const output = session.follow(loadRemoteScript('log-search'), args, { signal })[Symbol.asyncIterator]();
  const errors: string[] = [];
  const streams = { stdout: new LogLineSplitter(onLine), stderr: new LogLineSplitter((line) => errors.push(line)) };
  let next = await output.next();
  for (; next.done !== true; next = await output.next()) streams[next.value.stream].add(next.value.bytes);
  streams.stdout.end();
  streams.stderr.end();
  query.signal.throwIfAborted();
  const outcome = next.value;
  if (outcome.kind === 'aborted') errors.push(`the search of ${log.path} did not end within ${SEARCH_MINUTES} minutes`);
  else if (outcome.code !== 0) errors.push(`the search of ${log.path} exited with ${outcome.code}`);
  // The exit code of a pipeline hides a read error.
  const [error] = errors;
  if (error !== undefined) throw new AppError('COMMAND_FAILED', error, { todo: [] });
}
