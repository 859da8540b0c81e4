// Converts messages in the formats before v2 to record batches.
import type { UnreadableRecord } from '../../model/kafka-admin.js';
import type { BatchRequest } from '../../model/record-log.js';
import { MalformedDataError } from '../../wire/bytes.js';
import { scanMessageSet, type MessageSetSummary } from '../../wire/kafka-0.8/messages/message-set.js';
import { BatchBuilder, contentSizeOfMessage, RECORD_OVERHEAD_BYTES } from '../../wire/kafka-4/batch-builder.js';

/** Below the default message.max.bytes, so that a restore can copy the batch as it is. */
const BATCH_BYTES = 900_000;

export type ConversionOptions = Pick<BatchRequest, 'from' | 'substituteTimes'>;

export interface ConvertedMessageSet extends MessageSetSummary {
  readonly batches: readonly Buffer[];
}

/** @throws MalformedDataError */
export function messageSetToBatches(set: Buffer, { from, substituteTimes = [] }: ConversionOptions): ConvertedMessageSet {
  const builders: BatchBuilder[] = [];
  let builder: BatchBuilder | undefined;
  let timeIndex = 0;
  const summary = scanMessageSet(set, (message) => {
    const { offset, time } = message;
    // A compressed message set can include records before the requested offset.
    if (offset < from) return;
    const size = contentSizeOfMessage(message) + RECORD_OVERHEAD_BYTES;
    if (builder?.hasRoomFor(offset, size) !== true) builders.push((builder = new BatchBuilder(Math.max(size, BATCH_BYTES))));
    while (timeIndex < substituteTimes.length && (substituteTimes[timeIndex]?.endOffset ?? 0) <= offset) timeIndex += 1;
    builder.addMessage(message, time < 0 ? (substituteTimes[timeIndex]?.timestamp ?? -1) : time);
  });
  return { ...summary, batches: builders.map((one) => one.finish(false)) };
}

/** A backup must not skip a record. */
export function requireReadable([first]: readonly UnreadableRecord[]): void {
  if (first !== undefined) throw new MalformedDataError(`the record at offset ${first.offset} is unreadable: ${first.reason}`);
}

/** A Buffer arrives in another thread as a plain Uint8Array. */
export const asBuffer = ({ buffer, byteOffset, byteLength }: Uint8Array): Buffer => Buffer.from(buffer, byteOffset, byteLength);
