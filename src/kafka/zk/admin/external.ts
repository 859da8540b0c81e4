// Read-only access to a Kafka 0.8 cluster that fams-ops does not manage.
import { sameBrokerRegistration } from '../../../model/queries/instances.js';
import { metadataOf } from '../../../model/queries/topics.js';
import { AppError } from '../../../errors/app-error.js';
import type { ReadOnlyCluster, TopicConfigs } from '../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ClusterMetadata, RegisteredBroker, TopicState, ReadResult } from '../../../model/observed.js';
import type { ZooKeeperClient } from '../../../wire/zookeeper/client.js';
import { withZooKeeper } from '../../../wire/zookeeper/with-zookeeper.js';
import type { ExternalEnsemble } from '../../live/broker-connection.js';
import { LeaderRouter } from '../../live/leader-router.js';
import { readMetadataFromEndpoint } from './ensemble.js';
import { readGroupOffsets } from './group-offsets.js';
import { readClusterMetadata } from './metadata.js';
import { fetchMessageBatches, readZkClusterIds, readZkLeaderEpochs } from './record-log.js';
import { readStartOrEndOffsets } from './records.js';

/** Without ZooKeeper there are no ids, topic configs or groups. @param live dials host names directly */
export function externalZkCluster(
  bootstrap: readonly RegisteredBroker[],
  ensemble: ExternalEnsemble | null,
  live: LiveCluster,
  deadlineMs: number,
): ReadOnlyCluster {
  const inSession = <T>({ servers, chroot }: ExternalEnsemble, use: (client: ZooKeeperClient, chroot: string) => Promise<T>): Promise<T> =>
    withZooKeeper(servers, { deadlineMs, signal: live.signal }, (client) => use(client, chroot));
  const fromBrokers = async (): Promise<ClusterMetadata> => {
    const { brokers, topics } = await Promise.any(
      bootstrap.map(({ host, port }) => readMetadataFromEndpoint(host, port, live, deadlineMs)),
    );
    return metadataOf(
      brokers,
      topics.map(({ name, partitions }) => ({ name, partitions, config: {} })),
    );
  };
  const fromZooKeeper = async (known: ExternalEnsemble): Promise<ClusterMetadata> => {
    const [metadata, { brokers }] = await Promise.all([inSession(known, readClusterMetadata), fromBrokers()]);
    if (brokers.every((broker) => !metadata.brokers.some((other) => sameBrokerRegistration(broker, other))) && brokers.length > 0)
      throw new AppError('USAGE', 'The brokers are not registered in that ZooKeeper.', {
        todo: ["Pass the brokers' zookeeper.connect, with its chroot, as --zookeeper."],
      });
    return metadata;
  };
  const leaders = new LeaderRouter(() => (ensemble === null ? fromBrokers() : fromZooKeeper(ensemble)));
  const context = { resolved: ensemble ?? { servers: [], chroot: '' }, live, deadlineMs };
  // The topic's znodes, which `metadata` has read, hold only its own configs. A 0.8 broker does not report its defaults.
  const configsOf = ({ config }: TopicState): ReadResult<TopicConfigs> =>
    ensemble === null
      ? { ok: false, reason: 'Kafka 0.8 keeps them in ZooKeeper; pass --zookeeper to include them' }
      : { ok: true, value: { config } };
  return {
    metadata: () => leaders.refresh(),
    listOffsets: (partitions, at) => readStartOrEndOffsets(leaders, context, partitions, at),
    groups: () =>
      ensemble === null
        ? Promise.resolve({
            groups: [],
            missing: ['Kafka 0.8 keeps consumer groups in ZooKeeper; pass --zookeeper to include them.'],
          })
        : readGroupOffsets(leaders, context, 'all'),
    topicConfigs: (topics) => Promise.resolve(new Map(topics.map((topic) => [topic.name, configsOf(topic)]))),
    log: {
      leaderEpochs: () => (ensemble === null ? Promise.resolve(new Map()) : inSession(ensemble, readZkLeaderEpochs)),
      ids: () => (ensemble === null ? Promise.resolve({ cluster: null, topics: new Map() }) : inSession(ensemble, readZkClusterIds)),
      fetchBatches: (request) => fetchMessageBatches(leaders, context, request),
    },
    readAccess: null,
  };
}
