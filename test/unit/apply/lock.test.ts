// The cluster lock, with local directories standing in for three hosts.
// @module-tag linux
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { currentProcessAsLockHolder, type LockHolder } from '../../../src/apply/lock/holder.js';
import { acquireLock, breakLocks, readLocks, type LockOptions, type LockHost } from '../../../src/apply/lock.js';
import type { ClusterLock } from '../../../src/apply/lock/heartbeat.js';
import { SHELLS, TestHost } from '../../support/fakes/test-shells.js';
import { waitUntil } from '../../support/runner/wait-until.js';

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

  const lockHostsOf = (made: readonly TestHost[]): readonly LockHost[] =>
    made.map((host, i) => ({ session: host.session(`h${i + 1}`), base: host.base }));

  async function acquire(made: readonly TestHost[], holder: LockHolder, options: Partial<LockOptions> = {}): Promise<ClusterLock> {
    const lock = await acquireLock(lockHostsOf(made), holder, { signal, ...options });
    cleanups.push(() => lock.release());
    return lock;
  }

  const holderNamed = async (user: string, more: Partial<LockHolder> = {}): Promise<LockHolder> => ({
    ...(await currentProcessAsLockHolder('provision')),
    user,
    machine: 'far',
    ...more,
  });

  const owners = (made: readonly TestHost[]): number => made.filter((host) => existsSync(join(host.base, 'lock'))).length;

  test('claims all hosts in one round trip', { timeout: LONG }, async () => {
    const places = lockHostsOf(hosts());
    const runs = places.map(({ session }) => vi.spyOn(session, 'run'));
    const acquiring = acquireLock(places, await holderNamed('alice'), { signal });
    expect(runs.map(({ mock }) => mock.calls.length)).toEqual([1, 1, 1]);
    await (await acquiring).release();
  });

  test('refuses a second run and names the holder until the lock is released', { timeout: LONG }, async () => {
    const made = hosts();
    const lock = await acquire(made, await holderNamed('alice'));
    expect(lock).toMatchObject({ held: true, others: [] });
    expect(owners(made)).toBe(3);
    const refused = acquire(made, await holderNamed('bob'));
    await expect(refused).rejects.toMatchObject({ code: 'LOCK_HELD', exitCode: 5, where: { host: 'h1, h2, h3' } });
    await expect(refused).rejects.toThrow(
      /locked by alice on far \("provision", process \d+\) since 20\S+; it last renewed the lock \d+ s ago/,
    );
    await expect(refused).rejects.toMatchObject({ todo: expect.arrayContaining([expect.stringContaining('fams-ops unlock')]) as string[] });
    await lock.release();
    expect(lock.held).toBe(false);
    expect(owners(made)).toBe(0);
    expect((await acquire(made, await holderNamed('bob'))).held).toBe(true);
  });

  test('grants the lock to exactly one of two concurrent runs, and to at most one of five', { timeout: LONG }, async () => {
    const made = hosts();
    for (const names of [
      ['a', 'b'],
      ['c', 'd'],
      ['e', 'f'],
      ['g', 'h', 'i', 'j', 'k'],
    ]) {
      const all = await Promise.allSettled(names.map(async (name) => acquire(made, await holderNamed(name))));
      const locks = all.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
      expect(locks.length).toBeLessThanOrEqual(1);
      if (names.length === 2) expect(locks.length).toBe(1);
      for (const one of all) if (one.status === 'rejected') expect(one.reason).toMatchObject({ code: 'LOCK_HELD' });
      for (const lock of locks) await lock.release();
      expect(owners(made)).toBe(0);
    }
  });

  test('takes over at once from a dead holder on the local machine, but not from a live one', { timeout: LONG }, async () => {
    const made = hosts();
    const child = spawn('sleep', ['1000']);
    cleanups.push(() => child.kill('SIGKILL'));
    const us = await currentProcessAsLockHolder('provision');
    const stat = readFileSync(`/proc/${String(child.pid)}/stat`, 'utf8');
    const pidStart = stat.slice(stat.lastIndexOf(') ') + 2).split(' ')[19] ?? '';
    const holder = { ...us, user: 'alice', pid: child.pid ?? 0, pidStart };
    const lost: string[] = [];
    const dead = await acquire(made, holder, { heartbeatMs: 50 });
    dead.onLost((reason) => lost.push(reason));
    await expect(acquire(made, us)).rejects.toMatchObject({ code: 'LOCK_HELD' });
    child.kill('SIGKILL');
    await new Promise((resolve) => child.once('exit', resolve));
    // A pid from another machine or container proves nothing.
    await expect(acquire(made, { ...us, machine: 'far' })).rejects.toMatchObject({ code: 'LOCK_HELD' });
    await expect(acquire(made, { ...us, pidNamespace: 'pid:[1]' })).rejects.toMatchObject({ code: 'LOCK_HELD' });
    expect((await acquire(made, us)).held).toBe(true);
    await waitUntil('the loss of the lock', LONG, () => Promise.resolve(lost.length === 1 || 'none'));
    expect(lost[0]).toMatch(/it was broken or taken over on h\d; it was broken or taken over on h\d/);
    expect(dead.held).toBe(false);
  });

  test('takes over a lock without heartbeats only once it is stale', { timeout: LONG }, async () => {
    const made = hosts();
    await acquire(made, await holderNamed('alice'));
    const bob = await holderNamed('bob');
    const age = (seconds: number): void => {
      for (const host of made)
        for (const name of readdirSync(join(host.base, 'lock')))
          utimesSync(join(host.base, 'lock', name), uptime() - seconds, uptime() - seconds);
    };
    age(20);
    await expect(acquire(made, bob)).rejects.toThrow(/last renewed the lock 2\d s ago/);
    age(35);
    const both = await Promise.allSettled([acquire(made, bob), acquire(made, await holderNamed('carol'))]);
    expect(both.filter((one) => one.status === 'fulfilled').length).toBeLessThanOrEqual(1);
    expect(new Set((await readLocks(lockHostsOf(made), { signal })).map(({ token }) => token)).size).toBeLessThanOrEqual(1);
  });

  test('does not treat a live lock as stale after a wall-clock jump', { timeout: LONG }, async () => {
    const made = hosts();
    for (const host of made) writeFileSync(join(host.fakes, 'date'), '#!/bin/sh\necho $(($(/bin/date +%s) + 3600))\n', { mode: 0o755 });
    await acquire(made, await holderNamed('alice'));
    await expect(acquire(made, await holderNamed('bob'))).rejects.toThrow(/last renewed the lock \d s ago/);
  });

  test('treats a lock from before a reboot as stale at once', { timeout: LONG }, async () => {
    const made = hosts();
    await acquire(made, await holderNamed('alice'));
    for (const host of made)
      for (const name of readdirSync(join(host.base, 'lock'))) {
        const file = join(host.base, 'lock', name);
        const [holder = '', boot = ''] = readFileSync(file, 'utf8').split('\n');
        expect(boot).toBe(readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim());
        writeFileSync(file, `${holder}\nanother-boot\n`);
        utimesSync(file, uptime(), uptime());
      }
    expect((await acquire(made, await holderNamed('bob'))).held).toBe(true);
  });

  test('keeps renewing the lock on a host whose command may reboot it', { timeout: LONG }, async () => {
    const made = hosts(1);
    const places = lockHostsOf(made).map((place) => ({ ...place, isRebooting: () => true }));
    const lock = await acquireLock(places, await holderNamed('alice'), { signal, heartbeatMs: 50 });
    cleanups.push(() => lock.release());
    const [file = ''] = made.flatMap((host) => readdirSync(join(host.base, 'lock')).map((name) => join(host.base, 'lock', name)));
    utimesSync(file, 1, 1);
    await waitUntil('a heartbeat', LONG, () => Promise.resolve(statSync(file).mtimeMs > 1000 || 'none'));
    expect(lock.held).toBe(true);
  });

  test('renews the lock without disk space, and uses the wall clock for locks of older versions', { timeout: LONG }, async () => {
    const made = hosts();
    const lock = await acquire(made, await holderNamed('alice'), { heartbeatMs: 50 });
    const files = made.flatMap((host) => readdirSync(join(host.base, 'lock')).map((name) => join(host.base, 'lock', name)));
    for (const file of files) utimesSync(file, 1, 1);
    await waitUntil('a heartbeat', LONG, () => Promise.resolve(files.every((file) => statSync(file).mtimeMs > 1000) || 'none'));
    for (const file of files) expect(Math.abs(statSync(file).mtimeMs / 1000 - uptime())).toBeLessThan(10);
    await lock.release();
    for (const host of made) {
      mkdirSync(join(host.base, 'lock'), { recursive: true });
      writeFileSync(join(host.base, 'lock', 'owner.0123'), JSON.stringify(await holderNamed('old')));
    }
    await expect(acquire(made, await holderNamed('bob'))).rejects.toThrow(/locked by old on far .* last renewed the lock \d s ago/);
  });

  test('keeps the lock fresh with heartbeats', { timeout: LONG }, async () => {
    const made = hosts();
    const lock = await acquire(made, await holderNamed('alice'), { heartbeatMs: 200 });
    await new Promise((resolve) => setTimeout(resolve, 4000));
    await expect(acquire(made, await holderNamed('bob'), { staleSeconds: 2 })).rejects.toMatchObject({ code: 'LOCK_HELD' });
    expect(lock.held).toBe(true);
  });

  test('needs a majority of hosts, and reports a minority that another run holds', { timeout: LONG }, async () => {
    const made = hosts();
    await acquire(made.slice(2), await holderNamed('alice'));
    const lock = await acquire(made, await holderNamed('bob'));
    expect(lock.held).toBe(true);
    expect(lock.others).toMatchObject([{ host: 'h3', holder: { user: 'alice' } }]);
    await lock.release();
    await acquire(made.slice(1, 2), await holderNamed('carol'));
    const dave = acquire(made, await holderNamed('dave'));
    await expect(dave).rejects.toMatchObject({ code: 'LOCK_HELD' });
    expect(await readLocks(lockHostsOf(made), { signal })).toMatchObject([{ holder: { user: 'carol' } }, { holder: { user: 'alice' } }]);
  });

  test('counts unreachable hosts when computing the majority', { timeout: LONG }, async () => {
    const made = hosts();
    expect((await acquire(made.slice(1), await holderNamed('alice'), { members: 3 })).held).toBe(true);
    await expect(acquire(made.slice(0, 1), await holderNamed('bob'), { members: 3 })).rejects.toMatchObject({ code: 'HOST_UNREACHABLE' });
    expect(existsSync(join(made[0]?.base ?? '', 'lock'))).toBe(false);
  });

  test('tolerates losing the lock on a minority of hosts, and reports losing the majority', { timeout: LONG }, async () => {
    const made = hosts();
    const lost: string[] = [];
    const lock = await acquire(made, await holderNamed('alice'), { heartbeatMs: 50 });
    lock.onLost((reason) => lost.push(reason));
    const lockHosts = lockHostsOf(made);
    await breakLocks(await readLocks(lockHosts.slice(0, 1), { signal }), lockHosts.slice(0, 1), { signal });
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect([lock.held, lost]).toEqual([true, []]);
    await breakLocks(await readLocks(lockHosts.slice(1, 2), { signal }), lockHosts.slice(1, 2), { signal });
    await waitUntil('the loss of the lock', LONG, () => Promise.resolve(lost.length === 1 || 'none'));
    expect(lock.held).toBe(false);
    const late: string[] = [];
    lock.onLost((reason) => late.push(reason));
    expect(late).toEqual(lost);
    await lock.release();
    expect(owners(made)).toBe(0);
  });

  test('loses the lock when a majority of connections is lost', { timeout: LONG }, async () => {
    const made = hosts();
    const lockHosts = lockHostsOf(made);
    const lock = await acquireLock(lockHosts, await holderNamed('alice'), { signal, heartbeatMs: 50 });
    const lost: string[] = [];
    lock.onLost((reason) => lost.push(reason));
    for (const { session } of lockHosts.slice(0, 2)) session.close();
    await waitUntil('the loss of the lock', LONG, () => Promise.resolve(lost.length === 1 || 'none'));
    await lock.release();
  });

  test('ignores a lock directory left by a run that died before writing its owner file', { timeout: LONG }, async () => {
    const made = hosts(1);
    for (const host of made) mkdirSync(join(host.base, 'lock'), { recursive: true });
    expect((await acquire(made, await holderNamed('alice'))).held).toBe(true);
  });

  test('reads and breaks locks', { timeout: LONG }, async () => {
    const made = hosts();
    const lockHosts = lockHostsOf(made);
    expect(await readLocks(lockHosts, { signal })).toEqual([]);
    const holder = await holderNamed('alice');
    await acquire(made.slice(0, 2), holder);
    const locks = await readLocks(lockHosts, { signal });
    expect(locks).toMatchObject([
      { host: 'h1', holder },
      { host: 'h2', holder },
    ]);
    expect(locks[0]?.secondsSinceBeat).toBeLessThan(LONG / 1000);
    await breakLocks(locks, lockHosts, { signal });
    expect(await readLocks(lockHosts, { signal })).toEqual([]);
    expect(owners(made)).toBe(0);
  });

  test('breaks only the lock that was shown, not one that was acquired since', { timeout: LONG }, async () => {
    const made = hosts();
    const lockHosts = lockHostsOf(made);
    const alice = await acquire(made, await holderNamed('alice'));
    const shown = await readLocks(lockHosts, { signal });
    await alice.release();
    const bob = await acquire(made, await holderNamed('bob'), { heartbeatMs: 50 });
    await expect(breakLocks(shown, lockHosts, { signal })).rejects.toMatchObject({
      code: 'LOCK_HELD',
      message: expect.stringContaining('locked by bob') as string,
    });
    await new Promise((resolve) => setTimeout(resolve, 500));
    expect([bob.held, owners(made)]).toEqual([true, 3]);
  });

  test('reports a host on which the lock cannot be written', { timeout: LONG }, async () => {
    const [lockHost] = lockHostsOf(hosts(1));
    if (lockHost === undefined) throw new Error('no place');
    const attempt = acquireLock([{ ...lockHost, base: '/proc/none' }], await holderNamed('alice'), { signal });
    await expect(attempt).rejects.toMatchObject({ code: 'COMMAND_FAILED', where: { host: 'h1', file: '/proc/none/lock' } });
  });

  test('acquires nothing when interrupted', { timeout: LONG }, async () => {
    const made = hosts();
    const aborter = new AbortController();
    aborter.abort();
    await expect(acquire(made, await holderNamed('alice'), { signal: aborter.signal })).rejects.toMatchObject({ code: 'INTERRUPTED' });
    expect(owners(made)).toBe(0);
  });
});
