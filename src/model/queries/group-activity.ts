// Detects whether a group has a running consumer. Clients that assign partitions themselves never join, so only commits reveal them.
import type { StandaloneConsumerCommits } from '../groups.js';
import type { GroupWithOffsets } from '../observed.js';

/** Consumers that use assign() never join the group. Most of them commit periodically, even without new records. */
export const RECENT_COMMIT_MS = 300_000;
/** Offset commits needed to infer a running consumer; fewer may just be offset resets. */
const MIN_COMMITS = 3;
const MIN_SILENCE_MS = 60_000;
const MISSED_COMMITS = 3;
const MAX_JITTER = 0.1;

/** Ignores commits dated in the future, which a client may use to extend their retention. */
export const lastOffsetCommitTime = ({ partitions }: Pick<GroupWithOffsets, 'partitions'>, now: number): number | null =>
  partitions.reduce<number | null>(
    (last, { committedAt }) => (committedAt === null || committedAt > now + RECENT_COMMIT_MS ? last : Math.max(last ?? 0, committedAt)),
    null,
  );

/** The time between a consumer's periodic offset commits, in ms; null if the commits are too few or irregular. */
export function commitInterval({ times }: StandaloneConsumerCommits): number | null {
  const gaps = times.slice(1).map((time, i) => (times[i] ?? time) - time);
  const longest = Math.max(...gaps);
  return gaps.length >= MIN_COMMITS && Math.min(...gaps) >= longest * (1 - MAX_JITTER) ? longest : null;
}

function keepsCommitting(commits: StandaloneConsumerCommits, now: number): boolean {
  const [last = 0] = commits.times;
  return commits.times.length >= MIN_COMMITS && now - last < Math.max(MIN_SILENCE_MS, MISSED_COMMITS * (commitInterval(commits) ?? 0));
}

/** Null if the group has no membership information and its commits are inconclusive. */
export function isGroupActive(group: GroupWithOffsets, now: number): boolean | null {
  const { members, standalone = null } = group;
  if (hasInactiveApplication(group)) return false;
  if (standalone !== null && keepsCommitting(standalone, now)) return true;
  if (members !== null) return members.length > 0;
  const last = lastOffsetCommitTime(group, now);
  if (last !== null && now - last < RECENT_COMMIT_MS) return true;
  return standalone !== null && now - standalone.searchedFrom >= RECENT_COMMIT_MS ? false : null;
}

export const hasMembers = ({ members }: GroupWithOffsets): boolean => members !== null && members.length > 0;

/** True if the last commits are those of an application that is known not to run. */
export const hasInactiveApplication = ({ application }: GroupWithOffsets): boolean => application === 'stopped' || application === 'absent';
