// The admin client for Kafka 0.8. Requests to the controller are znodes, written the way Kafka's own tools write them. They are created but
// never updated: the 0.8.2.1 controller misses updates, and another client's request must not be overwritten.
import { brokerRacksOf, type BrokerRacks } from '../../../model/queries/racks.js';
import { toAppError } from '../../../errors/app-error.js';
import type { Topic } from '../../../model/cluster.js';
import type { KafkaAdminFactory, KafkaAdmin } from '../../../model/kafka-admin.js';
import type { ClusterMetadata } from '../../../model/observed.js';
import type { PartitionId, UncleanElection } from '../../../model/plan/replicas.js';
import { withSoleIsrMember } from './metadata-znodes.js';
import { readClusterMetadata } from './metadata.js';
import { deleteZNodeRequest, setZNodeDataRequest } from '../../../wire/zookeeper/requests.js';
import { ZooKeeperError } from '../../../wire/zookeeper/server-error.js';
import { ANY_ZNODE_VERSION, type ZooKeeperClient } from '../../../wire/zookeeper/client.js';
import { withZooKeeper } from '../../../wire/zookeeper/with-zookeeper.js';
import { readGroupOffsets } from './group-offsets.js';
import { measureZkProduceLatency } from './probe.js';
import { registeredBrokerIds } from '../../../model/queries/topics.js';
import { commitOffsets, deleteGroup, deleteOffsetsOfTopic } from './group-changes.js';
import { chrootOf, ensembleEndpoints, readMetadataFromEndpoint } from './ensemble.js';
import { LeaderRouter } from '../../live/leader-router.js';
import { requireDeployedProperties } from '../../static-config.js';
import { parseZkBrokerConfig, zkTopicDeletionSetting } from '../config/node-config.js';
import { readZkClusterIds, readZkLeaderEpochs, kafka08RecordLog } from './record-log.js';
import { fetchRecords, readStartOrEndOffsets, readOffsetBoundsAtTime } from './records.js';
import { alterTopicZnodes, markTopicForDeletion, createTopicZnodes } from './topic-znodes.js';
import { sumOf } from '../../../util/collections.js';
import { alterOneAtATime } from './config-notifications.js';
import { compareZkReplicas } from './replica-comparison.js';

const REQUEST_TIMEOUT_MS = 6000;
/** Znode, relative to the chroot, that asks a running fams-ops to stop its reassignments. Exists until that run has read it. */
const STOP_REQUEST_PATH = '/fams-ops-stop-moves';

type ZkOperation<T> = (client: ZooKeeperClient, chroot: string) => Promise<T>;

export const zkAdminFactory: KafkaAdminFactory = (resolved, live, deadlineMs = REQUEST_TIMEOUT_MS, cachedMetadata): KafkaAdmin => {
  const { signal } = live;
  const inSession = <T>(operation: ZkOperation<T>): Promise<T> =>
    withZooKeeper(ensembleEndpoints(resolved, live, deadlineMs), { deadlineMs, signal }, (client) => operation(client, chrootOf(resolved)));
  const leaders = new LeaderRouter(() => inSession(readClusterMetadata), cachedMetadata);
  const racks = brokerRacksOf(resolved);
  const context = { resolved, live, deadlineMs };
  const listOffsets: KafkaAdmin['listOffsets'] = (partitions, at) => readStartOrEndOffsets(leaders, context, partitions, at);
  return {
    metadata: () => leaders.refresh(),
    brokerMetadata: (host, port) => readMetadataFromEndpoint(host, port, live, deadlineMs),
    createTopics: (topics, metadata) =>
      inSession((client, chroot) =>
        collectErrors(planAssignments(topics, metadata, racks), ({ topic, room }) => createTopicZnodes(client, chroot, topic, room)),
      ),
    alterTopics: (changes, metadata) => {
      const available = { brokers: [...registeredBrokerIds(metadata)], racks };
      return alterOneAtATime(changes, context, metadata, ({ name, change }) =>
        inSession((client, chroot) => alterTopicZnodes(client, chroot, name, change, available).catch(toAppError)),
      );
    },
    nodeConfig: (broker, facts) => Promise.resolve().then(() => parseZkBrokerConfig(requireDeployedProperties(broker, facts))),
    // A Kafka 0.8 broker exits when a log directory fails.
    logDirs: () => Promise.resolve([]),
    topicDeletion: (facts) => zkTopicDeletionSetting(resolved, facts),
    setClusterConfig: (key) => Promise.reject(new Error(`Kafka 0.8.2 cannot set ${key} as a cluster-wide config`)),
    deleteTopics: async (names) => {
      const { groups } = await readGroupOffsets(leaders, context, 'all');
      const current = { ...context, metadata: await leaders.metadata() };
      return collectErrors(names, async (name) => {
        await inSession((client, chroot) => markTopicForDeletion(client, chroot, name));
        await deleteOffsetsOfTopic(current, inSession, groups, name);
      });
    },
    listOffsets,
    compareReplicas: (metadata) => compareZkReplicas(context, metadata),
    offsetsForTime: (partitions, time) => readOffsetBoundsAtTime(leaders, context, partitions, time),
    fetch: (partition, from, maxBytes, containing) => fetchRecords(leaders, context, partition, from, maxBytes, containing),
    reassignPartitions: (reassignments) => {
      const partitions = reassignments.map(({ topic, partition, to }) => ({ topic, partition, replicas: to }));
      return inSession(createAdminRequest('reassign_partitions', partitions));
    },
    electPreferred: (partitions) => inSession(createAdminRequest('preferred_replica_election', partitions.map(idOf))),
    electUnclean: (elections) => inSession(uncleanElection(elections)),
    // Broker registrations are ephemeral znodes, so there is nothing to unregister.
    registeredNodes: () => Promise.resolve([]),
    unregister: () => Promise.resolve(),
    requestReassignmentStop: () => inSession(requestStop),
    consumeStopRequest: () => inSession(consumeStopRequest),
    groups: (which = 'all') => readGroupOffsets(leaders, context, which),
    commitOffsets: async (group, offsets) => commitOffsets({ ...context, metadata: await leaders.metadata() }, inSession, group, offsets),
    deleteGroup: async (group, topic) => deleteGroup({ ...context, metadata: await leaders.metadata() }, inSession, group, topic),
    produceLatencyMs: () => measureZkProduceLatency(resolved, live),
    log: kafka08RecordLog(leaders, context, { ids: () => inSession(readZkClusterIds), leaderEpochs: () => inSession(readZkLeaderEpochs) }),
    features: null,
    throttle: null,
    users: null,
    transactions: null,
  };
};

