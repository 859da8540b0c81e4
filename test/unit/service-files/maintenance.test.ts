// The host scripts of exec --rolling, around a real supervised service.
// @module-tag linux
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { concatRemoteScripts } from '../../../src/hosts/session/scripts.js';
import { parsePendingReboot } from '../../../src/apply/executors/pending-reboots.js';
import { signal, terminate, TestService } from '../../support/fakes/test-service.js';
import { SHELLS } from '../../support/fakes/test-shells.js';
import { waitUntil } from '../../support/runner/wait-until.js';

describe.each(SHELLS)('%s', (shell) => {
  let service: TestService;
  const file = (name: string): string => join(service.base, 'run', 'maintenance', name);

  async function control(verb: string, ...args: readonly string[]): Promise<string> {
    const session = service.host.session();
    const { stdout } = await session
      .run(concatRemoteScripts('pending-reboot', 'maintenance-control'), [verb, service.base, ...args], { deadlineMs: 60_000 })
      .finally(() => session.close());
    return stdout.trim();
  }
  const SCRIPT = concatRemoteScripts('pending-reboot', 'maintenance');
  const begin = (stopped: string, services: string, ...command: readonly string[]): Promise<string> =>
    control('begin', stopped, SCRIPT, '1', 'no', services, ...command);
  /** Runs with the default timeout, and with `grace` seconds to wait for the signs of a reboot. */
  const patch = (reboot: 'yes' | 'no', grace: number, command: string): Promise<string> =>
    control('begin', '', SCRIPT.replace('grace=30', `grace=${grace}`), '1800', reboot, 'kafka:30', 'sh', '-c', command);
  const appears = (name: string): Promise<unknown> =>
    waitUntil(`the file ${name}`, 120_000, () => Promise.resolve(existsSync(file(name)) || 'not yet'));

  /** Answers like systemd, and lets a test wait until the script has asked several times. */
  function systemd(state: string): () => Promise<unknown> {
    const asked = join(service.host.dir, 'asked');
    writeFileSync(asked, '');
    writeFileSync(join(service.host.dir, 'state'), state);
    const script = `#!/bin/sh\n[ "$1" = is-system-running ] || exit 1\necho >>'${asked}'\ncat '${service.host.dir}/state'\n`;
    writeFileSync(join(service.host.fakes, 'systemctl'), script, { mode: 0o755 });
    return () => waitUntil('three polls', 120_000, () => Promise.resolve(readFileSync(asked, 'utf8').length >= 3 || 'fewer'));
  }

  beforeEach(async () => {
    service = new TestService(shell);
    service.runs('while :; do sleep 0.1; done');
    expect((await service.call('start')).code).toBe(0);
    systemd('running');
  });
  afterEach(() => service.remove());

  it('does not run the command beside a service that the plan took for stopped', async () => {
    expect(await begin('zookeeper kafka', '', 'true')).toBe('started');
    expect(existsSync(file('status'))).toBe(false);
  });

  it('starts the service again if the command finds no reboot necessary', async () => {
    await patch('yes', 1, 'if [ -e /no/reboot-required ]; then reboot; fi');
    await appears('end');
    expect([readFileSync(file('status'), 'utf8'), service.pid('child') !== undefined, await control('pending')]).toEqual(['0\n', true, '']);
  });

  it('keeps the service stopped for a delayed reboot, until the run is interrupted', async () => {
    const polled = systemd('running');
    await patch('yes', 1, `(while [ -e '${service.base}' ]; do sleep 1; done; echo reboot) &`);
    await polled();
    expect([service.pid('child'), existsSync(file('end'))]).toEqual([undefined, false]);
    await control('cancel');
    await appears('end');
    expect(service.pid('child')).toBeDefined();
    const remedy = parsePendingReboot('h1', await control('pending'))?.remedy ?? '';
    await terminate(Number(/"sudo kill (\d+)"/.exec(remedy)?.[1]), 'SIGKILL');
    expect(await control('pending')).toBe('');
  });

  it('starts no service during a shutdown, even without --reboot and after an interrupt', async () => {
    const polled = systemd('stopping');
    await patch('no', 0, `touch '${file('cancel')}'`);
    await polled();
    expect([service.pid('child'), await control('pending')]).toEqual([undefined, 'now']);
    systemd('running');
    await appears('end');
  });

  it('skips the command if the run is interrupted while the services stop', async () => {
    service.runs(`trap 'touch "${file('cancel')}"; exit' TERM; echo ready; while :; do sleep 0.1; done`);
    await service.call('restart', '30');
    await waitUntil('the trap', 120_000, () => Promise.resolve(service.out.includes('ready') || service.out));
    await patch('yes', 1800, 'true');
    await appears('end');
    expect([existsSync(file('status')), service.pid('child') !== undefined]).toEqual([false, true]);
  });

  it('starts the service again if the command cannot be killed', async () => {
    // In maintenance.sh, signals to the command fail as they do for a process of root, and seconds are short.
    const overrides = 'kill() { [ "$1" = -USR1 ] && command kill "$@"; }; sleep() { command sleep 0.05; }';
    appendFileSync(join(service.base, 'bin', 'process.sh'), `case $0 in */maintenance.sh) ${overrides} ;; esac\n`);
    expect(await begin('', 'kafka:30', 'sleep', '600')).toBe('');
    await waitUntil('the end', 120_000, () => Promise.resolve(existsSync(file('end')) || 'running'));
    const pid = Number(/still runs as pid (\d+)/.exec(readFileSync(file('stderr'), 'utf8'))?.[1]);
    expect(pid).toBeGreaterThan(1);
    signal(pid, 'SIGKILL');
    expect(readFileSync(file('status'), 'utf8')).toBe('timeout\n');
    expect(service.pid('child')).toBeDefined();
  });
});
