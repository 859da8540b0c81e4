// Compares the checksums with those of kafkajs and zlib.
import Module, { createRequire } from 'node:module';
import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { crc32c, messageCrc, viewOf } from '../../../src/wire/crc.js';
import { fuzzBinaryParser } from '../../support/fuzz/fuzz-bytes.js';

const kafkajsCrc32c = createRequire(import.meta.url)('kafkajs/src/protocol/recordBatch/crc32C') as (bytes: Buffer) => number;

/** Unaligned, and on both sides of the size from which the addon is used. */
const inputs = fc
  .tuple(fc.uint8Array({ minLength: 1, maxLength: 99 }), fc.nat({ max: 7 }), fc.oneof(fc.nat({ max: 40 }), fc.nat({ max: 2000 })))
  .map(([pattern, start, length]) => Buffer.alloc(start + length, pattern).subarray(start));

it('computes CRC-32C', async () => {
  expect(crc32c(Buffer.from('123456789'))).toBe(0xe3069283);
  await fuzzBinaryParser(inputs, (bytes) => expect(crc32c(bytes)).toBe(kafkajsCrc32c(bytes) >>> 0));
});

it('computes CRC-32C without the optional addon', async () => {
  // The query gives a separate instance of the module, which has not loaded the addon yet.
  const fresh = await vi.importActual<{ crc32c: typeof crc32c }>('../../../src/wire/crc.ts?without-addon');
  const require = vi.spyOn(Module.prototype, 'require').mockImplementationOnce(() => {
    throw new Error('Cannot find module');
  });
  const bytes = Buffer.alloc(5000, 'fams-ops');
  expect(fresh.crc32c(bytes)).toBe(kafkajsCrc32c(bytes) >>> 0);
  expect(require).toHaveBeenCalledExactlyOnceWith('@node-rs/crc32');
});

it('computes CRC-32', async () => {
  await fuzzBinaryParser(inputs, (bytes) => expect(messageCrc(viewOf(bytes), 0, bytes.length)).toBe(crc32(bytes) | 0));
});
