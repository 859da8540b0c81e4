// The decoders of topics tail. cluster/topics-tail-schemas has the records of Confluent's serializers.
import avro from 'avsc';
import * as fc from 'fast-check';
import protobuf from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { parseInputLine } from '../../../src/flows/topics/produce/input.js';
import { formatRecordAsJson } from '../../../src/views/topics/record.js';
import { avroDecoder } from '../../../src/wire/schemas/avro.js';
import { protobufDecoder } from '../../../src/wire/schemas/protobuf.js';
import { FUZZ_SEED } from '../../support/fuzz/fuzz-limits.js';

const NODE_SCHEMA: avro.Schema = {
  type: 'record',
  name: 'Node',
  fields: [
    { name: 'text', type: ['string', 'null'] },
    { name: 'numbers', type: { type: 'map', values: { type: 'array', items: { type: 'long', logicalType: 'timestamp-millis' } } } },
    { name: 'nulls', type: { type: 'array', items: 'null' } },
    { name: 'next', type: ['null', 'Node'] },
  ],
};
// Confluent's serializers accept a default that is not of the first type of its union.
const NODE = JSON.stringify(NODE_SCHEMA).replace('["string","null"]', '$&,"default":null');
const schemaOf = (text: string, references: readonly string[] = []) => ({
  type: '',
  text,
  references: references.map((one) => ({ name: '', text: one })),
});

describe('Avro', () => {
  const decode = avroDecoder(schemaOf(NODE));

  it("reads what avsc's own encoder writes", async () => {
    const type = avro.Type.forSchema(NODE_SCHEMA);
    const numbers = fc.dictionary(fc.stringMatching(/^[a-z"]{0,3}$/), fc.array(fc.integer()));
    const node = fc.record({
      text: fc.option(fc.string({ unit: 'grapheme' })),
      numbers,
      nulls: fc.constant([null]),
      next: fc.constant(null),
    });
    await fc.assert(
      fc.property(node, node, (outer, next) => {
        expect(JSON.parse(decode(type.toBuffer({ ...outer, next })))).toEqual({ ...outer, next });
      }),
      { seed: FUZZ_SEED },
    );
  });

  it('gives JSON or an error for any bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 12 }), (bytes) => {
        const read = (): string => {
          try {
            return decode(Buffer.concat([Buffer.of(2), bytes]));
          } catch (error) {
            return JSON.stringify(String(error));
          }
        };
        expect(JSON.parse(read())).toBeDefined();
      }),
      { seed: FUZZ_SEED, numRuns: 500 },
    );
  });

  it('names the branch of a union of records', () => {
    const union = JSON.stringify(['Created', 'Deleted'].map((name) => ({ type: 'record', name, fields: [{ name: 'id', type: 'int' }] })));
    expect(avroDecoder(schemaOf(union))(Buffer.of(2, 2))).toBe('{"Deleted":{"id":1}}');
  });

  it('refuses an array that claims a trillion nulls', () => {
    expect(() => decode(Buffer.from('0200808080808040', 'hex'))).toThrow('do not match');
  });

  const record = (name: string, fields: Readonly<Record<string, unknown>>): object => ({
    type: 'record',
    name,
    fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
  });
  const decodeOne = (schema: object, ...references: readonly object[]): string =>
    avroDecoder(
      schemaOf(
        JSON.stringify(schema),
        references.map((one) => JSON.stringify(one)),
      ),
    )(Buffer.of(2));

  it.each(['größe', '数量', 'a";globalThis.x=1;"b', '__proto__'])('keeps the name %s as text', (name) => {
    const schema = record('my-shop.Order', { [name]: { type: 'enum', name: 'Unit', symbols: ['A', name] } });
    expect(decodeOne(schema)).toBe(`{${JSON.stringify(name)}:${JSON.stringify(name)}}`);
    expect('x' in globalThis).toBe(false);
  });

  it('takes two references that define the same type', () => {
    const references = ['Net', 'Gross'].map((name) => record(`shop.${name}`, { money: record('Money', { cents: 'int' }) }));
    expect(decodeOne(record('shop.Order', { price: 'Gross' }), ...references)).toBe('{"price":{"money":{"cents":1}}}');
  });

  it('finds a type without a namespace from within one, and names a type that is missing', () => {
    const order = record('shop.Order', { price: 'Money' });
    expect(decodeOne(order, record('Money', { cents: 'int' }))).toBe('{"price":{"cents":1}}');
    expect(() => decodeOne(order)).toThrow('undefined type name: Money');
  });

  it('reads decimals in bytes and in a fixed type', () => {
    const decimal = { logicalType: 'decimal', precision: 2, scale: 1 };
    expect(decodeOne(record('R', { a: { type: 'fixed', name: 'F', size: 1, ...decimal } }))).toBe('{"a":0.2}');
    expect(avroDecoder(schemaOf(JSON.stringify(record('R', { a: { type: 'bytes', ...decimal } }))))(Buffer.of(2, 255))).toBe('{"a":-0.1}');
  });
});

