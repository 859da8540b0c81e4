// Reports the files that are still missing at the end of a run, or records them as gaps once the user accepts their loss.
import type { TopicCopy } from '../../model/manifest.js';
import { describeDamage, formatOffsetRanges, withGaps } from '../../live/partition-files.js';
import { isSelected, type TopicSelection } from '../../../../model/queries/topic-patterns.js';
import { formatList, pluralize } from '../../../../util/text.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { inspectCopies, type InspectedPartition } from './repair.js';
import { sumOf } from '../../../../util/collections.js';

const MAX_LISTED = 10;

export interface GapReview {
  readonly copies: readonly TopicCopy[];
  readonly problems: readonly string[];
  readonly notes: readonly string[];
}

const damageLine = (damaged: InspectedPartition): string =>
  `In copy ${damaged.copy.directory} of ${partitionName(damaged)}, ${describeDamage(damaged.files)}.`;

/** Names the losses that the user has accepted. */
export const gapNotes = ({ topic, directory, partitions }: TopicCopy): readonly string[] =>
  partitions.flatMap(({ gaps }, partition) =>
    gaps === undefined || gaps.records === 0
      ? []
      : [
          `Copy ${directory} has a gap: it lacks up to ${pluralize(gaps.records, 'record')} of ${partitionName({ topic, partition })}${gaps.ranges.length === 0 ? '' : ` (${formatOffsetRanges(gaps.ranges)})`}, whose files were lost.`,
        ],
  );

export function unlistedFileNotes(partitions: readonly InspectedPartition[]): readonly string[] {
  const affected = partitions.filter(({ files }) => files.unlistedRecords > 0);
  if (affected.length === 0) return [];
  const [count, topics] = [sumOf(affected, ({ files }) => files.unlistedRecords), [...new Set(affected.map(({ topic }) => topic))]];
  return [
    `A restore leaves out ${pluralize(count, 'record')} of ${formatList(topics)} in files that are newer than the manifest. The next backup adds them. If the cluster is gone, move the manifest away and restore with --allow data-loss.`,
  ];
}

export async function reviewGaps(
  copies: readonly TopicCopy[],
  request: TopicSelection & { readonly dir: string; readonly allowDataLoss: boolean },
): Promise<GapReview> {
  const updated = new Map(copies.map((copy) => [copy, [...copy.partitions]]));
  const [lost, untried, notes]: [string[], string[], string[]] = [[], [], []];
  for (const inspected of await inspectCopies(request.dir, copies)) {
    const { copy, partition, saved, files } = inspected;
    // Kafka may still have the records of a topic that this run has not read.
    const isFinal = copy.closedAt !== null || (isSelected(copy.topic, request) && copy.failures.length === 0);
    const isAccepted = request.allowDataLoss && isFinal;
    if (!files.isIntact) (isAccepted ? notes : isFinal ? lost : untried).push(damageLine(inspected));
    // The gaps of an intact partition are computed again, because the user may have put a lost file back.
    if (files.isIntact ? saved.gaps !== undefined : isAccepted) updated.get(copy)?.splice(partition, 1, withGaps(saved, files));
  }
  const listed = (lines: readonly string[], remedy: string): readonly string[] => {
    const more = lines.length > MAX_LISTED ? [`${lines.length - MAX_LISTED} more partitions are affected.`] : [];
    return lines.length === 0 ? [] : [[...lines.slice(0, MAX_LISTED), ...more, remedy].join(' ')];
  };
  return {
    copies: copies.map((copy) => ({ ...copy, partitions: updated.get(copy) ?? copy.partitions })),
    problems: [
      ...listed(
        lost,
        `They cannot be fetched again. Copy the files from another copy of the backup, or accept the loss: run the same command with --allow data-loss.`,
      ),
      ...listed(untried, 'A complete backup of that topic fetches what Kafka still has.'),
    ],
    notes: listed(notes, 'The loss is accepted, and the plan of a restore will name it.'),
  };
}
