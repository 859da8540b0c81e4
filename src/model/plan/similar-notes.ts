// For text output: one line for notes that say the same of many users, topics or inventory entries. JSON output keeps every note.
import { groupBy } from '../../util/collections.js';
import { formatList, pluralize } from '../../util/text.js';

const INVENTORY_KEY = /^(\S+) \(line \d+\): /;
const SUBJECT = /^(user|topic) (\S+) /i;
/** With fewer notes, the details of each are worth their lines. */
const MIN_SUMMARIZED = 4;
const MAX_NAMED = 10;

interface NoteSubject {
  readonly noun: string;
  readonly name: string;
  /** What the note says, without names and figures. */
  readonly statement: string;
}

/** Replaces similar notes with the first one and the subjects of the others. @param listAll says how to see each note */
export function summarizeSimilarNotes(notes: readonly string[], listAll: string): readonly string[] {
  const groups = groupBy(notes, (note, i) => {
    const subject = subjectOf(note);
    return subject === null ? i : `${subject.noun} ${subject.statement}`;
  });
  return [...groups.values()].flatMap((group) => {
    const [first, ...others] = group;
    const subjects = others.flatMap((note) => subjectOf(note) ?? []);
    const hasSameText = new Set(group.map((note) => note.replace(INVENTORY_KEY, ''))).size === 1;
    if (subjects[0] === undefined || (group.length < MIN_SUMMARIZED && !hasSameText)) return group;
    const names = subjects.map(({ name }) => name);
    const count = pluralize(names.length, `more ${subjects[0].noun}`);
    return [`${first.replace(/\.$/, '')}. Likewise for ${count}: ${formatList(names, MAX_NAMED)}. ${listAll}`];
  });
}

function subjectOf(note: string): NoteSubject | null {
  const key = INVENTORY_KEY.exec(note)?.[1];
  const text = note.replace(INVENTORY_KEY, '');
  const [head, noun, name] = SUBJECT.exec(text) ?? [];
  if (head !== undefined && noun !== undefined && name !== undefined) {
    // The first word after a colon tells different reasons apart; what follows it are details.
    const statement = text.slice(head.length).replace(/(, because|: \S+) .*/s, '$1');
    return { noun: noun.toLowerCase(), name, statement: withoutWord(statement, name).replaceAll(/\d+/g, '') };
  }
  return key === undefined ? null : { noun: 'value', name: key, statement: text.replaceAll(/\b(differs from|prefix|user) \S+/g, '$1') };
}

/** Removes whole words only, because a name may be a substring of another word. */
export const withoutWord = (note: string, name: string): string =>
  note
    .split(' ')
    .filter((word) => word.replace(/[.,:;"]+$/, '') !== name)
    .join(' ');
