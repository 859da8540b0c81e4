// Partition reassignments, leader elections, and the request to stop a reassignment run.
import { AppError } from '../../../errors/app-error.js';
import { groupByTopic, partitionName, type PartitionId, type Reassignment, type UncleanElection } from '../../../model/plan/replicas.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { brokerErrorOf, type KafkaErrorName } from '../../../wire/kafka-4/errors.js';
import { throwOnErrorCode, ERROR_FIELDS } from './error-codes.js';
import { withAnyBroker, type AdminContext } from './connections.js';
import { readQuotaEntries, writeQuotaEntries } from './quota-store.js';
import { readBrokerMetadata, readReassignments } from './metadata.js';
import { arrayField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';
import { partitionStatesOf } from '../../../model/queries/topics.js';

const alterReassignments = defineKafkaApiCall(
  'AlterPartitionReassignments',
  {
    timeoutMs: numberField,
    topics: structArray({
      name: stringField,
      partitions: structArray({ partitionIndex: numberField, replicas: arrayField(numberField) }),
    }),
  },
  {
    ...ERROR_FIELDS,
    responses: structArray({
      name: stringField,
      partitions: structArray({ partitionIndex: numberField, ...ERROR_FIELDS }),
    }),
  },
);

/** fams-ops runs one reassignment at a time, even on Kafka 4. @returns false if another one is in progress */
export async function startReassignments(
  broker: BrokerClient,
  reassignments: readonly Pick<Reassignment, 'topic' | 'partition' | 'to'>[],
): Promise<boolean> {
  if ((await readReassignments(broker)).size > 0) return false;
  const topics = [...groupByTopic(reassignments)].map(([name, entries]) => ({
    name,
    partitions: entries.map(({ partition, to }) => ({ partitionIndex: partition, replicas: to })),
  }));
  const response = await broker.send(alterReassignments, { timeoutMs: broker.remainingMs(), topics });
  throwOnErrorCode(broker, 'Could not start the partition reassignment', response);
  throwOnPartitionErrors(
    'Could not reassign',
    response.responses.flatMap(({ name, partitions }) =>
      partitions.map((one) => ({ topic: name, partition: one.partitionIndex, error: brokerErrorOf(one) })),
    ),
  );
  return true;
}

function throwOnPartitionErrors(problem: string, results: readonly (PartitionId & { readonly error: Error | null })[]): void {
  const failed = results.filter(({ error }) => error !== null);
  const [first] = failed;
  if (first === undefined) return;
  const more = failed.length > 1 ? ` and ${failed.length - 1} more` : '';
  throw new AppError('WIRE_FAILED', `${problem} ${partitionName(first)}${more}: ${first.error?.message ?? ''}`, {
    todo: ['Run "fams-ops verify" to find the cause, then run the same command again.'],
  });
}

const PREFERRED = 0;
const UNCLEAN = 1;

const electLeaders = defineKafkaApiCall(
  'ElectLeaders',
  {
    electionType: numberField,
    topicPartitions: structArray({ topic: stringField, partitions: arrayField(numberField) }),
    timeoutMs: numberField,
  },
  {
    errorCode: numberField,
    replicaElectionResults: structArray({
      topic: stringField,
      partitionResult: structArray({ partitionId: numberField, ...ERROR_FIELDS }),
    }),
  },
);

/** @param accepted error codes that count as success */
async function elect(
  broker: BrokerClient,
  electionType: number,
  partitions: readonly PartitionId[],
  accepted: readonly KafkaErrorName[],
): Promise<readonly (PartitionId & { readonly error: Error | null })[]> {
  const topicPartitions = [...groupByTopic(partitions)].map(([topic, ids]) => ({
    topic,
    partitions: ids.map(({ partition }) => partition),
  }));
  const response = await broker.send(electLeaders, { electionType, topicPartitions, timeoutMs: broker.remainingMs() });
  throwOnErrorCode(broker, 'Could not elect leaders', response);
  return response.replicaElectionResults.flatMap(({ topic, partitionResult }) =>
    partitionResult.map((one) => ({ topic, partition: one.partitionId, error: brokerErrorOf(one, accepted) })),
  );
}

/** A preferred replica that is out of sync is not an error: automatic leader rebalancing elects it later (every 300 s). */
export async function electPreferredLeaders(broker: BrokerClient, partitions: readonly PartitionId[]): Promise<void> {
  const results = await elect(broker, PREFERRED, partitions, ['ELECTION_NOT_NEEDED', 'PREFERRED_LEADER_NOT_AVAILABLE']);
  throwOnPartitionErrors('Could not elect the preferred leader of', results);
}

/** Puts each chosen replica first, since the controller elects the first live one. @returns false if no partition is leaderless */
export async function electUncleanLeaders(broker: BrokerClient, elections: readonly UncleanElection[]): Promise<boolean> {
  const { topics } = await readBrokerMetadata(broker);
  const states = new Map(partitionStatesOf(topics).map((state) => [partitionName(state), state]));
  const leaderless = elections.filter((one) => (states.get(partitionName(one))?.leader ?? 0) < 0);
  if (leaderless.length === 0) return false;
  const reorderings = leaderless.flatMap(({ topic, partition, leader }) => {
    const replicas = states.get(partitionName({ topic, partition }))?.replicas ?? [];
    return replicas[0] === leader ? [] : [{ topic, partition, to: [leader, ...replicas.filter((id) => id !== leader)] }];
  });
  if (reorderings.length > 0 && !(await startReassignments(broker, reorderings)))
    throw new AppError('WIRE_FAILED', 'Cannot run an unclean leader election while a partition reassignment is in progress', {
      todo: ['Wait for the reassignment to finish, then run the same command again.'],
    });
  throwOnPartitionErrors('Could not elect a leader for', await elect(broker, UNCLEAN, leaderless, ['ELECTION_NOT_NEEDED']));
  return true;
}

const STOP_CLIENT_ID = 'fams-ops-stop-moves';

export const requestReassignmentStop = (context: AdminContext): Promise<void> => writeQuotaEntries(context, [STOP_CLIENT_ID], 1e9);

export async function takeReassignmentStopRequest(context: AdminContext): Promise<boolean> {
  const stored = await withAnyBroker(context, (broker) => readQuotaEntries(broker, STOP_CLIENT_ID));
  if (!stored.has(STOP_CLIENT_ID)) return false;
  await writeQuotaEntries(context, [STOP_CLIENT_ID], null);
  return true;
}
