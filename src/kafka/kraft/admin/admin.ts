// The Kafka 4 admin client. Requests go to a broker, which forwards them to the active KRaft controller if necessary.
import { KAFKA_COMPONENT, runningBrokerId } from '../../../model/queries/instances.js';
import type { KafkaAdmin, KafkaAdminFactory, WriteBlockAdmin } from '../../../model/kafka-admin.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { ConnectionSecurity } from '../../../wire/kafka-4/broker.js';
import { LeaderRouter } from '../../live/leader-router.js';
import { requireDeployedProperties } from '../../static-config.js';
import { withActiveController } from './active-controller.js';
import { featureAdmin } from './features.js';
import { measureProduceLatency } from './probe.js';
import { CLUSTER_DEFAULT_RESOURCE, readBrokerConfig, setConfig } from './configs.js';
import { commitOffsets, deleteGroup } from './group-changes.js';
import { readGroups } from './groups.js';
import { withNodeConnection, withBroker, withAnyBroker, type AdminContext } from './connections.js';
import {
  requestReassignmentStop,
  electPreferredLeaders,
  electUncleanLeaders,
  startReassignments,
  takeReassignmentStopRequest,
} from './reassignments.js';
import { kraftRecordLog } from './record-log.js';
import { kraftReplicaReader } from './replica-reader.js';
import { unregisterNode, readRegisteredNodes } from './registered-nodes.js';
import { leaderRetryOf } from './error-codes.js';
import { readLogDirs, readLogBytes } from './log-dirs.js';
import { nodeConfigOf, staticNodeConfig, kraftTopicDeletionSetting } from '../config/node-config.js';
import { fetchRecords, readOffsets, readOffsetsAtTimestamp, readLogEndOffsets } from './records.js';
import { deleteRecords } from './delete-records.js';
import { readBrokerMetadata, readClusterMetadata } from './metadata.js';
import { logDirAdmin } from './log-dir-moves.js';
import { throttleAdmin, withLogDirMoves } from './throttle.js';
import { alterTopics, createTopics, deleteTopics } from './topics.js';
import { transactionAdmin } from './transactions.js';
import { userAdmin } from './user-admin.js';
import { createNamedAcls, deleteNamedAcls, listAcls } from './acls.js';
import { readRegisteredBrokers } from './nodes.js';
import { compareKraftReplicas } from './replica-comparison.js';
import { compareReplicaFiles } from '../../live/replica-comparison/compare.js';

const REQUEST_TIMEOUT_MS = 6000;

export type CredentialsLoader = (resolved: ResolvedCluster, live: LiveCluster) => Promise<ConnectionSecurity>;

