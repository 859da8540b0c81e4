// Tests that git does not pick up the secrets that fams-ops writes.
// @module-tag git
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { keepOutOfGit } from '../../../src/run/git-ignore.js';
import { scratch } from '../bundle/archives.js';

const ELSEWHERE = '/nonexistent/fams.yaml';

const git = (cwd: string, ...args: readonly string[]): string => execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' });

function repository(): string {
  const dir = scratch();
  git(dir, 'init');
  return dir;
}

function addAll(dir: string): readonly string[] {
  git(dir, 'add', '--all');
  return git(dir, 'ls-files', '-z').split('\0').slice(0, -1);
}

it.each(['shop.properties', '#a [b]*.py ', '!shop', '-x', ':(top)a'])('ignores %j and nothing else, once', async (name) => {
  const dir = repository();
  mkdirSync(join(dir, 'apps'));
  writeFileSync(join(dir, 'apps/.gitignore'), 'build');
  const path = join(dir, 'apps', name);
  expect(await keepOutOfGit([path], ELSEWHERE)).toEqual([`Added ${name} to ${dir}/apps/.gitignore.`]);
  for (const file of [name, 'build', 'other.py']) writeFileSync(join(dir, 'apps', file), 'text');
  expect(await keepOutOfGit([path], ELSEWHERE)).toEqual([]);
  expect(addAll(dir)).toEqual(['apps/.gitignore', 'apps/other.py']);
});

it("covers the inventory's project before it becomes a repository", async () => {
  const dir = scratch();
  const ignore = (): Promise<readonly string[]> => keepOutOfGit([join(dir, 'shop.cjs')], join(dir, 'inventory/fams.yaml'));
  expect([await ignore(), await ignore()]).toEqual([[expect.stringContaining('Added')], []]);
  writeFileSync(join(dir, 'shop.cjs'), 'secret');
  git(dir, 'init');
  expect(addAll(dir)).toEqual(['.gitignore']);
});

it('writes nothing outside a repository, or where a pattern already matches', async () => {
  const plain = scratch();
  const covered = repository();
  writeFileSync(join(covered, '.gitignore'), '*.cjs\n');
  expect(await keepOutOfGit([join(plain, 'shop.cjs'), join(covered, 'shop.cjs')], ELSEWHERE)).toEqual([]);
  expect([readdirSync(plain), readFileSync(join(covered, '.gitignore'), 'utf8')]).toEqual([[], '*.cjs\n']);
});

it('warns of a tracked file, with a remedy that works', async () => {
  const dir = repository();
  writeFileSync(join(dir, 'shop.cjs'), 'secret');
  addAll(dir);
  const [, warning = ''] = await keepOutOfGit([join(dir, 'shop.cjs')], ELSEWHERE);
  expect(warning).toContain('warning: git already tracks');
  execFileSync('sh', ['-c', warning.split('Run: ')[1] ?? 'false'], { cwd: dir });
  expect(addAll(dir)).toEqual(['.gitignore']);
});

it('warns if .gitignore cannot be written', async () => {
  const dir = repository();
  mkdirSync(join(dir, '.gitignore'));
  expect(await keepOutOfGit([join(dir, 'shop.cjs')], ELSEWHERE)).toEqual([expect.stringMatching(/^warning: cannot add shop\.cjs/)]);
});
