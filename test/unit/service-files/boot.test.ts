// Services outlive the SSH session that started them and start again after a reboot.
// @module-tag linux
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { SHELLS } from '../../support/fakes/test-shells.js';
import { terminate, TestService } from '../../support/fakes/test-service.js';

const LONG = 180_000;
const open: TestService[] = [];

afterEach(async () => {
  await Promise.all(open.splice(0).map((service) => service.remove()));
});

describe.each(SHELLS)('%s', (shell) => {
  function service(): TestService {
    const made = new TestService(shell);
    made.runs('exec sleep 1000');
    open.push(made);
    return made;
  }

  /** Installs a fake crontab command backed by a file. `before` is its initial content, or null for no crontab. */
  function crontab(it: TestService, before: string | null, { broken = false } = {}): string {
    const table = join(it.host.dir, 'table');
    if (before !== null) writeFileSync(table, before);
    const text = `#!/bin/sh
      ${broken ? 'echo "cannot reach the server" >&2; exit 1' : ''}
      case $1 in
        -l) [ -e '${table}' ] || { echo 'no crontab for fams' >&2; exit 1; }; cat '${table}' ;;
        -) cat >"${table}.$$"; sleep 0.2; mv "${table}.$$" '${table}' ;;
      esac\n`;
    writeFileSync(join(it.host.fakes, 'crontab'), text, { mode: 0o755 });
    return table;
  }

  const crontabTest = (name: string, options: { timeout: number }, body: () => Promise<void>): void =>
    test(name, options, async (context) => {
      context.skip(shell === 'busybox', 'the busybox shell would use its built-in crontab instead of the fake');
      await body();
    });
  const line = (it: TestService, component = 'kafka'): string =>
    `@reboot sh '${it.base}/bin/service.sh' boot '${it.base}' ${component} # fams-ops test ${component}\n`;

  test('runs the supervisor and the process in their own session', { timeout: LONG }, async () => {
    const it = service();
    await it.call('start');
    const session = (pid: number | undefined): string | undefined =>
      readFileSync(`/proc/${String(pid)}/stat`, 'utf8')
        .split(') ')[1]
        ?.split(' ')[3];
    expect(session(it.pid('child'))).toBe(String(it.pid('pid')));
  });

  crontabTest('adds one line to the crontab and keeps the existing lines', { timeout: LONG }, async () => {
    const it = service();
    const table = crontab(it, '# mine\n0 4 * * * backup # fams-ops test kafka2\n');
    await it.call('start');
    const after = `# mine\n0 4 * * * backup # fams-ops test kafka2\n${line(it)}`;
    expect(readFileSync(table, 'utf8')).toBe(after);
    await it.call('start');
    expect(readFileSync(table, 'utf8')).toBe(after);
  });

  crontabTest('loses no crontab line when services start concurrently', { timeout: LONG }, async () => {
    const it = service();
    const table = crontab(it, '# mine\n');
    mkdirSync(join(it.base, 'run'));
    const components = ['calculator', 'kafka', 'producer', 'spark-worker'];
    const ends = await Promise.all(components.map((component) => it.sh(join(it.base, 'bin', 'service.sh'), 'enlist', it.base, component)));
    expect(ends.map(({ code }) => code)).toEqual([0, 0, 0, 0]);
    const [mine, ...ours] = readFileSync(table, 'utf8').split(/(?<=\n)/);
    expect([mine, ours.toSorted()]).toEqual(['# mine\n', components.map((component) => line(it, component))]);
  });

  crontabTest('restores a missing crontab line without a restart', { timeout: LONG }, async () => {
    const it = service();
    const table = crontab(it, null);
    await it.call('start');
    const pid = it.pid('child');
    expect((await it.call('enlist')).stdout).toBe('changed no\n');
    writeFileSync(table, '# mine\n');
    expect(await it.call('enlist')).toMatchObject({ code: 0, stdout: 'changed yes\n' });
    expect(readFileSync(table, 'utf8')).toBe(`# mine\n${line(it)}`);
    expect(it.pid('child')).toBe(pid);
  });

  test('still runs services on a host that cannot start them at boot, and reports that', { timeout: LONG }, async () => {
    const it = service();
    expect((await it.call('start')).code).toBe(0);
    const { code, stderr } = await it.call('enlist');
    expect([code, stderr]).toEqual([1, expect.stringMatching(/^this host cannot start services at boot: cron is unavailable \(\w+\) and/)]);
  });

  crontabTest('adds no crontab line if starting at boot is disabled', { timeout: LONG }, async () => {
    const it = service();
    const table = crontab(it, '# mine\n');
    writeFileSync(join(it.base, 'bin', 'no-boot'), '');
    await it.call('start');
    expect(readFileSync(table, 'utf8')).toBe('# mine\n');
  });

  crontabTest('creates a missing crontab, but does not overwrite an unreadable one', { timeout: LONG }, async () => {
    const it = service();
    const table = crontab(it, null);
    await it.call('start');
    expect(readFileSync(table, 'utf8')).toBe(line(it));
    await it.call('stop', '20');
    writeFileSync(table, 'precious\n');
    crontab(it, null, { broken: true });
    await it.call('start');
    expect(readFileSync(table, 'utf8')).toBe('precious\n');
  });

  crontabTest(
    'waits at boot for a base directory on another disk, also if an earlier release wrote the line',
    { timeout: LONG },
    async () => {
      const it = service();
      it.host.env = { ...it.host.env, HOME: it.host.dir };
      const table = crontab(it, `# mine\n${line(it)}`);
      await it.call('enlist');
      const [mine, entry = '', ...rest] = readFileSync(table, 'utf8').trim().split('\n');
      expect([mine, rest]).toEqual(['# mine', []]);
      renameSync(it.host.home, `${it.host.home}.unmounted`);
      // The disk appears during the first wait.
      const mount = `[ "$1" != 5 ] || exec mv '${it.host.home}.unmounted' '${it.host.home}'`;
      writeFileSync(join(it.host.fakes, 'sleep'), `#!/bin/sh\n${mount}\nexec /bin/sleep "$1"\n`, { mode: 0o755 });
      await it.sh('-c', entry.replace('@reboot ', ''));
      expect(it.pid('child')).toBeGreaterThan(0);
    },
  );

  crontabTest('starts the service at boot unless the user stopped it', { timeout: LONG }, async () => {
    const it = service();
    const table = crontab(it, null);
    await it.call('start');
    const command = readFileSync(table, 'utf8').replace('@reboot ', '');
    await it.call('stop', '20');
    await it.sh('-c', command);
    expect(it.pid('child')).toBe(undefined);
    await it.call('start');
    for (const name of ['pid', 'child'] as const) await terminate(it.pid(name), 'SIGKILL');
    await it.sh('-c', command);
    expect(it.pid('child')).toBeGreaterThan(0);
    expect(existsSync(join(it.base, 'run', 'kafka.down'))).toBe(false);
  });
});
