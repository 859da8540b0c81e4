// Unmanaged software is reported in the facts and never changed. Runs on real directories in every supported shell.
// @module-tag linux
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import type { ExecutorResult } from '../../../src/apply/executors/executor.js';
import { hostActionExecutors } from '../../../src/apply/executors/executors.js';
import { gatherFacts } from '../../../src/hosts/facts/gather.js';
import type { SoftwareInstallPaths } from '../../../src/model/component.js';
import type { HostFacts, SoftwareDirUsage } from '../../../src/model/facts.js';
import { bundle, identity, record } from '../../support/fixtures/actions.js';
import { testBundle } from '../../support/fakes/test-bundle.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';
import { treeOf } from '../../support/fixtures/tree.js';

const LONG = 180_000;
const cleanups: (() => unknown)[] = [];

afterEach(() => {
  for (const cleanup of cleanups.splice(0)) cleanup();
});

describe.each(SHELLS)('%s', (shell) => {
  function host(): TestHost {
    const made = new TestHost(shell);
    cleanups.push(() => made.remove());
    return made;
  }

  const install = (at: TestHost, { use, bundles }: ReturnType<typeof testBundle>): Promise<readonly ExecutorResult[]> =>
    hostActionExecutors.bundle.run([bundle(use)], { session: at.session(), base: at.base, bundles });

  function readFacts(at: TestHost, { dir, record: file }: SoftwareInstallPaths): Promise<HostFacts> {
    const nothing = { javaHome: null, files: [], dirs: [], dataDirs: [], services: [], names: [] };
    const request = { ...nothing, home: at.home, base: at.base, bundles: [{ dir, record: file }] };
    return gatherFacts(at.session(), request, { deadlineMs: LONG, signal: new AbortController().signal });
  }
  const occupancy = async (at: TestHost, use: SoftwareInstallPaths): Promise<SoftwareDirUsage | undefined> =>
    (await readFacts(at, use)).occupancy[use.dir];

  /** Asserts that the installation changes nothing, and returns its error message. */
  async function expectRefused(at: TestHost, one: ReturnType<typeof testBundle>): Promise<string> {
    const before = treeOf(at.home);
    const [done] = await install(at, one);
    expect(treeOf(at.home)).toEqual(before);
    return done?.result === 'failed' ? done.error.message : `it was not refused: ${String(done?.result)}`;
  }

  test('unpacks an uncompressed archive too', async () => {
    const at = host();
    const plain = testBundle(at, 'one', 'none');
    expect(await install(at, plain)).toEqual([{ result: 'changed' }]);
    expect((await readFacts(at, plain.use)).bundles[plain.use.dir]).toMatchObject({ kind: 'ours', intact: true });
  });

  /** The same bundle as recorded by another cluster in the same home directory. */
  function forOtherCluster(at: TestHost, one: ReturnType<typeof testBundle>): ReturnType<typeof testBundle> {
    const bundles = join(at.home, '.fams-ops', 'other', 'bundles');
    mkdirSync(bundles, { recursive: true });
    return { ...one, use: { ...one.use, record: join(bundles, 'kafka.record'), digestFile: join(bundles, 'kafka.digest') } };
  }
  const installForOtherCluster = (at: TestHost, one: ReturnType<typeof testBundle>): Promise<readonly ExecutorResult[]> => {
    const other = forOtherCluster(at, one);
    return hostActionExecutors.bundle.run([bundle(other.use)], {
      session: at.session(),
      base: join(at.home, '.fams-ops', 'other'),
      bundles: one.bundles,
    });
  };

  test('keeps a manual installation and reports its files and processes in the facts', { timeout: LONG }, async () => {
    const at = host();
    const one = testBundle(at, 'one');
    mkdirSync(join(one.use.dir, 'config'), { recursive: true });
    writeFileSync(join(one.use.dir, 'config', 'server.properties'), 'broker.id=0\n');
    const unmanaged = spawn('sleep', ['1000'], { cwd: one.use.dir, stdio: 'ignore' });
    cleanups.push(() => unmanaged.kill('SIGKILL'));
    const facts = await readFacts(at, one.use);
    expect(facts.bundles[one.use.dir]).toEqual({ kind: 'foreign' });
    expect(facts.occupancy[one.use.dir]).toEqual({
      tenants: [],
      strangers: ['config/server.properties'],
      users: [`${String(unmanaged.pid)} sleep 1000`],
    });
    expect(await expectRefused(at, one)).toContain('was not installed by fams-ops');
  });

  test('does not follow a symlink in place of the installation directory', { timeout: LONG }, async () => {
    const at = host();
    const one = testBundle(at, 'one');
    await install(at, one);
    const away = join(at.dir, 'opt');
    renameSync(one.use.dir, away);
    symlinkSync(away, one.use.dir);
    utimesSync(join(away, 'bin', 'kafka-topics.sh'), 1, 1);
    expect((await readFacts(at, one.use)).links).toEqual({ [one.use.dir]: away });
    expect(await expectRefused(at, one)).toContain('is a symbolic link');
  });

  test('does not replace an installation that contains an unmanaged file', { timeout: LONG }, async () => {
    const at = host();
    await install(at, testBundle(at, 'one'));
    const two = testBundle(at, 'two');
    writeFileSync(join(two.use.dir, 'libs', 'mine.jar'), 'mine');
    expect(await occupancy(at, two.use)).toEqual({ tenants: [], strangers: ['libs/mine.jar'], users: [] });
    expect(await expectRefused(at, two)).toContain('did not create: libs/mine.jar');
    rmSync(join(two.use.dir, 'libs', 'mine.jar'));
    expect(await install(at, two)).toEqual([{ result: 'changed' }]);
  });

  test('treats data in logs/ as unmanaged, but not the log files of the tools', { timeout: LONG }, async () => {
    const at = host();
    await install(at, testBundle(at, 'one'));
    const two = testBundle(at, 'two');
    const logs = join(two.use.dir, 'logs');
    mkdirSync(join(logs, 'orders-0'), { recursive: true });
    writeFileSync(join(logs, 'server.log.2015-01-01'), '');
    writeFileSync(join(logs, 'orders-0', '0.index'), '');
    expect(await expectRefused(at, two)).toContain('did not create: logs/orders-0/0.index');
    rmSync(join(logs, 'orders-0'), { recursive: true });
    expect(await install(at, two)).toEqual([{ result: 'changed' }]);
    expect(treeOf(logs)).toEqual({ 'server.log.2015-01-01': '644 ' });
  });

  test('shares an installation between two clusters without unpacking it twice', { timeout: LONG }, async () => {
    const at = host();
    const one = testBundle(at, 'one');
    await installForOtherCluster(at, one);
    expect(await occupancy(at, one.use)).toMatchObject({ tenants: [{ cluster: 'other', digest: one.use.bundle.digest, same: true }] });
    const unsent = { ...one, bundles: { kafka: { archive: '/nowhere', sha256: 'x', bytes: 1 } } };
    expect(await install(at, unsent)).toEqual([{ result: 'changed' }]);
    expect(await install(at, unsent)).toEqual([{ result: 'ok' }]);
    expect((await readFacts(at, one.use)).bundles[one.use.dir]).toEqual({ kind: 'ours', digest: one.use.bundle.digest, intact: true });
    expect(readFileSync(one.use.record, 'utf8')).toContain(`dir ${one.use.dir}\n`);
  });

  test('refuses to replace software that another cluster uses, but repairs the same build', { timeout: LONG }, async () => {
    const at = host();
    const one = testBundle(at, 'one');
    await installForOtherCluster(at, one);
    await install(at, one);
    expect(await expectRefused(at, testBundle(at, 'two'))).toContain('with a different build');
    writeFileSync(join(one.use.dir, 'bin', 'kafka-topics.sh'), 'changed');
    expect(await install(at, one)).toEqual([{ result: 'changed' }]);
    expect(await installForOtherCluster(at, one)).toEqual([{ result: 'ok' }]);
  });

  test('does not treat a copy of a managed installation as managed', { timeout: LONG }, async () => {
    const at = host();
    const one = testBundle(at, 'one');
    await install(at, one);
    const elsewhere = { ...one, use: { ...one.use, dir: join(at.home, 'kafka-by-hand') } };
    cpSync(one.use.dir, elsewhere.use.dir, { recursive: true });
    expect(await expectRefused(at, elsewhere)).toContain('was not installed by fams-ops');
  });

  test('does not write an identity file into a directory that has gained unmanaged files', { timeout: LONG }, async () => {
    const at = host();
    const context = { session: at.session(), base: at.base, bundles: {} };
    mkdirSync(join(at.home, 'data', 'photos'), { recursive: true });
    const [done] = await hostActionExecutors.identity.run([identity(join(at.home, 'data', 'fams-ops.json'), record(1))], context);
    expect(done?.result === 'failed' && done.error.message).toContain('did not create: photos');
    expect(treeOf(join(at.home, 'data'))).toEqual({ 'photos/': '755' });
  });
});
