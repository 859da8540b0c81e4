// @module-tag git
// @module-tag openssl
// The standing of real git checkouts, and the access that a stale one would give back.
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { loadClientCas } from '../../../src/certificates/client-ca.js';
import { loadInventory } from '../../../src/inventory/load.js';
import { formatAppliedInventories, parseAppliedInventories, type AppliedInventory } from '../../../src/plan/applied-inventories.js';
import { inventoryVersionOf } from '../../../src/plan/inventory-digest.js';
import { originOf, standingOf } from '../../../src/plan/inventory-standing.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { readCheckout } from '../../../src/run/checkout.js';
import { CompanyCa } from '../../support/fixtures/company-ca.js';

let root = '';
let applied: readonly AppliedInventory[] = [];
let minutes = 0;

const nextTime = (): string => new Date(Date.UTC(2027, 0, 1, 0, minutes++)).toISOString();

const git = (dir: string, ...args: readonly string[]): void =>
  void execFileSync('git', ['-C', join(root, dir), '-c', 'user.name=test', '-c', 'user.email=test@example.invalid', ...args], {
    stdio: 'pipe',
    env: { ...process.env, GIT_COMMITTER_DATE: nextTime() },
  });

function edit(dir: string, topics: string, rest = '', file = 'fams.yaml'): void {
  const text = `cluster: fams\nhosts: [10.0.0.1]\nssh: { user: fams }\nkafka: { version: 4.4.0 }\nusers: [{ name: shop, read: [${topics}]${rest} }]\n`;
  writeFileSync(join(root, dir, file), rest === '' ? text : `${text}tls: { clientCa: cas.pem }\n`);
}

function commit(dir: string, ...change: [string, string?, string?]): void {
  edit(dir, ...change);
  git(dir, 'add', '.');
  git(dir, 'commit', '--allow-empty', '-m', change[0]);
}

function addTopic(dir: string): void {
  appendFileSync(join(root, dir, 'fams.yaml'), 'topics: [{ name: ledger }]\n');
  git(dir, 'commit', '--all', '-m', 'topic');
}

const clone = (dir: string, ...flags: readonly string[]): void => git('.', 'clone', ...flags, `file://${join(root, 'main')}`, dir);

async function read(dir: string, env: NodeJS.ProcessEnv = {}, file = 'fams.yaml') {
  const { cluster } = await loadInventory(join(root, dir, file));
  const resolved = resolveClusterFromInventory(cluster);
  const cas = cluster.clientCa === undefined ? undefined : await loadClientCas(cluster.clientCa, '', Date.now());
  return {
    own: inventoryVersionOf('storage', resolved, typeof cas === 'string' ? cas : undefined),
    checkout: await readCheckout(resolved, env),
  };
}

async function apply(dir: string, { isEarlierRelease = false, env = {} } = {}): Promise<void> {
  const { own, checkout } = await read(dir, env);
  const origin = !isEarlierRelease && { origin: originOf(checkout, 'storage', own, standingOf(own, applied, checkout).kind) };
  applied = parseAppliedInventories(
    formatAppliedInventories(applied, { tier: 'storage', digest: own.digest, at: nextTime(), by: dir, ...origin }),
  );
}

async function standing(...where: Parameters<typeof read>): Promise<string> {
  const { own, checkout } = await read(...where);
  const found = standingOf(own, applied, checkout);
  return found.kind === 'stale' ? `stale, from ${found.base.users[0]?.read.join() ?? ''}` : found.kind;
}

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'fams-checkout-'));
  applied = [];
  git('.', 'init', '--initial-branch=main', 'main');
  commit('main', 'a');
  await apply('main');
});
afterEach(() => rmSync(root, { recursive: true }));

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

it('a squash merge onto another change has the last inventory, but that change alone has not', async () => {
  clone('feature');
  commit('feature', 'a, b');
  await apply('feature');
  addTopic('main');
  expect(await standing('main')).toBe('stale, from a');
  edit('main', 'a, b');
  addTopic('main');
  expect(await standing('main')).toBe('new');
  commit('main', 'a');
  expect(await standing('main')).toBe('new');
});

it('the merge of two branches that were applied one after the other is current', async () => {
  clone('feature');
  commit('main', 'a, b');
  await apply('main');
  commit('feature', 'a, c');
  await apply('feature');
  commit('main', 'a, b, c');
  expect(await standing('main')).toBe('new');
});

it('after a squash merge, a return to an inventory that the branch had applied is deliberate', async () => {
  clone('feature');
  for (const topics of ['a, b', 'a, b, c']) {
    commit('feature', topics);
    await apply('feature');
  }
  for (const topics of ['a, b, c', 'a, b']) commit('main', topics);
  expect(await standing('main')).toBe('new');
});

it('a cherry-pick onto another grant for the same user is current', async () => {
  clone('feature');
  commit('feature', 'a, b');
  await apply('feature');
  for (const topics of ['a, c', 'a, b, c']) commit('main', topics);
  expect(await standing('main')).toBe('new');
});

describe('a branch that is kept after its squash merge is stale', () => {
  beforeEach(() => clone('feature'));

  it('once the merge has been reverted', async () => {
    for (const dir of ['feature', 'main']) commit(dir, 'a, b');
    await apply('main');
    commit('main', 'a');
    await apply('main');
    expect(await standing('feature')).toBe('stale, from a,b');
    addTopic('feature');
    expect(await standing('feature')).toBe('stale, from a,b');
  });

  it('if it has cherry-picked the last change, but not the revert before it', async () => {
    for (const dir of ['feature', 'main']) commit(dir, 'a, b');
    await apply('main');
    commit('main', 'a');
    await apply('main');
    for (const dir of ['feature', 'main']) addTopic(dir);
    await apply('main');
    expect(await standing('feature')).toBe('stale, from a,b');
  });

  it('if it has made the same grant as the last change, but lacks its revocation', async () => {
    for (const dir of ['feature', 'main']) commit(dir, 'a, b');
    await apply('main');
    commit('main', 'a, c');
    await apply('main');
    commit('feature', 'a, b, c');
    expect(await standing('feature')).toBe('stale, from a,b');
  });

  it('although it had undone and redone its change before the merge was reverted', async () => {
    for (const topics of ['a, b', 'a', 'a, b']) commit('feature', topics);
    await apply('feature');
    for (const topics of ['a, b', 'a']) commit('main', topics);
    await apply('main');
    expect(await standing('feature')).toBe('stale, from a,b');
  });

  it('once a part of the merge has been reverted', async () => {
    for (const dir of ['feature', 'main']) {
      edit(dir, 'a, b');
      addTopic(dir);
    }
    await apply('main');
    edit('main', 'a');
    addTopic('main');
    await apply('main');
    expect(await standing('feature')).toBe('stale, from a,b');
    edit('feature', 'a, b, c');
    addTopic('feature');
    expect(await standing('feature')).toBe('stale, from a,b');
  });

  it('although the last inventory equals one of its earlier commits', async () => {
    commit('feature', 'a, b');
    for (const dir of ['feature', 'main']) commit(dir, 'a, b, c');
    await apply('main');
    commit('main', 'a, b');
    await apply('main');
    expect(await standing('feature')).toBe('stale, from a,b,c');
  });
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
