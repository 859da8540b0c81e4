// The simulated admin client that the real executors, gates and reads of one operator use.
import { AppError } from '../../src/errors/app-error.js';
import type { KafkaAdmin, OffsetBounds } from '../../src/model/kafka-admin.js';
import type { HostName } from '../../src/model/cluster.js';
import type { TopicPartitionOffset, ClusterMetadata, ReadResult } from '../../src/model/observed.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import type { Operator } from './operator.js';
import { simulateRequest } from './reach.js';
import { Violation } from './world.js';

/** Time until all brokers have created the directories of a new topic. */
const DIRECTORIES_MS = [130, 600] as const;

export function simulatedAdmin(operator: Operator): KafkaAdmin {
  const { world, looks, cluster, conduct } = operator;
  const { brokers, ensemble, random } = world;
  const hostAt = (address: string | undefined): HostName | null => cluster.hosts.find((host) => host.address === address)?.name ?? null;
  const controllerOf = ({ brokers: registered, controller }: ClusterMetadata): HostName | null =>
    hostAt(registered.find(({ id }) => id === controller)?.host);
  /** Fails unless the operator can reach an available quorum member. */
  const requireQuorum = async (): Promise<void> => {
    await simulateRequest(operator, null);
    if (ensemble.serves && cluster.hosts.some(({ name }) => operator.reaches(name) && ensemble.serving(name))) return;
    throw new AppError('WIRE_FAILED', 'The metadata quorum is unavailable', { todo: ['Start it.'] });
  };
  const endOf = (place: PartitionId): ReadResult<number> => {
    const state = brokers
      .metadata()
      .topics.find(({ name }) => name === place.topic)
      ?.partitions.find((one) => one.partition === place.partition);
    return state === undefined || state.leader < 0
      ? { ok: false, reason: 'the partition has no leader' }
      : { ok: true, value: brokers.endOf(place, state.leader) };
  };
  /** Simulated logs have no retention, so they always start at offset 0. */
  const startOf = (place: PartitionId): ReadResult<number> => {
    const end = endOf(place);
    return end.ok ? { ok: true, value: 0 } : end;
  };
  return {
    metadata: async () => {
      try {
        await requireQuorum();
      } catch (error) {
        looks.sawNoMetadata();
        throw error;
      }
      const value = brokers.metadata();
      looks.sawMetadata(value, world.time.now(), controllerOf(value));
      await operator.step(1, 10);
      return value;
    },
    brokerMetadata: async (host) => {
      await simulateRequest(operator, host);
      const answer = brokers.answerOf(host);
      if (answer === null) throw new Error('connection refused');
      const registered = looks.metadata?.value.brokers.some((broker) => hostAt(broker.host) === host) === true;
      if (registered) looks.sawServing(host, 'kafka', world.time.now());
      return answer;
    },
    createTopics: async (topics) => {
      await requireQuorum();
      const problems = topics.map(({ name, partitions, replicationFactor, config }) =>
        brokers.createTopic(name, partitions, replicationFactor, config),
      );
      await operator.sleep(random.between(...DIRECTORIES_MS));
      world.storeLogs();
      return problems.map((problem) =>
        problem === null ? null : new AppError('TOPIC_FAILED', problem, { todo: ['Run the same command again.'] }),
      );
    },
    alterTopics: async (changes) => {
      await requireQuorum();
      for (const { name, change } of changes) {
        const { partitions, set, unset } = change;
        const config = Object.fromEntries(Object.entries({ ...brokers.topicConfig(name), ...set }).filter(([key]) => !unset.includes(key)));
        brokers.alterTopic(name, partitions, config);
      }
      return changes.map(() => null);
    },
    deleteTopics: async (names) => {
      await requireQuorum();
      return names.map((name) => {
        if (!brokers.deletions.begin(name)) return new AppError('TOPIC_FAILED', `Topic ${name} does not exist`, { todo: [] });
        conduct.deletes(name);
        return null;
      });
    },
    listOffsets: async (partitions, at) => {
      await requireQuorum();
      return new Map(partitions.map((partition) => [partitionName(partition), at === 'end' ? endOf(partition) : startOf(partition)]));
    },
    // Simulated records have no timestamps.
    offsetsForTime: async (partitions, time) => {
      await requireQuorum();
      const bounds = (end: ReadResult<number>): ReadResult<OffsetBounds> =>
        end.ok ? { ok: true, value: { earliest: time > world.time.now() ? end.value : 0, latest: end.value } } : end;
      return new Map(partitions.map((partition) => [partitionName(partition), bounds(endOf(partition))]));
    },
    fetch: async (partition, from) => {
      await requireQuorum();
      const end = endOf(partition);
      if (!end.ok || from > end.value) throw new AppError('WIRE_FAILED', `${partitionName(partition)} could not be read`, { todo: [] });
      const records = Array.from({ length: end.value - from }, (_, i) => {
        return { offset: from + i, key: null, value: Buffer.from(String(from + i)), time: null };
      });
      return { records, unreadable: [], next: end.value, end: end.value };
    },
    nodeConfig: () => Promise.reject(new Violation('reading a node config is not simulated')),
    logDirs: () => Promise.resolve([]),
    topicDeletion: () => ({ enabled: true, needsAllReplicas: true }),
    setClusterConfig: (key) => Promise.reject(new Violation(`${key} was changed, but no simulated inventory sets it`)),
    reassignPartitions: async (moves) => {
      await requireQuorum();
      if (brokers.metadata().reassigning.length > 0) return false;
      for (const move of moves) {
        world.tell(`${operator.name}: ${partitionName(move)} to ${move.to.join()}`);
        brokers.beginMove(move, move.to);
      }
      return true;
    },
    electPreferred: async () => {
      await requireQuorum();
      brokers.electPreferred();
      return true;
    },
    // The simulation never destroys the last in-sync replica, because that would lose acknowledged records.
    electUnclean: (elections) =>
      Promise.reject(new Violation(`unexpected unclean election for ${elections.map(partitionName).join(', ')}`)),
    requestReassignmentStop: async () => {
      await requireQuorum();
      world.movesAreToStop = true;
    },
    consumeStopRequest: async () => {
      await requireQuorum();
      const wasRequested = world.movesAreToStop;
      world.movesAreToStop = false;
      return wasRequested;
    },
    groups: async () => {
      await requireQuorum();
      const groups = [...world.groups].map(([name, offsets]) => ({
        name,
        members: [],
        partitions: [...offsets.values()].map(({ topic, partition, offset }) => ({
          topic,
          partition,
          owner: null,
          committed: offset,
          committedAt: null,
          storage: 'zookeeper' as const,
          reason: '',
        })),
      }));
      return { groups, missing: [] };
    },
    commitOffsets: async ({ name }, offsets) => {
      await requireQuorum();
      const committed = world.groups.get(name) ?? new Map<string, TopicPartitionOffset>();
      world.groups.set(name, committed);
      for (const offset of offsets) committed.set(partitionName(offset), offset);
      return offsets.map(() => null);
    },
    deleteGroup: async ({ name }, topic) => {
      await requireQuorum();
      if (topic === null) world.groups.delete(name);
      const committed = world.groups.get(name);
      for (const [key, offset] of committed ?? []) if (offset.topic === topic) committed?.delete(key);
    },
    registeredNodes: () => Promise.resolve([]),
    unregister: () => Promise.resolve(),
    produceLatencyMs: () => Promise.resolve(random.between(2, 40)),
    log: {
      ids: notSimulated,
      leaderEpochs: notSimulated,
      fetchBatches: notSimulated,
      newProducerId: notSimulated,
      produceBatch: notSimulated,
    },
    features: null,
    throttle: null,
    users: world.access?.adminOf(requireQuorum) ?? null,
    transactions: null,
  };
}

function notSimulated(): Promise<never> {
  return Promise.reject(new Error('backups are not simulated'));
}
