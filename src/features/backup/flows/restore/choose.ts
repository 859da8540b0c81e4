// Chooses the topics of a restore, and the copy of each.
import { copiesByTopic, hasEverHadRecords, usableCopy } from '../../model/copies.js';
import { copyAtTime } from '../../live/copy-at-time.js';
import type { Backup } from '../../live/directory.js';
import { sumOver, type TopicCopy } from '../../model/manifest.js';
import { isSelected, unmatchedPatterns, type TopicSelection } from '../../../../model/queries/topic-patterns.js';
import { AppError } from '../../../../errors/app-error.js';
import { formatList, pluralize } from '../../../../util/text.js';
import { validateTopicName } from '../../../../inventory/schema/fields.js';
import { formatLocalTime } from '../../../../util/local-time.js';

export interface RestoreSelection extends TopicSelection {
  /** The applications that get their saved checkpoint. They select no topic, so without `topics` or `copy` none is restored. */
  readonly applications: readonly string[];
  /** The id of a copy, which also selects its topic. */
  readonly copy: string | null;
  readonly as: string | null;
  /** Epoch ms. */
  readonly until: number | null;
}

/** The copies of one topic, in chronological order. */
export type TopicCopies = readonly [TopicCopy, ...TopicCopy[]];

export interface SelectedTopics {
  readonly topics: readonly TopicCopies[];
  readonly notes: readonly string[];
}

const usageError = (problem: string, todo: string): AppError => new AppError('USAGE', problem, { todo: [todo] });

/** Reads no data file. @throws AppError USAGE */
export function selectTopics({ manifest }: Backup, selection: RestoreSelection): SelectedTopics {
  const { topics: patterns, exclude, as, until } = selection;
  if (selection.applications.length > 0 && patterns.length === 0 && selection.copy === null) return { topics: [], notes: [] };
  const all = copiesByTopic(manifest.copies);
  const names = [...all.keys()];
  const [unmatched] = unmatchedPatterns(patterns, names);
  if (unmatched !== undefined)
    throw usageError(`No topic in the backup matches ${JSON.stringify(unmatched)}.`, `It holds: ${formatList(names, 10) || 'no topics'}.`);
  const named = manifest.copies.find(({ directory, topic }) => directory === selection.copy && isSelected(topic, selection));
  if (selection.copy !== null && named === undefined)
    throw usageError(`No selected topic has a copy ${JSON.stringify(selection.copy)}.`, '"fams-ops backup DIR --check" lists the copies.');
  const notes = unmatchedPatterns(exclude, names).map((pattern) => `--exclude ${JSON.stringify(pattern)} matches no topic in the backup.`);
  const topics = [...all].flatMap(([name, [first, ...rest]]): readonly TopicCopies[] => {
    if (first === undefined || !(named === undefined ? isSelected(name, selection) : named.topic === name)) return [];
    const { closedAt } = rest.at(-1) ?? first;
    if (named !== undefined || patterns.length > 0 || closedAt === null || closedAt > (until ?? Infinity)) return [[first, ...rest]];
    notes.push(`${name} was deleted before the last backup and is skipped. To restore it, add --topics ${name}.`);
    return [];
  });
  const excluded = names.filter((name) => !isSelected(name, selection) && isSelected(name, { topics: patterns, exclude: [] }));
  if (excluded.length > 0 && topics.length === 0) throw usageError('--exclude leaves no topic to restore.', 'Use a narrower pattern.');
  if (excluded.length > 0) notes.push(`--exclude leaves out ${formatList(excluded, 10)}.`);
  const fault = as === null ? undefined : validateTopicName(as);
  if (fault !== undefined) throw usageError(`--as ${fault.message}.`, fault.hint ?? '');
  if (as !== null && topics.length !== 1)
    throw usageError(`--as needs exactly one topic, but ${topics.length} are selected.`, 'Name the topic with --topics.');
  return { topics, notes };
}

export interface CopyChoice {
  readonly copy: TopicCopy;
  /** The copy to compare with if compaction may have removed values from this one. */
  readonly other: TopicCopy | undefined;
}

export async function chooseCopy({ dir }: Backup, copies: TopicCopies, { copy: id, until, topics }: RestoreSelection): Promise<CopyChoice> {
  const named = copies.find(({ directory }) => directory === id);
  if (named !== undefined) return { copy: named, other: undefined };
  const { copy, other } =
    until === null ? { copy: usableCopy(copies, copies.at(-1) ?? copies[0]), other: undefined } : await copyAtTime(dir, copies, until);
  if (topics.length === 0 || hasEverHadRecords(copy)) return { copy, other };
  // A topic that was recreated empty, by provision or by a broker that had lost its directories, counts as deleted.
  const earlier = copies.slice(0, copies.indexOf(copy)).findLast(hasEverHadRecords);
  return earlier === undefined ? { copy, other } : { copy: usableCopy(copies, earlier), other: undefined };
}

const MAX_LISTED_COPIES = 3;

/** Names the copies that have records which the chosen one lacks. */
export function otherCopyNotes(copies: TopicCopies, chosen: TopicCopy): readonly string[] {
  const others = copies.filter((copy) => copy !== chosen && sumOver(copy, 'records') > 0 && usableCopy(copies, copy) !== chosen);
  const describe = (copy: TopicCopy): string =>
    `${copy.directory} (${pluralize(sumOver(copy, 'records'), 'record')}, ${relationOf(copies, copy, chosen)}, last backup at ${formatLocalTime(copy.lastBackup)})`;
  const listed = formatList(others.toReversed().map(describe), MAX_LISTED_COPIES);
  return others.length === 0 ? [] : [`The backup has other copies of ${chosen.topic}, which --copy selects: ${listed}.`];
}

/** For a refusal, which shows no plan: without the selected copy, the others would look like the only choice. */
export const copyChoiceNotes = (copies: TopicCopies, chosen: TopicCopy): readonly string[] =>
  otherCopyNotes(copies, chosen).map(
    (others) =>
      `The selected copy is ${chosen.directory} (${pluralize(sumOver(chosen, 'records'), 'record')}, last backup at ${formatLocalTime(chosen.lastBackup)}). ${others}`,
  );

/** A restore with --until may have left records out on purpose, and this one would bring them back. */
export function restoredStateNotes(copies: TopicCopies, { topic, directory }: TopicCopy): readonly string[] {
  const newest = copies.at(-1);
  if (newest?.restore?.source !== directory) return [];
  return [
    `At the last backup, ${topic} had been restored from this copy and had ${pluralize(sumOver(newest, 'records'), 'record')}. --copy ${newest.directory} selects that state.`,
  ];
}

function relationOf(copies: TopicCopies, copy: TopicCopy, chosen: TopicCopy): string {
  if (copies.indexOf(copy) > copies.indexOf(chosen)) return 'newer';
  if (chosen.restore !== undefined && chosen.restore.id !== copy.restore?.id) return 'from before the topic was restored';
  if (copy.topicId !== chosen.topicId) return 'from before the topic was created again';
  return chosen.partitions.some(({ truncated }) => truncated !== undefined) ? 'with records that Kafka dropped by truncation' : 'older';
}
