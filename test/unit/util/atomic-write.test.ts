// Atomic file writes: the mode of the result, and what is visible before the commit.
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { PartialFile, temporaryPathFor, writeFileAtomically } from '../../../src/util/atomic-write.js';

function newDirectory(): string {
  const dir = mkdtempSync(join(tmpdir(), 'fams-file-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  return dir;
}

it.each([
  { umask: 0o077, mode: 0o644, expected: 0o644 },
  { umask: 0o000, mode: 0o600, expected: 0o600 },
  { umask: 0o027, mode: undefined, expected: 0o640 },
])('applies the mode, or else the umask: %o', async ({ umask, mode, expected }) => {
  const path = join(newDirectory(), 'file');
  const before = process.umask(umask);
  onTestFinished(() => void process.umask(before));
  await writeFileAtomically(path, '', mode);
  expect(statSync(path).mode & 0o777).toBe(expected);
});

it('keeps a secret private before the commit, and the old content after a discard', async () => {
  const dir = newDirectory();
  const path = join(dir, 'client.properties');
  const temporary = temporaryPathFor(path);
  writeFileSync(path, 'old');
  const file = new PartialFile(temporary, 0o600);
  await file.append([Buffer.from('new')]);
  expect(statSync(temporary).mode & 0o777).toBe(0o600);
  await file.discard();
  expect([readdirSync(dir), readFileSync(path, 'utf8')]).toEqual([['client.properties'], 'old']);
});
