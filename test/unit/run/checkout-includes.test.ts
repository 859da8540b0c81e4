// @module-tag git
// The standing of real git checkouts whose inventory has several files.
import { appendFileSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { loadInventory } from '../../../src/inventory/load.js';
import { envFileNotes } from '../../../src/run/secrets.js';
import { apply, clone, git, root, standing, useRepository } from './checkouts.js';

useRepository();

const topWith = (include: string): string =>
  `include: ${include}\ncluster: fams\nhosts: [10.0.0.1]\nssh: { user: fams }\nkafka: { version: 4.4.0 }\n`;
const shop = (topics: string): string => `users: [{ name: shop, read: [${topics}] }]\n`;

function commit(dir: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, dir, name)), { recursive: true });
    writeFileSync(join(root, dir, name), text);
  }
  git(dir, 'add', '.');
  git(dir, 'commit', '-m', 'change');
}

const split = (): void => commit('main', { 'fams.yaml': topWith("['teams/*.yaml']"), 'teams/shop.yaml': shop('a') });

it('a split changes nothing', async () => {
  split();
  expect(await standing('main')).toBe('applied');
});

it.each([
  ['an edit of an included file', { 'teams/shop.yaml': shop('a, b') }],
  ['a new file that matches', { 'teams/new.yaml': 'topics: [{ name: new }]' }],
])('a clone is stale until it has %s', async (_, change) => {
  split();
  clone('old');
  commit('main', change);
  await apply('main');
  commit('old', { 'teams/other.yaml': 'topics: [{ name: other }]' });
  expect(await standing('old')).toBe('stale, from a');
  git('old', 'pull', '--no-rebase', '--no-edit');
  expect(await standing('old')).toBe('new');
});

it('finds the last inventory in files that have since been deleted or are no longer included', async () => {
  clone('author');
  const files = { 'fams.yaml': topWith("[one.yaml, 'teams/*.yaml']"), 'one.yaml': 'include: two.yaml', 'two.yaml': shop('a, b') };
  const all = { ...files, 'teams/gone.yaml': 'topics: [{ name: gone }]', 'teams/kept.yaml': '' };
  commit('author', all);
  await apply('author');
  // As after a squash merge, only the content tells that this history has it.
  commit('main', all);
  git('main', 'rm', 'one.yaml', 'two.yaml', 'teams/gone.yaml');
  commit('main', { 'fams.yaml': `${topWith('teams/kept.yaml')}${shop('a, c')}` });
  expect(await standing('main')).toBe('new');
});

it('finds the last inventory in files behind a link to a directory', async () => {
  clone('author');
  for (const dir of ['author', 'main']) {
    commit(dir, { 'fams.yaml': topWith("['teams/**/*.yaml']"), 'teams/own.yaml': '', 'shop/kafka.yaml': shop('a, b') });
    symlinkSync('../shop', join(root, dir, 'teams/shop'));
    commit(dir, {});
  }
  await apply('author');
  appendFileSync(join(root, 'main', 'fams.yaml'), 'topics: [{ name: more }]');
  expect(await standing('main')).toBe('new');
});

it('takes an ignored file as it is now', async () => {
  clone('author');
  for (const dir of ['author', 'main'])
    commit(dir, {
      '.gitignore': 'local.yaml',
      'local.yaml': 'ssh: { port: 2222 }',
      'fams.yaml': `${topWith('local.yaml')}${shop('a, b')}`,
    });
  await apply('author');
  appendFileSync(join(root, 'main', 'fams.yaml'), 'topics: [{ name: more }]');
  expect(await standing('main')).toBe('new');
});

it('warns of an envFile that git tracks, until its remedy is followed', async () => {
  commit('main', { 'fams.yaml': `${topWith('[]')}envFile: a.env`, 'a.env': 'A=1' });
  const notes = async (): Promise<readonly string[]> => envFileNotes((await loadInventory(join(root, 'main', 'fams.yaml'))).cluster);
  expect(await notes()).toEqual([expect.stringContaining('Secrets come from'), expect.stringContaining('git rm --cached')]);
  git('main', 'rm', '--cached', 'a.env');
  expect(await notes()).toHaveLength(1);
});
