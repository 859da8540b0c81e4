// Contract tests for KafkaAdmin, run against the simulated cluster and both Kafka generations.
import { expect } from 'vitest';
import type { KafkaAdmin } from '../../../src/model/kafka-admin.js';
import type { GroupWithOffsets, TopicState } from '../../../src/model/observed.js';
import { partitionName } from '../../../src/model/plan/replicas.js';
import { topic } from '../fixtures/evidence.js';

/** A three-broker cluster that has none of the contract's topics yet. */
export interface ContractContext {
  readonly admin: KafkaAdmin;
  /** Host and port of a running broker. */
  readonly broker: { readonly host: string; readonly port: number };
  /** Produces one record to each partition of the topic and waits for all replicas. */
  readonly write: (topic: string) => Promise<void>;
  /** Polls until the condition holds, or throws after a timeout. */
  readonly until: (holds: () => Promise<boolean>) => Promise<void>;
}

interface ContractTest {
  readonly name: string;
  readonly ask: (context: ContractContext) => Promise<void>;
}

const NAME = 'contract';
const stateOf = async ({ admin }: ContractContext, name = NAME): Promise<TopicState | undefined> =>
  (await admin.metadata()).topics.find((state) => state.name === name);
const isFullyReplicated = async (context: ContractContext, name = NAME): Promise<boolean> => {
  const state = await stateOf(context, name);
  return state?.partitions.every(({ leader, replicas, isr }) => leader >= 0 && isr.length === replicas.length) === true;
};

const READERS: GroupWithOffsets = { name: 'contract-readers', members: [], partitions: [] };
/** The group's committed offsets as `topic/partition offset`; null if the group does not exist. */
const committed = async ({ admin }: ContractContext): Promise<readonly string[] | null> => {
  const { groups, missing } = await admin.groups();
  expect(missing).toEqual([]);
  const group = groups.find(({ name }) => name === READERS.name);
  return group?.partitions.map((place) => `${partitionName(place)} ${String(place.committed)}`).sort() ?? null;
};

