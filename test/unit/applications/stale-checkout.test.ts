// @module-tag git
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { guardAgainstStaleCheckout } from '../../../src/features/applications/flows/stale-checkout.js';
import { codeRecordPath } from '../../../src/features/applications/model/code-record.js';
import { planApplications } from '../../../src/features/applications/plan/launch.js';
import type { FactsByHost } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { componentTierFilter, filterComponents } from '../../../src/plan/component-filter.js';
import { planLaunch } from '../../../src/plan/plan.js';
import { resolveClusterOffline } from '../../../src/plan/resolve/resolve.js';
import { resolveClusterFromInventory } from '../../../src/run/assumed.js';
import { warningsOf, type WarnedPlan } from '../../../src/run/reconcile/confirmations.js';
import type { ReconcileDecision } from '../../../src/run/reconcile/reconcile.js';
import { sha256 } from '../../../src/util/sha256.js';
import { clusterWith, HOSTS } from '../../support/applications/fixtures.js';
import { fileOf, freshHost, provisioned } from '../../support/fixtures/facts.js';
import { clone, git, root, useRepository } from '../run/checkouts.js';
import type { Run } from '../../../src/run/run.js';

useRepository();

let facts: FactsByHost = new Map();
let main = 'job.py';

const write = (dir: string, text: string, file = main): void => writeFileSync(join(root, dir, file), `${text}\n`);

function commit(dir: string, text: string, file = main): void {
  write(dir, text, file);
  git(dir, 'add', '.');
  git(dir, 'commit', '-m', text);
}

/** The inventory is outside the repository of the code. */
function resolve(dir: string, keys: object = {}): ResolvedCluster {
  const file = join(root, dir, main);
  const cluster = { ...clusterWith({ file, ...keys }), file: join(root, `${dir}.yaml`) };
  const digest = sha256(readFileSync(file));
  const bundles = Object.entries(resolveClusterFromInventory(cluster).bundles).map(
    ([name, bundle]) => [name, name === 'app-totals.code' ? { ...bundle, digest } : bundle] as const,
  );
  return resolveClusterOffline(cluster, Object.fromEntries(bundles));
}

function plan(
  resolved: ResolvedCluster,
  given: Partial<ReconcileDecision> = {},
  limit: readonly string[] = [],
  only?: Run['only'],
): Promise<ReconcileDecision> {
  const decision = {
    ...planLaunch(filterComponents(resolved, componentTierFilter(resolved.specs, 'streaming')), facts),
    refusals: [],
    ...given,
  };
  const holder = () => Promise.resolve({ user: 'ana', machine: 'laptop' });
  return guardAgainstStaleCheckout(decision, { resolved, facts }, { only, options: { env: {}, limit }, dependencies: { holder } });
}

const shown = (decision: WarnedPlan): string =>
  warningsOf(decision)
    .map(({ text, needsConfirmation }) => `${needsConfirmation ? 'asks' : 'warns'}: ${text}`)
    .join('\n');

async function launch(dir: string): Promise<string> {
  const resolved = resolve(dir);
  const decision = await plan(resolved);
  const record = fileOf(decision.originRecord?.text ?? '', 0o644);
  const files = Object.fromEntries(resolved.cluster.hosts.map((host) => [codeRecordPath(resolved.cluster, host), record]));
  facts = new Map([...provisioned(resolved)].map(([name, host]) => [name, { ...host, files: { ...host.files, ...files } }]));
  return shown(decision);
}

const LACKS_COMMIT = /^asks: application totals may get older code: ana@laptop deployed commit \w{12}, which is not in the git history/;

beforeEach(async () => {
  main = 'job.py';
  facts = new Map(HOSTS.map((host) => [host, freshHost(host)]));
  commit('main', 'first');
  await launch('main');
  clone('old');
  commit('main', 'fixed');
  commit('main', 'unrelated', 'README');
  await launch('main');
});

