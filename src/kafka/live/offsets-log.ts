// Reads __consumer_offsets as a log.
import type { FetchedRecord, KafkaAdmin } from '../../model/kafka-admin.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { readRange } from '../../model/read-range.js';

const FETCH_BYTES = 1 << 20;

/** The partition of `__consumer_offsets` that holds a group: Java's `String.hashCode`, then Kafka's `Utils.abs`. */
export function offsetsPartitionOf(group: string, partitions: number): number {
  let hash = 0;
  for (let i = 0; i < group.length; i += 1) hash = (Math.imul(hash, 31) + group.charCodeAt(i)) | 0;
  return (hash === -(2 ** 31) ? 0 : Math.abs(hash)) % partitions;
}

export interface OffsetsLog extends PartitionId {
  readonly first: number;
  readonly end: number;
}

/** @throws Error if a record of the range cannot be read */
export async function readOffsetsLog(
  fetch: KafkaAdmin['fetch'],
  log: OffsetsLog,
  from: number,
  to: number,
): Promise<readonly FetchedRecord[]> {
  const parts: (readonly FetchedRecord[])[] = [];
  for await (const { records, unreadable } of readRange({
    name: partitionName(log),
    from,
    to,
    fetch: (at) => fetch(log, at, FETCH_BYTES),
  })) {
    if (unreadable[0] !== undefined) throw new Error(unreadable[0].reason);
    parts.push(records.filter(({ offset }) => offset < to));
  }
  return parts.flat();
}
