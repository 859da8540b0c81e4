// min.insync.replicas: the ISR size that a partition needs to accept writes with acks=all.
import type { PartitionState, TopicState } from '../observed.js';

export const MIN_ISR_KEY = 'min.insync.replicas';

/** 2 if there are three or more replicas. With two replicas, a value of 2 would block producers whenever one broker is down. */
export const defaultMinIsr = (replicationFactor: number): number => (replicationFactor >= 3 ? 2 : 1);

/**
 * A partition's effective min.insync.replicas: the value that the cluster reports, else the topic config, else the broker default. Kafka
 * 0.8 has no broker default, because brokers ignore the key in server.properties (KAFKA-2114).
 */
export const minIsr = (
  { config, inherited }: Pick<TopicState, 'config' | 'inherited'>,
  partition: Pick<PartitionState, 'minIsr'>,
): number => partition.minIsr ?? Number(config[MIN_ISR_KEY] ?? inherited?.[MIN_ISR_KEY] ?? 1);
