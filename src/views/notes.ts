// Formats the notes of a run. A note that applies to several hosts or users is printed once.
import { groupBy } from '../util/collections.js';
import { formatList } from '../util/text.js';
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

const USER = /^user (\S+) /;
/** Fewer similar notes are printed one by one. */
const MIN_SUMMARIZED = 4;
const MAX_NAMED_USERS = 10;

/** Replaces notes that say the same of many users, apart from its reason, with the first one and the names of the other users. */
export function summarizeUserNotes(notes: readonly string[]): readonly string[] {
  const userOf = (note: string): string | undefined => USER.exec(note)?.[1];
  const groups = groupBy(notes, (note, i) => {
    const user = userOf(note);
    return user === undefined ? i : withoutWord(note.replace(/, because .*/s, ''), user);
  });
  return [...groups.values()].flatMap((group) => {
    if (group.length < MIN_SUMMARIZED) return group;
    const [first, ...others] = group;
    const names = formatList(
      others.flatMap((note) => userOf(note) ?? []),
      MAX_NAMED_USERS,
    );
    return [`${first.replace(/\.$/, '')}. Likewise for ${others.length} more users: ${names}. Use --all to list each.`];
  });
}

/** Removes whole words only, because a name may be a substring of another word. */
const withoutWord = (note: string, name: string): string =>
  note
    .split(' ')
    .filter((word) => word.replace(/[.,:;"]+$/, '') !== name)
    .join(' ');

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
