// bundle.sh counts the files of an archive by the names that tar prints while it unpacks, so each directory must keep its final slash.
// @module-tag linux
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { packTarball } from '../../../../src/bundle/archive/tarball.js';

it('keeps files and directories apart for every length of a path', async () => {
  const paths = Array.from({ length: 290 }, (_, i) => `${i}${'x'.padEnd(i + 1, 'abcdefghijklmnopqrstuvwxyz/')}x/file`);
  const files = paths.map((path) => ({ path, mode: 0o644, content: Buffer.alloc(0) }));
  const listed = execFileSync('tar', ['-tzf', '-'], { input: await packTarball('top', files), encoding: 'utf8' });
  expect(listed.split('\n').filter((line) => line !== '' && !line.endsWith('/'))).toHaveLength(paths.length);
});
