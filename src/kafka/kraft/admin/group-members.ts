// Members of groups and their assignments. Each group type has its own request.
import type { ConsumerGroupType } from '../../../model/groups.js';
import type { GroupMember, ReadResult } from '../../../model/observed.js';
import type { PartitionId } from '../../../model/plan/replicas.js';
import { ByteReader } from '../../../wire/bytes.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { requestResultsByGroup } from './group-coordinator.js';
import { bytesField, arrayField, numberField, nullableField, structField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

export interface MemberAssignment {
  readonly member: GroupMember;
  readonly partitions: readonly PartitionId[];
}

type MemberReader = (
  broker: BrokerClient,
  groupIds: readonly string[],
) => Promise<ReadonlyMap<string, ReadResult<readonly MemberAssignment[]>>>;

/** The protocol type of classic consumer groups. Kafka Connect and Schema Registry use other types, with different metadata. */
export const CONSUMER_PROTOCOL = 'consumer';

const group = { groupId: stringField, errorCode: numberField };
const client = { memberId: stringField, clientId: stringField, clientHost: stringField };
const byIds = { groupIds: arrayField(stringField) };
const assignment = structField({
  topicPartitions: structArray({ topicName: stringField, partitions: arrayField(numberField) }),
});

const describeClassic = defineKafkaApiCall(
  'DescribeGroups',
  { groups: arrayField(stringField) },
  {
    groups: structArray({
      ...group,
      protocolType: stringField,
      members: structArray({
        ...client,
        groupInstanceId: nullableField(stringField),
        memberMetadata: bytesField,
        memberAssignment: bytesField,
      }),
    }),
  },
);

const classicMembers: MemberReader = (broker, groups) =>
  requestResultsByGroup(
    () => broker.send(describeClassic, { groups }),
    ({ protocolType, members }) =>
      members.map((one) =>
        protocolType === CONSUMER_PROTOCOL
          ? memberOf(one, one.groupInstanceId, parseSubscription(one.memberMetadata), parseMemberAssignment(one.memberAssignment))
          : memberOf(one, one.groupInstanceId, [], []),
      ),
  );

const describeConsumer = defineKafkaApiCall('ConsumerGroupDescribe', byIds, {
  groups: structArray({
    ...group,
    members: structArray({
      ...client,
      instanceId: nullableField(stringField),
      subscribedTopicNames: arrayField(stringField),
      subscribedTopicRegex: nullableField(stringField),
      assignment,
    }),
  }),
});

const consumerMembers: MemberReader = (broker, groupIds) =>
  requestResultsByGroup(
    () => broker.send(describeConsumer, { groupIds }),
    ({ members }) =>
      members.map((member) => {
        const topics = (member.subscribedTopicRegex ?? '') === '' ? member.subscribedTopicNames : null;
        return memberOf(member, member.instanceId, topics, assignedPartitions(member.assignment));
      }),
  );

const describeShare = defineKafkaApiCall('ShareGroupDescribe', byIds, {
  groups: structArray({ ...group, members: structArray({ ...client, subscribedTopicNames: arrayField(stringField), assignment }) }),
});

const shareMembers: MemberReader = (broker, groupIds) =>
  requestResultsByGroup(
    () => broker.send(describeShare, { groupIds }),
    ({ members }) => members.map((one) => memberOf(one, null, one.subscribedTopicNames, assignedPartitions(one.assignment))),
  );

const subtopology = structField({
  subtopologyId: stringField,
  sourceTopics: arrayField(stringField),
  repartitionSourceTopics: structArray({ name: stringField }),
});
const tasks = structField({ activeTasks: structArray({ subtopologyId: stringField, partitions: arrayField(numberField) }) });

const describeStreams = defineKafkaApiCall('StreamsGroupDescribe', byIds, {
  groups: structArray({
    ...group,
    topology: nullableField(structField({ subtopologies: nullableField(arrayField(subtopology)) })),
    members: structArray({ ...client, instanceId: nullableField(stringField), assignment: tasks }),
  }),
});

/** A Streams member is assigned tasks. A task reads one partition of each source topic of its subtopology. */
const streamsMembers: MemberReader = (broker, groupIds) =>
  requestResultsByGroup(
    () => broker.send(describeStreams, { groupIds }),
    ({ topology, members }) => {
      const sources = new Map(
        (topology?.subtopologies ?? []).map((one) => [
          one.subtopologyId,
          [...one.sourceTopics, ...one.repartitionSourceTopics.map(({ name }) => name)],
        ]),
      );
      const topics = sources.size === 0 ? null : [...new Set([...sources.values()].flat())];
      return members.map((one) => {
        const topicPartitions = one.assignment.activeTasks.flatMap(({ subtopologyId, partitions }) =>
          (sources.get(subtopologyId) ?? []).map((topicName) => ({ topicName, partitions })),
        );
        return memberOf(one, one.instanceId, topics, assignedPartitions({ topicPartitions }));
      });
    },
  );

export const MEMBER_READER_BY_GROUP_TYPE: Readonly<Record<ConsumerGroupType, MemberReader>> = {
  classic: classicMembers,
  consumer: consumerMembers,
  streams: streamsMembers,
  share: shareMembers,
};

const memberOf = (
  { memberId, clientId, clientHost }: Readonly<Record<keyof typeof client, string>>,
  instanceId: string | null,
  topics: readonly string[] | null,
  partitions: readonly PartitionId[],
): MemberAssignment => ({ member: { id: memberId, host: hostOf(clientHost), topics, clientId, instanceId }, partitions });

interface Assignment {
  readonly topicPartitions: readonly { readonly topicName: string; readonly partitions: readonly number[] }[];
}

const assignedPartitions = ({ topicPartitions }: Assignment): readonly PartitionId[] =>
  topicPartitions.flatMap(({ topicName, partitions }) => partitions.map((partition) => ({ topic: topicName, partition })));

/** Java formats an address without a hostname as `/192.168.1.1`. */
const hostOf = (clientHost: string): string | null => clientHost.replace(/^\//, '') || null;

/** Parses `Subscription => version [topic] ...`. Returns null if the metadata is not a consumer subscription. */
function parseSubscription(metadata: Buffer): readonly string[] | null {
  try {
    const reader = new ByteReader(metadata);
    reader.i16();
    return reader.list((one) => one.string16() ?? '');
  } catch {
    return null;
  }
}

/** Parses `Assignment => version [topic [partition]] ...`. Empty until the rebalance completes. */
function parseMemberAssignment(assignment: Buffer): readonly PartitionId[] {
  try {
    const reader = new ByteReader(assignment);
    reader.i16();
    return reader
      .list((one) => ({ topic: one.string16() ?? '', partitions: one.list((inner) => inner.i32()) }))
      .flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
  } catch {
    return [];
  }
}
