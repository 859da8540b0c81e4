import { lagOf } from '../../model/queries/consumer-lag.js';
import { lastOffsetCommitTime } from '../../model/queries/group-activity.js';
import type { ConsumerGroupType } from '../../model/groups.js';
import type { ComponentName } from '../../model/cluster.js';
import { summarizeStalls } from '../../model/queries/stalls.js';
import type { StallCause } from '../../model/stalls.js';
import { stallRemedy, type GroupsWithOffsets } from '../../kafka/live.js';
import {
  timeLagMs,
  assessGroupLag,
  countExpiredUnreadRecords,
  countRecordsWithoutOffset,
  type GroupLagVerdict,
  type TimeLagInputs,
} from './judge.js';
import { sum } from '../../util/collections.js';

export type ObservedGroup = GroupsWithOffsets['groups'][number];

export interface GroupSummary extends Omit<GroupLagVerdict, 'since'> {
  readonly name: string;
  /** Null on Kafka 0.8. */
  readonly type: ConsumerGroupType | null;
  /** Number of active consumers; null if they do not register as members. */
  readonly members: number | null;
  readonly topics: readonly string[];
  /** Total consumer lag; null if it is unknown for every partition. */
  readonly lag: number | null;
  /** Partitions excluded from `lag` because they could not be read. */
  readonly partitionsUnread: number;
  readonly unreadReasons: readonly string[];
  /** Partitions without a committed offset, which are also excluded from `lag`. */
  readonly withoutOffset: number;
  readonly recordsWithoutOffset: number;
  /** The part of `lag` from partitions whose only unconsumed offsets are transaction markers and aborted records. */
  readonly markerLag: number;
  /** Records deleted by retention before the group consumed them. */
  readonly lostRecords: number;
  /** Time lag: a lower bound on the age of the oldest unconsumed record; null if unknown. */
  readonly behindMs: number | null;
  /** Where the group's offsets are stored (Kafka or ZooKeeper); null if it has no offsets. */
  readonly storage: ComponentName | null;
  /** Time of the last commit. In ZooKeeper, an offset is written only when it changes. */
  readonly committedAt: string | null;
  /** Time since which the offsets have not advanced; null if they are advancing or the time is unknown. */
  readonly since: string | null;
  /** Only in the state `stalled`: its cause, and the remedy that `verify` prints. */
  readonly stall?: { readonly cause: StallCause['kind']; readonly fix: string };
  /** Deleted topics for which the group still has offsets. */
  readonly goneTopics: readonly string[];
}

export function summarizeGroup(group: ObservedGroup, context: TimeLagInputs): GroupSummary {
  const { name, members, partitions, left, stalls = [] } = group;
  const { since, ...verdict } = assessGroupLag(group, context);
  const withOffset = partitions.filter(({ committed }) => committed !== null);
  const lags = withOffset.flatMap((partition) => lagOf(partition) ?? []);
  const last = lastOffsetCommitTime(group, context.now);
  const cause = verdict.state === 'stalled' ? summarizeStalls(stalls, context.now)?.cause : undefined;
  return {
    name,
    type: group.type ?? null,
    ...verdict,
    members: members?.length ?? null,
    topics: topicsOf([...partitions, ...stalls]),
    lag: lags.length === 0 ? null : sum(lags),
    partitionsUnread: partitions.filter(({ reason }) => reason !== '').length,
    unreadReasons: [...new Set(partitions.flatMap(({ reason }) => (reason === '' ? [] : [reason])))],
    withoutOffset: partitions.filter(({ committed, reason }) => committed === null && reason === '').length,
    recordsWithoutOffset: countRecordsWithoutOffset(group),
    markerLag: sum(withOffset.map((partition) => (partition.onlyMarkersLeft === true ? (lagOf(partition) ?? 0) : 0))),
    lostRecords: countExpiredUnreadRecords(withOffset),
    behindMs: timeLagMs(group, context),
    storage: withOffset.some(({ storage }) => storage === 'kafka') ? 'kafka' : (withOffset[0]?.storage ?? null),
    committedAt: isoOf(last),
    since: isoOf(since),
    ...(cause !== undefined && { stall: { cause: cause.kind, fix: stallRemedy(group, cause).fix } }),
    goneTopics: topicsOf(left),
  };
}

const isoOf = (at: number | null): string | null => (at === null ? null : new Date(at).toISOString());
const topicsOf = (entries: readonly { readonly topic: string }[]): readonly string[] => [...new Set(entries.map(({ topic }) => topic))];
