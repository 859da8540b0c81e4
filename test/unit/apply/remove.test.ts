// The remove executor, on real directories, symlinks and mounts in every supported shell.
// @module-tag linux
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import type { ExecutorResult } from '../../../src/apply/executors/executor.js';
import { hostActionExecutors } from '../../../src/apply/executors/executors.js';
import { dryRunDirRemovals } from '../../../src/apply/executors/remove.js';
import { BASE_DIR_ENTRY_PATTERN } from '../../../src/service-files/paths.js';
import type { ActionOfKind } from '../../../src/model/plan/action.js';
import { bundle, record, remove } from '../../support/fixtures/actions.js';
import { testBundle } from '../../support/fakes/test-bundle.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';
import { treeOf } from '../../support/fixtures/tree.js';

const LONG = 180_000;
const OWN_NAMES = '^(.+-[0-9]+|[.]lock)$';
const RECORD = `${JSON.stringify(record(1))}\n`;
const cleanups: (() => unknown)[] = [];

afterEach(() => cleanups.splice(0).forEach((cleanup) => cleanup()));

const mayMount = spawnSync('unshare', ['--mount', 'true']).status === 0 && process.getuid?.() === 0;

describe.each(SHELLS)('%s', (shell) => {
  function host(): TestHost {
    const made = new TestHost(shell);
    cleanups.push(() => made.remove());
    return made;
  }
  const contextOf = (at: TestHost) => ({ session: at.session(), base: at.base, bundles: {} });
  const data = (path: string, real = path, text = RECORD): ActionOfKind<'remove'> =>
    remove(path, { of: 'data', record: text, names: OWN_NAMES }, real);
  const base = (at: TestHost): ActionOfKind<'remove'> => remove(at.base, { of: 'base', names: BASE_DIR_ENTRY_PATTERN });

  /** Returns the outcomes of the dry run, which must change nothing, and of the removal. */
  async function dryRunAndRemove(at: TestHost, action: ActionOfKind<'remove'>): Promise<readonly [string, string]> {
    const before = treeOf(at.dir);
    const [verdict] = await dryRunDirRemovals([action], contextOf(at));
    expect(treeOf(at.dir)).toEqual(before);
    const [done] = await hostActionExecutors.remove.run([action], contextOf(at));
    return [verdict?.kind === 'refused' ? verdict.reason : (verdict?.kind ?? 'nothing'), outcome(done)];
  }
  const outcome = (done: ExecutorResult | undefined): string =>
    done?.result === 'failed' ? done.error.message : (done?.result ?? 'nothing');

  /** Asserts that the dry run and the removal both refuse and change nothing, and returns the reason. */
  async function expectRefused(at: TestHost, action: ActionOfKind<'remove'>): Promise<string> {
    const before = treeOf(at.dir);
    const [verdict, done] = await dryRunAndRemove(at, action);
    expect(done).toContain(verdict);
    expect(['goes', 'emptied', 'ok']).not.toContain(verdict);
    expect(treeOf(at.dir)).toEqual(before);
    return verdict;
  }

  function dataDir(path: string, text = RECORD): string {
    mkdirSync(join(path, 'orders-0'), { recursive: true });
    writeFileSync(join(path, 'orders-0', '0.log'), 'records');
    for (const name of ['.lock', 'fams-ops.started']) writeFileSync(join(path, name), '');
    writeFileSync(join(path, 'fams-ops.json'), text);
    return path;
  }

  test('removes data with a matching identity file, does not follow symlinks in it, and is idempotent', { timeout: LONG }, async () => {
    const at = host();
    mkdirSync(join(at.home, 'keep'));
    writeFileSync(join(at.home, 'keep', 'precious'), '');
    const path = dataDir(join(at.home, 'kafka logs'));
    symlinkSync(join(at.home, 'keep'), join(path, 'link-1'));
    expect(await dryRunAndRemove(at, data(path))).toEqual(['goes', 'changed']);
    expect(treeOf(at.home)).toEqual({ 'keep/': '755', 'keep/precious': '644 ' });
    expect(await dryRunAndRemove(at, data(path))).toEqual(['ok', 'ok']);
  });

  test('keeps data whose identity file is foreign, missing or a symlink', { timeout: LONG }, async () => {
    const at = host();
    const path = dataDir(join(at.home, 'photos'));
    for (const change of [
      () => writeFileSync(join(path, 'fams-ops.json'), RECORD.replace('test', 'other')),
      () => rmSync(join(path, 'fams-ops.json')),
      () => {
        writeFileSync(join(at.home, 'record'), RECORD);
        symlinkSync(join(at.home, 'record'), join(path, 'fams-ops.json'));
      },
    ]) {
      change();
      expect(await expectRefused(at, data(path))).toContain('has no identity file (fams-ops.json) that matches this cluster');
    }
  });

  test('keeps unmanaged files in a data directory, and the identity file with them', { timeout: LONG }, async () => {
    const at = host();
    const path = dataDir(join(at.home, 'kafka logs'));
    for (const name of ['README', 'my\nbook-0', '.odd']) writeFileSync(join(path, name), 'mine');
    expect(await dryRunAndRemove(at, data(path))).toEqual(['emptied', 'changed']);
    expect(readdirSync(path).toSorted()).toEqual(['.odd', 'README', 'fams-ops.json', 'my\nbook-0']);
    expect(await dryRunAndRemove(at, data(path))).toEqual(['emptied', 'ok']);
    for (const name of ['README', 'my\nbook-0', '.odd']) rmSync(join(path, name));
    expect(await dryRunAndRemove(at, data(path))).toEqual(['goes', 'changed']);
  });

  test('keeps data that contains the data of another instance', { timeout: LONG }, async () => {
    const at = host();
    const path = dataDir(join(at.home, 'kafka-logs'));
    dataDir(join(path, 'orders-0', 'zk'));
    expect(await expectRefused(at, data(path))).toContain('orders-0/zk/fams-ops.json');
  });

  test('refuses a symlink to the home directory, its parent, .ssh or .fams-ops', { timeout: LONG }, async () => {
    const at = host();
    const link = join(at.dir, 'zk_data');
    mkdirSync(join(at.home, '.ssh'));
    mkdirSync(at.base, { recursive: true });
    for (const to of [at.dir, at.home, join(at.home, '.ssh'), join(at.home, '.fams-ops'), at.base]) {
      symlinkSync(to, link);
      writeFileSync(join(to, 'fams-ops.json'), RECORD);
      const before = readdirSync(at.home);
      const [verdict, done] = await dryRunAndRemove(at, data(link, to));
      expect([to, verdict]).toEqual([to, expect.stringMatching(/which contains|inside the \.fams-ops directory/)]);
      expect(done).toContain(verdict);
      expect(readdirSync(at.home)).toEqual(before);
      rmSync(link);
      rmSync(join(to, 'fams-ops.json'));
    }
    // Dry run only: if this guard failed, a real removal would wipe the machine.
    symlinkSync('/', link);
    const verdicts = await dryRunDirRemovals([data(link, '/'), data('/'), data('//')], contextOf(at));
    expect(verdicts.map((verdict) => (verdict.kind === 'refused' ? verdict.reason.trim() : verdict.kind))).toEqual([
      `${link} resolves to /`,
      '/ is not a normalized absolute path below /',
      '// is not a normalized absolute path below /',
    ]);
  });

  test('refuses a path whose target has changed since planning', { timeout: LONG }, async () => {
    const at = host();
    const [one, two] = [dataDir(join(at.dir, 'one')), dataDir(join(at.dir, 'two'))];
    const link = join(at.home, 'zk_data');
    symlinkSync(two, link);
    expect(await expectRefused(at, data(link, one))).toContain(`now resolves to ${two} instead of ${one}`);
  });

  test('refuses relative paths, unnormalized paths and the home directory', { timeout: LONG }, async () => {
    const at = host();
    dataDir(join(at.home, 'x'));
    const below = ['/', '/x/..', '/x/../../home', '/./x', '//x'].map((end) => `${at.home}${end}`);
    const all = [at.home, at.dir, 'x', '.', '', ...below];
    for (const path of all) {
      const [done] = await hostActionExecutors.remove.run([data(path)], contextOf(at));
      expect(done?.result, path).toBe('failed');
    }
    expect(readdirSync(at.home)).toEqual(['x']);
  });

  test('empties a symlinked data directory and keeps the symlink', { timeout: LONG }, async () => {
    const at = host();
    const disk = dataDir(join(at.dir, 'disk'));
    const link = join(at.home, 'kafka-logs');
    symlinkSync(disk, link);
    expect(await dryRunAndRemove(at, data(link, disk))).toEqual(['emptied', 'changed']);
    expect([readdirSync(disk), readdirSync(at.home)]).toEqual([[], ['kafka-logs']]);
  });

  test.skipIf(!mayMount)(
    'empties a mount point except for lost+found, and keeps data that contains another mount point',
    { timeout: LONG, tags: ['root'] },
    async () => {
      const at = host();
      const path = join(at.home, 'kafka logs');
      const mount = (to: string): void => {
        mkdirSync(to, { recursive: true });
        execFileSync('mount', ['-t', 'tmpfs', 'none', to]);
        cleanups.unshift(() => spawnSync('umount', [to]));
      };
      mount(path);
      dataDir(path);
      mkdirSync(join(path, 'lost+found'), { mode: 0o700 });
      mount(join(path, 'inner disk-1'));
      writeFileSync(join(path, 'inner disk-1', 'precious'), '');
      expect(await expectRefused(at, data(path))).toContain(`it contains the mount point ${path}/inner disk-1`);
      spawnSync('umount', [join(path, 'inner disk-1')]);
      expect(await dryRunAndRemove(at, data(path))).toEqual(['emptied', 'changed']);
      expect(readdirSync(path)).toEqual(['lost+found']);
    },
  );

  test('removes software by its manifest unless it contains an unmanaged file', { timeout: LONG }, async () => {
    const at = host();
    const { use, bundles } = testBundle(at, 'one');
    const context = { ...contextOf(at), bundles };
    await hostActionExecutors.bundle.run([bundle(use)], context);
    const action = remove(use.dir, { of: 'software', record: use.record });
    const unmanagedFile = join(use.dir, 'config', 'mine.properties');
    mkdirSync(join(use.dir, 'config'));
    writeFileSync(unmanagedFile, 'mine');
    expect(await expectRefused(at, action)).toContain('did not create: config/mine.properties');
    rmSync(unmanagedFile);
    // Neither an edited file of the bundle nor a log file of its tools counts as unmanaged.
    writeFileSync(join(use.dir, 'bin', 'kafka-topics.sh'), 'changed');
    mkdirSync(join(use.dir, 'logs'));
    writeFileSync(join(use.dir, 'logs', 'server.log'), '');
    expect(await dryRunAndRemove(at, action)).toEqual(['goes', 'changed']);
    expect(existsSync(use.dir)).toBe(false);
  });

  test('keeps software that another cluster uses, has no install record or is a symlink', { timeout: LONG }, async () => {
    const at = host();
    const { use, bundles } = testBundle(at, 'one');
    await hostActionExecutors.bundle.run([bundle(use)], { ...contextOf(at), bundles });
    const action = remove(use.dir, { of: 'software', record: use.record });
    const text = readFileSync(use.record, 'utf8');
    const others = join(at.home, '.fams-ops', 'other', 'bundles');
    mkdirSync(others, { recursive: true });
    writeFileSync(join(others, 'kafka.record'), text);
    expect(await expectRefused(at, action)).toContain('other) uses');
    writeFileSync(join(others, 'kafka.record'), text.replace(use.dir, `${use.dir}9`));
    rmSync(use.record);
    expect(await expectRefused(at, action)).toContain('no record that fams-ops installed');
    writeFileSync(use.record, text);
    const away = join(at.dir, 'opt');
    execFileSync('mv', [use.dir, away]);
    symlinkSync(away, use.dir);
    expect(await expectRefused(at, remove(use.dir, { of: 'software', record: use.record }, away))).toContain('through a symbolic link');
  });

  test('keeps software that an unmanaged process is using', { timeout: LONG }, async () => {
    const at = host();
    const { use, bundles } = testBundle(at, 'one');
    await hostActionExecutors.bundle.run([bundle(use)], { ...contextOf(at), bundles });
    const unmanaged = spawn('sleep', ['1000'], { cwd: join(use.dir, 'bin'), stdio: 'ignore' });
    cleanups.push(() => unmanaged.kill('SIGKILL'));
    const [verdict] = await dryRunDirRemovals([remove(use.dir, { of: 'software', record: use.record })], contextOf(at));
    expect(verdict).toMatchObject({
      kind: 'refused',
      reason: expect.stringMatching(`is in use by process ${String(unmanaged.pid)}: .*sleep 1000`) as string,
    });
  });

  test('removes the base directory except for unmanaged files', { timeout: LONG }, async () => {
    const at = host();
    for (const name of ['bin', 'lock', 'run', '.hidden']) mkdirSync(join(at.base, name), { recursive: true });
    writeFileSync(join(at.base, 'bin', 'process.sh'), '');
    writeFileSync(join(at.base, 'notes.txt'), 'mine');
    expect(await dryRunAndRemove(at, base(at))).toEqual(['emptied', 'changed']);
    expect(readdirSync(at.base).toSorted()).toEqual(['.hidden', 'notes.txt']);
    expect(await expectRefused(at, base(at))).toContain('did not create: notes.txt');
    rmSync(join(at.base, 'notes.txt'));
    rmSync(join(at.base, '.hidden'), { recursive: true });
    expect(await dryRunAndRemove(at, base(at))).toEqual(['goes', 'changed']);
    mkdirSync(join(at.base, 'history'), { recursive: true });
    expect(await dryRunAndRemove(at, base(at)), 'only the history, as a run leaves it on a new disk').toEqual(['goes', 'changed']);
    expect(readdirSync(at.home)).toEqual([]);
  });

  test('removes the checkpoints that an earlier destroy has left, if it is asked to', { timeout: LONG }, async () => {
    const at = host();
    mkdirSync(join(at.base, 'checkpoints/totals'), { recursive: true });
    writeFileSync(join(at.base, 'checkpoints/totals/fams-ops.properties'), 'format=1');
    expect(await dryRunAndRemove(at, base(at))).toEqual(['emptied', 'ok']);
    expect(await dryRunAndRemove(at, remove(at.base, { of: 'base', names: '^checkpoints$' }))).toEqual(['goes', 'changed']);
  });

  test('does not follow a symlink in place of the base directory', { timeout: LONG }, async () => {
    const at = host();
    const elsewhere = join(at.dir, 'elsewhere');
    mkdirSync(join(elsewhere, 'bin'), { recursive: true });
    mkdirSync(join(at.home, '.fams-ops'));
    symlinkSync(elsewhere, at.base);
    expect(await expectRefused(at, { ...base(at), real: elsewhere })).toContain('through a symbolic link');
  });

  describe('as a non-root user', { tags: ['root'] }, () => {
    /** A host whose commands run as the user nobody. */
    const unprivilegedHost = (): TestHost => {
      const at = Object.assign(host(), { uid: 65534 });
      chmodSync(at.dir, 0o755);
      return at;
    };
    const chownToNobody = (path: string): void => void execFileSync('chown', ['-R', '65534:65534', path]);

    test('empties a data directory whose parent belongs to root', { timeout: LONG }, async () => {
      const at = unprivilegedHost();
      const path = dataDir(join(at.dir, 'data', 'kafka'));
      chownToNobody(path);
      expect(await dryRunAndRemove(at, data(path))).toEqual(['emptied', 'changed']);
      expect(readdirSync(path)).toEqual([]);
    });

    test('keeps all of the data if a subdirectory belongs to root', { timeout: LONG }, async () => {
      const at = unprivilegedHost();
      const path = dataDir(join(at.home, 'kafka-logs'));
      chownToNobody(at.home);
      execFileSync('chown', ['root', join(path, 'orders-0')]);
      chmodSync(join(path, 'orders-0'), 0o755);
      expect(await expectRefused(at, data(path))).toMatch(/does not have permission to delete the files in .*orders-0/);
    });
  });
});