export const kraftAdminFactory =
  (loadCredentials: CredentialsLoader): KafkaAdminFactory =>
  (resolved, live, deadlineMs = REQUEST_TIMEOUT_MS, cachedMetadata) => {
    let access: Promise<ConnectionSecurity> | undefined;
    const context: AdminContext = { resolved, live, deadlineMs, access: () => (access ??= loadCredentials(resolved, live)) };
    const leaders = new LeaderRouter(
      async () => withLogDirMoves(context, await withAnyBroker(context, readClusterMetadata)),
      cachedMetadata,
      leaderRetryOf(deadlineMs, live.signal),
    );
    const offsets: Pick<KafkaAdmin, 'listOffsets' | 'offsetsForTime'> = {
      listOffsets: (partitions, at) => readOffsets(leaders, context, partitions, at),
      offsetsForTime: (partitions, time) => readOffsetsAtTimestamp(leaders, context, partitions, time),
    };
    return {
      metadata: () => leaders.refresh(),
      brokerMetadata: (host, port) => withNodeConnection(context, host, port, readBrokerMetadata),
      createTopics: (topics) => withAnyBroker(context, (broker) => createTopics(broker, topics)),
      alterTopics: (changes) => withAnyBroker(context, (broker) => alterTopics(broker, changes)),
      nodeConfig: async (node, facts) => {
        const version = facts.services[node.instance.component]?.version ?? resolved.cluster.software.kafka.version;
        // For a controller or stopped broker, read the properties file. Only running brokers report cluster-wide dynamic configs.
        if (node.instance.component !== KAFKA_COMPONENT || node.running === null)
          return staticNodeConfig(requireDeployedProperties(node, facts), version);
        const id = runningBrokerId(node);
        return nodeConfigOf(await withBroker(context, id, (broker) => readBrokerConfig(broker, id)), version);
      },
      logDirs: (broker) => withBroker(context, runningBrokerId(broker), readLogDirs),
      topicDeletion: (facts) => kraftTopicDeletionSetting(resolved, facts),
      setClusterConfig: (key, value) => withAnyBroker(context, (broker) => setConfig(broker, CLUSTER_DEFAULT_RESOURCE, key, value)),
      deleteTopics: (names) => withAnyBroker(context, (broker) => deleteTopics(broker, names)),
      ...offsets,
      compareReplicas: (metadata) => compareKraftReplicas(context, offsets, metadata),
      compareReplicaFiles: () => compareReplicaFiles(context),
      fetch: (partition, from, maxBytes, containing) => fetchRecords(leaders, context, partition, from, maxBytes, { containing }),
      reassignPartitions: (moves) => withAnyBroker(context, (broker) => startReassignments(broker, moves)),
      electPreferred: async (partitions) => {
        await withAnyBroker(context, (broker) => electPreferredLeaders(broker, partitions));
        return true;
      },
      electUnclean: (elections) => withAnyBroker(context, (broker) => electUncleanLeaders(broker, elections)),
      requestReassignmentStop: () => requestReassignmentStop(context),
      consumeStopRequest: () => takeReassignmentStopRequest(context),
      groups: () => readGroups(leaders, context),
      commitOffsets: (group, offsets) => commitOffsets(context, group, offsets),
      deleteGroup: (group, topic) => deleteGroup(group, topic, context),
      registeredNodes: () => readRegisteredNodes(context),
      unregister: (node) => unregisterNode(context, node),
      produceLatencyMs: async () => measureProduceLatency(context, await leaders.refresh()),
      deleteRecords: (before) => deleteRecords(leaders, context, before),
      viaControllers: controllerTopicAdmin(context),
      log: kraftRecordLog(leaders, context),
      features: featureAdmin(context),
      throttle: throttleAdmin(context),
      logDirMoves: logDirAdmin(context),
      replica: (broker, partition) => kraftReplicaReader(context, broker, partition),
      users: userAdmin(context),
      transactions: transactionAdmin(leaders, context),
      writeBlock: writeBlockAdmin(leaders, context),
    };
  };

const controllerTopicAdmin = (context: AdminContext): NonNullable<KafkaAdmin['viaControllers']> => ({
  alterTopics: (changes) => withActiveController(context, (controller) => alterTopics(controller, changes)),
  deleteTopics: (names) => withActiveController(context, (controller) => deleteTopics(controller, names)),
});

/** Admin operations for blocking writes to a topic: ACL changes that every broker has confirmed, and the ends and sizes of logs. */
const writeBlockAdmin = (leaders: LeaderRouter, context: AdminContext): WriteBlockAdmin => ({
  viaControllers: {
    listAcls: () => withActiveController(context, listAcls),
    createAcls: (acls) => withActiveController(context, (controller) => createNamedAcls(controller, acls)),
  },
  deleteAcls: (acls) => withAnyBroker(context, (broker) => deleteNamedAcls(broker, acls)),
  async aclsByBroker() {
    const { brokers } = await withAnyBroker(context, readRegisteredBrokers);
    const reads = brokers.filter(({ fenced }) => !fenced).map(async ({ id }) => [id, await withBroker(context, id, listAcls)] as const);
    return new Map(await Promise.all(reads));
  },
  logEndOffsets: (partitions) =>
    leaders.request(partitions, (id, led) => withBroker(context, id, (broker) => readLogEndOffsets(broker, led))),
  logBytes: (partitions) => leaders.request(partitions, (id, led) => withBroker(context, id, (broker) => readLogBytes(broker, led))),
});
