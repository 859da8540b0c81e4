// Reads and writes the messages of Kafka 0.8 as record batches, for backups and restores.
import { BatchRejectedError, type BatchRequest, type ClusterIds, type FetchedBatches, type RecordLog } from '../../../model/record-log.js';
import { freeBuffers } from '../../../wire/free-buffers.js';
import { kafkaErrorName } from '../../../wire/kafka-0.8/error-names.js';
import { sendRequest } from '../../../wire/kafka-0.8/exchange.js';
import { MessageSetWriter } from '../../../wire/kafka-0.8/messages/message-set.js';
import { produceRequest } from '../../../wire/kafka-0.8/messages/produce.js';
import { RecordCursor } from '../../../wire/kafka-4/raw-batch.js';
import type { ZooKeeperClient } from '../../../wire/zookeeper/client.js';
import { brokerConnectionFor, type BrokerRequestContext } from '../../live/broker-connection.js';
import { convertMessageSet } from '../../live/conversion-thread.js';
import type { LeaderRouter } from '../../live/leader-router.js';
import { requireReadable } from '../../live/message-batches.js';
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

const MESSAGE_TOO_LARGE = 10;

export const kafka08RecordLog = (leaders: LeaderRouter, context: RequestContext, ids: () => Promise<ClusterIds>): RecordLog => ({
  ids,
  leaderEpochs: () => Promise.resolve(new Map()),
  fetchBatches: (request) => fetchMessageBatches(leaders, context, request),
  newProducerId: () => Promise.resolve(-1),
  produceBatch: async ({ topic, partition }, batch) => {
    const messageSet = messageSetOf(batch);
    const { dial, options } = brokerConnectionFor(await leaders.leaderOf({ topic, partition }), {
      ...context,
      metadata: await leaders.metadata(),
    });
    const { error, offset } = await sendRequest(dial, produceRequest(topic, partition, messageSet, context.deadlineMs / 2), options);
    freeBuffers([messageSet]);
    if (error !== 0) throw new (error === MESSAGE_TOO_LARGE ? BatchRejectedError : Error)(`its leader returned ${kafkaErrorName(error)}`);
    return offset;
  },
});
