// @module-tag git
// @module-tag openssl
// The standing of real git checkouts, and the access that a stale one would give back.
import { execFileSync } from 'node:child_process';
import { appendFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { CompanyCa } from '../../support/fixtures/company-ca.js';
import { apply, clone, commit, edit, git, read, root, standing, useRepository } from './checkouts.js';

useRepository();

describe.each([false, true])('with entries of 0.8.0: %s', (isEarlierRelease) => {
  const change = async (topics: string): Promise<void> => {
    commit('main', topics);
    await apply('main', { isEarlierRelease });
  };

  it('a branch is stale until it has merged the last inventory', async () => {
    clone('branch');
    await change('a, b');
    commit('branch', 'a, c');
    expect(await standing('branch')).toBe('stale, from a');
    git('branch', 'pull', '--no-rebase', '--strategy-option=ours', '--no-edit');
    expect(await standing('branch')).toBe('new');
  });

  it('a revert is deliberate, but a clone from before the revert is stale', async () => {
    await change('a, b');
    clone('old');
    clone('reverting');
    git('reverting', 'revert', '--no-edit', 'HEAD');
    expect(await standing('reverting')).toBe('new');
    await change('a');
    expect(await standing('old')).toBe('stale, from a,b');
    commit('old', 'a, b, c');
    expect(await standing('old')).toBe('stale, from a,b');
    clone('again');
    git('again', 'revert', '--no-edit', 'HEAD');
    expect(await standing('again')).toBe('new');
  });

  it('a squash merge, a comment and a new file name hide nothing', async () => {
    clone('feature');
    commit('feature', 'a, x');
    commit('feature', 'a, b');
    await apply('feature', { isEarlierRelease });
    commit('main', 'b, a');
    git('main', 'mv', 'fams.yaml', 'prod.yaml');
    git('main', 'commit', '-m', 'rename');
    commit('main', 'a', '', 'prod.yaml');
    expect(await standing('main', {}, 'prod.yaml')).toBe('new');
  });

  it('a shallow clone is stale only if it equals a superseded inventory', async () => {
    clone('shallow', '--depth=1');
    await change('a, b');
    expect(await standing('shallow')).toBe('stale, from a');
    edit('shallow', 'a, c');
    expect(await standing('shallow')).toBe('new');
  });
});

it('the checkout that has applied uncommitted changes stays current, and others are stale', async () => {
  clone('other');
  edit('main', 'a, b');
  await apply('main');
  commit('main', 'a, c');
  expect([await standing('main'), await standing('other')]).toEqual(['new', 'stale, from a']);
});

it('a reset of an unpushed commit is deliberate, but not another branch, a repeated CI job or a new clone in the same directory', async () => {
  git('main', 'branch', 'old');
  clone('desk');
  commit('desk', 'a, b');
  await apply('desk');
  git('desk', 'checkout', 'old');
  expect(await standing('desk')).toBe('stale, from a');
  git('desk', 'checkout', 'main');
  git('desk', 'reset', '--hard', 'HEAD~');
  expect([await standing('desk'), await standing('desk', { GITHUB_ACTIONS: 'true' })]).toEqual(['new', 'stale, from a']);
  execFileSync('mv', [join(root, 'desk'), join(root, 'moved')]);
  clone('desk');
  expect(await standing('desk')).toBe('stale, from a');
});

it('a branch that was reset to before a pushed commit is stale', async () => {
  commit('main', 'a, b');
  clone('runner');
  await apply('runner');
  git('runner', 'checkout', '--force', '-B', 'main', 'HEAD~');
  expect(await standing('runner')).toBe('stale, from a');
});

it("another user's checkout is stale until git trusts it", { tags: ['root'] }, async () => {
  clone('job');
  commit('job', 'a, b');
  execFileSync('chown', ['-R', '65534', join(root, 'job')]);
  vi.stubEnv('GIT_CONFIG_NOSYSTEM', '1');
  vi.stubEnv('GIT_CONFIG_GLOBAL', join(root, 'gitconfig'));
  expect((await read('job')).checkout.gitFailure).toContain('dubious ownership');
  expect(await standing('job')).toBe('stale, from a,b');
  git('.', 'config', '--global', '--add', 'safe.directory', join(root, 'job'));
  expect(await standing('job')).toBe('new');
});

it('a damaged repository is stale, but not one without commits or a machine without git', async () => {
  git('.', 'init', 'empty');
  for (const dir of ['empty', 'main']) edit(dir, 'a, b');
  appendFileSync(join(root, 'main/.git/config'), '[');
  expect([await standing('main'), await standing('empty')]).toEqual(['stale, from a,b', 'new']);
  vi.stubEnv('PATH', '/nowhere');
  expect(await standing('main')).toBe('new');
});

it('without git, the file that was applied last may go back, and a copy may not', async () => {
  rmSync(join(root, 'main/.git'), { recursive: true });
  edit('main', 'a', '', 'copy.yaml');
  edit('main', 'a, b');
  await apply('main');
  edit('main', 'a');
  expect([await standing('main'), await standing('main', {}, 'copy.yaml')]).toEqual(['new', 'stale, from a']);
});

it('a commit that changes only tls.clientCa counts', async () => {
  const pki = new CompanyCa(join(root, 'pki'));
  const certificate = ', certificate: CN=shop';
  writeFileSync(join(root, 'main/cas.pem'), pki.read('root.crt'));
  commit('main', 'a', certificate);
  await apply('main');
  clone('old');
  writeFileSync(join(root, 'main/cas.pem'), pki.read('root.crt') + pki.read('intermediate.crt'));
  commit('main', 'a', certificate);
  await apply('main', { isEarlierRelease: true });
  clone('new');
  for (const dir of ['old', 'new']) commit(dir, 'a, b', certificate);
  expect([await standing('old'), await standing('new')]).toEqual(['stale, from a', 'new']);
});
