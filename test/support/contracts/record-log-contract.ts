// Contract tests for RecordLog, run against the in-memory cluster of the backup model and both Kafka generations.
import { expect } from 'vitest';
import type { KafkaAdmin } from '../../../src/model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../../src/model/plan/replicas.js';
import { BatchTooLargeError, type FetchedBatches } from '../../../src/model/record-log.js';
import { buildBatch, encodeContent } from '../../../src/wire/kafka-4/batch-builder.js';
import { batchHeaderOf, hasValidCrc, rawRecordsOf, setProducer, type RawRecord } from '../../../src/wire/kafka-4/raw-batch.js';
import { topic } from '../fixtures/evidence.js';

/** A three-broker cluster that has none of the contract's topics yet. */
export interface LogContext {
  readonly admin: KafkaAdmin;
  /** Kafka 0.8: no timestamps, no producer ids, and no epochs in fetch responses. */
  readonly isLegacy: boolean;
  /** Polls until the condition holds, or throws after a timeout. The log cleaner runs meanwhile. */
  readonly until: (holds: () => Promise<boolean>) => Promise<void>;
}

/** Operations that only other clients perform. */
export interface Kafka4LogContext extends LogContext {
  /** Writes one record per transaction, with the outcome as its key and value. */
  readonly transact: (partition: PartitionId, outcomes: readonly ('committed' | 'aborted' | 'open')[]) => Promise<void>;
  readonly deleteRecords: (partition: PartitionId, before: number) => Promise<void>;
}

interface ContractTest<Context> {
  readonly name: string;
  readonly ask: (context: Context) => Promise<void>;
}

const PLAIN = { topic: 'log-contract', partition: 0 };
const TRANSACTIONAL = { topic: 'log-contract-transactions', partition: 0 };
const COMPACTED = { topic: 'log-contract-compacted', partition: 0 };
const SUBSTITUTE_TIME = 1234;
const START = Date.now() - 600_000;

/** @param text `key=value`, or `key` for a tombstone */
function contentOf(text: string): Buffer {
  const [key = '', value] = text.split('=');
  return encodeContent({ key: Buffer.from(key), value: value === undefined ? null : Buffer.from(value) });
}

const batchOf = (texts: readonly string[], time = START, producerId = -1, sequence = 0): Buffer =>
  setProducer(buildBatch(texts.map((text, offset) => ({ offset, time: time + offset, content: contentOf(text) }))), producerId, sequence);

const fetchAt = ({ admin }: LogContext, partition: PartitionId, from: number): Promise<FetchedBatches> =>
  admin.log.fetchBatches({ ...partition, from, maxBytes: 1 << 20, substituteTimes: [{ endOffset: Infinity, timestamp: SUBSTITUTE_TIME }] });

async function readFrom(context: LogContext, partition: PartitionId, start: number): Promise<readonly RawRecord[]> {
  const records: RawRecord[] = [];
  for (let from = start; ;) {
    const { batches, next, end } = await fetchAt(context, partition, from);
    expect(batches.every((batch) => hasValidCrc(batch) && batchHeaderOf(batch).count > 0)).toBe(true);
    records.push(...batches.flatMap(rawRecordsOf));
    if (next >= end) return records;
    expect(next).toBeGreaterThan(from);
    from = next;
  }
}

const offsetsFrom = async (context: LogContext, partition: PartitionId, from: number): Promise<readonly number[]> =>
  (await readFrom(context, partition, from)).map(({ offset }) => offset);

async function boundsOf({ admin }: LogContext, partition: PartitionId): Promise<readonly (number | null)[]> {
  const results = [await admin.listOffsets([partition], 'first'), await admin.listOffsets([partition], 'end')];
  return results.map((offsets) => offsets.get(partitionName(partition))).map((offset) => (offset?.ok === true ? offset.value : null));
}

