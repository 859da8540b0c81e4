// Read-only access to a cluster with Kafka 2.1 or later that fams-ops does not manage.
import { metadataOf } from '../../../cluster/topics.js';
import { errorMessageOf } from '../../../errors/reason.js';
import { escapeInvisibleChars } from '../../../errors/visible-name.js';
import type { ReadOnlyCluster } from '../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ClusterMetadata, GroupWithOffsets, RegisteredBroker } from '../../../model/observed.js';
import { BrokerConnectionPool, type BrokerClient, type ConnectionSecurity } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { arrayField, nullableField, numberField, stringField, structField } from '../../../wire/kafka-4/shape.js';
import { LeaderRouter } from '../../live/leader-router.js';
import { listAcls } from './acls.js';
import { retryWhileCoordinatorLoads } from './group-coordinator.js';
import { toCommittedPartition } from './group-offsets.js';
import { readBrokerMetadata, readConfigs } from './metadata.js';
import { readClientQuotas } from './quotas.js';
import { fetchCommittedBatches, readClusterIds } from './record-log.js';
import { listOffsetsAt, SPECIAL_TIMESTAMPS } from './records.js';
import { throwOnErrorCode } from './throw-on-error.js';

const listGroups = defineKafkaApiCall(
  'ListGroups',
  structField({}),
  structField({ errorCode: numberField, groups: arrayField(structField({ groupId: stringField })) }),
);

/** From v8 on, OffsetFetch has another layout, which brokers before Kafka 3.0 lack. */
const offsetFetch = defineKafkaApiCall(
  'OffsetFetch',
  structField({ groupId: stringField, topics: nullableField(arrayField(structField({ name: stringField }))) }),
  structField({
    errorCode: numberField,
    topics: arrayField(
      structField({
        name: stringField,
        partitions: arrayField(structField({ partitionIndex: numberField, committedOffset: numberField, errorCode: numberField })),
      }),
    ),
  }),
  7,
);

/** A broker lists the groups that it coordinates. */
async function readCoordinatedGroups(broker: BrokerClient): Promise<readonly GroupWithOffsets[]> {
  const listed = await retryWhileCoordinatorLoads(
    () => broker.send(listGroups, {}),
    ({ errorCode }) => [errorCode],
  );
  throwOnErrorCode(broker, 'Could not list the groups', listed);
  return Promise.all(
    listed.groups.map(async ({ groupId }) => {
      const response = await broker.send(offsetFetch, { groupId, topics: null });
      throwOnErrorCode(broker, `Could not read the offsets of ${escapeInvisibleChars(groupId)}`, response, ['GROUP_ID_NOT_FOUND']);
      const partitions = response.topics.flatMap(({ name, partitions: entries }) =>
        entries.map(({ partitionIndex, committedOffset, errorCode }) =>
          toCommittedPartition(name, partitionIndex, committedOffset, errorCode),
        ),
      );
      return { name: groupId, members: null, partitions };
    }),
  );
}

/** The credentials may lack DescribeConfigs, which makes the backup partial. */
async function readTopicsWithConfigs(
  broker: BrokerClient,
): Promise<{ readonly metadata: ClusterMetadata; readonly problems: readonly string[] }> {
  const { brokers, topics } = await readBrokerMetadata(broker);
  const problems: string[] = [];
  const configs = await readConfigs(
    broker,
    topics.map(({ name }) => name),
    false,
  ).catch((error: unknown) => {
    problems.push(`${errorMessageOf(error)}.`);
    return null;
  });
  const states = topics.map(({ name, partitions }) => ({ name, partitions, config: {}, ...configs?.topics.get(name) }));
  return { metadata: metadataOf(brokers, states), problems };
}

type Endpoint = Pick<RegisteredBroker, 'host' | 'port'>;

/** @param live dials host names directly */
export function externalCluster(
  bootstrap: readonly Endpoint[],
  access: ConnectionSecurity,
  live: LiveCluster,
  deadlineMs: number,
): ReadOnlyCluster {
  const pool = new BrokerConnectionPool();
  const connect = <T>({ host, port }: Endpoint, talk: (broker: BrokerClient) => Promise<T>): Promise<T> =>
    pool.withBroker(
      `${host}:${port}`,
      () => live.dial(host, port, deadlineMs),
      { host, address: host, access, deadlineMs, signal: live.signal },
      talk,
    );
  const withBootstrap = <T>(talk: (broker: BrokerClient) => Promise<T>): Promise<T> =>
    bootstrap.reduce<Promise<T>>(
      (earlier, endpoint) => earlier.catch(() => connect(endpoint, talk)),
      Promise.reject(new Error('no bootstrap server')),
    );
  let configProblem: readonly string[] = [];
  const leaders = new LeaderRouter(() =>
    withBootstrap(async (broker) => {
      const { metadata, problems } = await readTopicsWithConfigs(broker);
      configProblem = problems;
      return metadata;
    }),
  );
  const withNode = async <T>(id: number, talk: (broker: BrokerClient) => Promise<T>): Promise<T> => {
    const endpoint = (await leaders.metadata()).brokers.find((broker) => broker.id === id);
    if (endpoint === undefined) throw new Error(`broker ${id} is not running`);
    return connect(endpoint, talk);
  };
  return {
    metadata: () => leaders.refresh(),
    listOffsets: (partitions, at) =>
      leaders.request(partitions, (id, led) => withNode(id, (broker) => listOffsetsAt(broker, led, SPECIAL_TIMESTAMPS[at]))),
    groups: async () => {
      const results = await Promise.allSettled((await leaders.metadata()).brokers.map((broker) => connect(broker, readCoordinatedGroups)));
      const failures = results.flatMap((result) => (result.status === 'rejected' ? [`${errorMessageOf(result.reason)}.`] : []));
      return {
        groups: results.flatMap((result) => (result.status === 'fulfilled' ? result.value : [])),
        missing: [...configProblem, ...failures],
      };
    },
    topicConfigs: (topics) => Promise.resolve(new Map(topics.map((topic) => [topic.name, { ok: true, value: topic }]))),
    log: {
      leaderEpochs: () => Promise.resolve(new Map()),
      ids: () => withBootstrap(readClusterIds),
      fetchBatches: async (request) => withNode(await leaders.leaderOf(request), (broker) => fetchCommittedBatches(broker, request)),
    },
    readAccess: () =>
      withBootstrap(async (broker) => ({
        acls: await listAcls(broker),
        quotas: broker.supports('DescribeClientQuotas') ? await readClientQuotas(broker) : [],
      })),
  };
}
