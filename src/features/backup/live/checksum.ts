// Checksums of records that do not depend on batching or compression.
import { crc32 } from 'node:zlib';
import { copyBytes } from '../../../wire/bytes.js';
import { viewOf } from '../../../wire/crc.js';
import { RecordCursor, type RawRecord } from '../../../wire/kafka-4/raw-batch.js';
import type { RecordMark } from '../model/manifest.js';

/** Covers a sequence of records without their offsets, and can be continued. */
export interface RecordChecksum {
  readonly records: number;
  /** CRC-32 over each record's timestamp, key, value and headers, with their lengths. */
  readonly crc: number;
}

const TIME_BYTES = 8;

/** Shared by all calls, because a new buffer for each batch would double the garbage of a restore. */
let bytes = Buffer.alloc(0);

/**
 * Adds the records of the batch from index `from` up to `to`.
 * @param withTimes false for Kafka 0.8, which stores no timestamps
 * @throws Error if the batch is malformed
 */
export function addToChecksum(checksum: RecordChecksum, batch: Buffer, withTimes: boolean, from = 0, to = Infinity): RecordChecksum {
  const cursor = new RecordCursor(batch);
  // One call per batch is several times faster than one per record.
  const size = cursor.count * TIME_BYTES + cursor.view.byteLength;
  if (bytes.length < size) bytes = Buffer.allocUnsafe(size);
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
  return { records, crc };
}

export const markOf = ({ offset, time, content }: RawRecord): RecordMark => ({ offset, time, crc: crc32(content) });

/** @param batch not empty @throws Error if it is malformed */
export function markOfLastRecord(batch: Buffer): RecordMark {
  const cursor = new RecordCursor(batch);
  for (let left = cursor.count; left > 0; left -= 1) cursor.advance();
  return markOf(cursor.toRawRecord());
}

/** A record without a timestamp got a substitute in the backup, so its timestamp is not compared. */
export const isSameRecord = (saved: RecordMark, inLog: RecordMark): boolean =>
  saved.offset === inLog.offset && saved.crc === inLog.crc && (inLog.time < 0 || saved.time === inLog.time);