const requestStop: ZkOperation<void> = async (client, chroot) => {
  const path = `${chroot}${STOP_REQUEST_PATH}`;
  if ((await client.exists(path)) === null) await client.create(path, Buffer.from('asked for by fams-ops'), 'persistent');
};

const consumeStopRequest: ZkOperation<boolean> = async (client, chroot) => {
  const path = `${chroot}${STOP_REQUEST_PATH}`;
  if ((await client.exists(path)) === null) return false;
  await client.delete(path, ANY_ZNODE_VERSION);
  return true;
};

const idOf = ({ topic, partition }: PartitionId): PartitionId => ({ topic, partition });

/** Continues the round-robin replica assignment across topics: each starts at the broker after the previous topic's last partition. */
function planAssignments(topics: readonly Topic[], metadata: ClusterMetadata, racks: BrokerRacks) {
  const brokers = [...registeredBrokerIds(metadata)];
  let partitions = sumOf(metadata.topics, (topic) => topic.partitions.length);
  return topics.map((topic) => {
    const room = { brokers, racks, partitions };
    partitions += topic.partitions;
    return { topic, room };
  });
}

/** Runs all items concurrently. @returns each item's error, or null on success */
const collectErrors = <T>(items: readonly T[], operation: (item: T) => Promise<void>): Promise<readonly (Error | null)[]> =>
  Promise.all(
    items.map((item) =>
      operation(item).then(
        () => null,
        (error: unknown) => toAppError(error),
      ),
    ),
  );

const createAdminRequest =
  (name: string, partitions: readonly object[]): ZkOperation<boolean> =>
  async (client, chroot) => {
    try {
      await client.create(`${chroot}/admin/${name}`, Buffer.from(JSON.stringify({ version: 1, partitions })), 'persistent');
      return true;
    } catch (error) {
      if (error instanceof ZooKeeperError && error.reason === 'NodeExists') return false;
      throw error;
    }
  };

/**
 * The controller elects leaders only from the ISR, so this replaces the lost brokers in the ISR with the new leader. The same transaction
 * deletes /controller, and the next controller runs the elections when it takes over.
 */
const uncleanElection =
  (elections: readonly UncleanElection[]): ZkOperation<boolean> =>
  async (client, chroot) => {
    const leaders = await Promise.all(
      elections.map(async ({ topic, partition, lost, leader }) => {
        const path = `${chroot}/brokers/topics/${topic}/partitions/${partition}/state`;
        const node = await client.getData(path);
        const state = node === null ? null : withSoleIsrMember(node.value.toString(), lost, leader);
        return node === null || state === null ? [] : [setZNodeDataRequest(path, Buffer.from(state), node.stat.version)];
      }),
    );
    const changes = leaders.flat();
    if (changes.length === 0) return false;
    const controller = await client.exists(`${chroot}/controller`);
    await client.commit([...changes, ...(controller === null ? [] : [deleteZNodeRequest(`${chroot}/controller`, controller.version)])]);
    return true;
  };
