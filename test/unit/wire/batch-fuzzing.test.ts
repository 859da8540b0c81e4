// Fuzz tests for record batches and message sets in every codec. Most corrupted input gets a valid CRC, or the parsers would stop there.
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { containsText, storedPartOf } from '../../../src/flows/topics/tail/read-records.js';
import { MalformedDataError } from '../../../src/wire/bytes.js';
import { crc32c } from '../../../src/wire/crc.js';
import { readMessageSet, toMessage } from '../../../src/wire/kafka-0.8/messages/message-set.js';
import { buildBatch, encodeContent } from '../../../src/wire/kafka-4/batch-builder.js';
import {
  AT,
  BATCH_HEADER_BYTES,
  decodeContent,
  isFormatV2,
  LOG_OVERHEAD,
  rawRecordsOf,
  splitBatches,
} from '../../../src/wire/kafka-4/raw-batch.js';
import { decodeRecordBatches } from '../../../src/wire/kafka-4/record-batch.js';
import { lz4, snappy, xerial, zstd } from '../../support/clients/compressors.js';
import { corrupted, countValues, fuzzBinaryParser } from '../../support/fuzz/fuzz-bytes.js';
import { FUZZ_SEED } from '../../support/fuzz/fuzz-limits.js';
import { messageBytes, messageSet } from '../../support/fakes/message-set.js';

const CODECS: readonly (readonly [string, number, (bytes: Buffer) => Buffer])[] = [
  ['no compression', 0, (bytes) => bytes],
  ['gzip', 1, (bytes) => gzipSync(bytes)],
  ['snappy, as one block', 2, snappy],
  ['snappy, as a stream', 2, xerial],
  ['lz4', 3, lz4],
  ['zstd', 4, zstd],
];

const field = fc.option(fc.string({ maxLength: 10 }).map((text) => Buffer.from(text.repeat(3))));
const record = fc.record({ key: field, value: field, headers: fc.array(fc.record({ key: fc.string(), value: field }), { maxLength: 2 }) });
const SAMPLES = (await fc.sample(fc.array(record, { minLength: 1, maxLength: 4 }), { seed: FUZZ_SEED, numRuns: 12 })).map((records) =>
  records.map((one, i) => ({ ...one, offset: 5 + i, time: 1_700_000_000_000 + i })),
);
const BATCHES = SAMPLES.map((records) => buildBatch(records.map((one) => ({ ...one, content: encodeContent(one) }))));

/** Corrects the length and the CRC. */
function sealed(bytes: Buffer): Buffer {
  if (bytes.length < BATCH_HEADER_BYTES) return bytes;
  const batch = Buffer.from(bytes);
  batch.writeInt32BE(batch.length - LOG_OVERHEAD, AT.length);
  batch.writeUInt32BE(crc32c(batch.subarray(AT.attributes)), AT.crc);
  return batch;
}

function withPayload(batch: Buffer, codec: number, payload: Buffer): Buffer {
  const changed = Buffer.concat([batch.subarray(0, BATCH_HEADER_BYTES), payload]);
  changed.writeInt16BE(codec, AT.attributes);
  return sealed(changed);
}

/** The decompression libraries throw plain errors. A TypeError or RangeError indicates a missing check. */
function allowClearError(work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof MalformedDataError) && !(error instanceof Error && error.constructor === Error)) throw error;
  }
}

function readBatches(bytes: Buffer): void {
  try {
    expect(countValues(decodeRecordBatches(bytes, [{ producerId: -1, firstOffset: 6 }]))).toBeLessThan(8 * bytes.length + 50);
    expect(countValues(decodeRecordBatches(bytes, [], Buffer.from('a')))).toBeLessThan(8 * bytes.length + 50);
  } catch (error) {
    if (!(error instanceof MalformedDataError)) throw error;
  }
  allowClearError(() => {
    for (const batch of splitBatches(bytes).filter(isFormatV2)) rawRecordsOf(batch).forEach(({ content }) => decodeContent(content));
  });
}

/** Parts of the records as they are printed, and texts that no record has. */
const SEARCHES = SAMPLES.flat()
  .flatMap(({ key, value, headers }) => [String(key), String(value), ...headers.map((one) => `${one.key}=${String(one.value ?? '')}`)])
  .flatMap((text) => [text, text.slice(1, 3), text.slice(-1), `${text}?`]);

describe.each(CODECS)('record batches with %s', (_name, codec, compress) => {
  const payloadOf = (batch: Buffer): Buffer => batch.subarray(BATCH_HEADER_BYTES);
  const batches = BATCHES.map((batch) => withPayload(batch, codec, compress(payloadOf(batch))));

  it('are read as written', () => {
    expect(batches.map((batch) => decodeRecordBatches(batch).records)).toEqual(SAMPLES);
  });

  it('are searched as a whole with the same result as record by record', () => {
    for (const text of SEARCHES) {
      const { records } = decodeRecordBatches(Buffer.concat(batches), [], storedPartOf(text));
      expect(records.filter(containsText(text)), text).toEqual(SAMPLES.flat().filter(containsText(text)));
    }
    expect(decodeRecordBatches(Buffer.concat(batches), [], Buffer.from('in no record')).records).toEqual([]);
  });

  it('yield records or a clear error if the batch is corrupted', async () => {
    await fuzzBinaryParser(fc.oneof(corrupted([Buffer.concat(batches.slice(0, 3))]), corrupted(batches).map(sealed)), readBatches);
  });

  it('yield records or a clear error if the records were corrupted before compression', async () => {
    const damaged = BATCHES.map((batch) => corrupted([payloadOf(batch)]).map((payload) => withPayload(batch, codec, compress(payload))));
    await fuzzBinaryParser(fc.oneof(...damaged), readBatches, 200);
  });
});

it.each(CODECS.filter(([, codec]) => codec >= 1 && codec <= 3))(
  'a corrupted message set with %s yields messages or a clear error',
  async (_name, codec, compress) => {
    const sets = SAMPLES.map(messageSet);
    const values = fc.oneof(corrupted(sets).map(compress), corrupted(sets.map(compress)));
    await fuzzBinaryParser(values, (value) => {
      const bytes = messageBytes({ offset: 9, key: null, value }, codec);
      try {
        expect(countValues(readMessageSet(bytes).messages.map(toMessage))).toBeLessThan(8 * bytes.length + 50);
      } catch (error) {
        if (!(error instanceof MalformedDataError)) throw error;
      }
    });
  },
);

it.each(CODECS.filter(([, codec]) => codec <= 3))('a message set with %s is searched as a whole', (_name, codec, compress) => {
  const sets = SAMPLES.map(messageSet);
  const bytes = Buffer.concat(
    sets.flatMap((set) => [set, codec === 0 ? set : messageBytes({ offset: 9, key: null, value: compress(set) }, codec)]),
  );
  const read = (containing?: Buffer) => readMessageSet(bytes, { containing }).messages.map((one) => ({ ...toMessage(one), time: null }));
  const all = read();
  for (const text of SEARCHES) expect(read(storedPartOf(text)).filter(containsText(text)), text).toEqual(all.filter(containsText(text)));
  expect(read(Buffer.from('in no record'))).toEqual([]);
});
