// When saved records left Kafka, which is the time that --keep counts from. Kafka does not report it, so each run notes what it finds gone.
// Invariant: a noted time is never earlier than the true one, so a file stays while Kafka has one of its records, and for --keep after that.
import { compactionOf, copiesByTopic, usableCopy } from '../model/copies.js';
import type { LogStart, PartitionCopy, TopicCopy } from '../model/manifest.js';
import type { PartitionBounds } from '../model/source-topic.js';

/** Merging log starts keeps a file longer by at most this share of its time, and the manifest small however often runs occur. */
const MAX_DELAY_SHARE = 0.1;

/** A clock that is behind must not make a deletion look older, so the later one counts. */
export const latestTimeOf = (localTime: number, clockOffsetMs: number | null): number =>
  Math.ceil(localTime + Math.max(0, clockOffsetMs ?? 0));

/** @param at not before the bounds were read */
export const withLogStarts = (copy: TopicCopy, bounds: readonly PartitionBounds[], at: number): TopicCopy => ({
  ...copy,
  partitions: copy.partitions.map((saved, partition) => {
    const offset = bounds[partition]?.first ?? null;
    return offset === null ? saved : withLogStart(saved, { offset, at });
  }),
});

function withLogStart(saved: PartitionCopy, current: LogStart): PartitionCopy {
  const known = saved.logStarts ?? [];
  // The log start moves back with a new leader that has deleted less, or with a return to a cold copy.
  const at = known.find(({ offset }) => offset >= current.offset)?.at ?? current.at;
  const all = [...known.filter(({ offset }) => offset < current.offset), { offset: current.offset, at }];
  const logStarts: LogStart[] = [];
  for (const start of all.filter(({ offset }) => offset > saved.first)) {
    const beforeLast = logStarts.at(-2);
    const delay = start.at - (beforeLast?.at ?? -Infinity);
    if (delay >= 0 && delay <= (current.at - start.at) * MAX_DELAY_SHARE) logStarts.pop();
    logStarts.push(start);
  }
  return { ...saved, logStarts: logStarts.length === 0 ? undefined : logStarts };
}

/** Kafka had deleted the records below this offset before `time`. */
export const logStartBefore = ({ logStarts = [], first }: PartitionCopy, time: number): number =>
  logStarts.findLast(({ at }) => at < time)?.offset ?? first;

/** Notes which copies the latest state of their topic no longer depends on. */
export function withObsoleteCopies(copies: readonly TopicCopy[], at: number): readonly TopicCopy[] {
  const byTopic = copiesByTopic(copies);
  return copies.map((copy) => {
    const isObsolete = copy.closedAt !== null && !isNeededWhole(copy, byTopic.get(copy.topic) ?? []);
    return { ...copy, obsoleteAt: isObsolete ? (copy.obsoleteAt ?? at) : undefined };
  });
}

/** Any file of a compacted topic may hold the latest value of a key. That ends once the topic is deleted. */
export function isNeededWhole(copy: TopicCopy, copies: readonly TopicCopy[]): boolean {
  const later = copies.slice(copies.indexOf(copy) + 1);
  const newest = later.at(-1) ?? copy;
  const standsInForNewest = later.length > 0 && usableCopy(copies, newest) === copy;
  if (standsInForNewest) return true;
  const isCompacted = compactionOf(copy);
  // A copy whose cleanup policy is unknown may be of a compacted topic.
  if (isCompacted === null) return true;
  const isCreatedAgain = copy.topicId !== null && newest.topicId !== null && newest.topicId !== copy.topicId;
  const isDeleted = newest.closedAt !== null || isCreatedAgain;
  const hasCompleteSuccessor = later.some(({ topicId, isUnfinished }) => topicId === copy.topicId && isUnfinished !== true);
  return isCompacted && !isDeleted && !hasCompleteSuccessor;
}
