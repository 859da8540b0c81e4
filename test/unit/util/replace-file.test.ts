import {
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { replaceFile, rewriteFile } from '../../../src/util/replace-file.js';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'fams-file-'));
});
afterEach(() => {
  rmSync(dir, { recursive: true });
});

it('replaces a file atomically, so that an open reader still gets the old content', async () => {
  const path = join(dir, 'fams.prom');
  writeFileSync(path, 'old old old', { mode: 0o600 });
  const reader = openSync(path, 'r');
  await replaceFile(path, 'new');
  const buffer = Buffer.alloc(20);
  expect(buffer.toString('utf8', 0, readSync(reader, buffer))).toBe('old old old');
  expect(readFileSync(path, 'utf8')).toBe('new');
  expect(statSync(path).mode & 0o777).toBe(0o644);
  expect(readdirSync(dir)).toEqual(['fams.prom']);
});

it("keeps the mode of a user's file, and the link to it", async () => {
  const [path, link] = [join(dir, 'production.yaml'), join(dir, 'fams.yaml')];
  writeFileSync(path, 'old', { mode: 0o600 });
  symlinkSync(path, link);
  await rewriteFile(link, 'new');
  expect([readFileSync(path, 'utf8'), statSync(link).mode & 0o777]).toEqual(['new', 0o600]);
});

it('leaves no temporary file after a failure', async () => {
  const path = join(dir, 'taken');
  mkdirSync(path);
  await expect(replaceFile(path, 'new')).rejects.toMatchObject({ code: 'COMMAND_FAILED', where: { file: path } });
  expect(readdirSync(dir)).toEqual(['taken']);
});

it('names the missing directory', async () => {
  const path = join(dir, 'absent', 'fams.prom');
  await expect(replaceFile(path, 'new')).rejects.toMatchObject({
    where: { file: path },
    todo: [expect.stringContaining(join(dir, 'absent'))],
  });
});