describe('other code than the deployed one', () => {
  it.each<[string, () => void]>([
    ['lacks the commit', () => undefined],
    ['has only fetched it', () => git('old', 'fetch')],
    ['has an edit', () => write('old', 'own')],
    ['has a commit of its own', () => commit('old', 'own')],
  ])('asks in an old clone that %s', async (_, prepare) => {
    prepare();
    expect(await launch('old')).toMatch(LACKS_COMMIT);
    expect(await plan(resolve('old'))).toMatchObject({ stages: [] });
  });

  it('asks after a reset of the checkout that has deployed', async () => {
    git('main', 'reset', '--hard', 'HEAD~2');
    expect(await launch('main')).toMatch(LACKS_COMMIT);
  });

  it('asks although the host of the application was replaced', async () => {
    facts = new Map([...facts].map(([name, host]) => [name, host.services['app-totals']?.state === 'running' ? freshHost(name) : host]));
    expect(await launch('old')).toMatch(LACKS_COMMIT);
  });

  it('accepts a revert, after which the reverted code is the old one', async () => {
    clone('new');
    git('new', 'revert', '--no-edit', 'HEAD~');
    expect(await launch('new')).toBe('');
    expect(await launch('main')).toMatch(LACKS_COMMIT);
  });

  it('accepts an amended commit, and a clone that lacks only unrelated commits', async () => {
    clone('new');
    git('new', 'reset', '--hard', 'HEAD~');
    commit('new', 'next');
    expect(await launch('new')).toBe('');
    write('new', 'amended');
    git('new', 'commit', '--all', '--amend', '--no-edit');
    expect(await launch('new')).toBe('');
  });

  it('lets only their author replace uncommitted changes without a question', async () => {
    clone('new');
    for (const text of ['hotfix', 'second hotfix']) {
      write('new', text);
      expect(await launch('new')).toBe('');
    }
    expect(await launch('main')).toMatch(/^asks: .* with uncommitted changes/);
  });

  it('judges an ignored jar by the commit of its checkout', async () => {
    main = 'job.jar';
    commit('main', '*.jar', '.gitignore');
    write('main', 'first build');
    await launch('main');
    clone('new');
    commit('main', 'fix', 'Job.java');
    write('main', 'second build');
    expect(await launch('main')).toBe('');
    write('new', 'first build');
    expect(shown(await plan(resolve('new')))).toMatch(LACKS_COMMIT);
    git('new', 'pull');
    expect(shown(await plan(resolve('new')))).toMatch(/^asks: .* was deployed before/);
    write('new', 'third build');
    expect(await launch('new')).toBe('');
  });

  it.each(['in a shallow clone', 'not in git'])('asks only for a previous version if the code is %s', async (where) => {
    commit('main', 'next');
    clone('ci', '--depth=1');
    if (where === 'not in git') rmSync(join(root, 'ci/.git'), { recursive: true });
    expect(await launch('ci')).toMatch(new RegExp(`^warns: cannot tell .* ${where}$`));
    cpSync(join(root, 'ci'), join(root, 'copy'), { recursive: true });
    commit('main', 'newest');
    await launch('main');
    expect(await launch('copy')).toMatch(/^asks: .* was deployed before/);
  });

  it('asks if git cannot read the repository', async () => {
    write('old', '[', '.git/config');
    expect(await launch('old')).toMatch(/^asks: .* git cannot read/);
  });

  it('only warns if no commit was recorded, and keeps other warnings', async () => {
    facts = provisioned(resolve('main'));
    expect(shown(await plan(resolve('old'), { warnings: ['another'] }))).toMatch(/^warns: another\nwarns: .* recorded no commit$/);
  });

  it('neither asks nor records if --limit leaves the application out', async () => {
    const decision = await plan(resolve('old', { host: HOSTS[0] }), {}, [HOSTS[1]]);
    expect([shown(decision), decision.originRecord]).toEqual(['', undefined]);
  });
});

it('changes nothing for a new commit with the same code', async () => {
  commit('old', 'fixed');
  const decision = await plan(resolve('old'));
  expect([decision.stages, shown(decision), decision.originRecord]).toEqual([[], '', undefined]);
});

describe('only a stale inventory asks', () => {
  const stale = { warning: 'old', returning: [] };

  it.each([{ args: ['--old'] }, { env: { MODE: 'old' } }, { memory: '3g' }, { host: HOSTS[1] }])('before it applies %j', async (keys) => {
    const decision = await plan(resolve('main', keys));
    expect(shown(decision)).toBe('');
    expect(shown({ ...decision, stale })).toMatch(/asks: application totals .* this old inventory/);
  });

  it('before it removes an application', async () => {
    const resolved = resolveClusterFromInventory(clusterWith(null));
    facts = new Map([[HOSTS[0], freshHost(HOSTS[0], { applications: ['app-totals'] })]]);
    const decision = await plan(resolved, planApplications(resolved, facts, { kind: 'znodes', addresses: new Map() }, {}));
    expect(shown(decision)).toBe('');
    expect(shown({ ...decision, stale })).toMatch(/asks: application totals is stopped and uninstalled/);
  });
});

it('the launch of another application does not record undeployed code', async () => {
  const resolved = resolve('main');
  facts = new Map([...provisioned(resolved)].map(([name, host]) => [name, { ...host, applications: ['app-mail'] }]));
  const removal = planApplications(resolved, facts, { kind: 'znodes', addresses: new Map() }, {}, ['app-mail']);
  expect((await plan(resolved, removal, [], ['app-mail'])).originRecord?.text).toContain('"applications":[]');
});
