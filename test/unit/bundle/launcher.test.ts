// @module-tag linux
// The launcher of the self-contained archive, which links the archive's software into the cache.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { scratch } from './archives.js';

/** Its program prints the cached software. @returns the path of the launcher */
function unpackArchive(content: string): string {
  const root = join(scratch(), 'any where');
  for (const dir of ['lib/bin', 'software']) mkdirSync(join(root, dir), { recursive: true });
  cpSync(new URL('../../../scripts/archive/launcher.sh', import.meta.url), join(root, 'bin/fams-ops'));
  writeFileSync(join(root, 'lib/bin/run.js'), 'cat "$XDG_CACHE_HOME"/fams-ops/* 2>/dev/null; true');
  for (const name of ['plugin.tgz', 'plugin.tgz.json']) writeFileSync(join(root, 'software', name), content);
  return join(root, 'bin/fams-ops');
}

const launch = (launcher: string, cache: string): { readonly stdout: string; readonly stderr: string } =>
  spawnSync('sh', [launcher], { env: { PATH: process.env['PATH'], XDG_CACHE_HOME: cache }, encoding: 'utf8' });

it('uses its own software after another copy of the archive, whose description fams-ops has rewritten', () => {
  const cache = scratch();
  const first = unpackArchive('a');
  expect(launch(first, cache).stdout).toBe('aa');
  rmSync(join(cache, 'fams-ops/plugin.tgz.json'));
  writeFileSync(join(cache, 'fams-ops/plugin.tgz.json'), 'A');
  expect(launch(first, cache).stdout).toBe('aA');
  expect(launch(unpackArchive('b'), cache).stdout).toBe('bb');
});

it('warns once of a cache that it cannot write, and works with another', () => {
  const launcher = unpackArchive('a');
  expect(launch(launcher, '/dev/null').stderr).toMatch(/^warning: cannot write to \/dev\/null\/fams-ops, .* Set XDG_CACHE_HOME .*\n$/);
  expect(launch(launcher, scratch())).toMatchObject({ stdout: 'aa', stderr: '' });
});
