// Fuzz tests for Kafka 4 responses, generated from Kafka's schemas for every API and version, and for their frames.
// @module-tag mvn
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ByteReader, ByteWriter, MalformedDataError } from '../../../src/wire/bytes.js';
import { encodeFrame, FrameDecoder } from '../../../src/wire/frames.js';
import { messageCodecOf, type ProtocolFieldValue, type ProtocolStruct } from '../../../src/wire/kafka-4/codec.js';
import { KAFKA_API_NAMES } from '../../../src/wire/kafka-4/names.js';
import {
  includesVersion,
  parseVersionRange,
  protocolSchemaOf,
  type ProtocolMessageSchema,
  type ProtocolSchemaField,
} from '../../../src/wire/kafka-4/schema.js';
import { corrupted, countValues, fuzzBinaryParser } from '../../support/fuzz/fuzz-bytes.js';
import { FUZZ_SEED, RUN_FACTOR } from '../../support/fuzz/fuzz-limits.js';

const bytes = (minLength: number, maxLength: number): fc.Arbitrary<Buffer> =>
  fc.uint8Array({ minLength, maxLength }).map((array) => Buffer.from(array));

const PRIMITIVES: Readonly<Record<string, fc.Arbitrary<ProtocolFieldValue>>> = {
  bool: fc.boolean(),
  int8: fc.integer({ min: -0x80, max: 0x7f }),
  int16: fc.integer({ min: -0x8000, max: 0x7fff }),
  uint16: fc.nat(0xffff),
  int32: fc.integer(),
  int64: fc.maxSafeInteger(),
  float64: fc.double(),
  uuid: bytes(16, 16).map((id) => id.toString('base64url')),
  string: fc.string({ maxLength: 6 }),
  bytes: bytes(0, 6),
  records: bytes(0, 6),
};

function responses(schema: ProtocolMessageSchema, version: number): fc.Arbitrary<ProtocolStruct> {
  const valuesOf = (field: ProtocolSchemaField, type: string): fc.Arbitrary<ProtocolFieldValue> =>
    type.startsWith('[]')
      ? fc.array(valuesOf(field, type.slice(2)), { maxLength: 2 })
      : (PRIMITIVES[type] ?? structs(field.fields ?? schema.commonStructs?.find(({ name }) => name === type)?.fields ?? []));
  const structs = (fields: readonly ProtocolSchemaField[]): fc.Arbitrary<ProtocolStruct> => {
    const members = fields
      .filter(({ versions }) => includesVersion(versions, version))
      .map((field) => {
        const values = valuesOf(field, field.type);
        const key = field.name.charAt(0).toLowerCase() + field.name.slice(1);
        return [key, includesVersion(field.nullableVersions, version) ? fc.option(values) : values] as const;
      });
    return fc.record(Object.fromEntries(members), { noNullPrototype: true });
  };
  return structs(schema.fields);
}

describe('every version of a response round-trips, and yields a value or one clear error when corrupted:', () => {
  it.each(KAFKA_API_NAMES)('%s', async (name) => {
    const schema = protocolSchemaOf(name, 'Response');
    const { from, to } = parseVersionRange(schema.validVersions);
    for (let version = from; version <= to; version++) {
      const codec = messageCodecOf(schema, version);
      const encoded = (await fc.sample(responses(schema, version), { seed: FUZZ_SEED, numRuns: 4 * RUN_FACTOR })).map((response) => {
        const writer = new ByteWriter();
        codec.write(writer, response);
        const reader = new ByteReader(writer.toBuffer());
        expect(codec.read(reader), `version ${version}`).toMatchObject(response);
        expect(reader.remaining).toBe(0);
        return writer.toBuffer();
      });
      const read = (body: Buffer): void => {
        try {
          expect(countValues(codec.read(new ByteReader(body)))).toBeLessThan(8 * body.length + 50);
        } catch (error) {
          if (!(error instanceof MalformedDataError)) throw error;
        }
      };
      await fuzzBinaryParser(corrupted(encoded), read, 100);
    }
  });
});

it('a corrupted stream yields the same frames or the same error however it is split into chunks', async () => {
  const LIMIT = 1000;
  const decode = (chunks: readonly Buffer[]): readonly Buffer[] | string => {
    const decoder = new FrameDecoder(LIMIT);
    try {
      const frames = chunks.flatMap((chunk) => decoder.push(chunk));
      expect(decoder.pendingBytes).toBeLessThan(LIMIT + 4);
      return frames;
    } catch (error) {
      if (error instanceof MalformedDataError) return error.message;
      throw error;
    }
  };
  const streams = (await fc.sample(fc.array(bytes(0, 40), { minLength: 1, maxLength: 4 }), { seed: FUZZ_SEED, numRuns: 20 })).map(
    (bodies) => Buffer.concat(bodies.map(encodeFrame)),
  );
  await fuzzBinaryParser(fc.tuple(corrupted(streams), fc.array(fc.nat(100))), ([stream, cuts]) => {
    const starts = [0, ...cuts.toSorted((a, b) => a - b)];
    expect(decode(starts.map((start, i) => stream.subarray(start, starts[i + 1])))).toEqual(decode([stream]));
  });
});
