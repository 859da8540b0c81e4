// Converts messages in the formats before v2 to record batches.
import type { FetchedRecord, UnreadableRecord } from '../../model/kafka-admin.js';
import type { BatchRequest } from '../../model/record-log.js';
import { MalformedDataError } from '../../wire/bytes.js';
import type { KafkaMessage } from '../../wire/kafka-0.8/messages/message-set.js';
import { buildBatch, encodeContent, RECORD_OVERHEAD_BYTES, type RawRecord } from '../../wire/kafka-4/raw-batch.js';

const BATCH_BYTES = 512 << 10;
const MAX_OFFSET_DELTA = 2 ** 31 - 1;

export function messagesToBatches(messages: readonly (KafkaMessage | FetchedRecord)[], { from, timeOf }: BatchRequest): Buffer[] {
  const groups: RawRecord[][] = [];
  let bytes = Infinity;
  for (const message of messages) {
    const { offset } = message;
    const time = message.time ?? -1;
    if (offset < from) continue;
    const content = encodeContent(message);
    if (bytes + content.length > BATCH_BYTES || offset - (groups.at(-1)?.[0]?.offset ?? 0) > MAX_OFFSET_DELTA) {
      groups.push([]);
      bytes = 0;
    }
    groups.at(-1)?.push({ offset, time: time < 0 ? timeOf(offset) : time, content });
    bytes += content.length + RECORD_OVERHEAD_BYTES;
  }
  return groups.map((records) => buildBatch(records));
}

/** A backup must not skip a record. */
export function requireReadable([first]: readonly UnreadableRecord[]): void {
  if (first !== undefined) throw new MalformedDataError(`the record at offset ${first.offset} is unreadable: ${first.reason}`);
}
