import { randomBytes } from 'node:crypto';
import { mkdir, stat, statfs, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { loadRemoteScript } from '../../../../../src/hosts/session/scripts.js';
import { parseLogDirSpace } from '../../../../../src/kafka/kraft/admin/log-dir-moves.js';
import { SHELLS, TestHost } from '../../../../support/fakes/test-shells.js';

it.each(SHELLS)('reads the file system of each log directory and what the broker has yet to delete, with %s', async (shell) => {
  const host = new TestHost(shell);
  const session = host.session();
  onTestFinished(() => {
    session.close();
    host.remove();
  });
  const used = join(host.home, 'disk 1');
  const link = join(host.home, 'link');
  for (const name of ['t-0', 't-1.0a-delete', 't-2.0b-delete']) {
    await mkdir(join(used, name), { recursive: true });
    await writeFile(join(used, name, '0.log'), randomBytes(1e6), { flush: true });
  }
  await symlink(host.fakes, link);
  const run = (...dirs: readonly string[]) => session.run(loadRemoteScript('log-dir-space'), dirs, { deadlineMs: 20_000 });
  const [first, second] = (await run(used, link)).stdout.split('\n').map(parseLogDirSpace);
  const { blocks, bsize } = await statfs(used);
  expect((first?.deletingBytes ?? 0) / 1e6).toBeCloseTo(2, 0);
  expect(second).toMatchObject({ device: String((await stat(used)).dev), sizeBytes: blocks * bsize, deletingBytes: 0 });
  expect(await run(used, join(host.home, 'gone'))).toMatchObject({ code: 1, stdout: '' });
});

it('accepts only five numbers that describe a file system with a size', async () => {
  const word = fc.oneof({ weight: 8, arbitrary: fc.nat() }, fc.constantFrom(0, -1, 1.5, NaN));
  const property = fc.property(fc.array(word, { minLength: 4, maxLength: 6 }), (words) => {
    const [, blockSize = 0, blocks = 0, free = 0] = words;
    const isValid = words.length === 5 && words.every((one) => Number.isInteger(one) && one >= 0) && blockSize * blocks > 0;
    expect(parseLogDirSpace(words.join(' '))?.freeBytes).toBe(isValid ? free * blockSize : undefined);
  });
  await fc.assert(property, { seed: 113, numRuns: 500 });
});
