// The supervisor, with stand-in processes for the JVM, in every supported shell.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { SHELLS } from '../../support/test-shells.js';
import { isAlive, signal, suspend, terminate, TestService } from '../../support/test-service.js';
import { waitUntil } from '../../support/wait-until.js';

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

  /** Installs a fake `sleep` that shortens the supervisor's backoff. Busybox ignores it and uses its built-in. */
  function shortenBackoff(it: TestService): void {
    const text = '#!/bin/sh\ncase $1 in 1000) exec /bin/sleep 1000 ;; *) exec /bin/sleep 0.05 ;; esac\n';
    writeFileSync(join(it.host.fakes, 'sleep'), text, { mode: 0o755 });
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

  test('gives up after five failed starts with growing backoff, and records the last log lines', { timeout: LONG }, async () => {
    const it = service('echo "port taken"; exit 3');
    shortenBackoff(it);
    const start = await it.call('start', '2');
    expect(start.code).toBe(1);
    expect(start.stderr).toContain('port taken');
    await waitUntil('the supervisor to give up', LONG, () => Promise.resolve((it.has('failed') && !it.has('pid')) || it.out));
    expect(it.text('failed')).toMatch(/^gave up after 5 starts that each lasted less than 10 s; the last one ended with status 3\n/);
    expect(it.text('failed')).toContain('port taken');
    expect([...it.out.matchAll(/next start in (\d+) s/g)].map(([, seconds]) => seconds)).toEqual(['1', '2', '4', '8']);
    expect((await it.call('status')).stdout).toBe('state failed\nchanged no\n');
    it.runs(FOREVER);
    expect(await it.call('start')).toMatchObject({ code: 0 });
    expect(it.has('failed')).toBe(false);
  });

  test('records the time of the next retry, and clears it once the process is running', { timeout: LONG }, async () => {
    const it = service('exit 7');
    const began = Math.floor(Date.now() / 1000);
    await it.call('start');
    await waitUntil('a pause', LONG, () => Promise.resolve(it.has('retry') || it.out));
    const [seconds, ...words] = it.text('retry').trim().split(' ');
    expect(Number(seconds)).toBeGreaterThanOrEqual(began);
    // The longest backoff is 30 s.
    expect(Number(seconds)).toBeLessThan(Date.now() / 1000 + 30);
    expect(words.join(' ')).toMatch(/^it exited with status 7 after \d s$/);
    it.runs(FOREVER);
    await it.call('start');
    expect(it.has('retry')).toBe(false);
  });

  test.each(['java.io.IOException: No space left on device', 'supervise.sh: 33: printf: printf: I/O error'])(
    'keeps retrying while the disk is full (%s), and recovers once there is space',
    { timeout: LONG },
    async (message) => {
      const it = service(`echo '${message}'; exit 1`);
      shortenBackoff(it);
      await it.call('start', '2');
      await waitUntil('ten starts', LONG, () => Promise.resolve((it.out.match(/next start in/g) ?? []).length >= 10 || it.out));
      expect(it.has('failed')).toBe(false);
      it.runs(FOREVER);
      await waitUntil('the process to stay up', LONG, () => Promise.resolve((!it.has('retry') && it.pid('child') !== undefined) || it.out));
    },
  );

  test('does not give up while it cannot record the failure, and starts once it can write again', { timeout: LONG }, async () => {
    const it = service('exit 3');
    shortenBackoff(it);
    // A directory in place of the file makes the write fail even for root.
    mkdirSync(join(it.base, 'run', 'kafka.failed.new'), { recursive: true });
    await it.call('start');
    await waitUntil('a fifth pause', LONG, () => Promise.resolve((it.out.match(/next start in/g) ?? []).length > 4 || it.out));
    expect(it.out).toMatch(/gave up after 5 starts.*\n.*next start in 30 s/);
    expect([it.has('failed'), it.pid('pid') !== undefined]).toEqual([false, true]);
    rmdirSync(join(it.base, 'run', 'kafka.failed.new'));
    it.runs(FOREVER);
    expect(await it.call('start')).toMatchObject({ code: 0 });
  });

  test('never gives up on a process that is killed repeatedly', { timeout: LONG }, async () => {
    const it = service('kill -9 $$');
    shortenBackoff(it);
    await it.call('start', '2');
    await waitUntil('a sixth pause', LONG, () => Promise.resolve((it.out.match(/signal KILL/g) ?? []).length > 5 || it.out));
    expect([it.has('failed'), it.pid('pid') !== undefined]).toEqual([false, true]);
  });

  test('start does not wait for the backoff after a crash', { timeout: LONG }, async () => {
    const it = service('exit 1');
    // The fake sleep makes the 4 s pause outlast the test.
    const sleep = '#!/bin/sh\ncase $1 in 4 | 1000) exec /bin/sleep 1000 ;; *) exec /bin/sleep "$1" ;; esac\n';
    writeFileSync(join(it.host.fakes, 'sleep'), sleep, { mode: 0o755 });
    await it.call('start');
    await waitUntil('a pause of 4 s', LONG, () => Promise.resolve(it.out.includes('next start in 4 s') || it.out));
    it.runs(FOREVER);
    expect(await it.call('start')).toMatchObject({ code: 0 });
  });

  test('reports an orphaned process, starts no second one, and can stop it', { timeout: LONG }, async () => {
    const it = service(`echo begun; ${FOREVER}`);
    await it.call('start');
    const orphan = it.pid('child');
    await terminate(it.pid('pid'), 'SIGKILL');
    expect(await it.call('start')).toMatchObject({ code: 4, stdout: `state orphan\npid ${String(orphan)}\nchanged no\n` });
    // Even a manually started supervisor must not start a second process.
    await it.sh(join(it.base, 'bin', 'supervise.sh'), it.base, 'kafka');
    expect(it.text('failed')).toContain(`process ${String(orphan)} is already running`);
    expect(it.pid('child')).toBe(orphan);
    expect(await it.call('stop', '20')).toMatchObject({ code: 0 });
    expect(isAlive(orphan ?? 0)).toBe(false);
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

  test('a stop at any point during a start leaves no process behind', { timeout: 60_000 }, async () => {
    const it = service(FOREVER);
    for (let round = 0; round < 15; round++) {
      const start = it.call('start');
      await new Promise((resolve) => setTimeout(resolve, 4 * round));
      await it.call('stop', '20', '5');
      await start;
      expect(await it.call('stop', '20', '5'), `round ${round}`).toMatchObject({ code: 0 });
      expect([it.pid('pid'), it.pid('child')]).toEqual([undefined, undefined]);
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
