// How the supervisor retries a service that cannot start, and what it waits for, in every supported shell.
// @module-tag linux
import { mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { SHELLS } from '../../support/fakes/test-shells.js';
import { isAlive, terminate, TestService } from '../../support/fakes/test-service.js';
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

  /** Installs a fake `sleep` that shortens the supervisor's backoff. Busybox ignores it and uses its built-in. */
  function shortenBackoff(it: TestService): void {
    const text = '#!/bin/sh\ncase $1 in 1000) exec /bin/sleep 1000 ;; *) exec /bin/sleep 0.05 ;; esac\n';
    writeFileSync(join(it.host.fakes, 'sleep'), text, { mode: 0o755 });
  }

  const retries = (it: TestService): number => (it.out.match(/next start in/g) ?? []).length;
  const until = (it: TestService, what: string, holds: () => boolean): Promise<unknown> =>
    waitUntil(what, LONG, () => Promise.resolve(holds() || it.out));
  const events = (it: TestService): readonly string[] => [...it.text('events').matchAll(/^\d+ (\w+)/gm)].map(([, kind = '']) => kind);

  test('reports five failed starts, keeps retrying with a capped backoff, and recovers unaided', { timeout: LONG }, async (context) => {
    context.skip(shell === 'busybox', 'the backoff cannot be shortened');
    const it = service(`echo "port taken"; touch "$HOME/.fams-ops/test/log/hs_err_pid$$.log"; exit 3`);
    shortenBackoff(it);
    await it.call('boot');
    await until(it, 'twelve starts', () => retries(it) >= 12);
    expect(it.text('failing')).toBe('it keeps exiting within 10 s of its start, most recently with status 3: port taken\n');
    expect([...it.out.matchAll(/next start in (\d+) s/g)].map(([, seconds]) => seconds).slice(0, 7)).toEqual([
      '1',
      '2',
      '4',
      '8',
      '16',
      '30',
      '30',
    ]);
    it.runs(FOREVER);
    await until(it, 'the recovery', () => events(it).at(-1) === 'started');
    expect([it.has('failing'), it.has('failed'), it.pid('child') !== undefined]).toEqual([false, false, true]);
    await until(it, 'the failed starts not to count as crashes', () => it.text('restarts') === '0\n');
    // Neither the history nor the crash reports grow with the retries.
    expect(events(it).slice(-3)).toEqual(['ended', 'failed', 'started']);
    const crashReports = readdirSync(join(it.base, 'log')).filter((name) => name.startsWith('hs_err'));
    expect(crashReports).toHaveLength(events(it).filter((kind) => kind === 'ended').length);
  });

  test('reports failed starts that are slow, as on a busy host, and recovers unaided', { timeout: LONG }, async (context) => {
    context.skip(shell === 'busybox', 'the backoff cannot be shortened');
    const it = service('/bin/sleep 1; echo "no such class"; exit 3');
    const supervisor = join(it.base, 'bin', 'supervise.sh');
    writeFileSync(supervisor, readFileSync(supervisor, 'utf8').replace('short_life=10', 'short_life=1'));
    shortenBackoff(it);
    await it.call('boot');
    await until(it, 'seven starts', () => retries(it) >= 7);
    expect(events(it).filter((kind) => kind === 'failed')).toHaveLength(1);
    expect(it.text('failing')).toBe('it keeps exiting within 60 s of its start, most recently with status 3: no such class\n');
    it.runs(FOREVER);
    await until(it, 'the recovery', () => !it.has('failing'));
  });

  test('an explicit start ends the failing state', { timeout: LONG }, async () => {
    const it = service('exit 3');
    shortenBackoff(it);
    await it.call('start');
    await until(it, 'the failing state', () => it.has('failing'));
    it.runs(FOREVER);
    expect(await it.call('start')).toMatchObject({ code: 0 });
    await until(it, 'the end of the failing state', () => !it.has('failing'));
  });

  const TRACE = [
    'org.apache.kafka.common.KafkaException: Socket server failed to bind to 192.168.1.1:9093: Cannot assign requested address.',
    '\tat kafka.network.Acceptor.openServerSocket(SocketServer.scala:651)',
    'Caused by: java.net.BindException: Cannot assign requested address',
    ...Array.from({ length: 30 }, () => '\tat java.base/sun.nio.ch.Net.bind0(Native Method)'),
    '\t... 12 more',
  ].join('\n');
  const LOG = '"$HOME/.fams-ops/test/log/kafka.log"';
  const BIND = 'java.net.BindException: Cannot assign requested address';

  test.each([
    ['its output', `echo '${TRACE}'`, BIND],
    ['its log', `echo 'WARNING: restricted method'; printf '%s\\nINFO shut down\\n' '${TRACE}' >>${LOG}`, BIND],
    ["an application's log", `echo '${TRACE}' | sed 's/^/2026-03-05T10:00:00.123Z /' >>${LOG}`, BIND],
    [
      'before an error in the shutdown that follows',
      `printf '%s\\n' '${TRACE}' 'ERROR Fatal error during broker shutdown.' 'java.lang.IllegalStateException: not started'`,
      BIND,
    ],
    [
      'a broker without a quorum',
      `printf '%s\\n' '${TRACE}' 'ERROR unable to register with the controller quorum.' 'java.util.concurrent.CancellationException'`,
      'the broker could not register with the KRaft quorum in time',
    ],
    [
      'a JVM that is out of memory',
      `printf '%s\\n' '${TRACE}' 'Terminating due to java.lang.OutOfMemoryError: Java heap space'`,
      'java.lang.OutOfMemoryError: Java heap space',
    ],
    ['no stack trace', `echo "Unrecognized VM option 'X'"; echo; echo 'Error: no JVM'`, "Unrecognized VM option 'X' Error: no JVM"],
  ])('names the cause of this exit, not of an earlier one, from %s', { timeout: LONG }, async (_, script, cause) => {
    const it = service(`${script}; exit 1`);
    mkdirSync(join(it.base, 'log'));
    for (const name of ['out', 'log']) writeFileSync(join(it.base, 'log', `kafka.${name}`), 'java.io.IOException: last week\n');
    const { code, stderr } = await it.call('start', '60');
    expect(code).toBe(1);
    expect(stderr).not.toContain('\tat ');
    await until(it, 'a pause', () => it.has('retry'));
    expect(it.text('retry').replace(/^.*? s: /, '')).toBe(`${cause}\n`);
  });

  test.each([
    [
      'exit 1',
      /^it exited with status 1 after \d+ s: java.io.IOException: Malformed line: x\n1 \d+ java.io.IOException: Malformed line: x\n$/,
    ],
    ['kill -9 $$', /^it exited with status 137 \(signal KILL\) after \d+ s\n137 \d+ \n$/],
  ])('keeps the cause of "%s" after a long life, while the next process runs', { timeout: LONG }, async (end, cause) => {
    const crash = `touch "$HOME/crashed"; printf 'java.io.IOException: Malformed line: \\000\\000x\\n'; ${end}`;
    const it = service(`[ -e "$HOME/crashed" ] || { ${crash}; }; echo begun; ${FOREVER}`);
    const supervisor = join(it.base, 'bin', 'supervise.sh');
    writeFileSync(supervisor, readFileSync(supervisor, 'utf8').replace('long_life=60', 'long_life=0'));
    shortenBackoff(it);
    // As on a full disk, the record of an earlier exit cannot be replaced by a new file.
    mkdirSync(join(it.base, 'run', 'kafka.exit.new'), { recursive: true });
    writeFileSync(join(it.base, 'run', 'kafka.exit'), 'an earlier exit\n');
    await it.call('boot');
    await until(it, 'the second start', () => it.out.includes('begun'));
    expect(it.text('exit')).toMatch(cause);
  });

  test('restarts a service that had started at once, and backs off if it crashes again', { timeout: LONG }, async () => {
    const it = service('kill -9 $$');
    const supervisor = join(it.base, 'bin', 'supervise.sh');
    writeFileSync(supervisor, readFileSync(supervisor, 'utf8').replace('short_life=10', 'short_life=0'));
    await it.call('boot');
    await until(it, 'two crashes', () => retries(it) >= 2);
    expect(it.out.match(/(?<=next start in )\d+/g)?.slice(0, 2)).toEqual(['0', '2']);
  });

  test('stops retrying if the service asks for an operator', { timeout: LONG }, async () => {
    const it = service('echo "the snapshot is corrupt"; exit 4');
    await it.call('start');
    await until(it, 'the supervisor to exit', () => it.has('failed') && it.pid('pid') === undefined);
    expect(it.text('failed')).toMatch(/^manual intervention required: the snapshot is corrupt\n/);
    expect((await it.call('status')).stdout).toBe('state failed\nchanged no\n');
  });

  test.each([
    ['missing', []],
    ['an empty mount point', ['']],
    ['an empty file system', ['lost+found']],
  ])('waits while a data directory is %s, and starts once it is mounted', { timeout: LONG }, async (_, dirs) => {
    const it = service(`echo begun; ${FOREVER}`);
    const data = join(it.host.dir, 'data [1]');
    for (const dir of dirs) mkdirSync(join(data, dir), { recursive: true });
    writeFileSync(join(it.base, 'bin', 'kafka.needs'), `dir ${it.base}\ndir ${data}\n`);
    const reason = `waiting for the data directory ${data}, which is missing or empty: is its disk mounted?\n`;
    for (const verb of ['boot', 'start']) expect(await it.call(verb)).toMatchObject({ code: 1, stderr: reason });
    expect(it.out).not.toContain('begun');
    mkdirSync(data, { recursive: true });
    for (const name of ['fams-ops.started', 'fams-ops.json']) writeFileSync(join(data, name), '');
    await until(it, 'the start', () => it.out.includes('begun'));
    expect(it.has('failing')).toBe(false);
    expect(it.out.match(/waiting for the data directory/g)).toHaveLength(1);
  });

  // Busybox runs its own stat instead of the fake one.
  test.skipIf(shell === 'busybox').each([
    ['space', '4096 1000000 100 0 0'],
    ['inodes', '4096 1000000 500000 1000 3'],
    ['inodes for each partition', '4096 1000000 500000 1000000 35'],
  ])('starts no KRaft node without free %s, and then keeps its high watermarks', { timeout: LONG }, async (_, full) => {
    const it = service(`echo begun; ${FOREVER}`);
    const data = join(it.host.dir, 'data');
    const stat = join(it.host.fakes, 'stat');
    mkdirSync(data);
    for (const name of ['meta.properties', 'fams-ops.json']) writeFileSync(join(data, name), '');
    writeFileSync(join(data, 'replication-offset-checkpoint'), '0\n1\nt 0 9\n');
    writeFileSync(join(it.base, 'bin', 'kafka.needs'), `dir ${data}\n`);
    writeFileSync(join(data, 'free'), `${full}\n`);
    writeFileSync(stat, `#!/bin/sh\n[ "$1" = -f ] || exec /usr/bin/stat "$@"\nhead -n 1 '${data}/free'\n`, { mode: 0o755 });
    expect((await it.call('start')).stderr).toContain(`waiting for free space or inodes in ${data}`);
    expect(it.out).not.toContain('begun');
    writeFileSync(join(data, 'free'), '4096 1000000 1000 0 0\n');
    await until(it, 'the start', () => it.out.includes('begun'));
    expect([it.has('failing'), it.text('watermarks.1').trim()]).toEqual([false, '0\n1\nt 0 9']);
    const child = it.text('child');
    writeFileSync(join(data, 'free'), `${full}\n`);
    expect((await it.call('restart', '10')).stderr).toContain('the service was not stopped');
    expect(it.text('child')).toBe(child);
  });

  test('leaves the first start on a replacement disk to fams-ops', { timeout: LONG }, async () => {
    const it = service(`echo begun; ${FOREVER}`);
    const data = join(it.host.dir, 'data');
    mkdirSync(data);
    writeFileSync(join(it.base, 'bin', 'kafka.needs'), `dir ${data}\n`);
    await it.call('boot');
    writeFileSync(join(data, 'fams-ops.json'), '');
    await until(it, 'the reason', () => it.has('failing') && it.text('failing').includes('is new'));
    expect(it.out).not.toContain('begun');
    expect(await it.call('start')).toMatchObject({ code: 0 });
  });

  test('waits until a majority of the peers can be resolved', { timeout: LONG }, async () => {
    const it = service(`echo begun; ${FOREVER}`);
    const known = join(it.host.dir, 'known');
    writeFileSync(known, 'zk1\n');
    writeFileSync(join(it.host.fakes, 'getent'), `#!/bin/sh\ngrep -qx "$2" '${known}'\n`, { mode: 0o755 });
    writeFileSync(join(it.base, 'bin', 'kafka.needs'), 'peer zk1\npeer zk2\npeer zk3\n');
    await it.call('start');
    await until(it, 'the wait', () => it.has('waits'));
    expect([it.text('waits'), it.out]).toEqual(['waiting for DNS: cannot resolve zk2 zk3\n', '']);
    writeFileSync(known, 'zk1\nzk3\n');
    await until(it, 'the start', () => it.out.includes('begun'));
    expect(it.has('waits')).toBe(false);
  });

  test('replaces an older supervisor without restarting the process, and then supervises it', { timeout: LONG }, async () => {
    const it = service(`echo begun; ${FOREVER}`);
    await it.call('start');
    const [old, process, since] = [it.pid('pid'), it.pid('child'), it.text('since')];
    // Supervisors before 0.6.0 wrote no revision.
    writeFileSync(join(it.base, 'run', 'kafka.pid'), it.text('pid').replace(/\n.*\n$/, '\n'));
    expect(await it.call('renew')).toMatchObject({ code: 0, stdout: expect.stringContaining('changed yes') as unknown });
    expect([isAlive(old ?? 0), it.pid('child'), it.text('since')]).toEqual([false, process, since]);
    expect((await it.call('renew')).stdout).toBe(
      `state running\npid ${String(process)}\nsupervisor ${String(it.pid('pid'))}\nchanged no\n`,
    );
    await terminate(process, 'SIGKILL');
    await until(it, 'a second process', () => it.out.match(/begun/g)?.length === 2);
    expect(it.text('restarts')).toBe('1\n');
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

  test('does not give up while it cannot record the failure, and starts once it can write again', { timeout: LONG }, async () => {
    const it = service('exit 4');
    // A directory in place of the file makes the write fail even for root.
    mkdirSync(join(it.base, 'run', 'kafka.failed.new'), { recursive: true });
    await it.call('start');
    await until(it, 'a pause', () => retries(it) > 0);
    expect(it.out).toMatch(/manual intervention required.*\n.*next start in 30 s/);
    expect([it.has('failed'), it.pid('pid') !== undefined]).toEqual([false, true]);
    rmdirSync(join(it.base, 'run', 'kafka.failed.new'));
    it.runs(FOREVER);
    expect(await it.call('start')).toMatchObject({ code: 0 });
  });

  test('does not report a process that is killed repeatedly as failing', { timeout: LONG }, async () => {
    const it = service('kill -9 $$');
    shortenBackoff(it);
    await it.call('start', '2');
    await waitUntil('a sixth pause', LONG, () => Promise.resolve((it.out.match(/signal KILL/g) ?? []).length > 5 || it.out));
    expect([it.has('failing'), it.pid('pid') !== undefined]).toEqual([false, true]);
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
});
