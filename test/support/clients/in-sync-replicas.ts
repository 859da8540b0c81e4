// Reads ISRs with kafka-topics.sh. kcat cannot be used: the Metadata response of Kafka 0.8 has the ISR that the controller last saw,
// and a leader that shrinks or expands an ISR writes only to ZooKeeper.
import type { Faults } from '../faults/faults.js';

export interface PartitionIsr {
  readonly topic: string;
  readonly partition: number;
  readonly isr: readonly number[];
}

const PARTITION_LINE = /^\tTopic: (\S+)\tPartition: (\d+)\t.*\tIsr: ([\d,]*)/gm;

/** The ISR of every partition, read on the given host. */
export async function inSyncReplicas(faults: Faults, host: number): Promise<readonly PartitionIsr[]> {
  const output = await faults.topics(host, '--describe');
  const partitions = [...output.matchAll(PARTITION_LINE)].map(([, topic = '', partition, isr = '']) => ({
    topic,
    partition: Number(partition),
    isr: isr === '' ? [] : isr.split(',').map(Number),
  }));
  if (partitions.length === 0) throw new Error(`kafka-topics.sh described no partition: ${output}`);
  return partitions;
}
