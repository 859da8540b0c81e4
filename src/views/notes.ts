// Formats the notes of a run. A note that applies to several hosts is printed once.
import { wrapWithHangingIndent } from './terminal/wrap.js';
import { stdoutWidth } from './verdict.js';

const PREFIX = 'note: ';
const HOST = /^(\S+): /;

/** @param columns terminal width; 0 disables wrapping */
export function formatRunNotes(notes: readonly string[], columns = stdoutWidth()): readonly string[] {
  const merged = new Map<string, { readonly note: string; readonly others: string[] }>();
  for (const note of notes) {
    const host = HOST.exec(note)?.[1];
    // Merge notes that differ only in the host name. JSON output keeps every note.
    const key = host === undefined ? note : withoutHost(note, host);
    const existing = merged.get(key);
    if (existing === undefined) merged.set(key, { note, others: [] });
    else if (host !== undefined) existing.others.push(host);
  }
  return [...merged.values()].map(({ note, others }) => {
    const same = others.length === 0 ? '' : ` Also applies to ${others.join(', ')}.`;
    return wrapWithHangingIndent(PREFIX, note + same, columns);
  });
}

/** Removes whole words only, because a host name may be a substring of another word. */
const withoutHost = (note: string, host: string): string =>
  note
    .split(' ')
    .filter((word) => word.replace(/[.,:;]+$/, '') !== host)
    .join(' ');
