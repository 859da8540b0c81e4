// Removal of the directory that contains the cluster lock.
// @module-tag linux
import { mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { hostActionExecutors } from '../../../src/apply/executors/executors.js';
import { currentProcessAsLockHolder, type LockHolder } from '../../../src/apply/lock/holder.js';
import { acquireLock, type LockOptions } from '../../../src/apply/lock.js';
import type { ClusterLock } from '../../../src/apply/lock/heartbeat.js';
import { BASE_DIR_ENTRY_PATTERN } from '../../../src/service-files/paths.js';
import { remove } from '../../support/fixtures/actions.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';

const LONG = 180_000;
const signal = new AbortController().signal;
const uptime = (): number => Number.parseFloat(readFileSync('/proc/uptime', 'utf8'));
const cleanups: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
});

describe.each(SHELLS)('%s', (shell) => {
  function hosts(count = 3): readonly TestHost[] {
    const made = Array.from({ length: count }, () => new TestHost(shell));
    cleanups.push(() => {
      for (const host of made) host.remove();
    });
    return made;
  }

  async function acquire(made: readonly TestHost[], holder: LockHolder, options: Partial<LockOptions> = {}): Promise<ClusterLock> {
    const lockHosts = made.map((host, i) => ({ session: host.session(`h${i + 1}`), base: host.base }));
    const lock = await acquireLock(lockHosts, holder, { signal, ...options });
    cleanups.push(() => lock.release());
    return lock;
  }

  const holderNamed = async (user: string): Promise<LockHolder> => ({
    ...(await currentProcessAsLockHolder('provision')),
    user,
    machine: 'far',
  });

  test('keeps a held lock during the removal, and removes the empty directory on release', { timeout: LONG }, async () => {
    const made = hosts();
    const lock = await acquire(made, await holderNamed('alice'), { heartbeatMs: 50 });
    const lost: string[] = [];
    lock.onLost((reason) => lost.push(reason));
    for (const host of made) {
      mkdirSync(join(host.base, 'conf', 'deep'), { recursive: true });
      const context = { session: host.session(), base: host.base, bundles: {} };
      expect(await hostActionExecutors.remove.run([remove(host.base, { of: 'base', names: BASE_DIR_ENTRY_PATTERN })], context)).toEqual([
        { result: 'changed' },
      ]);
      expect(readdirSync(host.base)).toEqual(['lock']);
    }
    await expect(acquire(made, await holderNamed('bob'))).rejects.toMatchObject({ code: 'LOCK_HELD' });
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect([lock.held, lost]).toEqual([true, []]);
    await lock.release();
    for (const host of made) expect(readdirSync(host.home)).toEqual([]);
  });

  test('removes a stale lock with the directory', { timeout: LONG }, async () => {
    const [host] = hosts(1);
    if (host === undefined) throw new Error('no host');
    mkdirSync(join(host.base, 'lock'), { recursive: true });
    writeFileSync(join(host.base, 'lock', 'owner.0123'), '{}\nthis-boot\n');
    utimesSync(join(host.base, 'lock', 'owner.0123'), uptime() - 100, uptime() - 100);
    await hostActionExecutors.remove.run([remove(host.base, { of: 'base', names: BASE_DIR_ENTRY_PATTERN })], {
      session: host.session(),
      base: host.base,
      bundles: {},
    });
    expect(readdirSync(host.home)).toEqual([]);
  });
});
