// The off-site copy with real restic and MinIO on loopback.
// @module-tag restic
import { mkdirSync, readdirSync, renameSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { Restic } from '../../../src/features/monitor/live/restic.js';
import { systemClock } from '../../../src/util/clock.js';
import { DAY_MS } from '../../../src/util/units.js';
import { CliSandbox } from '../../cli/cli-process.js';
import { isMinioAvailable, resticVariables } from '../../support/clients/minio.js';
import { MockReceiver } from '../../support/monitor/receiver.js';
import { startLoopbackMinio } from '../../support/monitor/servers.js';

const snapshotsSchema = z.array(z.object({ hostname: z.string() }));

/** The smallest pack has the file's content. For a lost pack with trees, restic would retry for a minute. */
function dataPackOf(repository: string): string {
  const files = readdirSync(join(repository, 'data'), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const [smallest = ''] = files
    .map(({ parentPath, name }) => join(parentPath, name))
    .toSorted((a, b) => statSync(a).size - statSync(b).size);
  return smallest;
}

describe.skipIf(!isMinioAvailable())('the off-site copy', () => {
  const restServer = new MockReceiver();
  let sandbox: CliSandbox;
  let env: NodeJS.ProcessEnv;

  const resticWith = (changes: NodeJS.ProcessEnv = {}, backupId = 'one'): Restic =>
    new Restic(join(sandbox.dir, 'backup'), 'shop', backupId, { ...env, ...changes });
  const byHand = async (...args: readonly string[]): Promise<string> => (await execa('restic', args, { env, cwd: sandbox.dir })).stdout;

  beforeAll(async () => {
    sandbox = new CliSandbox();
    env = { ...resticVariables(`${await startLoopbackMinio(sandbox)}/kafka`), RESTIC_CACHE_DIR: join(sandbox.dir, 'cache') };
    for (const dir of ['disk', 'disk/lost+found', 'earlier']) mkdirSync(join(sandbox.dir, dir));
    symlinkSync('disk', join(sandbox.dir, 'backup'));
    for (const file of ['backup/records', 'backup/.lock-1', 'backup/.partial', 'earlier/records']) sandbox.write(file, 'two coffees');
  });
  afterAll(() => {
    sandbox.remove();
    restServer.stop();
  });

  it('creates the repository only for the first copy, which has no temporary files', async () => {
    await expect(resticWith().open(false)).rejects.toThrow('does not exist');
    await resticWith().open(true);
    await resticWith().copy();
    expect((await byHand('ls', 'latest')).match(/^\/.*/gm)).toEqual(['/records']);
  });

  it('does not let another backup in the same directory become the latest snapshot', async () => {
    await expect(resticWith({}, 'two').copy()).rejects.toThrow('another backup than its off-site copy');
    expect(JSON.parse(await byHand('snapshots', '--json'))).toHaveLength(1);
  });

  it.each([
    ['RESTIC_PASSWORD', 'wrong password'],
    ['AWS_SECRET_ACCESS_KEY', 'signature'],
  ])('says that %s is wrong, without its value', async (name, reason) => {
    await expect(resticWith({ [name]: 'revoked' }).open(true)).rejects.toThrow(new RegExp(`^(?!.*revoked).*${reason}`, 's'));
  });

  it('says why it cannot create the repository, without the password in its URL', async () => {
    restServer.answer = ({ url }) => [url.includes('create') ? 403 : 404, ''];
    const url = (await restServer.start()).replace('//', '//me:sesame@');
    await expect(resticWith({ RESTIC_REPOSITORY: `rest:${url}/` }).open(true)).rejects.toThrow(/^(?!.*sesame).*403 Forbidden/s);
  });

  it('prunes only the expired snapshots of its cluster and directory', async () => {
    const snapshots = [
      ['expired', 40, 'fams-ops-shop', 'backup'],
      ['recent', 20, 'fams-ops-shop', 'backup'],
      ['other-cluster', 50, 'fams-ops-shop2', 'backup'],
      ['other-directory', 90, 'fams-ops-shop', 'earlier'],
      ['other-directory', 10, 'fams-ops-shop', 'earlier'],
    ] as const;
    for (const [name, days, tag, dir] of snapshots) {
      const time = new Date(Date.now() - days * DAY_MS).toISOString().slice(0, 19).replace('T', ' ');
      await byHand('backup', '--host', name, '--time', time, '--tag', tag, '--tag', 'backup-one', dir);
    }
    await resticWith().prune(30 * DAY_MS);
    const left = snapshotsSchema.parse(JSON.parse(await byHand('snapshots', '--json'))).map(({ hostname }) => hostname);
    expect(left.slice(0, -1)).toEqual(['other-directory', 'other-cluster', 'recent', 'other-directory']);
    expect(await byHand('dump', 'latest', '/records')).toBe('two coffees');
  });

  describe('in a repository that another cluster has locked', () => {
    /** restic holds a shared lock while it reads a backup from its standard input. */
    async function whileLocked(work: (release: () => Promise<void>) => Promise<void>): Promise<void> {
      const other = execa('restic', ['backup', '--stdin'], { env, reject: false });
      const release = async (): Promise<void> => {
        other.stdin.end();
        await other;
      };
      await expect.poll(() => byHand('list', 'locks', '--no-lock'), { timeout: 30_000, interval: 300 }).not.toBe('');
      await work(release).finally(release);
    }

    it('postpones the pruning', async () => {
      await whileLocked(async () => {
        expect(await resticWith().prune(30 * DAY_MS)).toBe(false);
      });
      expect(await resticWith().prune(30 * DAY_MS)).toBe(true);
    });

    it('repeats a failed check once the lock is gone, and finds no damage', async () => {
      const repository = join(sandbox.dir, 'shared');
      const shared = env;
      env = { ...env, RESTIC_REPOSITORY: repository };
      onTestFinished(() => {
        env = shared;
      });
      await resticWith().open(true);
      await resticWith().copy();
      const [pack, moved] = [dataPackOf(repository), join(sandbox.dir, 'moved')];
      await whileLocked(async (release) => {
        // To a check without a lock, a pruning looks like packs that vanish.
        renameSync(pack, moved);
        let waits = 0;
        const sleep = async (): Promise<void> => {
          waits += 1;
          renameSync(moved, pack);
          await release();
        };
        await new Restic(join(sandbox.dir, 'backup'), 'shop', 'one', env, { ...systemClock, sleep }).check();
        expect(waits).toBe(1);
      });
    });
  });

  it('notices that the storage has lost files', async () => {
    const restic = resticWith({ RESTIC_REPOSITORY: join(sandbox.dir, 'expiring') });
    await restic.open(true);
    await restic.copy();
    await restic.check();
    rmSync(dataPackOf(join(sandbox.dir, 'expiring')));
    await expect(restic.check()).rejects.toThrow('The off-site copy is damaged');
  });
});
