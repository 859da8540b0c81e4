// The admin client of the in-memory cluster, as far as backup and restore use it.
import type { KafkaAdmin } from '../../src/model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import type { ReadResult } from '../../src/model/observed.js';
import type { RecordLog } from '../../src/model/record-log.js';
import type { MemoryCluster } from './memory-cluster.js';

/** Carries one request to the cluster, and may fail before or after it. */
export type Transport = <T>(handle: () => T) => Promise<T>;

export const direct: Transport = (handle) => Promise.resolve().then(handle);

export function notModelled(): never {
  throw new Error('the in-memory cluster does not model this request');
}

const NO_LEADER = 'it has no leader';

function memoryLog(cluster: MemoryCluster, send: Transport, offline: string | null): RecordLog {
  const epochs = (): readonly (readonly [string, number])[] =>
    [...cluster.topics.values()].flatMap(({ name, partitions }) =>
      partitions.map(({ epoch }, partition) => [partitionName({ topic: name, partition }), epoch] as const),
    );
  return {
    ids: () => send(() => ({ cluster: 'memory', topics: new Map([...cluster.topics].map(([name, { id }]) => [name, id])) })),
    leaderEpochs: () => send(() => new Map(epochs())),
    fetchBatches: (request) =>
      send(() => {
        if (partitionName(request) === offline) throw new Error(NO_LEADER);
        return cluster.find(request).log.fetch(request, cluster.batchesPerFetch, cluster.isLegacy);
      }),
    newProducerId: () => send(() => cluster.newProducerId()),
    produceBatch: (partition, batch) => send(() => cluster.produceBatch(partition, batch)),
  };
}

/** @param offline the name of a partition that cannot be read */
export function memoryAdmin(cluster: MemoryCluster, send: Transport, offline: string | null = null): KafkaAdmin {
  const offsetOf = (id: PartitionId, at: 'first' | 'end'): ReadResult<number> => {
    const log = cluster.topics.get(id.topic)?.partitions[id.partition];
    if (log === undefined || partitionName(id) === offline) return { ok: false, reason: NO_LEADER };
    return { ok: true, value: at === 'first' ? log.start : log.end };
  };
  const forEach = <T>(items: readonly T[], isValid: (item: T) => boolean, apply: (item: T) => void): Promise<readonly (Error | null)[]> =>
    send(() =>
      items.map((item) => {
        if (!isValid(item)) return new Error('the topic is unknown, or exists already');
        apply(item);
        return null;
      }),
    );
  return {
    log: memoryLog(cluster, send, offline),
    metadata: () => send(() => cluster.metadata()),
    listOffsets: (partitions, at) => send(() => new Map(partitions.map((id) => [partitionName(id), offsetOf(id, at)]))),
    groups: () => send(() => ({ groups: cluster.listGroups(), missing: [] })),
    commitOffsets: ({ name }, offsets) =>
      send(() => {
        cluster.commit(name, offsets, 'admin');
        return offsets.map(() => null);
      }),
    createTopics: (topics) =>
      forEach(
        topics,
        ({ name }) => !cluster.topics.has(name),
        ({ name, partitions, config }) => cluster.createTopic(name, partitions, config),
      ),
    alterTopics: (changes) =>
      forEach(
        changes,
        ({ name }) => cluster.topics.has(name),
        ({ name, change: { partitions, set, unset } }) => {
          const { topic } = cluster.find({ topic: name, partition: 0 });
          cluster.growTopic(topic, partitions ?? 0);
          topic.config = Object.fromEntries(Object.entries({ ...topic.config, ...set }).filter(([key]) => !unset.includes(key)));
        },
      ),
    deleteTopics: (names) =>
      forEach(
        names,
        (name) => cluster.topics.has(name),
        (name) => cluster.deleteTopic(name),
      ),
    brokerMetadata: notModelled,
    nodeConfig: notModelled,
    logDirs: notModelled,
    topicDeletion: notModelled,
    setClusterConfig: notModelled,
    offsetsForTime: notModelled,
    fetch: notModelled,
    reassignPartitions: notModelled,
    electPreferred: notModelled,
    electUnclean: notModelled,
    requestReassignmentStop: notModelled,
    consumeStopRequest: notModelled,
    deleteGroup: notModelled,
    registeredNodes: notModelled,
    unregister: notModelled,
    produceLatencyMs: notModelled,
    features: null,
    throttle: null,
    users: null,
    transactions: null,
  };
}