describe('Protobuf', () => {
  const MONEY = 'syntax = "proto3"; package shop; message Money { int64 cents = 1; }';
  const ORDER = `syntax = "proto3"; package shop; import "money.proto"; import "confluent/meta.proto"; import "google/type/date.proto";
    enum First { A = 0; }
    message Order { map<string, Money> prices = 1 [(confluent.field_meta) = { doc: "x" }]; google.type.Date due_on = 2; message Inner { bytes b = 1; } }`;
  const decode = protobufDecoder(schemaOf(ORDER, [MONEY]));

  it('reads source text with references and built-in types', () => {
    const { root } = protobuf.parse('syntax = "proto3"; message M { int64 c = 1; } message O { map<string, M> p = 1; M d = 2; }');
    const type = root.lookupType('O');
    const bytes = type.encode(type.fromObject({ p: { a: { c: '9007199254740993' } }, d: { c: 2027 } })).finish();
    expect(decode(Buffer.concat([Buffer.of(0), bytes]))).toBe('{"prices":{"a":{"cents":"9007199254740993"}},"due_on":{"year":2027}}');
  });

  it("reads the types of google/type that Confluent's registry has built in", () => {
    const source = 'syntax = "proto3"; message M { google.type.Decimal a = 1; google.type.DateTime b = 2; google.type.Month c = 3; }';
    expect(protobufDecoder(schemaOf(source))(Buffer.from('000a030a0137120620054202083c1803', 'hex'))).toBe(
      '{"a":{"value":"7"},"b":{"hours":5,"utc_offset":{"seconds":"60"}},"c":"MARCH"}',
    );
  });

  it('follows the message indexes', () => {
    expect(decode(Buffer.from('0400000a01ff', 'hex'))).toBe('{"b":"/w=="}');
    expect(() => decode(Buffer.from('0202', 'hex'))).toThrow('does not have the message');
    expect(() => decode(Buffer.from('feffffff07', 'hex'))).toThrow('indexes are invalid');
  });

  it('refuses a name that is not an identifier in a binary descriptor', () => {
    const field = (number: number, bytes: Buffer): Buffer => Buffer.concat([Buffer.of(number * 8 + 2, bytes.length), bytes]);
    const named = Buffer.concat([field(1, Buffer.from('a"];globalThis.x=1;//')), Buffer.from('180120012805', 'hex')]);
    const file = field(4, Buffer.concat([field(1, Buffer.from('M')), field(2, named)]));
    expect(() => protobufDecoder(schemaOf(file.toString('base64')))).toThrow('invalid name');
  });
});

it('topics produce takes a record that was not decoded, and refuses one that was', () => {
  const record = { offset: 0, key: null, value: Buffer.of(0, 1), time: null };
  const produce = (value: { json: string } | { reason: string }) =>
    parseInputLine(Buffer.from(formatRecordAsJson(0, { ...record, decoded: { key: null, value: { schemaId: 1, ...value } } })), {
      keySeparator: null,
      json: true,
      headers: [],
    });
  expect(produce({ reason: 'unknown' })?.value).toEqual(record.value);
  expect(() => produce({ json: '"text"' })).toThrow('--raw');
});
