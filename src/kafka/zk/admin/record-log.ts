// Reads and writes the messages of Kafka 0.8 as record batches, for backups and restores.
import { partitionName } from '../../../model/plan/replicas.js';
import {
  BatchRejectedError,
  BatchTooLargeError,
  type BatchRequest,
  type ClusterIds,
  type FetchedBatches,
  type RecordLog,
  type RecordReader,
} from '../../../model/record-log.js';
import { KAFKA_ERROR, kafkaErrorName } from '../../../wire/kafka-0.8/error-names.js';
import { sendRequest } from '../../../wire/kafka-0.8/exchange.js';
import { MessageSetWriter } from '../../../wire/kafka-0.8/messages/message-set.js';
import { produceRequest } from '../../../wire/kafka-0.8/messages/produce.js';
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

function messageSetOf(batch: Buffer): Buffer {
  const records = new RecordCursor(batch);
  const writer = new MessageSetWriter(records.count, records.view.byteLength);
  while (records.advance()) {
    const content = records.locateContent();
    if (content.hasHeaders) throw new BatchRejectedError('Kafka 0.8 cannot store record headers');
    writer.add(content);
  }
  return writer.toBuffer();
}

const SIZE_ERRORS: readonly number[] = [KAFKA_ERROR.messageTooLarge, KAFKA_ERROR.recordListTooLarge];
const PERMANENT_ERRORS: readonly number[] = [KAFKA_ERROR.invalidMessage, KAFKA_ERROR.invalidMessageSize, KAFKA_ERROR.invalidTopic];

function produceErrorOf(code: number): Error {
  const message = `its leader returned ${kafkaErrorName(code)}`;
  if (SIZE_ERRORS.includes(code)) return new BatchTooLargeError(message);
  return PERMANENT_ERRORS.includes(code) ? new BatchRejectedError(message) : new Error(message);
}

export const kafka08RecordLog = (
  leaders: LeaderRouter,
  context: RequestContext,
  znodes: Pick<RecordReader, 'ids' | 'leaderEpochs'>,
): RecordLog => ({
  ...znodes,
  fetchBatches: (request) => fetchMessageBatches(leaders, context, request),
  newProducerId: () => Promise.resolve(-1),
  produceBatch: async ({ topic, partition }, batch) => {
    const messageSet = messageSetOf(batch);
    const { dial, options } = brokerConnectionFor(await leaders.leaderOf({ topic, partition }), {
      ...context,
      metadata: await leaders.metadata(),
    });
    const { error, offset } = await sendRequest(dial, produceRequest(topic, partition, messageSet, context.deadlineMs / 2), options);
    if (error !== 0) throw produceErrorOf(error);
    return offset;
  },
});
