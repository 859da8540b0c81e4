// The files of the KRaft metadata log: where their valid batches end, and the VotersRecord, which holds the endpoints of the controllers.
import { ByteReader, ByteWriter, MalformedDataError } from '../bytes.js';
import { crc32c } from '../crc.js';
import { buildBatch, encodeContent } from './batch-builder.js';
import {
  AT,
  BATCH_HEADER_BYTES,
  CONTROL,
  LOG_OVERHEAD,
  batchHeaderOf,
  decodeContent,
  hasValidCrc,
  isFormatV2,
  rawRecordsOf,
} from './raw-batch.js';

export interface Voter {
  readonly id: number;
  /** In base64url, as in meta.properties. */
  readonly directoryId: string;
  readonly endpoints: readonly { readonly listener: string; readonly host: string; readonly port: number }[];
  readonly kraftVersions: { readonly min: number; readonly max: number };
}

export interface LogEnd {
  /** The leader epoch of the last batch. */
  readonly epoch: number;
  /** The offset of the next record. */
  readonly offset: number;
}

export interface ScannedSegment {
  /** Kafka truncates a segment to this size when it starts. */
  readonly validBytes: number;
  /** Null if there is no valid batch. */
  readonly end: LogEnd | null;
  /** From the last VotersRecord; null if there is none. */
  readonly voters: readonly Voter[] | null;
}

/** The key of a control record is a version and a type. */
const VOTERS_KEY = Buffer.of(0, 0, 0, 6);
const VOTERS_VERSION = 0;
const UUID_BYTES = 16;
const NO_TAGGED_FIELDS = 0;

/** Reads a segment or a snapshot up to its first invalid batch. @throws MalformedDataError for a VotersRecord in an unknown format */
export function scanMetadataSegment(bytes: Buffer): ScannedSegment {
  let scanned: ScannedSegment = { validBytes: 0, end: null, voters: null };
  for (let batch = validBatchAt(bytes, 0); batch !== null; batch = validBatchAt(bytes, scanned.validBytes)) {
    const { lastOffset, isControl } = batchHeaderOf(batch);
    scanned = {
      validBytes: scanned.validBytes + batch.length,
      end: { epoch: batch.readInt32BE(AT.epoch), offset: lastOffset + 1 },
      voters: (isControl ? votersIn(batch) : null) ?? scanned.voters,
    };
  }
  return scanned;
}

function validBatchAt(bytes: Buffer, at: number): Buffer | null {
  if (at + BATCH_HEADER_BYTES > bytes.length) return null;
  const size = LOG_OVERHEAD + bytes.readInt32BE(at + AT.length);
  if (size < BATCH_HEADER_BYTES || at + size > bytes.length) return null;
  const batch = bytes.subarray(at, at + size);
  return isFormatV2(batch) && hasValidCrc(batch) ? batch : null;
}

function votersIn(controlBatch: Buffer): readonly Voter[] | null {
  const records = rawRecordsOf(controlBatch).map(({ content }) => decodeContent(content));
  const value = records.findLast(({ key }) => key?.equals(VOTERS_KEY))?.value ?? null;
  return value === null ? null : decodeVoters(new ByteReader(value));
}

/** Rejects what a later Kafka release may add, because a rewritten record would lack it. */
function decodeVoters(reader: ByteReader): readonly Voter[] {
  const text = (): string => reader.take(reader.uvarint() - 1).toString();
  const struct = <T>(fields: T): T => {
    if (reader.uvarint() !== NO_TAGGED_FIELDS) throw new MalformedDataError('its VotersRecord has unknown fields');
    return fields;
  };
  const structs = <T>(read: () => T): readonly T[] => Array.from({ length: reader.uvarint() - 1 }, () => struct(read()));
  if (reader.i16() !== VOTERS_VERSION) throw new MalformedDataError('its VotersRecord has an unknown version');
  return struct(
    structs(() => ({
      id: reader.i32(),
      directoryId: reader.take(UUID_BYTES).toString('base64url'),
      endpoints: structs(() => ({ listener: text(), host: text(), port: reader.u16() })),
      kraftVersions: struct({ min: reader.i16(), max: reader.i16() }),
    })),
  );
}

const compactString = (text: string): Buffer =>
  new ByteWriter()
    .uvarint(Buffer.byteLength(text) + 1)
    .raw(Buffer.from(text))
    .toBuffer();

function encodeVoters(voters: readonly Voter[]): Buffer {
  const writer = new ByteWriter().i16(VOTERS_VERSION).uvarint(voters.length + 1);
  for (const { id, directoryId, endpoints, kraftVersions } of voters) {
    writer.i32(id).raw(Buffer.from(directoryId, 'base64url'));
    writer.uvarint(endpoints.length + 1);
    for (const { listener, host, port } of endpoints)
      writer.raw(compactString(listener)).raw(compactString(host)).u16(port).uvarint(NO_TAGGED_FIELDS);
    writer.i16(kraftVersions.min).i16(kraftVersions.max).uvarint(NO_TAGGED_FIELDS);
    writer.uvarint(NO_TAGGED_FIELDS);
  }
  return writer.uvarint(NO_TAGGED_FIELDS).toBuffer();
}

/** A control batch with one VotersRecord. @param time epoch ms */
export function encodeVotersBatch(voters: readonly Voter[], offset: number, leaderEpoch: number, time: number): Buffer {
  const batch = buildBatch([{ offset, time, content: encodeContent({ key: VOTERS_KEY, value: encodeVoters(voters) }) }]);
  batch.writeInt32BE(leaderEpoch, AT.epoch);
  batch.writeInt16BE(CONTROL, AT.attributes);
  batch.writeUInt32BE(crc32c(batch.subarray(AT.attributes)), AT.crc);
  return batch;
}
