// A restart runs as one action on the host: once it has begun, losing the caller cannot leave the service stopped.
// @module-tag linux
import { spawn, type ChildProcess } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { SHELLS } from '../../support/fakes/test-shells.js';
import { isAlive, signal, TestService } from '../../support/fakes/test-service.js';
import { waitUntil } from '../../support/runner/wait-until.js';

const LONG = 180_000;
const open: TestService[] = [];

afterEach(async () => {
  await Promise.all(open.splice(0).map((service) => service.remove()));
});

/** Takes a second to shut down, like a broker. */
const SLOW = `trap 'sleep 1; exit 0' TERM; while :; do sleep 0.1; done`;
const STUBBORN = `trap '' TERM; while :; do sleep 0.2; done`;

describe.each(SHELLS)('%s', (shell) => {
  async function running(script: string): Promise<TestService> {
    const it = new TestService(shell);
    open.push(it);
    it.runs(script);
    expect((await it.call('start')).code).toBe(0);
    return it;
  }

  /** Starts a restart as sshd would, as the leader of its own process group. */
  function spawnRestart(it: TestService, ...args: readonly string[]): ChildProcess {
    const script = join(it.base, 'bin', 'service.sh');
    return spawn(join(it.host.tools, 'sh'), [script, 'restart', it.base, 'kafka', ...args], {
      env: it.host.env,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
  }

  const waitForNewProcess = (it: TestService, old: number | undefined): Promise<unknown> =>
    waitUntil('a new process under a supervisor', LONG, () => {
      const [child, supervisor] = [it.pid('child'), it.pid('pid')];
      return Promise.resolve((child !== undefined && child !== old && supervisor !== undefined) || `process ${String(child)}`);
    });

  test('replaces the process, reports the change and leaves no marker files', { timeout: LONG }, async () => {
    const it = await running(SLOW);
    const old = it.pid('child');
    const done = await it.call('restart', '20', '1');
    expect(done.code, done.stderr).toBe(0);
    expect(done.stdout).toMatch(/^state running\npid \d+\nsupervisor \d+\nchanged yes\n$/);
    expect(it.pid('child')).not.toBe(old);
    expect([it.has('down'), it.has('restart'), it.text('restart.end')]).toEqual([false, false, '0\n']);
  });

  test.each([
    ['SIGKILL' as const, 0],
    ['SIGKILL' as const, 300],
    ['SIGTERM' as const, 300],
    ['SIGHUP' as const, 300],
  ])('continues if the process group of its caller gets %s after %d ms', { timeout: LONG }, async (name, ms) => {
    const it = await running(SLOW);
    const old = it.pid('child');
    const caller = spawnRestart(it, '20');
    caller.stdout?.destroy();
    caller.stderr?.destroy();
    // Nothing is stopped until the restart has been recorded.
    await waitUntil('the restart', LONG, () => Promise.resolve(it.has('restart') || it.has('restart.end') || 'not begun'));
    await new Promise((resolve) => setTimeout(resolve, ms));
    process.kill(-(caller.pid ?? 0), name);
    // No "down" marker may exist during the shutdown; after a power loss, it would keep the service stopped.
    expect(it.has('down')).toBe(false);
    await waitForNewProcess(it, old);
    await waitUntil('the result of the restart', LONG, () =>
      Promise.resolve((it.has('restart.end') && it.text('restart.end') === '0\n') || 'none'),
    );
    expect(it.has('down')).toBe(false);
  });

  test('reports a slow shutdown, and starts the service once the process exits', { timeout: LONG }, async () => {
    const it = await running(STUBBORN);
    const old = it.pid('child');
    const done = await it.call('restart', '1');
    expect([done.code, done.stderr]).toEqual([3, expect.stringContaining(`still running after 1 s: process ${String(old)}`)]);
    expect(done.stderr).toContain('the service will be started again as soon as it exits');
    it.runs(SLOW);
    signal(old, 'SIGKILL');
    await waitForNewProcess(it, old);
    expect(it.has('down')).toBe(false);
  });

  test('a start waits for a running restart; a stop cancels it and keeps the service stopped', { timeout: LONG }, async () => {
    const it = await running(SLOW);
    const old = it.pid('child');
    const caller = spawnRestart(it, '20');
    await waitUntil('the restart', LONG, () => Promise.resolve(it.has('restart') || 'not begun'));
    process.kill(-(caller.pid ?? 0), 'SIGKILL');
    const started = await it.call('start');
    expect([started.code, started.stdout]).toEqual([0, expect.stringContaining('state running')]);
    expect(it.pid('child')).not.toBe(old);

    const again = spawnRestart(it, '20');
    const ended = new Promise((resolve) => again.once('exit', resolve));
    await waitUntil('the next restart', LONG, () => Promise.resolve(it.has('restart') || 'not begun'));
    const worker = Number(it.text('restart').split(' ')[0]);
    const stopped = await it.call('stop', '20');
    expect([stopped.code, stopped.stdout]).toEqual([0, expect.stringContaining('state stopped')]);
    await ended;
    expect([isAlive(worker), it.pid('child'), it.has('down')]).toEqual([false, undefined, true]);
  });

  test('stops nothing if the restart cannot be recorded', { timeout: LONG }, async () => {
    const it = await running(SLOW);
    const old = it.pid('child');
    // /dev/full simulates a full disk: opening the file succeeds, but writing fails.
    const { code } = await it.sh('-c', `rm -f "$1/run/kafka.restart.err"; ln -s /dev/full "$1/run/kafka.restart.err"`, 'sh', it.base);
    expect(code).toBe(0);
    const done = await it.call('restart', '20');
    expect([done.code, done.stderr]).toEqual([1, expect.stringContaining('the service was not stopped')]);
    expect(it.pid('child')).toBe(old);
  });

  test('reports a service that fails to start again with its last log lines', { timeout: LONG }, async () => {
    const it = await running(SLOW);
    writeFileSync(join(it.base, 'bin', 'kafka.run'), 'echo "FATAL no such topic"; exit 1\n');
    const done = await it.call('restart', '20', '2');
    expect([done.code, done.stderr]).toEqual([1, expect.stringContaining('FATAL no such topic')]);
  });
});
