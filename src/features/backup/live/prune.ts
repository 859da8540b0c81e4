// backup --keep: removes old files. The manifest is committed first, so a killed run never leaves it pointing at a deleted file.
import { compactionOf, copiesByTopic, usableCopy } from '../model/copies.js';
import { sumOver, type PartitionCopy, type TopicCopy } from '../model/manifest.js';
import { inspectPartition } from './partition-files.js';
import { copyDirOf, listSegments, partitionDirOf } from './segments.js';
import { sumOf } from '../../../util/collections.js';

export interface PrunedBackup {
  readonly copies: readonly TopicCopy[];
  /** Files and directories to delete once the manifest is committed. */
  readonly obsolete: readonly string[];
  readonly bytes: number;
}

/** Prunes what was written before `cutoff`, except what a restore of the topic's latest state needs. */
export async function planPruning(
  dir: string,
  all: readonly TopicCopy[],
  cutoff: number,
  mayPrune: (copy: TopicCopy) => boolean,
): Promise<PrunedBackup> {
  const [copies, obsolete]: [TopicCopy[], string[]] = [[], []];
  const byTopic = copiesByTopic(all);
  for (const copy of all) {
    if (!mayPrune(copy) || isNeededWhole(copy, byTopic.get(copy.topic) ?? [])) copies.push(copy);
    else if (await isExpired(dir, copy, cutoff)) obsolete.push(copyDirOf(dir, copy));
    else if (compactionOf(copy) === true) copies.push(copy);
    else {
      const partitions: PartitionCopy[] = [];
      for (const [i, partition] of copy.partitions.entries())
        partitions.push(await prunePartition(partitionDirOf(dir, copy, i), partition, cutoff, obsolete));
      copies.push({ ...copy, partitions });
    }
  }
  const bytesOf = (list: readonly TopicCopy[]): number => sumOf(list, (copy) => sumOver(copy, 'bytes'));
  return { copies, obsolete, bytes: bytesOf(all) - bytesOf(copies) };
}

/** Any file of a compacted topic may hold the latest value of a key. A topic that was created again does not have the old keys. */
function isNeededWhole(copy: TopicCopy, copies: readonly TopicCopy[]): boolean {
  const later = copies.slice(copies.indexOf(copy) + 1);
  if (later.slice(-1).some((newest) => usableCopy(copies, newest) === copy)) return true;
  const isCompacted = compactionOf(copy);
  return (
    isCompacted === null || (isCompacted && !later.some(({ topicId, isUnfinished }) => topicId === copy.topicId && isUnfinished !== true))
  );
}

async function isExpired(dir: string, copy: TopicCopy, cutoff: number): Promise<boolean> {
  if (copy.closedAt === null || copy.lastBackup >= cutoff) return false;
  // Runs that failed for one partition have still added to the others.
  for (const partition of copy.partitions.keys())
    if ((await listSegments(partitionDirOf(dir, copy, partition))).some(({ writtenAt }) => writtenAt >= cutoff)) return false;
  return true;
}

async function prunePartition(dir: string, partition: PartitionCopy, cutoff: number, obsolete: string[]): Promise<PartitionCopy> {
  const { segments, isIntact } = await inspectPartition(dir, partition);
  if (!isIntact) return partition;
  let kept = partition;
  for (const { next, records, bytes, writtenAt } of segments) {
    if (writtenAt >= cutoff) break;
    kept = { ...kept, first: next, records: kept.records - records, bytes: kept.bytes - bytes, pruned: kept.pruned + records };
  }
  // This includes files that a killed run did not get to delete.
  for (const { path, next } of await listSegments(dir)) if (next <= kept.first) obsolete.push(path);
  const ranges = kept.gaps?.ranges.filter(({ next }) => next > kept.first) ?? [];
  return kept === partition ? kept : { ...kept, gaps: kept.gaps && ranges.length > 0 ? { ...kept.gaps, ranges } : undefined };
}
