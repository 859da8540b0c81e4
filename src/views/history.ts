// Output of `history`: events, newest first, in the local time zone.
import type { HistoryResult } from '../flows/history.js';
import type { ClusterChange, HistoryEvent } from '../model/history.js';
import { toSingleLine } from './terminal/sanitize.js';
import { formatTable } from './terminal/table.js';
import { terminalWidthOf } from './terminal/terminal.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';
import { pluralize } from '../util/text.js';

/** Changes shown per event; `--json` has more. */
const MAX_CHANGES = 8;
/** On narrower terminals, the changes are printed below their event. */
const MIN_WIDE_COLUMNS = 110;

/** @param columns terminal width; 0 disables wrapping */
export function formatClusterHistory({ events, older, since, unread }: HistoryResult, columns = terminalWidthOf('stdout')): string {
  const missing = unread.map(({ host, reason }) =>
    wrapWithHangingIndent('', `Could not read history: ${host === null ? '' : `${host}: `}${toSingleLine(reason)}`, columns),
  );
  if (since === null) {
    const notice = 'No history yet. It starts with the next fams-ops run that changes the cluster.';
    return [...missing, wrapWithHangingIndent('', notice, columns)].join('\n');
  }
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const footer = [
    ...(older === 0 ? [] : [`${pluralize(older, 'older event')} not shown. Use -n ${events.length + older} or --since 2d.`]),
    `Times are in ${zone}. The history starts at ${localTime(since)}.`,
  ];
  const shown = events.length === 0 ? ['No events.'] : rows(events, columns);
  return [...shown, '', ...missing, ...footer.map((line) => wrapWithHangingIndent('', line, columns))].join('\n');
}

function rows(events: readonly HistoryEvent[], columns: number): readonly string[] {
  // A dummy last column makes the table pad all other columns.
  const cells = events.map((event) => [localTime(event.at), historyEventActor(event), outcomeText(event), '.']);
  const [title = '', ...lines] = formatTable([['WHEN', 'WHO', 'RESULT', ''], ...cells]).split('\n');
  const head = (i: number): string => (lines[i] ?? '').slice(0, -1);
  if (columns !== 0 && columns < MIN_WIDE_COLUMNS)
    return [title.trimEnd(), ...events.flatMap((event, i) => [head(i).trimEnd(), wrapWithHangingIndent('  ', eventText(event), columns)])];
  const widest = Math.max(...lines.map(({ length }) => length)) - 1;
  return [`${title.padEnd(widest)}WHAT`, ...events.map((event, i) => wrapWithHangingIndent(head(i), eventText(event), columns))];
}

/** Formats as `2026-12-24 09:12`. */
function localTime(iso: string): string {
  const at = new Date(iso);
  const pad = (number: number): string => String(number).padStart(2, '0');
  return `${at.getFullYear()}-${pad(at.getMonth() + 1)}-${pad(at.getDate())} ${pad(at.getHours())}:${pad(at.getMinutes())}`;
}

export const historyEventActor = (event: HistoryEvent): string =>
  event.kind === 'run' ? `${event.user}@${event.machine}${event.login === undefined ? '' : ` (${event.login})`}` : 'external';

const OUTCOME_LABELS = { done: 'done', failed: 'FAILED', interrupted: 'interrupted', 'cut-off': 'aborted', running: 'running' } as const;

const outcomeText = (event: HistoryEvent): string => (event.kind === 'run' ? OUTCOME_LABELS[event.outcome] : '-');

/** Describes a history event on one line. For a change made outside fams-ops, includes the evidence for it. */
function eventText(event: HistoryEvent): string {
  if (event.kind === 'run') return formatHistoryEventChanges(event);
  const [host] = event.changes.flatMap(({ hosts }) => hosts);
  return toSingleLine(
    `${formatHistoryEventChanges(event)} (${host === undefined ? event.evidence : event.evidence.replace(` on ${host}`, '')})`,
  );
}

export function formatHistoryEventChanges(event: HistoryEvent): string {
  const { changes, moreChanges } = event;
  const omitted = moreChanges + Math.max(0, changes.length - MAX_CHANGES);
  const listed = [...changes.slice(0, MAX_CHANGES).map(changeText), ...(omitted === 0 ? [] : [`and ${omitted} more`])].join('; ');
  if (event.kind === 'outside') return toSingleLine(`${listed}${event.after === null ? '' : `, after ${localTime(event.after)}`}`);
  const planned = event.outcome === 'cut-off' || event.outcome === 'running' ? 'planned: ' : '';
  const all = listed === '' ? 'no changes' : `${planned}${listed}`;
  return toSingleLine(`${event.command}: ${all}${event.error === null ? '' : `. ${event.error}`}`);
}

/** `topic orders: retention.ms 1000 -> 2000`, `kafka restarted on 192.168.1.2` */
function changeText({ of, what, from, to, hosts }: ClusterChange): string {
  const value = (raw: string | null | undefined): string => (raw === undefined ? '?' : raw === null ? 'not set' : raw === '' ? '""' : raw);
  const where = hosts.length === 0 ? '' : hosts.length <= 2 ? ` on ${hosts.join(' and ')}` : ` on ${hosts.length} hosts`;
  if (of === 'host') return `${hosts.join(', ')} ${what}`;
  if (from === undefined && to === undefined) return `${of} ${what}${where}`;
  return `${of}: ${what} ${from === undefined ? '' : `${value(from)} `}-> ${value(to)}${where}`;
}
