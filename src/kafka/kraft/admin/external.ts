// Read-only access to a cluster with Kafka 2.1 or later that fams-ops does not manage.
import { metadataOf } from '../../../model/queries/topics.js';
import type { ReadOnlyCluster } from '../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ClusterMetadata, RegisteredBroker } from '../../../model/observed.js';
import { BrokerConnectionPool, type BrokerClient, type ConnectionSecurity } from '../../../wire/kafka-4/broker.js';
import { LeaderRouter } from '../../live/leader-router.js';
import { listAcls } from './acls.js';
import { readExternalTopicConfigs } from './external-configs.js';
import { readExternalGroups } from './external-groups.js';
import { leaderRetryOf } from './leader-errors.js';
import { readBrokerMetadata } from './metadata.js';
import { readClientQuotas } from './quotas.js';
import { fetchCommittedBatches, readClusterIds, readCurrentLeaderEpochs } from './record-log.js';
import { listOffsetsAt, SPECIAL_TIMESTAMPS } from './records.js';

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
  const readMetadata = async (): Promise<ClusterMetadata> => {
    const { brokers, topics } = await withBootstrap(readBrokerMetadata);
    return metadataOf(
      brokers,
      topics.map(({ name, partitions }) => ({ name, partitions, config: {} })),
    );
  };
  const leaders = new LeaderRouter(readMetadata, undefined, leaderRetryOf(deadlineMs, live.signal));
  const withNode = async <T>(id: number, talk: (broker: BrokerClient) => Promise<T>): Promise<T> => {
    const endpoint = (await leaders.metadata()).brokers.find((broker) => broker.id === id);
    if (endpoint === undefined) throw new Error(`broker ${id} is not running`);
    return connect(endpoint, talk);
  };
  return {
    metadata: () => leaders.refresh(),
    listOffsets: (partitions, at) =>
      leaders.request(partitions, (id, led) => withNode(id, (broker) => listOffsetsAt(broker, led, SPECIAL_TIMESTAMPS[at]))),
    groups: () => readExternalGroups(withBootstrap, (endpoint) => (talk) => connect(endpoint, talk)),
    topicConfigs: (topics) => readExternalTopicConfigs(withBootstrap, topics, live.signal),
    log: {
      ids: () => withBootstrap(readClusterIds),
      leaderEpochs: () => withBootstrap(readCurrentLeaderEpochs),
      fetchBatches: (request) => fetchCommittedBatches(async (talk) => withNode(await leaders.leaderOf(request), talk), request),
    },
    readAccess: () =>
      withBootstrap(async (broker) => ({
        acls: await listAcls(broker),
        quotas: broker.supports('DescribeClientQuotas') ? await readClientQuotas(broker) : [],
      })),
  };
}
