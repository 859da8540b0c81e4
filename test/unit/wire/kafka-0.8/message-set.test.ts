// Kafka 0.8 message sets with every codec. A corrupt message is reported and does not hide its neighbours.
import { crc32, gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteWriter, MalformedDataError } from '../../../../src/wire/bytes.js';
import { messageSetToBatches } from '../../../../src/kafka/live/message-batches.js';
import {
  decompress,
  MessageSetWriter,
  readMessageSet,
  toMessage,
  writeMessageSet,
  type KafkaMessage,
} from '../../../../src/wire/kafka-0.8/messages/message-set.js';
import { RecordCursor } from '../../../../src/wire/kafka-4/raw-batch.js';
import { decodeRecordBatches } from '../../../../src/wire/kafka-4/record-batch.js';
import { lz4, sized, snappy, xerial } from '../../../support/clients/compressors.js';
import { corrupted, fuzzBinaryParser } from '../../../support/fuzz/fuzz-bytes.js';
import { bytesOf } from '../fixture.js';
import { compressedSet, messageBytes, messageSet } from '../../../support/fakes/message-set.js';

const CODECS = [
  ['gzip', 1, gzipSync],
  ['snappy, as one block', 2, snappy],
  ['snappy, as a stream', 2, xerial],
  ['lz4', 3, lz4],
] as const;

const bytes = fc.string({ maxLength: 150 }).map((value) => Buffer.from(value));
const messages = fc
  .tuple(
    fc.nat(),
    fc.array(fc.record({ key: fc.option(bytes), value: fc.option(bytes), gap: fc.nat({ max: 3 }) }), { minLength: 1, maxLength: 6 }),
  )
  .map(([first, all]) => {
    let offset = first;
    return all.map(({ key, value, gap }): KafkaMessage => ({ offset: (offset += gap + 1), key, value }));
  });
/** Converts to strings, because vitest compares buffers byte by byte. */
const textOf = (read: readonly KafkaMessage[]): unknown =>
  read.map(({ offset, key, value }) => [offset, key?.toString(), value?.toString()]);
const expectIntact = (set: Buffer, written: readonly KafkaMessage[]): void => {
  const { messages: read, unreadable, truncated } = readMessageSet(set);
  expect([textOf(read.map(toMessage)), unreadable, truncated]).toEqual([textOf(written), [], null]);
};

it('reads an uncompressed message set', async () => {
  await fuzzBinaryParser(messages, (written) => expectIntact(messageSet(written), written));
});

it('writes a readable message set with all offsets 0, for the broker to assign', async () => {
  await fuzzBinaryParser(messages, (written) => {
    const sent = written.map((message) => ({ ...message, offset: 0 }));
    expectIntact(writeMessageSet(written), sent);
  });
});

it('converts messages to a record batch and back', async () => {
  await fuzzBinaryParser(messages, (written) => {
    const { batches } = messageSetToBatches(messageSet(written), {
      from: 0,
      substituteTimes: written.map(({ offset }) => ({ endOffset: offset + 1, timestamp: 1e12 - offset })),
    });
    const batch = Buffer.concat(batches);
    const { records } = decodeRecordBatches(batch, []);
    expect(textOf(records)).toEqual(textOf(written));
    expect(records.map(({ time }) => time)).toEqual(written.map(({ offset }) => 1e12 - offset));
    const sent = messageSet(written.map((message) => ({ ...message, offset: 0 })));
    const cursor = new RecordCursor(batch);
    const writer = new MessageSetWriter(cursor.count, cursor.view.byteLength);
    while (cursor.advance()) writer.add(cursor.locateContent());
    expect(writer.toBuffer().toString('hex')).toBe(sent.toString('hex'));
  });
});

it('reports a message whose value is longer than the message, even with a valid CRC', () => {
  const set = messageBytes({ offset: 7, key: null, value: Buffer.from('abc') });
  set.writeInt32BE(4, set.length - 7);
  set.writeUInt32BE(crc32(set.subarray(16)), 12);
  const read = readMessageSet(Buffer.concat([set, messageBytes({ offset: 8, key: null, value: null })]));
  expect(read).toMatchObject({
    messages: [{ offset: 8 }],
    unreadable: [{ offset: 7, reason: 'the key or value is longer than the message' }],
  });
});

