// Converts messages in the formats before v2 to record batches.
import type { UnreadableRecord } from '../../model/kafka-admin.js';
import type { BatchRequest } from '../../model/record-log.js';
import { MalformedDataError } from '../../wire/bytes.js';
import type { StoredMessage } from '../../wire/kafka-0.8/messages/message-set.js';
import { buildBatchOfMessages, contentSizeOfMessage, RECORD_OVERHEAD_BYTES } from '../../wire/kafka-4/batch-builder.js';

/** Below the default message.max.bytes, so that a restore can copy the batch as it is. */
const BATCH_BYTES = 900_000;
const MAX_OFFSET_DELTA = 2 ** 31 - 1;

export function messagesToBatches(messages: readonly StoredMessage[], { from, timeOf }: BatchRequest): Buffer[] {
  const groups: StoredMessage[][] = [];
  let [group, bytes, baseOffset]: [StoredMessage[], number, number] = [[], Infinity, 0];
  for (const message of messages) {
    const { offset } = message;
    if (offset < from) continue;
    const size = contentSizeOfMessage(message) + RECORD_OVERHEAD_BYTES;
    if (bytes + size > BATCH_BYTES || offset - baseOffset > MAX_OFFSET_DELTA) {
      [group, bytes, baseOffset] = [[], 0, offset];
      groups.push(group);
    }
    group.push(message);
    bytes += size;
  }
  return groups.map((one) => buildBatchOfMessages(one, timeOf));
}

/** A backup must not skip a record. */
export function requireReadable([first]: readonly UnreadableRecord[]): void {
  if (first !== undefined) throw new MalformedDataError(`the record at offset ${first.offset} is unreadable: ${first.reason}`);
}
