// The off-site copy with real restic and MinIO on loopback.
// @module-tag restic
import { mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { Restic } from '../../../src/features/monitor/live/restic.js';
import { DAY_MS } from '../../../src/util/units.js';
import { CliSandbox } from '../../cli/cli-process.js';
import { isMinioAvailable, resticVariables } from '../../support/clients/minio.js';
import { MockReceiver } from '../../support/monitor/receiver.js';
import { startLoopbackMinio } from '../../support/monitor/servers.js';

const snapshotsSchema = z.array(z.object({ hostname: z.string() }));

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

  it('notices that the storage has lost files', async () => {
    const restic = resticWith({ RESTIC_REPOSITORY: join(sandbox.dir, 'expiring') });
    await restic.open(true);
    await restic.copy();
    await restic.check();
    rmSync(join(sandbox.dir, 'expiring', 'data'), { recursive: true });
    mkdirSync(join(sandbox.dir, 'expiring', 'data'));
    await expect(restic.check()).rejects.toThrow('The off-site copy is damaged');
  });
});
