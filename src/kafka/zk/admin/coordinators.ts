// Fetches and commits the offsets that consumer groups store in Kafka, through each group's coordinator.
import { describeConnectionError } from '../../../wire/dial.js';
import { KAFKA_ERROR, kafkaErrorName } from '../../../wire/kafka-0.8/error-names.js';
import { sendRequest, sendRequests } from '../../../wire/kafka-0.8/exchange.js';
import { consumerMetadataRequest, type CoordinatorResponse } from '../../../wire/kafka-0.8/messages/consumer-metadata.js';
import { offsetFetchRequest, type CommittedOffset } from '../../../wire/kafka-0.8/messages/offset-fetch.js';
import { offsetCommitRequest } from '../../../wire/kafka-0.8/messages/offset-commit.js';
import type { OffsetToCommit } from '../../../model/observed.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { OFFSETS_TOPIC } from '../../../model/queries/internal-topics.js';
import { brokerConnectionFor, type BrokerRequestContext } from '../../live/broker-connection.js';

interface GroupPartitions {
  readonly name: string;
  readonly partitions: readonly PartitionId[];
}

/** The committed offset of each requested partition, or an error message. */
export type KafkaStoredOffsets = readonly CommittedOffset[] | string;

/** Keyed by group name. Sends no request if __consumer_offsets does not exist, because the broker would create it. */
export async function readKafkaStoredOffsets(
  groups: readonly GroupPartitions[],
  context: BrokerRequestContext,
): Promise<ReadonlyMap<string, KafkaStoredOffsets>> {
  if (groups.length === 0 || !context.metadata.topics.some(({ name }) => name === OFFSETS_TOPIC))
    return new Map(groups.map(({ name }) => [name, []]));
  const coordinators = await findCoordinators(groups, context);
  if (typeof coordinators === 'string') return new Map(groups.map(({ name }) => [name, coordinators]));
  const brokers = [...new Set(coordinators.flatMap(({ error, broker }) => (error === 0 ? [broker] : [])))];
  const responses = brokers.map((broker) => {
    const coordinated = groups.filter((_, i) => coordinators[i]?.error === 0 && coordinators[i].broker === broker);
    return fetchOffsetsFrom(broker, coordinated, context);
  });
  const unavailable = groups.flatMap(({ name }, i): readonly (readonly [string, KafkaStoredOffsets])[] => {
    const error = coordinators[i]?.error ?? 0;
    return error === 0 ? [] : [[name, `the group coordinator is not available: ${kafkaErrorName(error)}`]];
  });
  return new Map([...unavailable, ...(await Promise.all(responses)).flat()]);
}

/** `at` is the commit timestamp in epoch ms. Returns an error message for each offset, in order, or null on success. */
export async function commitOffsetsToKafka(
  group: string,
  offsets: readonly OffsetToCommit[],
  at: number,
  context: BrokerRequestContext,
): Promise<readonly (string | null)[]> {
  const coordinators = await findCoordinators([{ name: group, partitions: offsets }], context);
  const coordinator = typeof coordinators === 'string' ? undefined : coordinators[0];
  if (coordinator?.error !== 0) {
    const reason = typeof coordinators === 'string' ? coordinators : kafkaErrorName(coordinator?.error ?? KAFKA_ERROR.unknown);
    return offsets.map(() => `the group coordinator is not available: ${reason}`);
  }
  const { dial, options } = brokerConnectionFor(coordinator.broker, context);
  const responses = await sendRequest(dial, offsetCommitRequest(group, offsets, at), options);
  const errors = new Map(responses.map((response) => [partitionName(response), response.error]));
  return offsets.map((offset) => {
    const error = errors.get(partitionName(offset));
    if (error === 0) return null;
    return `the group coordinator returned ${error === undefined ? 'no result for the partition' : kafkaErrorName(error)}`;
  });
}

/** Returns each group's coordinator according to the first broker that responds, or an error message if none does. */
async function findCoordinators(
  groups: readonly GroupPartitions[],
  context: BrokerRequestContext,
): Promise<readonly CoordinatorResponse[] | string> {
  const { live, metadata } = context;
  let lastError = 'no broker is registered';
  for (const { id } of metadata.brokers) {
    try {
      const { dial, options } = brokerConnectionFor(id, context);
      if (!live.isReachable(options.host)) continue;
      const requests = groups.map(({ name }) => consumerMetadataRequest(name));
      return await sendRequests(dial, requests, options);
    } catch (error) {
      if (live.signal.aborted) throw error;
      lastError = describeConnectionError(error);
    }
  }
  return lastError;
}

async function fetchOffsetsFrom(
  broker: number,
  groups: readonly GroupPartitions[],
  context: BrokerRequestContext,
): Promise<readonly (readonly [string, KafkaStoredOffsets])[]> {
  try {
    const { dial, options } = brokerConnectionFor(broker, context);
    const requests = groups.map(({ name, partitions }) => offsetFetchRequest(name, partitions));
    const responses = await sendRequests(dial, requests, options);
    return groups.map(({ name }, i) => [name, responses[i] ?? []]);
  } catch (error) {
    const reason = `the request to the group coordinator failed: ${describeConnectionError(error)}`;
    return groups.map(({ name }) => [name, reason]);
  }
}
