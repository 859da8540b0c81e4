// LZ4 sequences with every kind of overlap, against a decoder that copies one byte at a time.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decompressLz4 } from '../../../src/wire/compression/lz4.js';
import { sized } from '../../support/clients/compressors.js';

const extension = (length: number): readonly number[] =>
  length < 15 ? [] : [...Array.from({ length: Math.floor((length - 15) / 255) }, () => 255), (length - 15) % 255];

const sequence = fc.record({
  literals: fc.uint8Array({ maxLength: 40 }),
  distance: fc.oneof(fc.nat({ max: 20 }), fc.nat({ max: 5000 })),
  extra: fc.oneof(fc.nat({ max: 20 }), fc.nat({ max: 600 })),
});

it('decodes matches within and across blocks, and keeps earlier results', async () => {
  let previous: readonly [Buffer, Buffer] = [Buffer.alloc(0), Buffer.alloc(0)];
  const property = fc.property(fc.array(fc.array(sequence), { maxLength: 3 }), (blocks) => {
    const expected = [7];
    const encoded = blocks.map((sequences) => {
      const bytes = sequences.flatMap(({ literals, distance, extra }) => {
        const back = 1 + (distance % expected.push(...literals));
        for (let i = 0; i < extra + 4; i += 1) expected.push(expected.at(-back) ?? 0);
        const token = 16 * Math.min(15, literals.length) + Math.min(15, extra);
        return [token, ...extension(literals.length), ...literals, back % 256, back >> 8, ...extension(extra)];
      });
      return sized(Buffer.from([...bytes, 0]), false);
    });
    const frame = Buffer.concat([Buffer.from('04224d18404000', 'hex'), sized(Buffer.of(7), true), ...encoded, Buffer.alloc(4)]);
    const result = decompressLz4(frame, 1 << 20);
    expect([result.equals(Buffer.from(expected)), previous[0].equals(previous[1])]).toEqual([true, true]);
    previous = [result, Buffer.from(expected)];
  });
  await fc.assert(property, { seed: 821, numRuns: 300 });
});

it('rejects a match that reaches before the output', () => {
  const frame = Buffer.concat([Buffer.from('04224d18604000', 'hex'), sized(Buffer.of(0x10, 7, 2, 0, 0), false), Buffer.alloc(4)]);
  expect(() => decompressLz4(frame, 1 << 20)).toThrow('LZ4 match out of bounds');
});
