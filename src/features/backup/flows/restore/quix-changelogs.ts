// Pure: refuses a restore after which Quix Streams would skip a changelog that is not part of it.
import { AppError } from '../../../../errors/app-error.js';
import { isQuixChangelogOf } from '../../../../model/queries/quix-streams.js';
import { escapeInvisibleChars, formatList } from '../../../../util/text.js';
import type { TranslatedGroup } from './groups.js';
import type { TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

/** A changelog in the cluster has the old offsets of its input in its headers. @returns warnings if the user accepts the loss */
export function reviewQuixChangelogs(
  topics: readonly TopicRestore[],
  groups: readonly TranslatedGroup[],
  { metadata }: RestoreTarget,
  allowDataLoss: boolean,
): readonly string[] {
  const restored = new Map(topics.map((topic) => [topic.name, topic]));
  const isRewritten = (name: string): boolean => restored.get(name)?.partitions.every(({ from, to }) => from <= to) === true;
  const stale = groups.flatMap(({ name: group, offsets }) => {
    const movesBack = offsets.some(({ topic, partition, offset, inUseUpTo }) => {
      const saved = restored.get(topic)?.copy.groups.find(({ name }) => name === group);
      return inUseUpTo === null && offset < (new Map(saved?.offsets).get(partition) ?? 0);
    });
    return movesBack ? metadata.topics.map(({ name }) => name).filter((name) => isQuixChangelogOf(name, group) && !isRewritten(name)) : [];
  });
  if (stale.length === 0) return [];
  const problem = `Quix Streams would lose the state in ${formatList(stale.map(escapeInvisibleChars))}, whose records name higher offsets than their input has after this restore.`;
  if (allowDataLoss) return [problem];
  throw new AppError('DATA_REFUSED', problem, {
    todo: [
      'Restore those topics too: add them to --topics. If the backup has them and this is refused for their records, stop the program and delete them with "fams-ops topics delete TOPIC --allow data-loss".',
      'Or accept the loss of that state with --allow data-loss.',
    ],
  });
}
