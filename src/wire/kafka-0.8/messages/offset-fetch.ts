// OffsetFetch (9) v1: reads the offsets that a group committed to Kafka. v0 reads from ZooKeeper.
// Request => group [topic]
//   group => STRING
//   topic => topic_name [partition_id]
//     topic_name => STRING   partition_id => INT32
// Response => [topic]
//   topic => topic_name [partition]
//     partition => partition_id offset metadata error
//       partition_id => INT32   offset => INT64 (-1: none)   metadata => STRING   error => INT16
import { groupByTopic, type PartitionId } from '../../../model/plan/replicas.js';
import { KAFKA_API_KEYS, type KafkaRequest } from '../api.js';

export interface CommittedOffset extends PartitionId {
  /** Null if no offset is committed, or on error. */
  readonly offset: number | null;
  /** Absent if it is empty. */
  readonly metadata?: string;
  readonly error: number;
}

export const offsetFetchRequest = (group: string, requested: readonly PartitionId[]): KafkaRequest<readonly CommittedOffset[]> => ({
  name: 'OffsetFetch',
  api: KAFKA_API_KEYS.offsetFetch,
  version: 1,
  write: (writer) =>
    writer
      .string16(group)
      .list([...groupByTopic(requested)], (w, [topic, partitions]) =>
        w.string16(topic).list(partitions, (p, { partition }) => p.i32(partition)),
      ),
  read: (reader) =>
    reader
      .list((r) => {
        const topic = r.string16() ?? '';
        return r.list((item) => {
          const [partition, offset] = [item.i32(), item.i64Number()];
          const metadata = item.string16() ?? '';
          const error = item.i16();
          return { topic, partition, offset: error === 0 && offset >= 0 ? offset : null, error, ...(metadata !== '' && { metadata }) };
        });
      })
      .flat(),
});
