// The host scripts of exec --rolling, around a real supervised service.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { loadRemoteScript } from '../../../src/hosts/session/scripts.js';
import { signal, TestService } from '../../support/test-service.js';
import { SHELLS } from '../../support/test-shells.js';
import { waitUntil } from '../../support/wait-until.js';

describe.each(SHELLS)('%s', { timeout: 180_000 }, (shell) => {
  let service: TestService;
  const file = (name: string): string => join(service.base, 'run', 'maintenance', name);

  async function begin(stopped: string, services: string, ...command: readonly string[]): Promise<string> {
    const session = service.host.session();
    const args = ['begin', service.base, stopped, loadRemoteScript('maintenance'), '1', 'no', services, ...command];
    const { stdout } = await session
      .run(loadRemoteScript('maintenance-control'), args, { deadlineMs: 60_000 })
      .finally(() => session.close());
    return stdout.trim();
  }

  beforeEach(async () => {
    service = new TestService(shell);
    service.runs('while :; do sleep 0.1; done');
    expect((await service.call('start')).code).toBe(0);
  });
  afterEach(() => service.remove());

  it('does not run the command beside a service that the plan took for stopped', async () => {
    expect(await begin('zookeeper kafka', '', 'true')).toBe('started');
    expect(existsSync(file('status'))).toBe(false);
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
