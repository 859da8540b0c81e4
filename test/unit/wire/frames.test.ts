import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MalformedDataError } from '../../../src/wire/bytes.js';
import { FrameDecoder, encodeFrame } from '../../../src/wire/frames.js';

const bodies = fc.array(fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes)));

test('frames are reassembled for any chunk boundaries', async () => {
  await fc.assert(
    fc.property(bodies, fc.array(fc.nat({ max: 12 })), (expected, sizes) => {
      const decoder = new FrameDecoder(40);
      let rest = Buffer.concat(expected.map(encodeFrame));
      const decoded: Buffer[] = [];
      for (const size of sizes) {
        decoded.push(...decoder.push(rest.subarray(0, size)));
        rest = rest.subarray(size);
      }
      decoded.push(...decoder.push(rest));
      expect(decoded.map(String)).toEqual(expected.map(String));
      expect(decoder.pendingBytes).toBe(0);
    }),
  );
});

test('an incomplete frame is buffered', () => {
  const decoder = new FrameDecoder(100);
  expect(decoder.push(encodeFrame(Buffer.from('abc')).subarray(0, 6))).toEqual([]);
  expect(decoder.pendingBytes).toBe(6);
});

test.each([
  ['longer than the limit', Buffer.from('00000065', 'hex')],
  ['of negative length', Buffer.from('ffffffff', 'hex')],
  ['from a web server', Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n')],
])('a frame %s is rejected', (_, bytes) => {
  expect(() => new FrameDecoder(100).push(bytes)).toThrow(MalformedDataError);
});
