// Pure: reconstructs fams-ops runs from the history lines on the hosts, and matches changes to the runs that explain them.
import type { HistoryBeginLine, HistoryEndLine, HistoryLine } from '../../apply/history-lines.js';
import type { ClusterChange, CommandRunEvent } from '../../model/history.js';

/** A fams-ops run from the history. Its time range is the period in which it may have made changes. */
export interface RecordedRun extends TimeRange {
  readonly entry: CommandRunEvent;
  /** Planned and completed changes. */
  readonly touched: readonly ClusterChange[];
  /** True if the history recorded only some of the run's changes. */
  readonly truncated: boolean;
}

/** Tolerance for clock skew between hosts. */
const CLOCK_SKEW_MS = 2000;
/** How long a remote script may keep running after its run was killed. */
const ORPHAN_SCRIPT_MS = 600_000;

/** Returns the runs, oldest first. `isRunning` tells whether a run currently holds the cluster lock; `now` is in epoch ms. */
export function runsFromHistoryLines(
  lines: readonly HistoryLine[],
  isRunning: (begin: HistoryBeginLine) => boolean,
  now: number,
): readonly RecordedRun[] {
  const ends = new Map(lines.flatMap((line) => (line.kind === 'end' ? [[line.id, line] as const] : [])));
  const begins = lines.filter((line) => line.kind === 'begin').toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
  return begins.map((begin, i): RecordedRun => {
    const end = ends.get(begin.id);
    const entry = entryOf(begin, end, end === undefined && isRunning(begin));
    const next = begins[i + 1];
    const from = Date.parse(begin.at);
    const to =
      end === undefined ? Math.min(from + ORPHAN_SCRIPT_MS, next === undefined ? Infinity : Date.parse(next.at)) : Date.parse(end.at);
    return {
      entry,
      from: from - CLOCK_SKEW_MS,
      to: (entry.outcome === 'running' ? now : to) + CLOCK_SKEW_MS,
      touched: [...begin.changes, ...(end?.changes ?? [])],
      truncated: begin.more > 0 || (end?.more ?? 0) > 0,
    };
  });
}

function entryOf(
  { id, at, user, machine, login, command, changes, more }: HistoryBeginLine,
  end: HistoryEndLine | undefined,
  running: boolean,
): CommandRunEvent {
  const head = { kind: 'run', id, at, user, machine, ...(login !== undefined && { login }), command } as const;
  if (end === undefined)
    return { ...head, changes, moreChanges: more, endedAt: null, outcome: running ? 'running' : 'cut-off', error: null };
  return { ...head, changes: end.changes, moreChanges: end.more, endedAt: end.at, outcome: end.outcome, error: end.error };
}

/** Whether a run that overlaps `when` (epoch ms) made, or may have made, a matching change. */
export const isChangeMadeByRun = (runs: readonly RecordedRun[], when: TimeRange, matches: (change: ClusterChange) => boolean): boolean =>
  runs.some(({ from, to, touched, truncated }) => from <= when.to && when.from <= to && (truncated || touched.some(matches)));

/**
 * Selects the runs that may have caused a difference between two metadata snapshots. A completed run qualifies only if it started
 * between them, with no tolerance for clock skew, and only for the changes that it recorded.
 */
export const runsBetweenSnapshots = (runs: readonly RecordedRun[], { from, to }: TimeRange): readonly RecordedRun[] =>
  runs.flatMap((run) => {
    const { at, endedAt, outcome } = run.entry;
    if (outcome !== 'done' || endedAt === null) return [run];
    return Date.parse(at) >= from && Date.parse(at) < to ? [{ ...run, truncated: false }] : [];
  });

export interface TimeRange {
  readonly from: number;
  readonly to: number;
}