async function create(context: LogContext, partition: PartitionId, config: Record<string, string>): Promise<void> {
  const { admin, until } = context;
  const wanted = topic(partition.topic, 1, 1, { 'min.insync.replicas': '1', ...config });
  expect(await admin.createTopics([wanted], await admin.metadata())).toEqual([null]);
  await until(async () => {
    await admin.metadata();
    return (await boundsOf(context, partition)).join() === '0,0' && (await admin.log.ids()).topics.has(partition.topic);
  });
}

/** The order matters: each test builds on the state that the previous one left. */
export const RECORD_LOG_CONTRACT: readonly ContractTest<LogContext>[] = [
  {
    name: 'appends batches and returns their base offsets',
    ask: async (context) => {
      await create(context, PLAIN, { 'max.message.bytes': '1000' });
      expect(await fetchAt(context, PLAIN, 0)).toEqual({ batches: [], next: 0, end: 0 });
      expect(await context.admin.log.produceBatch(PLAIN, batchOf(['a=1', 'b', 'c=3']))).toBe(0);
      expect(await context.admin.log.produceBatch(PLAIN, batchOf(['d=4'], START + 3))).toBe(3);
      expect(await boundsOf(context, PLAIN)).toEqual([0, 4]);
    },
  },
  {
    name: 'returns the records unchanged, also from inside a batch',
    ask: async (context) => {
      const records = ['a=1', 'b', 'c=3', 'd=4'].map((text, offset) => ({
        offset,
        time: context.isLegacy ? SUBSTITUTE_TIME : START + offset,
        content: contentOf(text),
      }));
      expect(await readFrom(context, PLAIN, 0)).toEqual(records);
      expect(await readFrom(context, PLAIN, 2)).toEqual(records.slice(2));
      expect(await fetchAt(context, PLAIN, 4)).toEqual({ batches: [], next: 4, end: 4 });
    },
  },
  {
    name: 'rejects an offset beyond the end, and a topic that does not exist',
    ask: async (context) => {
      await expect(fetchAt(context, PLAIN, 5)).rejects.toThrow();
      await expect(fetchAt(context, { topic: 'log-contract-missing', partition: 0 }, 0)).rejects.toThrow();
    },
  },
  {
    name: 'reports the leader epoch of a partition and of the fetched batches',
    ask: async (context) => {
      const epoch = (await context.admin.log.leaderEpochs()).get(partitionName(PLAIN));
      expect(epoch).toBe(0);
      expect((await fetchAt(context, PLAIN, 0)).epochs).toEqual(context.isLegacy ? undefined : { first: epoch, last: epoch });
    },
  },
  {
    name: 'rejects a batch above max.message.bytes',
    ask: async (context) => {
      await expect(context.admin.log.produceBatch(PLAIN, batchOf([`a=${'x'.repeat(1000)}`]))).rejects.toThrow(BatchTooLargeError);
      expect(await boundsOf(context, PLAIN)).toEqual([0, 4]);
    },
  },
  {
    name: 'drops a repeated batch and rejects a gap, if it has producer ids',
    ask: async (context) => {
      const { log } = context.admin;
      const producerId = await log.newProducerId();
      expect(producerId < 0).toBe(context.isLegacy);
      const send = (sequence: number): Promise<number> => log.produceBatch(PLAIN, batchOf(['e=5', 'f=6'], START, producerId, sequence));
      // A restore uses the offset as the sequence number, so the first one need not be 0.
      expect([await send(4), await send(6), await send(4)]).toEqual([4, 6, context.isLegacy ? 8 : 4]);
      if (!context.isLegacy) await expect(send(9)).rejects.toThrow('OUT_OF_ORDER_SEQUENCE_NUMBER');
      expect(await boundsOf(context, PLAIN)).toEqual([0, context.isLegacy ? 10 : 8]);
    },
  },
  {
    name: 'gives a topic that is created again a new id and an empty log',
    ask: async (context) => {
      const { admin, until } = context;
      const before = await admin.log.ids();
      expect(await admin.deleteTopics([PLAIN.topic])).toEqual([null]);
      await until(async () => {
        const { topics, deleting } = await admin.metadata();
        return ![...deleting, ...topics.map(({ name }) => name)].includes(PLAIN.topic) && !(await admin.log.ids()).topics.has(PLAIN.topic);
      });
      await create(context, PLAIN, {});
      await until(async () => ![undefined, before.topics.get(PLAIN.topic)].includes((await admin.log.ids()).topics.get(PLAIN.topic)));
      expect([before.cluster, before.topics.has(PLAIN.topic)]).toEqual([(await admin.log.ids()).cluster, true]);
    },
  },
];

