// Read-only access to a cluster with Kafka 2.1 or later that fams-ops does not manage.
import { metadataOf } from '../../../model/queries/topics.js';
import type { ReadOnlyCluster, SecurityReader, TopicConfigs } from '../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ClusterMetadata, RegisteredBroker, TopicState, ReadResult } from '../../../model/observed.js';
import { BrokerConnectionPool, type BrokerClient, type ConnectionSecurity } from '../../../wire/kafka-4/broker.js';
import { LeaderRouter } from '../../live/leader-router.js';
import { listAcls } from './acls.js';
import { readExternalGroups } from './external-groups.js';
import { leaderRetryOf } from './error-codes.js';
import { readBrokerMetadata, readTopicMetadata, TOPICS_PER_REQUEST } from './metadata.js';
import { readClientQuotas } from './quotas.js';
import { fetchCommittedBatches, readClusterIds, readCurrentLeaderEpochs, type WithConnection } from './record-log.js';
import { listOffsetsAt, SPECIAL_TIMESTAMPS } from './records.js';
import { errorReasonOf } from '../../../errors/app-error.js';
import { brokerErrorOf, protocolErrorName } from '../../../wire/kafka-4/errors.js';
import { CONFIG_SOURCE_BY_CODE, describeConfigs, topicResource } from './configs.js';

type Endpoint = Pick<RegisteredBroker, 'host' | 'port'>;

/** @param live dials host names directly */
export function externalCluster(
  bootstrap: readonly Endpoint[],
  access: ConnectionSecurity,
  live: LiveCluster,
  deadlineMs: number,
): ReadOnlyCluster & SecurityReader {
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
    readAccess: () => withBootstrap(async (broker) => ({ acls: await listAcls(broker), quotas: (await readQuotas(broker)) ?? [] })),
    acls: () => withBootstrap(listAcls),
    quotas: () => withBootstrap(readQuotas),
    hiddenTopics: (names) => withBootstrap((broker) => hiddenTopics(broker, names)),
  };
}

const readQuotas = async (broker: BrokerClient): ReturnType<SecurityReader['quotas']> =>
  broker.supports('DescribeClientQuotas') ? readClientQuotas(broker) : null;

async function hiddenTopics(broker: BrokerClient, names: readonly string[]): Promise<readonly string[]> {
  const { topics } = await readTopicMetadata(broker, names);
  return topics.filter(({ error }) => protocolErrorName(error) === 'TOPIC_AUTHORIZATION_FAILED').map(({ name }) => name);
}

type ConfigsByTopic = ReadonlyMap<string, ReadResult<TopicConfigs>>;

/** The topic configs of a cluster that fams-ops does not manage. Read does not imply DescribeConfigs, so each topic can fail on its own. */
async function readExternalTopicConfigs(
  withBootstrap: WithConnection,
  topics: readonly Pick<TopicState, 'name'>[],
  signal: AbortSignal,
): Promise<ConfigsByTopic> {
  const results = new Map<string, ReadResult<TopicConfigs>>();
  for (let at = 0; at < topics.length; at += TOPICS_PER_REQUEST) {
    const names = topics.slice(at, at + TOPICS_PER_REQUEST).map(({ name }) => name);
    try {
      const described = await withBootstrap((broker) => describeTopicConfigs(broker, names));
      for (const name of names) results.set(name, described.get(name) ?? { ok: false, reason: 'the broker returned no result' });
    } catch (error) {
      if (signal.aborted) throw error;
      for (const name of names) results.set(name, { ok: false, reason: errorReasonOf(error) });
    }
  }
  return results;
}

async function describeTopicConfigs(broker: BrokerClient, names: readonly string[]): Promise<ConfigsByTopic> {
  const resources = names.map((name) => ({ ...topicResource(name), configurationKeys: null }));
  const { results } = await broker.send(describeConfigs, { resources });
  return new Map(
    results.map((result): [string, ReadResult<TopicConfigs>] => {
      const error = brokerErrorOf(result, [], 'DescribeConfigs');
      if (error !== null) return [result.resourceName, { ok: false, reason: error.message }];
      const [config, inherited]: [[string, string][], [string, string][]] = [[], []];
      for (const { name, value, configSource, isSensitive } of result.configs)
        if (value !== null && !isSensitive)
          (CONFIG_SOURCE_BY_CODE[configSource] === 'DYNAMIC_TOPIC_CONFIG' ? config : inherited).push([name, value]);
      return [result.resourceName, { ok: true, value: { config: Object.fromEntries(config), inherited: Object.fromEntries(inherited) } }];
    }),
  );
}
