// Combines what the cluster and earlier runs know of a group's past in a partition.
import type { ConsumerGroup, GroupPartitionOffsets } from '../../../model/observed.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { hasMembers, isGroupActive } from '../../../model/queries/group-activity.js';
import { KAFKA_COMPONENT } from '../../../model/queries/instances.js';
import { partitionOwnerLookup } from '../../../model/queries/partition-owners.js';
import { LOOP_REJOINS } from '../../../model/queries/stalls.js';
import type { PartitionProgress } from '../../../model/stalls.js';
import type { GroupHistory } from './history.js';
import type { LagObservation, LagObservations } from './observations.js';

export interface LaggingPartition extends GroupPartitionOffsets {
  readonly key: string;
  readonly progress: PartitionProgress;
  readonly observation: LagObservation;
}

export function traceProgress(
  group: ConsumerGroup,
  history: GroupHistory | null,
  earlier: LagObservations,
  now: number,
): readonly LaggingPartition[] {
  const ownersOf = partitionOwnerLookup(group.members ?? []);
  const isStandalone = !hasMembers(group) && isGroupActive(group, now) === true;
  const membership = group.type === undefined ? null : history;
  return group.partitions.map((entry) => {
    const { owner, committedAt } = entry;
    const key = `${partitionName(entry)} ${group.name}`;
    const joinedAt = ownersOf(entry)[0]?.joinedAt ?? membership?.joinedAt.get(owner ?? '') ?? null;
    const observation = observe(entry, earlier.get(key), { joinedAt, knownFrom: membership?.from ?? now }, now);
    const recorded = membership?.rejoins ?? [];
    const observed = observation.joins.slice(1);
    const progress: PartitionProgress = {
      unchangedSince: Math.min(observation.seenAt, lastChangeOf(entry, history) ?? now),
      ownerSince: owner === null ? null : (observation.joins.at(-1) ?? now),
      standaloneCommitAt: isStandalone && committedAt !== null ? Math.min(now, committedAt) : null,
      rejoins: recorded.length >= LOOP_REJOINS ? recorded : observed,
      pollIntervalMs: membership?.lastMember?.rebalanceTimeoutMs ?? null,
    };
    return { ...entry, key, progress, observation };
  });
}

function lastChangeOf(entry: GroupPartitionOffsets, history: GroupHistory | null): number | null {
  if (entry.committed === null) return 0;
  if (entry.storage !== KAFKA_COMPONENT) return entry.committedAt;
  if (history === null) return null;
  return history.reachedAt.get(partitionName(entry)) ?? (history.advanced.has(partitionName(entry)) ? null : history.from);
}

interface OwnerTimes {
  readonly joinedAt: number | null;
  /** An owner without `joinedAt` joined before this time. */
  readonly knownFrom: number;
}

const MAX_JOINS = 20;

function observe(
  { committed, owner }: GroupPartitionOffsets,
  earlier: LagObservation | undefined,
  { joinedAt, knownFrom }: OwnerTimes,
  now: number,
): LagObservation {
  const last: LagObservation =
    earlier?.committed === committed ? earlier : { committed, seenAt: now, owner: null, joins: [], blockedAt: 0 };
  const hasJoined = owner !== null && (owner !== last.owner || (joinedAt ?? 0) > (last.joins.at(-1) ?? 0));
  return hasJoined ? { ...last, owner, joins: [...last.joins, joinedAt ?? knownFrom].slice(-MAX_JOINS) } : last;
}
