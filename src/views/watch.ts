import type { WatchResult } from '../flows/watch.js';
import { truncateToWidth, formatTable } from './terminal/table.js';
import { verifyText } from './verdict.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';

interface WatchView {
  readonly intervalS: number;
  readonly showAll: boolean;
  readonly inventory: string | null;
}

/** Terminal size; 0 rows means unlimited. */
interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

const MAX_CHANGES = 6;

/** Returns a renderer for each poll. The latest changes stay on the screen until there are newer ones. */
export function createVerifyWatchRenderer(view: WatchView): (cluster: string, poll: WatchResult, size: TerminalSize) => string {
  const { intervalS, showAll, inventory } = view;
  let changed = '';
  return (cluster, poll, { columns, rows }) => {
    if (poll.changes.length > 0) changed = changesText(poll, columns);
    const head = `${cluster}  ${clock(poll)}  poll ${poll.look}, ${(poll.ms / 1000).toFixed(1)} s, every ${intervalS} s  (Ctrl-C to exit)`;
    const text = verifyText(cluster, poll, showAll, { columns, inventory });
    return truncate([truncateToWidth(head, columns), '', text, ...(changed === '' ? [] : ['', changed])].join('\n').split('\n'), rows).join(
      '\n',
    );
  };
}

function changesText(poll: WatchResult, columns: number): string {
  const shown = poll.changes.slice(0, MAX_CHANGES);
  const heads = formatTable(shown.map(({ kind, id, target, from, to }) => [kind, `${from ?? '-'} > ${to ?? '-'}`, id, target, '|'])).split(
    '\n',
  );
  const more = poll.changes.length - shown.length;
  return [
    `Changed at ${clock(poll)}:`,
    // Print the message only for resolved findings; current findings already show theirs in the list above.
    ...shown.flatMap(({ kind, message }, i) => {
      const head = `  ${(heads[i] ?? '').slice(0, -1).trimEnd()}`;
      return kind === 'gone' ? [head, wrapWithHangingIndent('      ', message, columns)] : [head];
    }),
    ...(more > 0 ? [`  and ${more} more`] : []),
  ].join('\n');
}

const clock = ({ startedAt }: WatchResult): string => new Date(startedAt).toTimeString().slice(0, 8);

function truncate(lines: readonly string[], rows: number): readonly string[] {
  // Reserve the last row for the cursor.
  const maxLines = rows - 2;
  if (rows <= 0 || lines.length <= maxLines + 1) return lines;
  return [...lines.slice(0, maxLines), `... ${lines.length - maxLines} more lines`];
}
