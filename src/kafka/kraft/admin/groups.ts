// Groups of all types, with their members and offsets. Each broker coordinates some of them.
import { OFFSETS_TOPIC } from '../../../model/queries/internal-topics.js';
import { escapeInvisibleChars, pluralize, formatList } from '../../../util/text.js';
import { errorMessageOf, errorReasonOf } from '../../../errors/app-error.js';
import type { ConsumerGroupType } from '../../../model/groups.js';
import type {
  BrokerMetadata,
  ClusterMetadata,
  GroupWithOffsets,
  CommittedPartitionOffset,
  ConsumerGroupList,
} from '../../../model/observed.js';
import { partitionName } from '../../../model/plan/replicas.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { throwOnErrorCode } from './error-codes.js';
import { retryWhileCoordinatorLoads } from './group-coordinator.js';
import { CONSUMER_PROTOCOL, MEMBER_READER_BY_GROUP_TYPE, type MemberAssignment } from './group-members.js';
import { toCommittedPartition, readCommittedOffsets, readShareOffsets } from './group-offsets.js';
import { withBroker, type AdminContext } from './connections.js';
import { addEmptyGroupCommitTimes } from './standalone-commits.js';
import { numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';
import { partitionStatesOf } from '../../../model/queries/topics.js';

const listGroups = defineKafkaApiCall(
  'ListGroups',
  {},
  {
    errorCode: numberField,
    groups: structArray({ groupId: stringField, protocolType: stringField, groupType: stringField }),
  },
);

export interface ListedGroup {
  readonly groupId: string;
  /** Empty if no member has ever joined. */
  readonly protocolType: string;
  readonly groupType: string;
}

/** Share groups come last: reading their offsets involves the share coordinators and can hang, which would delay later requests. */
const TYPES: readonly ConsumerGroupType[] = ['classic', 'consumer', 'streams', 'share'];

export async function readGroups(leaders: LeaderRouter, context: AdminContext): Promise<ConsumerGroupList> {
  const metadata = await leaders.metadata();
  const existing = new Set(partitionStatesOf(metadata.topics).map(partitionName));
  const lists = await Promise.all(metadata.brokers.map(({ id }) => readBrokerGroups(context, id, existing)));
  // While a coordinator moves, two brokers may list the same group.
  const distinct = new Map(lists.flatMap(({ groups }) => groups).map((group) => [group.name, group]));
  const groups = await addEmptyGroupCommitTimes(leaders, context, [...distinct.values()]);
  return {
    groups: groups.toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    missing: [...offlineCoordinatorWarnings(metadata), ...lists.flatMap(({ missing }) => missing)],
  };
}

/** Warns about groups whose coordinator is offline. ListGroups omits them without an error. */
export function offlineCoordinatorWarnings({
  topics,
  brokers,
}: Pick<ClusterMetadata | BrokerMetadata, 'topics' | 'brokers'>): readonly string[] {
  const partitions = topics.find(({ name }) => name === OFFSETS_TOPIC)?.partitions ?? [];
  const offline = partitions.filter(({ leader }) => !brokers.some(({ id }) => id === leader));
  if (offline.length === 0) return [];
  return [`Groups may be missing: ${OFFSETS_TOPIC} has no leader for ${offline.length} of ${pluralize(partitions.length, 'partition')}.`];
}

export interface DescribedGroups extends ConsumerGroupList {
  /** Listed groups that the coordinator did not find a moment later. */
  readonly notFound?: readonly ListedGroup[];
}

const MAX_LISTINGS = 3;

/** A group that is not found was deleted, or has changed its type and still has its offsets. Only another listing tells which. */
export async function listAndDescribeGroups(
  brokerId: number,
  list: () => Promise<readonly ListedGroup[]>,
  describe: (listed: readonly ListedGroup[]) => Promise<readonly DescribedGroups[]>,
): Promise<ConsumerGroupList> {
  const results: DescribedGroups[] = [];
  const resultWith = (...problems: readonly string[]): ConsumerGroupList => ({
    groups: results.flatMap(({ groups }) => groups),
    missing: [...results.flatMap(({ missing }) => missing), ...problems],
  });
  let pending: readonly ListedGroup[] = [];
  for (let listing = 0; listing < MAX_LISTINGS; listing += 1) {
    let listed: readonly ListedGroup[];
    try {
      listed = await list();
    } catch (error) {
      return resultWith(`Could not list the groups of broker ${brokerId}: ${errorReasonOf(error)}.`);
    }
    const names = new Set(pending.map(({ groupId }) => groupId));
    const described = await describe(listing === 0 ? listed : listed.filter(({ groupId }) => names.has(groupId)));
    results.push(...described);
    pending = described.flatMap(({ notFound = [] }) => notFound);
    if (pending.length === 0) return resultWith();
  }
  return resultWith(unreadableWarning(pending, 'listed by the coordinator, but not found'));
}

const readBrokerGroups = (context: AdminContext, id: number, existing: ReadonlySet<string>): Promise<ConsumerGroupList> =>
  listAndDescribeGroups(
    id,
    () => withBroker(context, id, listBrokerGroups),
    (listed) => describeByType(context, id, listed, existing),
  );

async function describeByType(
  context: AdminContext,
  id: number,
  listed: readonly ListedGroup[],
  existing: ReadonlySet<string>,
): Promise<readonly DescribedGroups[]> {
  const unknownTypes = listed.filter(({ groupType }) => !TYPES.some((type) => type === groupType.toLowerCase()));
  const lists = await Promise.all(
    TYPES.map(async (type): Promise<DescribedGroups> => {
      const own = listed.filter(({ groupType }) => groupType.toLowerCase() === type);
      if (own.length === 0) return { groups: [], missing: [] };
      return withBroker(context, id, (broker) => describeGroups(broker, type, own, existing)).catch((error: unknown) => ({
        groups: [],
        missing: [unreadableWarning(own, errorMessageOf(error))],
      }));
    }),
  );
  return unknownTypes.length === 0 ? lists : [...lists, { groups: [], missing: [unreadableWarning(unknownTypes, 'unknown group type')] }];
}

export const unreadableWarning = (groups: readonly ListedGroup[], reason: string): string =>
  `Could not read ${pluralize(groups.length, 'group')} (${formatList(groups.map(({ groupId }) => escapeInvisibleChars(groupId)))}): ${reason}.`;

export async function listBrokerGroups(broker: BrokerClient): Promise<readonly ListedGroup[]> {
  const response = await retryWhileCoordinatorLoads(
    () => broker.send(listGroups, {}),
    ({ errorCode }) => [errorCode],
  );
  throwOnErrorCode(broker, 'Could not list the groups', response, [], 'Describe');
  return response.groups;
}

async function describeGroups(
  broker: BrokerClient,
  type: ConsumerGroupType,
  listed: readonly ListedGroup[],
  existing: ReadonlySet<string>,
): Promise<DescribedGroups> {
  const names = listed.map(({ groupId }) => groupId);
  const readOffsets = type === 'share' ? readShareOffsets : readCommittedOffsets;
  const [members, offsets] = await Promise.all([MEMBER_READER_BY_GROUP_TYPE[type](broker, names), readOffsets(broker, names)]);
  const groups: GroupWithOffsets[] = [];
  const missing: string[] = [];
  const notFound: ListedGroup[] = [];
  for (const group of listed) {
    const { groupId: name, protocolType } = group;
    const own = members.get(name);
    const committed = offsets.get(name);
    if (own?.ok === false) missing.push(unreadableWarning([group], own.reason));
    else if (committed?.ok === false) missing.push(unreadableWarning([group], committed.reason));
    else if (own === undefined) notFound.push(group);
    else
      groups.push({
        name,
        type,
        ...(type === 'classic' && protocolType !== '' && protocolType !== CONSUMER_PROTOCOL && { protocol: protocolType }),
        members: protocolType === '' && own.value.length === 0 ? null : own.value.map(({ member }) => member),
        partitions: withOwners(type, committed?.value ?? [], own.value, existing),
      });
  }
  return { groups, missing, notFound };
}

/** Sets each partition's owner, and adds assigned partitions with no committed offset. Skips those not in `existing` (Streams tasks). */
function withOwners(
  type: ConsumerGroupType,
  committed: readonly CommittedPartitionOffset[],
  members: readonly MemberAssignment[],
  existing: ReadonlySet<string>,
): readonly CommittedPartitionOffset[] {
  const byPartition = new Map(committed.map((entry) => [partitionName(entry), entry]));
  for (const { member, partitions } of members)
    for (const { topic, partition } of partitions) {
      const name = partitionName({ topic, partition });
      const entry = byPartition.get(name) ?? (existing.has(name) ? toCommittedPartition(topic, partition) : undefined);
      if (entry === undefined) continue;
      const owner = entry.owner ?? member.id;
      byPartition.set(name, { ...entry, owner, ...(type === 'share' && { owners: [...(entry.owners ?? []), member.id] }) });
    }
  return [...byPartition.values()];
}
