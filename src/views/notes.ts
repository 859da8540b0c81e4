// Formats the notes of a run. A note that applies to several hosts is printed once.
import { withoutWord } from '../model/plan/similar-notes.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';
import { stdoutWidth } from './verdict.js';
import { abridgeWarnings, type PlanWarning } from '../model/plan/consequence.js';

const PREFIX = 'note: ';
const HOST = /^(\S+): /;

/** @param columns terminal width; 0 disables wrapping */
export function formatRunNotes(notes: readonly string[], columns = stdoutWidth()): readonly string[] {
  const merged = new Map<string, { readonly note: string; readonly others: string[] }>();
  for (const note of notes) {
    const host = HOST.exec(note)?.[1];
    // Merge notes that differ only in the host name. JSON output keeps every note.
    const key = host === undefined ? note : withoutWord(note, host);
    const existing = merged.get(key);
    if (existing === undefined) merged.set(key, { note, others: [] });
    else if (host !== undefined) existing.others.push(host);
  }
  return [...merged.values()].map(({ note, others }) => {
    const same = others.length === 0 ? '' : ` Also applies to ${others.join(', ')}.`;
    return wrapWithHangingIndent(PREFIX, note + same, columns);
  });
}

const formatWarning = ({ text }: PlanWarning): string => wrapWithHangingIndent('warning: ', text, stdoutWidth());

export const formatSupersededInventory = (warnings: readonly PlanWarning[]): readonly string[] =>
  warnings.filter(({ kind }) => kind === 'superseded-inventory').map(formatWarning);

/** One paragraph, with the gravest last. Warnings of kind `other` are among the notes. */
export function formatConsequences(warnings: readonly PlanWarning[]): readonly string[] {
  const consequences = abridgeWarnings(warnings).filter(({ kind }) => kind !== 'superseded-inventory' && kind !== 'other');
  if (consequences.length === 0) return [];
  const grave = consequences.filter(({ needsConfirmation }) => needsConfirmation);
  const lines = [...consequences.filter(({ needsConfirmation }) => !needsConfirmation), ...grave].map(formatWarning);
  return [[...lines, ...(grave.length === 0 ? [] : ['Applying this plan requires a confirmation, or --yes.'])].join('\n')];
}
