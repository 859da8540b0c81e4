// The group offsets of a cluster that fams-ops does not manage. ListGroups omits groups without an error, so this also reports when it may.
import { OFFSETS_TOPIC } from '../../../model/queries/internal-topics.js';
import { registeredBrokerIds } from '../../../model/queries/topics.js';
import { errorMessageOf } from '../../../errors/app-error.js';
import type { BrokerMetadata, ConsumerGroupList, RegisteredBroker } from '../../../model/observed.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { brokerErrorOf, missingPermission, protocolErrorName } from '../../../wire/kafka-4/errors.js';
import { mayDescribeCluster } from './acls.js';
import { committedPartitionsOf, fetchedOffsetField, readShareOffsets, type OffsetsByGroup } from './group-offsets.js';
import {
  listAndDescribeGroups,
  type DescribedGroups,
  listBrokerGroups,
  offlineCoordinatorWarnings,
  unreadableWarning,
  type ListedGroup,
} from './groups.js';
import { readBrokerMetadata, readTopicMetadata } from './metadata.js';
import { readRegisteredBrokers } from './nodes.js';
import type { WithConnection } from './record-log.js';
import { arrayField, nullableField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

/** From v8 on, OffsetFetch has another layout, which brokers before Kafka 3.0 lack. */
const offsetFetch = defineKafkaApiCall(
  'OffsetFetch',
  { groupId: stringField, topics: nullableField(structArray({ name: stringField })) },
  {
    errorCode: numberField,
    topics: structArray({ name: stringField, partitions: arrayField(fetchedOffsetField) }),
  },
  7,
);

const MAY_BE_MISSING = 'Groups may be missing';

export async function readExternalGroups(
  withBootstrap: WithConnection,
  connectionTo: (broker: RegisteredBroker) => WithConnection,
): Promise<ConsumerGroupList> {
  const readCoordinators = (): Promise<BrokerMetadata> => withBootstrap((broker) => readTopicMetadata(broker, [OFFSETS_TOPIC]));
  const [before, listsAllGroups] = await Promise.all([readCoordinators(), withBootstrap(mayDescribeCluster)]);
  const lists = await Promise.all(before.brokers.map((broker) => readBrokerGroups(broker.id, connectionTo(broker))));
  const after = await readCoordinators();
  // While a coordinator moves, two brokers may list the same group.
  const distinct = new Map(lists.flatMap(({ groups }) => groups).map((group) => [group.name, group]));
  const unlisted = `${MAY_BE_MISSING}: ${missingPermission('Describe', 'the cluster')}, which is needed to list all groups.`;
  const isHidden = before.topics.some(({ error }) => protocolErrorName(error) === 'TOPIC_AUTHORIZATION_FAILED');
  const warnings = isHidden ? await withBootstrap(offlineBrokerWarnings) : coordinatorWarnings(before, after);
  return {
    groups: [...distinct.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    missing: [...(listsAllGroups ? [] : [unlisted]), ...warnings, ...lists.flatMap(({ missing }) => missing)],
  };
}

/** For a user who cannot see the coordinators, any offline broker may be one of them. */
async function offlineBrokerWarnings(broker: BrokerClient): Promise<readonly string[]> {
  const { brokers, topics } = await readBrokerMetadata(broker);
  const running = registeredBrokerIds({ brokers });
  const hasOfflineReplica = topics.some(({ partitions }) =>
    partitions.some(({ replicas, offline }) => offline !== undefined || replicas.some((id) => !running.has(id))),
  );
  // Only Kafka 4 lists fenced brokers.
  const registered = broker.supports('DescribeCluster') ? await readRegisteredBrokers(broker).catch(() => null) : null;
  if (!hasOfflineReplica && registered?.brokers.some(({ fenced }) => fenced) !== true) return [];
  return [`${MAY_BE_MISSING}: a broker is offline, and ${missingPermission('Describe', `topic ${OFFSETS_TOPIC}`)}.`];
}

/** @param before the metadata of the offsets topic before the groups were listed */
function coordinatorWarnings(before: BrokerMetadata, after: BrokerMetadata): readonly string[] {
  const offline = offlineCoordinatorWarnings(before);
  if (offline.length > 0) return offline;
  const leadersIn = ({ topics }: BrokerMetadata): string =>
    topics.flatMap(({ partitions }) => partitions.map(({ leader }) => leader)).join();
  // Without leaders at the start, the topic did not exist yet, and neither did any group.
  const hasMoved = leadersIn(before) !== '' && leadersIn(before) !== leadersIn(after);
  return hasMoved ? [`${MAY_BE_MISSING}: a group coordinator moved while the groups were listed.`] : [];
}

const isShareGroup = ({ groupType }: ListedGroup): boolean => groupType.toLowerCase() === 'share';

/** A broker lists the groups that it coordinates. */
const readBrokerGroups = (id: number, withBroker: WithConnection): Promise<ConsumerGroupList> =>
  listAndDescribeGroups(
    id,
    () => withBroker(listBrokerGroups),
    (listed) => readOffsetsByType(withBroker, listed),
  );

async function readOffsetsByType(withBroker: WithConnection, listed: readonly ListedGroup[]): Promise<readonly DescribedGroups[]> {
  const others = await readOffsets(
    withBroker,
    listed.filter((group) => !isShareGroup(group)),
    readOffsetsOneByOne,
  );
  // Share groups come last: reading their offsets involves the share coordinators and can hang, which would delay later requests.
  const shared = await readOffsets(withBroker, listed.filter(isShareGroup), readShareOffsets);
  return [others, shared];
}

async function readOffsets(
  withBroker: WithConnection,
  listed: readonly ListedGroup[],
  read: (broker: BrokerClient, names: readonly string[]) => Promise<OffsetsByGroup>,
): Promise<DescribedGroups> {
  if (listed.length === 0) return { groups: [], missing: [] };
  const names = listed.map(({ groupId }) => groupId);
  let offsets: OffsetsByGroup;
  try {
    offsets = await withBroker((broker) => read(broker, names));
  } catch (error) {
    return { groups: [], missing: [unreadableWarning(listed, errorMessageOf(error))] };
  }
  const results = listed.map((group) => ({ group, result: offsets.get(group.groupId) }));
  return {
    groups: results.flatMap(({ group, result }) =>
      result?.ok === true
        ? [{ name: group.groupId, members: null, partitions: result.value, ...(isShareGroup(group) && { type: 'share' as const }) }]
        : [],
    ),
    missing: results.flatMap(({ group, result }) => (result?.ok === false ? [unreadableWarning([group], result.reason)] : [])),
    notFound: listed.filter(({ groupId }) => !offsets.has(groupId)),
  };
}

/** The requests are pipelined. Like `readShareOffsets`, this leaves out a group that no longer exists. */
async function readOffsetsOneByOne(broker: BrokerClient, names: readonly string[]): Promise<OffsetsByGroup> {
  const responses = await Promise.all(
    names.map(async (groupId) => ({ groupId, ...(await broker.send(offsetFetch, { groupId, topics: null })) })),
  );
  return new Map(
    responses
      .filter(({ errorCode }) => protocolErrorName(errorCode) !== 'GROUP_ID_NOT_FOUND')
      .map(({ groupId, errorCode, topics }) => {
        const error = brokerErrorOf({ errorCode }, [], 'Describe');
        return [groupId, error === null ? { ok: true, value: committedPartitionsOf(topics) } : { ok: false, reason: error.message }];
      }),
  );
}
