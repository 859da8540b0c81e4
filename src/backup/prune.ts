// backup --keep: removes old files. The manifest is committed first, so a killed run never leaves it pointing at a deleted file.
import { isCompacted } from '../cluster/topics.js';
import { copiesByTopic } from './copies.js';
import { sumOver, type PartitionCopy, type TopicCopy } from './manifest.js';
import { chainFrom, copyDirOf, listSegments, partitionDirOf } from './segments.js';

export interface PrunedBackup {
  readonly copies: readonly TopicCopy[];
  /** Files and directories to delete once the manifest is committed. */
  readonly obsolete: readonly string[];
  readonly bytes: number;
}

/** Prunes what was backed up before `cutoff`. The last copy of a compacted topic is always kept whole. */
export async function planPruning(
  dir: string,
  all: readonly TopicCopy[],
  cutoff: number,
  isSelected: (topic: string) => boolean,
): Promise<PrunedBackup> {
  const [copies, obsolete]: [TopicCopy[], string[]] = [[], []];
  const byTopic = copiesByTopic(all);
  for (const copy of all) {
    const successor = byTopic.get(copy.topic)?.find(({ firstBackup }) => firstBackup > copy.firstBackup);
    // A topic that was created again does not have the keys of its predecessor.
    const holdsLatestValues = isCompacted(copy.config) && successor?.topicId !== copy.topicId;
    if (!isSelected(copy.topic) || holdsLatestValues) copies.push(copy);
    else if (copy.closedAt !== null && copy.lastBackup < cutoff) obsolete.push(copyDirOf(dir, copy));
    else if (isCompacted(copy.config)) copies.push(copy);
    else {
      const partitions: PartitionCopy[] = [];
      for (const [i, partition] of copy.partitions.entries())
        partitions.push(await prunePartition(partitionDirOf(dir, copy, i), partition, cutoff, obsolete));
      copies.push({ ...copy, partitions });
    }
  }
  const bytesOf = (list: readonly TopicCopy[]): number => list.reduce((sum, copy) => sum + sumOver(copy, 'bytes'), 0);
  return { copies, obsolete, bytes: bytesOf(all) - bytesOf(copies) };
}

async function prunePartition(dir: string, partition: PartitionCopy, cutoff: number, obsolete: string[]): Promise<PartitionCopy> {
  const segments = await listSegments(dir);
  let kept = partition;
  for (const { next, records, bytes, writtenAt } of chainFrom(segments, partition.first, partition.next)) {
    if (writtenAt >= cutoff) break;
    kept = { ...kept, first: next, records: kept.records - records, bytes: kept.bytes - bytes, pruned: kept.pruned + records };
  }
  // This includes files that a killed run did not get to delete.
  for (const { path, next } of segments) if (next <= kept.first) obsolete.push(path);
  return kept;
}
