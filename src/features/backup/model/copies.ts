// The copies of a topic: how one is named and begun, and which one holds the topic's latest state.
import { isStaging, isCompacted } from '../../../model/queries/topics.js';
import { groupBy } from '../../../util/collections.js';
import type { PartitionCopy, TopicCopy } from './manifest.js';
import { sha256 } from '../../../util/sha256.js';

export const EMPTY_PARTITION: PartitionCopy = {
  first: 0,
  next: 0,
  position: 0,
  records: 0,
  bytes: 0,
  pruned: 0,
  lost: 0,
  heldBack: 0,
  largestBatch: 0,
};

/** Depends only on the previous copy and the topic id, so that the next run finds the files of a killed one. */
export const copyIdOf = (topic: string, topicId: string | null, previousId: string | undefined): string =>
  sha256(JSON.stringify([topic, topicId, previousId])).slice(0, 16);

export const newCopy = (topic: string, topicId: string | null, previous: TopicCopy | undefined, now: number): TopicCopy => ({
  topic,
  directory: copyIdOf(topic, topicId, previous?.directory),
  topicId,
  firstBackup: now,
  lastBackup: now,
  isUnfinished: true,
  closedAt: null,
  failures: [],
  replicationFactor: 1,
  config: {},
  inherited: {},
  partitions: [],
  groups: [],
  hotList: null,
});

type Configured = Pick<TopicCopy, 'config' | 'inherited'>;

export const effectiveConfigOf = ({ config, inherited }: Configured): TopicCopy['config'] => ({ ...inherited, ...config });

/** Null if the cleanup.policy is unknown. fams-ops 0.5.0 saved no `inherited`, but put an inherited compaction into `config`. */
export function compactionOf(copy: Configured): boolean | null {
  const config = effectiveConfigOf(copy);
  return copy.inherited !== undefined && config['cleanup.policy'] === undefined ? null : isCompacted(config);
}

export const hasEverHadRecords = ({ partitions }: TopicCopy): boolean => partitions.some(({ next, heldBack }) => next > 0 || heldBack > 0);

/**
 * The copy to restore in place of `copy`: the source of a restore that has only some of its records, or the predecessor of an unfinished
 * full copy of a compacted topic.
 * @param copies of one topic, in chronological order
 */
export function usableCopy(copies: readonly TopicCopy[], copy: TopicCopy): TopicCopy {
  const earlier = copies.slice(0, copies.indexOf(copy));
  const source = earlier.find(({ directory }) => directory === copy.restore?.source);
  if (source !== undefined) return source;
  // fams-ops 0.5.0 took a topic that was being restored for a new one.
  if (isStaging(copy)) return earlier.findLast((other) => !isStaging(other)) ?? copy;
  if (copy.isUnfinished !== true || compactionOf(copy) !== true) return copy;
  const finished = earlier.findLast(({ topicId, isUnfinished }) => topicId === copy.topicId && isUnfinished !== true);
  return finished === undefined ? copy : usableCopy(copies, finished);
}

export const copiesByTopic = (copies: readonly TopicCopy[]): ReadonlyMap<string, readonly TopicCopy[]> =>
  groupBy(copies, ({ topic }) => topic);