/** Continues after RECORD_LOG_CONTRACT. */
export const KAFKA_4_LOG_CONTRACT: readonly ContractTest<Kafka4LogContext>[] = [
  {
    name: 'keeps the metadata of a commit, and deletes offsets with their topic',
    ask: async ({ admin, until }) => {
      const group = { name: 'log-contract-readers', members: [], partitions: [] };
      const offsets = async () => (await admin.groups()).groups.find(({ name }) => name === group.name)?.partitions ?? [];
      await until(async () => (await admin.commitOffsets(group, [{ ...PLAIN, offset: 0, metadata: 'note' }])).every((error) => !error));
      expect(await offsets()).toMatchObject([{ ...PLAIN, committed: 0, metadata: 'note' }]);
      expect(await admin.deleteTopics([PLAIN.topic])).toEqual([null]);
      await until(async () => (await offsets()).length === 0);
    },
  },
  {
    name: 'skips markers and aborted records, and stops at an open transaction',
    ask: async (context) => {
      await create(context, TRANSACTIONAL, {});
      expect(await context.admin.log.produceBatch(TRANSACTIONAL, batchOf(['a=1', 'b=2']))).toBe(0);
      await context.transact(TRANSACTIONAL, ['committed', 'aborted', 'committed', 'open']);
      expect(await context.admin.log.produceBatch(TRANSACTIONAL, batchOf(['c=3']))).toBe(9);
      expect(await boundsOf(context, TRANSACTIONAL)).toEqual([0, 10]);
      expect(await offsetsFrom(context, TRANSACTIONAL, 0)).toEqual([0, 1, 2, 6]);
      expect(await fetchAt(context, TRANSACTIONAL, 7)).toEqual({ batches: [], next: 8, end: 8, epochs: { first: 0, last: 0 } });
      expect(await fetchAt(context, TRANSACTIONAL, 8)).toEqual({ batches: [], next: 8, end: 8 });
      expect(await fetchAt(context, TRANSACTIONAL, 9)).toEqual({ batches: [], next: 9, end: 8 });
    },
  },
  {
    name: 'rejects an offset below the log start offset, which may be inside a batch',
    ask: async (context) => {
      await context.deleteRecords(TRANSACTIONAL, 1);
      expect(await boundsOf(context, TRANSACTIONAL)).toEqual([1, 10]);
      await expect(fetchAt(context, TRANSACTIONAL, 0)).rejects.toThrow('OFFSET_OUT_OF_RANGE');
      expect(await offsetsFrom(context, TRANSACTIONAL, 1)).toEqual([1, 2, 6]);
    },
  },
  {
    name: 'compacts all but the active segment, and keeps offsets and recent tombstones',
    ask: async (context) => {
      await create(context, COMPACTED, { 'cleanup.policy': 'compact', 'segment.ms': '1000', 'min.cleanable.dirty.ratio': '0' });
      // Segments roll by the records' timestamps, so each batch gets its own.
      for (const [i, texts] of [['a=1', 'b=1', 'c=1'], ['a=2'], ['a=3', 'b'], ['c=2']].entries())
        await context.admin.log.produceBatch(COMPACTED, batchOf(texts, START + i * 10_000));
      await context.until(async () => (await offsetsFrom(context, COMPACTED, 0)).length <= 4);
      expect(await offsetsFrom(context, COMPACTED, 0)).toEqual([2, 4, 5, 6]);
      expect(await offsetsFrom(context, COMPACTED, 3)).toEqual([4, 5, 6]);
      expect(await boundsOf(context, COMPACTED)).toEqual([0, 7]);
    },
  },
];
