// Reads and writes the messages of Kafka 0.8 as record batches, for backups and restores.
import type { Duplex } from 'node:stream';
import { errorMessageOf } from '../../../errors/app-error.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import {
  BatchNotWrittenError,
  BatchRejectedError,
  BatchTooLargeError,
  UnacknowledgedBatchError,
  type BatchRequest,
  type ClusterIds,
  type FetchedBatches,
  type RecordLog,
  type RecordReader,
} from '../../../model/record-log.js';
import { KAFKA_ERROR, kafkaErrorName } from '../../../wire/kafka-0.8/error-names.js';
import { sendRequest } from '../../../wire/kafka-0.8/exchange.js';
import { MessageSetWriter } from '../../../wire/kafka-0.8/messages/message-set.js';
import { produceRequest, type ProduceResponse } from '../../../wire/kafka-0.8/messages/produce.js';
import { RecordCursor } from '../../../wire/kafka-4/raw-batch.js';
import type { ZooKeeperClient } from '../../../wire/zookeeper/client.js';
import { ZNodeReader } from '../../../wire/zookeeper/znodes.js';
import { brokerConnectionFor, type BrokerRequestContext } from '../../live/broker-connection.js';
import { convertMessageSet } from '../../live/conversion-thread.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { requireReadable } from '../../live/message-batches.js';
import { parseLeaderEpoch, parseReplicaAssignment } from './metadata-znodes.js';
import { fetchMessageSet } from './records.js';

type RequestContext = Omit<BrokerRequestContext, 'metadata'>;

/** Kafka 0.8 has no ids, so the creation times of the znodes serve as ids. */
export async function readZkClusterIds(client: ZooKeeperClient, chroot: string): Promise<ClusterIds> {
  const createdAt = async (path: string): Promise<string | null> => {
    const znode = await client.exists(`${chroot}${path}`);
    return znode === null ? null : `created-${znode.createdAt}`;
  };
  const names = (await client.getChildren(`${chroot}/brokers/topics`)) ?? [];
  const topics = await Promise.all(names.map(async (name) => [name, await createdAt(`/brokers/topics/${name}`)] as const));
  return { cluster: await createdAt('/brokers'), topics: new Map(topics.flatMap(([name, id]) => (id === null ? [] : [[name, id]]))) };
}

/** Each level of the tree is pipelined, so thousands of partitions take three round trips. */
export async function readZkLeaderEpochs(client: ZooKeeperClient, chroot: string): Promise<ReadonlyMap<string, number>> {
  const nodes = new ZNodeReader(client, chroot);
  const epochs = new Map<string, number>();
  const readTopic = async (topic: string): Promise<void> => {
    const assignment = await nodes.value(`/brokers/topics/${topic}`, parseReplicaAssignment);
    await Promise.all(
      (assignment ?? []).map(async ({ partition }) => {
        const epoch = await nodes.value(`/brokers/topics/${topic}/partitions/${partition}/state`, parseLeaderEpoch);
        if (epoch !== null) epochs.set(partitionName({ topic, partition }), epoch);
      }),
    );
  };
  await Promise.all((await nodes.children('/brokers/topics')).map(readTopic));
  return epochs;
}

export async function fetchMessageBatches(leaders: LeaderRouter, context: RequestContext, request: BatchRequest): Promise<FetchedBatches> {
  const { batches, unreadable, next, end } = await fetchMessageSet(leaders, context, request, (set) => convertMessageSet(set, request));
  requireReadable(unreadable);
  return { batches, next, end };
}

/** The memory of message sets that a broker has answered. New memory for each would cost page faults and garbage collections. */
const spareMemory: ArrayBufferLike[] = [];
const MIN_MEMORY_BYTES = 2 << 20;

function allocate(bytes: number): Buffer {
  const spare = spareMemory.pop();
  return spare !== undefined && spare.byteLength >= bytes ? Buffer.from(spare) : Buffer.allocUnsafeSlow(Math.max(bytes, MIN_MEMORY_BYTES));
}

function messageSetOf(batch: Buffer): Buffer {
  const records = new RecordCursor(batch);
  const writer = new MessageSetWriter(records.count, records.view.byteLength, allocate);
  while (records.advance()) {
    const content = records.locateContent();
    if (content.hasHeaders) throw new BatchRejectedError('Kafka 0.8 cannot store record headers');
    writer.add(content);
  }
  return writer.toBuffer();
}

const SIZE_ERRORS: readonly number[] = [KAFKA_ERROR.messageTooLarge, KAFKA_ERROR.recordListTooLarge];
const PERMANENT_ERRORS: readonly number[] = [KAFKA_ERROR.invalidMessage, KAFKA_ERROR.invalidMessageSize, KAFKA_ERROR.invalidTopic];
/** A leader that resigns while it waits for the replicas also returns one of these, but with the offset of the appended messages. */
const BEFORE_APPEND_ERRORS: readonly number[] = [
  KAFKA_ERROR.notLeaderForPartition,
  KAFKA_ERROR.leaderNotAvailable,
  KAFKA_ERROR.unknownTopicOrPartition,
  KAFKA_ERROR.notEnoughReplicas,
];

function produceErrorOf({ error, offset }: ProduceResponse, leader: number): Error {
  const message = `its leader returned ${kafkaErrorName(error)}`;
  if (SIZE_ERRORS.includes(error)) return new BatchTooLargeError(message);
  if (PERMANENT_ERRORS.includes(error)) return new BatchRejectedError(message);
  return BEFORE_APPEND_ERRORS.includes(error) && offset < 0
    ? new BatchNotWrittenError(message)
    : new UnacknowledgedBatchError(message, leader);
}

async function produceBatch(leaders: LeaderRouter, context: RequestContext, id: PartitionId, batch: Buffer): Promise<number> {
  const messageSet = messageSetOf(batch);
  const request = produceRequest(id.topic, id.partition, messageSet, context.deadlineMs / 2);
  let connectedTo: number | undefined;
  const send = async (): Promise<{ readonly response: ProduceResponse; readonly leader: number }> => {
    const leader = await leaders.leaderOf(id);
    const { dial, options } = brokerConnectionFor(leader, { ...context, metadata: await leaders.metadata() });
    const connect = async (): Promise<Duplex> => {
      const stream = await dial();
      connectedTo = leader;
      return stream;
    };
    return { response: await sendRequest(connect, request, options), leader };
  };
  const { response, leader } = await send().catch((cause: unknown) => {
    const message = errorMessageOf(cause);
    throw connectedTo === undefined
      ? new BatchNotWrittenError(message, { cause })
      : new UnacknowledgedBatchError(message, connectedTo, { cause });
  });
  spareMemory.push(messageSet.buffer);
  if (response.error !== 0) throw produceErrorOf(response, leader);
  return response.offset;
}

export const kafka08RecordLog = (
  leaders: LeaderRouter,
  context: RequestContext,
  znodes: Pick<RecordReader, 'ids' | 'leaderEpochs'>,
): RecordLog => ({
  ...znodes,
  fetchBatches: (request) => fetchMessageBatches(leaders, context, request),
  newProducerId: () => Promise.resolve(-1),
  produceBatch: (partition, batch) => produceBatch(leaders, context, partition, batch),
});
