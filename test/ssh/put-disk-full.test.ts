// Upload to a full disk, simulated by a `cat` that fails with ENOSPC.
// @module-tag linux
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { localHost, operator, sessionTo } from '../support/bed/operator.js';

it('reports the full file system and leaves no file', async () => {
  const user = operator();
  const bin = join(user.home, 'bin');
  const dir = join(user.home, 'dir');
  mkdirSync(bin);
  mkdirSync(dir);
  writeFileSync(join(bin, 'cat'), '#!/bin/sh\nhead -c 10\necho "cat: write error: No space left on device" >&2\nexit 1\n', { mode: 0o755 });
  writeFileSync(join(user.home, 'local'), 'x'.repeat(100_000));
  const session = await sessionTo({ ...user, env: { ...user.env, PATH: `${bin}:${String(process.env['PATH'])}` } }, localHost);
  const sha256 = createHash('sha256').update('x').digest('hex');
  const putting = session.put(join(user.home, 'local'), join(dir, 'target'), { sha256, mode: 0o600, deadlineMs: 10_000 });
  await expect(putting).rejects.toMatchObject({
    code: 'UPLOAD_FAILED',
    message: expect.stringMatching(/No space left on device[^]*could not be written\n\S+ +\d+ +\d+ +\d+ +\d+% /) as string,
    todo: [expect.stringMatching(/Free up space/) as string],
  });
  expect(readdirSync(dir)).toEqual([]);
  session.close();
  user.remove();
});
