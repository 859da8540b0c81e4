// Fetch (1) v0, for a single partition
// Request => replica_id max_wait_ms min_bytes [topic]
//   replica_id, max_wait_ms, min_bytes => INT32    replica_id -1: ordinary consumer
//   topic => topic_name [partition]
//     partition => partition_id fetch_offset max_bytes
//       partition_id, max_bytes => INT32   fetch_offset => INT64
// Response => [topic]
//   topic => topic_name [partition]
//     partition => partition_id error high_watermark message_set_size message_set
//       partition_id, message_set_size => INT32   error => INT16   high_watermark => INT64
import { MalformedDataError, type ByteReader } from '../../bytes.js';
import { KAFKA_API_KEYS, type KafkaRequest } from '../api.js';

export interface FetchedPartition {
  readonly error: number;
  /** High watermark: the offset after the last message that clients can read. */
  readonly end: number;
}

const CONSUMER_REPLICA_ID = -1;
const MAX_WAIT_MS = 100;
/** Allowance for the response fields before the message set, including the topic name. */
const RESPONSE_OVERHEAD_BYTES = 1024;

export const fetchRequest = <T>(
  topic: string,
  partition: number,
  offset: number,
  maxBytes: number,
  readSet: (set: Buffer) => T,
): KafkaRequest<FetchedPartition & T> => ({
  name: 'Fetch',
  api: KAFKA_API_KEYS.fetch,
  maxResponseBytes: maxBytes + RESPONSE_OVERHEAD_BYTES,
  write: (writer) =>
    writer
      .i32(CONSUMER_REPLICA_ID)
      .i32(MAX_WAIT_MS)
      .i32(1)
      .list([topic], (w, name) => w.string16(name).list([partition], (p, id) => p.i32(id).i64(BigInt(offset)).i32(maxBytes))),
  read: (reader) => {
    const [fetched] = reader.list(readTopic).flat();
    if (fetched === undefined) throw new MalformedDataError('the Fetch response omits the requested partition');
    const { set, ...header } = fetched;
    return { ...header, ...readSet(set) };
  },
});

function readTopic(reader: ByteReader): (FetchedPartition & { readonly set: Buffer })[] {
  reader.string16();
  return reader.list((partition) => {
    partition.i32();
    return { error: partition.i16(), end: partition.i64Number(), set: partition.bytes32() ?? Buffer.alloc(0) };
  });
}
