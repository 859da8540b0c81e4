// backup --keep: removes the files whose records left Kafka long ago.
// The manifest is committed first, so a killed run never leaves it pointing at a deleted file.
import { compactionOf, copiesByTopic } from '../model/copies.js';
import { sumOver, type PartitionCopy, type TopicCopy } from '../model/manifest.js';
import { isNeededWhole, logStartBefore } from '../plan/expiry.js';
import { inspectPartition } from './partition-files.js';
import { copyDirOf, listSegments, partitionDirOf } from './segments.js';
import { sumOf } from '../../../util/collections.js';

export interface PrunedBackup {
  readonly copies: readonly TopicCopy[];
  /** Files and directories to delete once the manifest is committed. */
  readonly obsolete: readonly string[];
  readonly bytes: number;
}

/** Prunes what Kafka had deleted before `cutoff`, except what a restore of the topic's latest state needs. */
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
    else if ((copy.obsoleteAt ?? Infinity) < cutoff) obsolete.push(copyDirOf(dir, copy));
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

async function prunePartition(dir: string, partition: PartitionCopy, cutoff: number, obsolete: string[]): Promise<PartitionCopy> {
  const { segments, isIntact } = await inspectPartition(dir, partition);
  if (!isIntact) return partition;
  const logStart = logStartBefore(partition, cutoff);
  let kept = partition;
  for (const { next, records, bytes } of segments) {
    if (next > logStart) break;
    kept = { ...kept, first: next, records: kept.records - records, bytes: kept.bytes - bytes, pruned: kept.pruned + records };
  }
  // This includes files that a killed run did not get to delete.
  for (const { path, next } of await listSegments(dir)) if (next <= kept.first) obsolete.push(path);
  const ranges = kept.gaps?.ranges.filter(({ next }) => next > kept.first) ?? [];
  return kept === partition ? kept : { ...kept, gaps: kept.gaps && ranges.length > 0 ? { ...kept.gaps, ranges } : undefined };
}
