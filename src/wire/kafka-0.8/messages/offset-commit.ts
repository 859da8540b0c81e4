// OffsetCommit (8) v1: commits a group's offsets to Kafka. v0 writes to ZooKeeper; on v2, Kafka 0.8.2.1 closes the connection.
// Request => group generation_id member_id [topic]
//   group, member_id => STRING     generation_id => INT32   -1 and empty: not a group member
//   topic => topic_name [partition]
//     topic_name => STRING
//     partition => partition_id offset timestamp metadata
//       partition_id => INT32   offset => INT64   timestamp => INT64 (-1: now)   metadata => STRING
// Response => [topic]
//   topic => topic_name [partition]
//     partition => partition_id error
//       partition_id => INT32   error => INT16
import type { OffsetToCommit } from '../../../model/observed.js';
import { groupByTopic, type PartitionId } from '../../../model/plan/replicas.js';
import { KAFKA_API_KEYS, type KafkaRequest } from '../api.js';

const NO_GENERATION = -1;

/** @param timestamp commit timestamp in epoch ms; Kafka expires the offsets one day later */
export const offsetCommitRequest = (
  group: string,
  offsets: readonly OffsetToCommit[],
  timestamp: number,
): KafkaRequest<readonly (PartitionId & { readonly error: number })[]> => ({
  name: 'OffsetCommit',
  api: KAFKA_API_KEYS.offsetCommit,
  version: 1,
  write: (writer) =>
    writer
      .string16(group)
      .i32(NO_GENERATION)
      .string16('')
      .list([...groupByTopic(offsets)], (w, [topic, partitions]) =>
        w
          .string16(topic)
          .list(partitions, (p, { partition, offset, metadata = '' }) =>
            p.i32(partition).i64(BigInt(offset)).i64(BigInt(timestamp)).string16(metadata),
          ),
      ),
  read: (reader) =>
    reader
      .list((r) => {
        const topic = r.string16() ?? '';
        return r.list((item) => ({ topic, partition: item.i32(), error: item.i16() }));
      })
      .flat(),
});
