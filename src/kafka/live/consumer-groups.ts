// Reads consumer groups with their committed offsets and the start and end offsets of their partitions.
import { escapeInvisibleChars } from '../../util/text.js';
import type { GroupSelection, KafkaAdmin } from '../../model/kafka-admin.js';
import type {
  GroupWithOffsets,
  CommittedPartitionOffset,
  ConsumerGroup,
  ConsumerGroupList,
  GroupPartitionOffsets,
  ClusterMetadata,
  TopicState,
} from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { withApplicationState, type ObservedServices } from '../../model/queries/application-groups.js';
import { findOffsetsWithTxnMarkerLag } from './transactions.js';

export type GroupReader = Pick<KafkaAdmin, 'groups' | 'listOffsets' | 'offsetsForTime' | 'fetch' | 'transactions'>;

export interface GroupsWithOffsets extends Pick<ConsumerGroupList, 'missing'> {
  /** `partitions` includes only partitions that still exist. */
  readonly groups: readonly (ConsumerGroup & { /** Offsets in deleted topics. */ readonly left: readonly CommittedPartitionOffset[] })[];
}

/**
 * Reads committed offsets before end offsets, so that an active group never appears to be ahead of the log.
 * @param which see `KafkaAdmin.groups`. `all` also adds the partitions of a group's topics that have no committed offset.
 * @param services sets `application` on the groups of applications
 * @throws AppError if the groups cannot be read. A broker that does not respond only sets `reason` on its partitions.
 */
export const readGroupsWithOffsets = async (
  admin: GroupReader,
  metadata: ClusterMetadata,
  which: GroupSelection,
  services?: ObservedServices,
): Promise<GroupsWithOffsets> => markMarkerLag(admin, await readGroupsWithLogOffsets(admin, metadata, which, services));

/** As `readGroupsWithOffsets`, without `onlyMarkersLeft`. */
export async function readGroupsWithLogOffsets(
  admin: GroupReader,
  { topics }: ClusterMetadata,
  which: GroupSelection,
  services?: ObservedServices,
): Promise<GroupsWithOffsets> {
  const { groups: stored, missing } = await admin.groups(which);
  const listed = stored.map((group) => (services === undefined ? group : withApplicationState(group, services))).map(withoutCommitMetadata);
  const byName = new Map(topics.map((topic) => [topic.name, topic]));
  const groups = which === 'all' ? listed.map((group) => withAllPartitions(group, byName)) : listed;
  const existing = new Set(
    topics.flatMap(({ name, partitions }) => partitions.map(({ partition }) => partitionName({ topic: name, partition }))),
  );
  const committed = groups.flatMap(({ partitions }) => partitions).filter((entry) => existing.has(partitionName(entry)));
  const withLogOffsets = await readLogOffsets(admin, committed);
  const compared = groups.map(({ partitions, ...group }) => ({
    ...group,
    partitions: partitions.filter((entry) => existing.has(partitionName(entry))).map(withLogOffsets),
    left: partitions.filter((entry) => !existing.has(partitionName(entry))),
  }));
  return { groups: compared, missing };
}

/** @returns a function that adds the log start and end offsets to any of these entries */
export async function readLogOffsets(
  admin: GroupReader,
  entries: readonly PartitionId[],
): Promise<(entry: CommittedPartitionOffset) => GroupPartitionOffsets> {
  const distinct = [...new Map(entries.map((entry) => [partitionName(entry), entry])).values()];
  const [starts, ends] = await Promise.all([admin.listOffsets(distinct, 'first'), admin.listOffsets(distinct, 'end')]);
  return (entry) => {
    const [start, end] = [starts.get(partitionName(entry)), ends.get(partitionName(entry))];
    if (start?.ok === true && end?.ok === true) return { ...entry, earliest: start.value, latest: end.value };
    const reason = [start, end].flatMap((result) => (result?.ok === false ? [result.reason] : []))[0] ?? 'its leader returned no result';
    return { ...entry, earliest: null, latest: null, reason: entry.reason || reason };
  };
}

/** Sets `onlyMarkersLeft`. */
export async function markMarkerLag(admin: GroupReader, { groups, missing }: GroupsWithOffsets): Promise<GroupsWithOffsets> {
  const allPartitions = groups.flatMap(({ partitions }) => partitions);
  const markersFrom = await findOffsetsWithTxnMarkerLag(admin, allPartitions);
  const withMarkers = (entry: GroupPartitionOffsets): GroupPartitionOffsets =>
    (entry.committed ?? -1) >= (markersFrom.get(partitionName(entry)) ?? Infinity) ? { ...entry, onlyMarkersLeft: true } : entry;
  return { groups: groups.map((group) => ({ ...group, partitions: group.partitions.map(withMarkers) })), missing };
}

/** Commit metadata is application data. Only backups need it, and it must not reach reports or diagnostic archives. */
const withoutCommitMetadata = (group: GroupWithOffsets): GroupWithOffsets => ({
  ...group,
  partitions: group.partitions.map((entry) => {
    const { metadata, ...rest } = entry;
    return metadata === undefined ? entry : rest;
  }),
});

export const withoutOffset = (id: PartitionId): CommittedPartitionOffset => ({
  ...id,
  owner: null,
  committed: null,
  committedAt: null,
  storage: null,
  reason: '',
});

function withAllPartitions(group: GroupWithOffsets, topics: ReadonlyMap<string, TopicState>): GroupWithOffsets {
  const known = new Set(group.partitions.map(partitionName));
  const others = [...new Set(group.partitions.map(({ topic }) => topic))]
    .flatMap((topic) => (topics.get(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition })))
    .filter((entry) => !known.has(partitionName(entry)))
    .map(withoutOffset);
  return { ...group, partitions: [...group.partitions, ...others] };
}

export interface ConsumerGroupsSnapshot extends Pick<ConsumerGroupList, 'missing'> {
  readonly groups: readonly ConsumerGroup[];
  /** Current time by the median of the hosts' clocks, in epoch ms. */
  readonly now: number;
}

/** A group name as the last argument of a printed command. The `groups` commands accept the escaped form of invisible characters. */
export const groupNameArgs = (name: string): readonly string[] => [...(name.startsWith('-') ? ['--'] : []), escapeInvisibleChars(name)];
