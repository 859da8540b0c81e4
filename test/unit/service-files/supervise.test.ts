// The supervisor, with stand-in processes for the JVM, in every supported shell.
// @module-tag linux
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { SHELLS } from '../../support/fakes/test-shells.js';
import { isAlive, signal, suspend, terminate, TestService } from '../../support/fakes/test-service.js';
import { waitUntil } from '../../support/runner/wait-until.js';

const LONG = 180_000;
const FOREVER = 'exec sleep 1000';
const open: TestService[] = [];

afterEach(async () => {
  await Promise.all(open.splice(0).map((service) => service.remove()));
});

describe.each(SHELLS)('%s', (shell) => {
  function service(run: string): TestService {
    const made = new TestService(shell);
    made.runs(run);
    open.push(made);
    return made;
  }

  test('start returns once the process is recorded, and is idempotent', { timeout: LONG }, async () => {
    const it = service(FOREVER);
    const first = await it.call('start');
    expect(first).toMatchObject({ code: 0, stderr: '' });
    const pid = it.pid('child');
    expect(first.stdout).toBe(`state running\npid ${String(pid)}\nsupervisor ${String(it.pid('pid'))}\nchanged yes\n`);
    expect(readFileSync(`/proc/${String(pid)}/cmdline`, 'utf8')).toBe('sleep\x001000\0');
    const second = await it.call('start');
    expect(second.stdout).toBe(first.stdout.replace('yes', 'no'));
    expect(it.text('child')).toMatch(/^\d+ \d+ [0-9a-f-]{36}\n$/);
    expect(it.text('restarts')).toBe('0\n');
    expect(Math.abs(Number(it.text('since')) - Date.now() / 1000)).toBeLessThan(LONG / 1000);
  });

  test('the fingerprint covers the watched files in order, including missing ones', { timeout: LONG }, async () => {
    const it = service(FOREVER);
    const file = join(it.base, 'bin', 'kafka.run');
    writeFileSync(join(it.base, 'bin', 'kafka.watched'), `${file}\n${it.base}/no such file\n`);
    await it.call('start');
    const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
    expect(it.text('fingerprint')).toBe(`${sha256(`${sha256(FOREVER)}  ${file}\nabsent  ${it.base}/no such file\n`)}\n`);
  });

  test('ten concurrent starts create one process', { timeout: LONG }, async () => {
    const it = service(`echo begun; ${FOREVER}`);
    const all = await Promise.all(Array.from({ length: 10 }, () => it.call('start')));
    expect(all.map((one) => one.code)).toEqual(Array.from({ length: 10 }, () => 0));
    expect(new Set(all.map((one) => /^pid \d+/m.exec(one.stdout)?.[0])).size).toBe(1);
    expect(it.out.match(/begun/g)).toHaveLength(1);
  });

  test('ten concurrent starts with stale pid files create one process', { timeout: LONG }, async () => {
    const it = service(`echo begun; ${FOREVER}`);
    await it.call('start');
    const [supervisor, process] = [it.pid('pid'), it.pid('child')];
    for (const pid of [supervisor, process]) await terminate(pid, 'SIGKILL');
    await Promise.all(Array.from({ length: 10 }, () => it.call('start')));
    expect(it.out.match(/begun/g)).toHaveLength(2);
    // A supervisor that lost the race may still be exiting after every start has returned.
    const left = (): string[] => readdirSync(join(it.base, 'run')).toSorted();
    await waitUntil('the claim files to be removed', LONG, () =>
      Promise.resolve(!left().some((name) => name.endsWith('.claim')) || left().join(' ')),
    );
    expect(left()).toEqual(['child', 'events', 'fingerprint', 'pid', 'restarts', 'since'].map((name) => `kafka.${name}`));
  });

  test('stop ends both processes, removes the pid files and is idempotent', { timeout: LONG }, async () => {
    const it = service(FOREVER);
    await it.call('start');
    const [supervisor, process] = [it.pid('pid'), it.pid('child')];
    expect(await it.call('stop', '20')).toMatchObject({ code: 0, stdout: 'state stopped\nchanged yes\n' });
    expect([supervisor, process].map((pid) => isAlive(pid ?? 0))).toEqual([false, false]);
    expect([it.has('pid'), it.has('child')]).toEqual([false, false]);
    expect(await it.call('stop', '20')).toMatchObject({ code: 0, stdout: 'state stopped\nchanged no\n' });
  });

  test('restarts a crashed process and counts the restart', { timeout: LONG }, async () => {
    const it = service(FOREVER);
    await it.call('start');
    const first = it.pid('child');
    signal(first, 'SIGKILL');
    await waitUntil('a new process', LONG, () => Promise.resolve((it.pid('child') ?? first) !== first || 'none'));
    expect(it.text('restarts')).toBe('1\n');
    expect(it.out).toContain('ended with status 137 (signal KILL)');
  });

  const until = (it: TestService, what: string, holds: () => boolean): Promise<unknown> =>
    waitUntil(what, LONG, () => Promise.resolve(holds() || it.out));

  test('reports an orphaned process, starts no second one, and can stop it', { timeout: LONG }, async () => {
    const it = service(`echo begun; ${FOREVER}`);
    await it.call('start');
    const orphan = it.pid('child');
    await terminate(it.pid('pid'), 'SIGKILL');
    expect(await it.call('start')).toMatchObject({ code: 4, stdout: `state orphan\npid ${String(orphan)}\nchanged no\n` });
    // A manually started supervisor adopts the process.
    const supervisor = it.sh(join(it.base, 'bin', 'supervise.sh'), it.base, 'kafka');
    await until(it, 'the supervisor', () => it.pid('pid') !== undefined);
    expect(it.pid('child')).toBe(orphan);
    expect(await it.call('stop', '20')).toMatchObject({ code: 0 });
    expect([isAlive(orphan ?? 0), (await supervisor).code]).toEqual([false, 0]);
    expect(it.out.match(/begun/g)).toHaveLength(1);
  });

  test('reports a process that ignores SIGTERM, and kills it only on request', { timeout: LONG }, async () => {
    const it = service(`trap '' TERM; echo ready; while :; do sleep 0.2; done`);
    await it.call('start');
    await waitUntil('the trap', LONG, () => Promise.resolve(it.out.includes('ready') || it.out));
    const pid = it.pid('child');
    const stop = await it.call('stop', '1');
    expect(stop).toMatchObject({ code: 3 });
    expect(stop.stderr).toContain(`still running after 1 s: process ${String(pid)}`);
    expect(isAlive(pid ?? 0)).toBe(true);
    expect(await it.call('stop', '1', '10')).toMatchObject({ code: 0 });
    expect([isAlive(pid ?? 0), it.has('pid')]).toEqual([false, false]);
  });

  test('reports a suspended process', { timeout: LONG }, async () => {
    const it = service(FOREVER);
    await it.call('start');
    const pid = it.pid('child');
    await suspend(pid);
    const stop = await it.call('stop', '1');
    expect(stop).toMatchObject({ code: 3 });
    expect(stop.stderr).toContain(`the process (pid ${String(pid)}) is suspended`);
    signal(pid, 'SIGCONT');
    expect(await it.call('stop', '20')).toMatchObject({ code: 0 });
  });

  test('stops a suspended supervisor', { timeout: LONG }, async () => {
    const it = service(FOREVER);
    await it.call('start');
    await suspend(it.pid('pid'));
    expect(await it.call('stop', '20')).toMatchObject({ code: 0, stdout: 'state stopped\nchanged yes\n' });
  });

  test('a stop at any point during a start leaves no process behind', async () => {
    const it = service(FOREVER);
    for (let round = 0; round < 15; round++) {
      const start = it.call('start');
      await new Promise((resolve) => setTimeout(resolve, 4 * round));
      await it.call('stop', '20', '5');
      await start;
      expect(await it.call('stop', '20', '5'), `round ${round}`).toMatchObject({ code: 0 });
      // A supervisor that was still being created exits as soon as it sees the stop.
      await until(it, 'the supervisor to exit', () => it.pid('pid') === undefined);
      expect(it.pid('child')).toBeUndefined();
    }
  });

  test('killing the supervisor at any point never leads to a second process', { timeout: 240_000 }, async () => {
    const it = service(FOREVER);
    const begun = join(it.host.dir, 'begun');
    it.runs(`echo $$ >>'${begun}'; ${FOREVER}`);
    for (let round = 0; round < 12; round++) {
      const start = it.call('start');
      await waitUntil('a supervisor', LONG, () => Promise.resolve(it.pid('pid') !== undefined || 'none'));
      await new Promise((resolve) => setTimeout(resolve, 2 * round));
      const supervisor = it.pid('pid');
      if (supervisor !== undefined) await terminate(supervisor, 'SIGKILL');
      await start;
      const second = await it.call('start');
      // The process is recorded before its first command.
      const first = `${String(it.pid('child'))}\n`;
      await waitUntil('the process to write its pid', LONG, () =>
        Promise.resolve((existsSync(begun) && readFileSync(begun, 'utf8').endsWith(first)) || first),
      );
      const alive = readFileSync(begun, 'utf8')
        .split('\n')
        .map(Number)
        .filter((pid) => pid > 0 && isAlive(pid));
      expect(alive, `round ${round}: ${second.stdout}`).toEqual([it.pid('child')]);
      await it.call('stop', '20');
    }
  });

  test('ignores pid files that refer to an unrelated process', { timeout: LONG }, async () => {
    const it = service(FOREVER);
    await it.call('start');
    await it.call('stop', '20');
    const [pid, start, boot] = ['1', '1', readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()];
    writeFileSync(join(it.base, 'run', 'kafka.pid'), `${pid} ${start} ${boot}\n`);
    writeFileSync(join(it.base, 'run', 'kafka.child'), `${process.pid} 0 ${boot}\n`);
    expect((await it.call('status')).stdout).toBe('state stopped\nchanged no\n');
    expect(await it.call('start')).toMatchObject({ code: 0 });
    // A power loss can leave an empty pid file.
    await it.call('stop', '20');
    writeFileSync(join(it.base, 'run', 'kafka.pid'), '');
    expect(await it.call('start')).toMatchObject({ code: 0 });
  });

  test('rotates a large output file at the next start', { timeout: LONG }, async () => {
    const it = service(FOREVER);
    await it.call('start');
    await it.call('stop', '20');
    const out = join(it.base, 'log', 'kafka.out');
    writeFileSync(out, 'x'.repeat(1 << 21));
    await it.call('start');
    expect(readdirSync(join(it.base, 'log')).toSorted()).toEqual(['kafka.out', 'kafka.out.1']);
    expect(it.out).toBe('');
  });
});
