// A checksum of a sequence of records that does not depend on offsets, batching or compression, and can be continued.
import { crc32 } from 'node:zlib';
import { copyBytes } from '../wire/bytes.js';
import { viewOf } from '../wire/crc.js';
import { freeBuffers } from '../wire/free-buffers.js';
import { RecordCursor } from '../wire/kafka-4/raw-batch.js';

export interface RecordChecksum {
  readonly records: number;
  /** CRC-32 over each record's timestamp, key, value and headers, with their lengths. */
  readonly crc: number;
}

const TIME_BYTES = 8;

/**
 * Adds the records of the batch from index `from` up to `to`.
 * @param withTimes false for Kafka 0.8, which stores no timestamps
 * @throws Error if the batch is malformed
 */
export function addToChecksum(checksum: RecordChecksum, batch: Buffer, withTimes: boolean, from = 0, to = Infinity): RecordChecksum {
  const cursor = new RecordCursor(batch);
  // One call per batch is several times faster than one per record.
  const bytes = Buffer.allocUnsafe(cursor.count * TIME_BYTES + cursor.view.byteLength);
  const view = viewOf(bytes);
  let { records } = checksum;
  let at = 0;
  for (let index = 0; index < to && cursor.advance(); index += 1) {
    if (index < from) continue;
    view.setFloat64(at, withTimes ? cursor.time : 0);
    at = copyBytes(cursor.view, cursor.contentStart, cursor.contentEnd - cursor.contentStart, view, at + TIME_BYTES);
    records += 1;
  }
  const crc = at === 0 ? checksum.crc : crc32(bytes.subarray(0, at), checksum.crc);
  freeBuffers([bytes]);
  return { records, crc };
}
