// Zstandard frames, as the reference implementation writes them.
import { describe, expect, it } from 'vitest';
import { decompressZstd } from '../../../src/wire/compression/zstd.js';

const TEXT = 'record 1\n'.repeat(40_000);
/** TEXT piped through `zstd --no-check`: several blocks and no content size, like the frames of Kafka's Java client. */
const FRAME = Buffer.from('KLUv/QBYjAAASHJlY29yZCAxCgEA9P/MyxFMAAAIZAEA/P85EAJNAAAIZQEAPH45EAI=', 'base64');

describe('decompressZstd', () => {
  it('decompresses concatenated frames', () => {
    expect(decompressZstd(Buffer.concat([FRAME, FRAME]), 1 << 20).toString()).toBe(TEXT + TEXT);
  });

  it('decompresses a frame that is much smaller than its window', () => {
    expect(decompressZstd(Buffer.from('28b52ffd005869000068656c6c6f207265636f72640a', 'hex'), 1 << 20).toString()).toBe('hello record\n');
  });

  it('rejects output above the size limit', () => {
    expect(() => decompressZstd(FRAME, 200_000)).toThrow('exceeds 200000 bytes');
  });

  it.each(['28b52ffda00000002009000061', '28b52ffd00a009000061'])('rejects the frame %s, which would allocate 512 MiB or more', (hex) => {
    for (const before of [[], [FRAME]])
      expect(() => decompressZstd(Buffer.concat([...before, Buffer.from(hex, 'hex')]), 1 << 20)).toThrow('exceeds 1048576 bytes');
  });

  it('rejects a truncated frame', () => {
    for (let length = 1; length < FRAME.length; length += 1)
      expect(() => decompressZstd(FRAME.subarray(0, length), 1 << 20), `${length}`).toThrow();
  });
});