/** The order matters: each test builds on the state that the previous one left. */
export const ADMIN_CONTRACT: readonly ContractTest[] = [
  {
    name: 'lists the brokers and the controller',
    ask: async ({ admin }) => {
      const { brokers, controller } = await admin.metadata();
      expect(brokers).toHaveLength(3);
      expect(brokers.map(({ id }) => id)).toContain(controller);
    },
  },
  {
    name: 'creates topics, with one result per topic',
    ask: async (context) => {
      const { admin } = context;
      const wanted = topic(NAME, 3, 2, { 'retention.ms': '3600000' });
      expect(await admin.createTopics([wanted, topic('contract-two', 1, 1)], await admin.metadata())).toEqual([null, null]);
      await context.until(() => isFullyReplicated(context));
      const state = await stateOf(context);
      expect(state?.config).toEqual({ 'retention.ms': '3600000' });
      expect(state?.partitions.map(({ replicas }) => replicas.length)).toEqual([2, 2, 2]);
      expect(new Set(state?.partitions.map(({ replicas: [first] }) => first)).size).toBe(3);
    },
  },
  {
    name: 'sees the new topic in the metadata of a broker',
    ask: async (context) => {
      await context.until(async () => {
        const { topics } = await context.admin.brokerMetadata(context.broker.host, context.broker.port);
        return topics.find(({ name }) => name === NAME)?.partitions.every(({ leader }) => leader >= 0) === true;
      });
    },
  },
  {
    name: 'adds partitions, and sets and unsets configs',
    ask: async (context) => {
      const change = { partitions: 4, set: { 'segment.ms': '60000' }, unset: ['retention.ms'] };
      expect(await context.admin.alterTopics([{ name: NAME, change }], await context.admin.metadata())).toEqual([null]);
      await context.until(() => isFullyReplicated(context));
      const state = await stateOf(context);
      expect([state?.partitions.length, state?.config]).toEqual([4, { 'segment.ms': '60000' }]);
    },
  },
  {
    name: 'lists start and end offsets, and fetches records',
    ask: async (context) => {
      const { admin, write } = context;
      await write(NAME);
      await write(NAME);
      const partitions = [0, 1, 2, 3].map((partition) => ({ topic: NAME, partition }));
      const [first, ends] = [await admin.listOffsets(partitions, 'first'), await admin.listOffsets(partitions, 'end')];
      expect([...first]).toEqual(partitions.map((partition) => [partitionName(partition), { ok: true, value: 0 }]));
      expect([...ends.values()].map((end) => end.ok && end.value >= 2)).toEqual([true, true, true, true]);
      const last = { topic: NAME, partition: 3 };
      const { records, unreadable, next, end } = await admin.fetch(last, 0, 1 << 16);
      expect([records.map(({ offset }) => offset), unreadable, next]).toEqual([Array.from({ length: end }, (_, i) => i), [], end]);
      expect(records[0]?.value?.length).toBeGreaterThan(0);
      expect((await admin.fetch(last, 1, 1 << 16)).records[0]).toMatchObject({ offset: 1 });
      expect(await admin.fetch(last, end, 1 << 16)).toMatchObject({ records: [], next: end });
      await expect(admin.fetch(last, 1_000_000, 1 << 16)).rejects.toThrow('could not be read');
    },
  },
  {
    name: 'looks up offsets by timestamp',
    ask: async ({ admin }) => {
      const last = { topic: NAME, partition: 3 };
      const boundsAt = async (time: number): Promise<unknown> => (await admin.offsetsForTime([last], time)).get(partitionName(last));
      const end = (await admin.listOffsets([last], 'end')).get(partitionName(last));
      if (end?.ok !== true) throw new Error('no end offset');
      expect(await boundsAt(1000)).toMatchObject({ ok: true, value: { earliest: 0 } });
      expect(await boundsAt(Date.now() + 3_600_000)).toEqual({ ok: true, value: { earliest: end.value, latest: end.value } });
    },
  },
  {
    name: 'does not auto-create a missing topic by querying it',
    ask: async (context) => {
      const missing = { topic: 'contract-missing', partition: 0 };
      expect((await context.admin.listOffsets([missing], 'end')).get(partitionName(missing))).toMatchObject({ ok: false });
      await expect(context.admin.fetch(missing, 0, 1 << 16)).rejects.toThrow('could not be read');
      expect(await stateOf(context, missing.topic)).toBeUndefined();
    },
  },
  {
    name: 'reassigns a partition',
    ask: async (context) => {
      const [partition] = (await stateOf(context))?.partitions ?? [];
      const from = partition?.replicas ?? [];
      const { brokers } = await context.admin.metadata();
      const to = brokers.map(({ id }) => id).filter((id) => id !== from[0]);
      expect(await context.admin.reassignPartitions([{ topic: NAME, partition: 0, from, to, bytes: 0 }])).toBe(true);
      await context.until(async () => (await context.admin.metadata()).reassigning.length === 0);
      expect((await stateOf(context))?.partitions[0]?.replicas).toEqual(to);
    },
  },
  {
    name: 'elects preferred leaders',
    ask: async (context) => {
      expect(await context.admin.electPreferred([{ topic: NAME, partition: 0 }])).toBe(true);
      await context.until(async () => {
        const [partition] = (await stateOf(context))?.partitions ?? [];
        return partition !== undefined && partition.leader === partition.replicas[0];
      });
    },
  },
  {
    name: 'commits and lists the offsets of a consumer group',
    ask: async (context) => {
      const offsets = [0, 1].map((partition) => ({ topic: NAME, partition, offset: 7 + partition }));
      const other = { topic: 'contract-two', partition: 0, offset: 3 };
      expect(await context.admin.commitOffsets(READERS, [...offsets, other])).toEqual([null, null, null]);
      expect(await context.admin.commitOffsets(READERS, [{ ...other, offset: 2 }])).toEqual([null]);
      expect(await committed(context)).toEqual(['contract-two/0 2', `${NAME}/0 7`, `${NAME}/1 8`]);
    },
  },
  {
    name: 'deletes the offsets of one topic, or the whole consumer group',
    ask: async (context) => {
      await context.admin.deleteGroup(READERS, 'contract-two');
      expect(await committed(context)).toEqual([`${NAME}/0 7`, `${NAME}/1 8`]);
      await context.admin.deleteGroup(READERS, null);
      await context.admin.deleteGroup(READERS, null);
      expect(await committed(context)).toBeNull();
    },
  },
  {
    name: 'deletes topics, with one result per topic',
    ask: async (context) => {
      expect(await context.admin.deleteTopics(['contract-two', 'contract-missing'])).toEqual([null, expect.any(Error)]);
      await context.until(async () => (await stateOf(context, 'contract-two')) === undefined);
    },
  },
  {
    name: 'keeps a request to stop reassignments until it is consumed',
    ask: async ({ admin }) => {
      expect(await admin.consumeStopRequest()).toBe(false);
      await admin.requestReassignmentStop();
      await admin.requestReassignmentStop();
      expect([await admin.consumeStopRequest(), await admin.consumeStopRequest()]).toEqual([true, false]);
    },
  },
];
