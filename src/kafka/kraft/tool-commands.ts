// Command lines for Kafka 4's own tools, printed in remedies for the operator to run.
import type { Remedy } from '../../model/check.js';
import type { KafkaCliCommands } from '../generation.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import type { TopicPartitionOffset } from '../../model/observed.js';
import { brokerEndpoint, KAFKA_COMPONENT, instancesOf } from '../../model/queries/instances.js';
import { kafkaToolCommand } from '../tool-command.js';

/** The tool authenticates with the certificate of the broker that it runs on. */
export const kafkaToolConnectionArgs = (resolved: ResolvedCluster, [broker]: readonly PlacedInstance[]): readonly string[] => [
  '--bootstrap-server',
  instancesOf(resolved, KAFKA_COMPONENT).map(brokerEndpoint).join(','),
  '--command-config',
  `${broker?.layout.service.base ?? ''}/conf/tools.properties`,
];

export const kraftToolCommands: KafkaCliCommands = {
  setTopic: (resolved, brokers, topic, setting) =>
    kafkaToolCommand(brokers, 'changes', 'kafka-configs.sh', [
      ...kafkaToolConnectionArgs(resolved, brokers),
      ...['--alter', '--entity-type', 'topics', '--entity-name', topic, '--add-config', setting],
    ]),
  electPreferred: (resolved, brokers) =>
    kafkaToolCommand(brokers, 'changes', 'kafka-leader-election.sh', [
      ...kafkaToolConnectionArgs(resolved, brokers),
      ...['--election-type', 'preferred', '--all-topic-partitions'],
    ]),
};

/** Aborts a transaction through its coordinator, in all of its partitions, and fences the producer. */
export const terminateTransactionCommand = (
  resolved: ResolvedCluster,
  brokers: readonly PlacedInstance[],
  transactionalId: string,
): Remedy =>
  // With "=", an id that starts with a hyphen is not parsed as an option.
  kafkaToolCommand(brokers, 'destroys', 'kafka-transactions.sh', [
    ...kafkaToolConnectionArgs(resolved, brokers),
    'forceTerminateTransaction',
    `--transactionalId=${transactionalId}`,
  ]);

/** Writes an abort marker into one partition, bypassing the coordinator. Safe only for a hanging transaction. */
export const abortHangingTransactionCommand = (
  resolved: ResolvedCluster,
  brokers: readonly PlacedInstance[],
  { topic, partition, offset }: TopicPartitionOffset,
): Remedy =>
  kafkaToolCommand(brokers, 'destroys', 'kafka-transactions.sh', [
    ...kafkaToolConnectionArgs(resolved, brokers),
    'abort',
    `--topic=${topic}`,
    `--partition=${partition}`,
    `--start-offset=${offset}`,
  ]);