it('reports the full size of a truncated message', async () => {
  await fuzzBinaryParser(fc.tuple(messages, fc.nat()), ([written, at]) => {
    const last = messageBytes(written.at(-1) ?? { offset: 0, key: null, value: null });
    const keptBytes = 12 + (at % (last.length - 12));
    const set = Buffer.concat([messageSet(written.slice(0, -1)), last.subarray(0, keptBytes)]);
    const { messages: read, truncated } = readMessageSet(set);
    expect([read.length, truncated]).toEqual([written.length - 1, { offset: written.at(-1)?.offset, bytes: last.length }]);
  });
});

describe.each(CODECS)('a message set compressed with %s', (_name, codec, compress) => {
  it('is read as it was written', async () => {
    await fuzzBinaryParser(messages, (written) => expectIntact(compressedSet(written, codec, compress), written));
  });

  it('is reported by offset when truncated, and its neighbours are still read', () => {
    const [before, inside, after] = [1, 5, 6].map((offset) => ({ offset, key: null, value: Buffer.from('x'.repeat(500)) }));
    if (before === undefined || inside === undefined || after === undefined) throw new Error('three messages');
    const cut = compressedSet([inside], codec, (set) => compress(set.subarray(0, -20)));
    const set = Buffer.concat([messageBytes(before), cut, messageBytes(after)]);
    const reason = 'the compressed message set is truncated';
    const read = readMessageSet(set);
    expect({ ...read, messages: read.messages.map(toMessage) }).toEqual({
      messages: [before, after],
      next: 7,
      unreadable: [{ offset: 5, reason }],
      truncated: null,
    });
  });

  it('fails with a clear error when corrupt, and respects the size limit', async () => {
    const compressed = compress(messageSet([{ offset: 1, key: Buffer.from('k'), value: Buffer.from('some words '.repeat(40)) }]));
    await fuzzBinaryParser(corrupted([compressed]), (corrupt) => {
      try {
        expect(decompress(codec, corrupt, 4096).length).toBeLessThanOrEqual(4096);
      } catch (error) {
        expect(error).toBeInstanceOf(Error);
        if (error instanceof TypeError) throw error;
      }
    });
    expect(() => decompress(codec, compress(Buffer.alloc(5000)), 4096)).toThrow();
  });
});

it("reads a broker log that Kafka's own producer compressed with snappy and lz4", () => {
  const values = ['snappy', 'lz4'].flatMap((codec) => [1, 2, 3].map((i) => `${codec} ${i} ${'abcabc'.repeat(12)}`));
  expectIntact(
    bytesOf('kafka/message-set'),
    values.map((value, offset) => ({ offset, key: null, value: Buffer.from(value) })),
  );
});

it('decodes an overlapping LZ4 match', () => {
  // "abc", then 7 bytes from 3 back, then "xyzxy".
  const sequences = Buffer.concat([Buffer.of(0x33), Buffer.from('abc'), Buffer.of(3, 0), Buffer.of(0x50), Buffer.from('xyzxy')]);
  const frame = Buffer.concat([Buffer.from('04224d18604000', 'hex'), sized(sequences, false), Buffer.alloc(4)]);
  expect(decompress(3, frame, 100).toString()).toBe('abcabcabcaxyzxy');
});

it('reports a CRC mismatch, a newer format, an unknown codec and nested compression', () => {
  const good = { offset: 3, key: null, value: Buffer.from('v') };
  const corrupted = messageBytes(good);
  corrupted[corrupted.length - 1] = 0x77;
  const reasonOf = (set: Buffer): unknown => readMessageSet(set).unreadable;
  expect(reasonOf(corrupted)).toEqual([{ offset: 3, reason: 'CRC mismatch' }]);
  expect(reasonOf(messageBytes(good, 0x200))).toEqual([{ offset: 3, reason: 'message format v2 is not supported by Kafka 0.8' }]);
  expect(reasonOf(messageBytes(good, 4))).toEqual([{ offset: 3, reason: 'compression codec 4 is not supported by Kafka 0.8' }]);
  const twice = compressedSet([good], 1, () => gzipSync(compressedSet([good], 1, gzipSync)));
  expect(reasonOf(twice)).toEqual([{ offset: 3, reason: 'in the compressed message set: nested compression is not allowed' }]);
});

it('throws when the start of the next message cannot be determined', () => {
  expect(() => readMessageSet(new ByteWriter().i64(1n).i32(3).toBuffer())).toThrow(MalformedDataError);
});
