// Produce (0) v0, for a single partition, with acks=all
// Request => required_acks timeout [topic]
//   required_acks => INT16   timeout => INT32, ms
//   topic => topic_name [partition]
//     partition => partition_id message_set_size message_set
//       partition_id, message_set_size => INT32
// Response => [topic]
//   topic => topic_name [partition]
//     partition => partition_id error offset
//       partition_id => INT32   error => INT16   offset => INT64
import { MalformedDataError } from '../../bytes.js';
import { KAFKA_API_KEYS, type KafkaRequest } from '../api.js';

export interface ProduceResponse {
  readonly error: number;
  /** Offset of the first message. With an error, -1 unless the leader had already appended the messages. */
  readonly offset: number;
}

const ACKS_ALL = -1;

/** @param waitMs how long the broker waits for the replicas before it returns error 7 (request timed out) */
export const produceRequest = (topic: string, partition: number, messageSet: Buffer, waitMs: number): KafkaRequest<ProduceResponse> => ({
  name: 'Produce',
  api: KAFKA_API_KEYS.produce,
  write: (writer) =>
    writer
      .i16(ACKS_ALL)
      .i32(waitMs)
      .list([topic], (w, name) => w.string16(name).list([partition], (p, id) => p.i32(id).bytes32(messageSet))),
  read: (reader) => {
    const [response] = reader
      .list((r) => {
        r.string16();
        return r.list((item) => {
          item.i32();
          return { error: item.i16(), offset: item.i64Number() };
        });
      })
      .flat();
    if (response === undefined) throw new MalformedDataError('the Produce response omits the requested partition');
    return response;
  },
});
