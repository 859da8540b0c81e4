// The checksums by which the records of two clusters are compared.
import { hash } from 'node:crypto';
import { crc32 } from 'node:zlib';
import type { FetchedRecord } from '../../../../model/kafka-admin.js';
import { QUIX_OFFSET_HEADERS } from '../../../../model/queries/quix-streams.js';
import type { RecordDigest } from '../../model/member.js';

/** The range of the bits that are added to a CRC-32, so that the checksum is still a safe integer. */
const LOW = 2 ** 20;

/** The length is hashed too, so that bytes cannot move between fields, and null differs from empty. */
const mix = (bytes: Buffer | string | null, seed: number): number => {
  const next = (Math.imul(seed, 0x9e3779b1) + Math.imul((bytes?.length ?? -1) + 2, 0x85ebca6b)) >>> 0;
  return bytes === null || bytes.length === 0 ? next : crc32(bytes, next);
};

/** CRC-32 alone would confuse two of 100,000 keys. */
function keyChecksumOf(key: Buffer): number {
  let fnv = 0x811c9dc5;
  for (const byte of key) fnv = Math.imul(fnv ^ byte, 0x01000193);
  return mix(key, 0) * LOW + (fnv >>> 12);
}

/** Leaves out the headers that the mirror drops. */
export function digestOf({ offset, key, value, headers = [], time }: FetchedRecord): RecordDigest {
  const keyChecksum = key === null ? null : keyChecksumOf(key);
  let crc = mix(value, (keyChecksum ?? 1) % 0xffff_fffb);
  let bytes = (key?.length ?? 0) + (value?.length ?? 0);
  for (const header of headers) {
    if (!QUIX_OFFSET_HEADERS.includes(header.key)) crc = mix(header.value, mix(header.key, crc));
    bytes += header.key.length + (header.value?.length ?? 0);
  }
  const digest = 1 + crc * LOW + (Math.max(0, time ?? 0) % (LOW - 3));
  return { offset, digest, key: keyChecksum, isTombstone: value === null, time: time ?? -1, bytes };
}

/** 48 bits of the key and the value. Records of 0.6.0 have it, so it never changes. */
export function takeoverDigestOf(record: Pick<FetchedRecord, 'key' | 'value'> | undefined): number {
  const { key = null, value = null } = record ?? {};
  const parts = [Buffer.from(`${key?.length ?? -1} ${value?.length ?? -1} `), key ?? [], value ?? []].flat();
  return hash('sha256', Buffer.concat(parts), 'buffer').readUIntBE(0, 6);
}

/** `checksumOf` in Position.java. Null if a number cannot hold it exactly: with another checksum, the mirror would copy the record again. */
export function positionChecksumOf({ key, value, time }: Pick<FetchedRecord, 'key' | 'value' | 'time'>): number | null {
  if (!Number.isSafeInteger(time ?? -1)) return null;
  return Number(BigInt(crc32(Buffer.concat([key ?? [], value ?? []].flat()))) ^ BigInt(time ?? -1));
}
