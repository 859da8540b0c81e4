// Reads the replica state of all partitions, including their eligible leader replicas (ELR).
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import type { PartitionState } from '../../../model/observed.js';
import { partitionName, type PartitionId } from '../../../model/plan/replicas.js';
import { arrayField, numberField, nullableField, structField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

export interface ReplicaState extends PartitionId, Omit<PartitionState, 'target'> {
  /** The ELR: brokers outside the ISR that have every acknowledged record, and can become leader when the ISR is empty. */
  readonly eligible: readonly number[];
  /** The last known ELR: brokers that were eligible when the last replica was lost. One of them must come back. */
  readonly lastKnownElr: readonly number[];
}

const ids = nullableField(arrayField(numberField));
const cursor = structField({ topicName: stringField, partitionIndex: numberField });
const describePartitions = defineKafkaApiCall(
  'DescribeTopicPartitions',
  {
    topics: structArray({ name: stringField }),
    responsePartitionLimit: numberField,
    cursor: nullableField(cursor),
  },
  {
    topics: structArray({
      errorCode: numberField,
      name: nullableField(stringField),
      partitions: structArray({
        partitionIndex: numberField,
        leaderId: numberField,
        replicaNodes: arrayField(numberField),
        isrNodes: arrayField(numberField),
        eligibleLeaderReplicas: ids,
        lastKnownElr: ids,
      }),
    }),
    nextCursor: nullableField(cursor),
  },
);

/** Equals the broker's own limit on partitions per response. */
const PARTITIONS_PER_REQUEST = 2000;

interface Cursor {
  readonly topicName: string;
  readonly partitionIndex: number;
}

/** An empty topic list means all topics. */
const pageFrom = (broker: BrokerClient, from: Cursor | null) =>
  broker.send(describePartitions, { topics: [], responsePartitionLimit: PARTITIONS_PER_REQUEST, cursor: from && { ...from } });

/** @returns all partitions, sorted by topic and partition */
export async function readReplicaStates(broker: BrokerClient): Promise<readonly ReplicaState[]> {
  const states: ReplicaState[] = [];
  let from: Cursor | null = null;
  do {
    const { topics, nextCursor } = await pageFrom(broker, from);
    for (const { name, partitions } of topics)
      for (const one of partitions)
        states.push({
          topic: name ?? '',
          partition: one.partitionIndex,
          leader: one.leaderId,
          replicas: one.replicaNodes,
          isr: one.isrNodes,
          eligible: one.eligibleLeaderReplicas ?? [],
          lastKnownElr: one.lastKnownElr ?? [],
        });
    from = nextCursor;
  } while (from !== null);
  return states;
}

/** The eligible leader replicas (ELR) of each partition with an empty ISR, by partition name. One of them must come back. */
export async function readEligibleLeaders(broker: BrokerClient): Promise<ReadonlyMap<string, readonly number[]>> {
  const states = await readReplicaStates(broker);
  return new Map(
    states
      .filter(({ isr }) => isr.length === 0)
      .map((state) => [partitionName(state), state.eligible.length > 0 ? state.eligible : state.lastKnownElr]),
  );
}
