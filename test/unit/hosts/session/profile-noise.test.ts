// Separating the output of a login profile from that of the script.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ShellStartupOutputFilter } from '../../../../src/hosts/session/execution.js';

it('finds the marker across any chunk boundaries, and passes on exactly the bytes after it', async () => {
  await fc.assert(
    fc.property(fc.string(), fc.uint8Array(), fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1 }), (noise, output, sizes) => {
      fc.pre(!`${noise}mark\n`.slice(0, -5).includes('mark\n'));
      const all = Buffer.concat([Buffer.from(`${noise}mark\n`), output]);
      const filter = new ShellStartupOutputFilter('mark');
      const after: Buffer[] = [];
      for (let at = 0, i = 0; at < all.length; i += 1) {
        const size = sizes[i % sizes.length] ?? 1;
        after.push(filter.filter(all.subarray(at, at + size)));
        at += size;
      }
      expect(Buffer.concat(after).equals(output)).toBe(true);
      expect(filter.markerSeen).toBe(true);
      expect(filter.noise).toBe(noise);
    }),
  );
});

it('passes nothing on before the marker, and keeps the tail of the noise', () => {
  const filter = new ShellStartupOutputFilter('mark');
  expect(filter.filter(Buffer.from('x'.repeat(5000))).length).toBe(0);
  expect(filter.filter(Buffer.from('mark')).length).toBe(0);
  expect(filter.noise).toMatch(/^x+mark$/);
  expect(filter.filter(Buffer.from('\n!')).toString()).toBe('!');
});
