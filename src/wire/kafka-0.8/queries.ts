// Metadata, offset, fetch and produce requests to a single Kafka 0.8 broker. All throw AppError WIRE_FAILED on failure.
import type { BrokerMetadata } from '../../model/observed.js';
import { CHECK_BROKER_REMEDY, requestFailedError, type ConnectionFactory, type RequestOptions } from '../dial.js';
import { kafkaErrorName } from './error-names.js';
import { sendRequest } from './exchange.js';
import { fetchRequest } from './messages/fetch.js';
import { produceRequest } from './messages/produce.js';
import { topicOffsetsRequest, type OffsetSpec, type PartitionOffset } from './messages/list-offsets.js';
import { readMessageSet, toMessage, writeMessageSet, type KafkaMessage } from './messages/message-set.js';
import { allTopicsMetadataRequest } from './messages/metadata.js';

/** Returns the brokers and all topics with raw error codes. Used to check readiness: a registered broker may have no metadata yet. */
export function fetchBrokerMetadata(dial: ConnectionFactory, options: RequestOptions): Promise<BrokerMetadata> {
  return sendRequest(dial, allTopicsMetadataRequest, options);
}

/** `latest` is the offset of the next message. A broker returns error 6 (not leader) for partitions that it does not lead. */
export function fetchPartitionOffsets(
  dial: ConnectionFactory,
  topic: string,
  partitions: readonly number[],
  spec: OffsetSpec,
  options: RequestOptions,
): Promise<readonly PartitionOffset[]> {
  return sendRequest(dial, topicOffsetsRequest(topic, partitions, spec), options);
}

/** Returns the log end offsets of the broker's local replicas, whether or not it is the leader. */
export function fetchReplicaEndOffsets(
  dial: ConnectionFactory,
  topic: string,
  partitions: readonly number[],
  options: RequestOptions,
): Promise<readonly PartitionOffset[]> {
  return sendRequest(dial, topicOffsetsRequest(topic, partitions, 'latest', true), options);
}

/** Fraction of the request deadline that the broker may spend waiting for replicas. */
const ACK_TIMEOUT_RATIO = 0.8;

export interface FetchPosition {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly maxBytes: number;
}

/** Throws WIRE_FAILED if the request fails or the broker returns an error code, for example because it is not the leader. */
export async function fetchMessages(
  dial: ConnectionFactory,
  from: FetchPosition,
  options: RequestOptions,
): Promise<readonly KafkaMessage[]> {
  const { error, messages } = await sendRequest(
    dial,
    fetchRequest(from.topic, from.partition, from.offset, from.maxBytes, readMessageSet),
    options,
  );
  const { topic, partition } = from;
  if (error !== 0)
    throw requestFailedError(options.host, `${topic}/${partition} could not be read: ${kafkaErrorName(error)}`, CHECK_BROKER_REMEDY);
  return messages.map(toMessage);
}

/** Returns the first message's offset once all ISRs acknowledge. After WIRE_FAILED, the messages may still have been written. */
export async function produceMessages(
  dial: ConnectionFactory,
  { topic, partition }: Pick<FetchPosition, 'topic' | 'partition'>,
  messages: readonly Omit<KafkaMessage, 'offset'>[],
  options: RequestOptions,
): Promise<number> {
  // Shorter than the client's deadline, so that the broker's more specific timeout error arrives first.
  const waitMs = Math.round(options.deadlineMs * ACK_TIMEOUT_RATIO);
  const { error, offset } = await sendRequest(dial, produceRequest(topic, partition, writeMessageSet(messages), waitMs), options);
  if (error !== 0)
    throw requestFailedError(options.host, `${topic}/${partition} could not be written: ${kafkaErrorName(error)}`, CHECK_BROKER_REMEDY);
  return offset;
}
