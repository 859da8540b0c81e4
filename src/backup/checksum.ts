// A checksum of a sequence of records that does not depend on offsets, batching or compression, and can be continued.
import { crc32 } from 'node:zlib';
import type { RawRecord } from '../wire/kafka-4/raw-batch.js';

export interface RecordChecksum {
  readonly records: number;
  /** CRC-32 over each record's timestamp, key, value and headers, with their lengths. */
  readonly crc: number;
}

/** @param withTimes false for Kafka 0.8, which stores no timestamps */
export function addToChecksum(checksum: RecordChecksum, records: readonly RawRecord[], withTimes: boolean): RecordChecksum {
  // One call per batch is several times faster than one per record.
  const bytes = Buffer.allocUnsafe(records.reduce((sum, { content }) => sum + 8 + content.length, 0));
  let at = 0;
  for (const { time, content } of records) {
    at = bytes.writeDoubleBE(withTimes ? time : 0, at);
    bytes.set(content, at);
    at += content.length;
  }
  return { records: checksum.records + records.length, crc: bytes.length === 0 ? checksum.crc : crc32(bytes, checksum.crc) };
}
