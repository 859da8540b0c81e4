import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { linesOf, parseInputLine } from '../../../src/flows/topics/produce/input.js';

const TEXT = { keySeparator: null, json: false, headers: [] };

describe('the input of topics produce', () => {
  it('has the same lines however it is split into chunks, with any line ending and a byte order mark', () =>
    fc.assert(
      fc.property(
        fc.array(fc.string({ minLength: 1, unit: 'grapheme' })),
        fc.constantFrom('\n', '\r\n'),
        fc.integer({ min: 1, max: 9 }),
        async (lines, ending, size) => {
          const bytes = Buffer.from(`\uFEFFfirst${ending}${lines.join(ending)}`);
          const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) => bytes.subarray(i * size, (i + 1) * size));
          const found: string[] = [];
          for await (const batch of linesOf(Readable.from(chunks))) found.push(...batch.map(String));
          expect(found).toEqual(['first', ...lines]);
        },
      ),
      { seed: 41 },
    ));

  it.each([
    ['iconv -f UTF-16 ', Buffer.from('\uFEFFfirst\nsecond\n', 'utf16le')],
    ['iconv -f UTF-16 ', Buffer.from('\uFEFFfirst\nsecond\n', 'utf16le').swap16()],
    ['iconv -f UTF-16LE', Buffer.from('first\nsecond\n', 'utf16le')],
    ['gzip -dc', gzipSync('first\nsecond\n')],
    ["tr '", Buffer.from('first\rsecond\r')],
  ])('is refused before the first line if it needs %s', async (command, bytes) => {
    const found: Buffer[] = [];
    const read = async (): Promise<void> => {
      for await (const lines of linesOf(Readable.from([...bytes].map((byte) => Buffer.of(byte))))) found.push(...lines);
    };
    await expect(read()).rejects.toMatchObject({ code: 'USAGE', todo: [expect.stringContaining(command), expect.any(String)] });
    expect(found).toEqual([]);
  });

  it('must be UTF-8 if it is JSON', () => {
    expect(() => parseInputLine(Buffer.from('{"value":"ü"}', 'latin1'), { ...TEXT, json: true })).toThrow('not valid UTF-8');
  });

  it('is split at the first key separator', () => {
    expect(parseInputLine(Buffer.from('a→b→c'), { ...TEXT, keySeparator: '→' })).toMatchObject({
      key: Buffer.from('a'),
      value: Buffer.from('b→c'),
    });
    expect(() => parseInputLine(Buffer.from('abc'), { ...TEXT, keySeparator: ':' })).toThrow('key separator');
    expect(parseInputLine(Buffer.from(' '), { ...TEXT, keySeparator: ':' })).toBeNull();
  });

  it('can be JSON with binary data, tombstones, headers and a time', () => {
    const line = '{"key":{"base64":"/wA="},"value":null,"headers":[{"key":"h","value":"v"}],"time":"1970-01-01T00:00:01Z"}';
    expect(parseInputLine(Buffer.from(line), { ...TEXT, json: true })).toEqual({
      key: Buffer.from([255, 0]),
      value: null,
      headers: [{ key: 'h', value: Buffer.from('v') }],
      time: 1000,
    });
    expect(() => parseInputLine(Buffer.from('{"value":5}'), { ...TEXT, json: true })).toThrow('neither a string');
  });
});
