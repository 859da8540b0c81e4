// The host scripts of check, diag and replace, run in every supported shell.
// @module-tag linux
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { parseHostDiagOutput } from '../../../src/flows/diag/collect-host.js';
import { loadRemoteScript } from '../../../src/hosts/session/scripts.js';
import type { ScriptOutcome } from '../../../src/model/session.js';
import { parseHostOsLimits } from '../../../src/verify/preflight/read-limits.js';
import { SHELLS } from '../../support/fakes/test-shells.js';
import { signal, suspend, TestService } from '../../support/fakes/test-service.js';

const TIMEOUT_MS = 30_000;
/** Handles SIGQUIT like a JVM. A shell trap cannot do this, because background processes start with the signal ignored. */
const THREAD_DUMPER = `exec '${process.execPath}' -e '
  process.on("SIGQUIT", () => console.log("Full thread dump\\n\\"main\\" #1\\nJNI global refs: 1"));
  setInterval(() => {}, 1000);
  console.log("begun")'
`;

const open: TestService[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map((service) => service.remove()));
});

describe.each(SHELLS)('%s', (shell) => {
  const service = (run = 'exec sleep 1000'): TestService => {
    const created = new TestService(shell);
    created.runs(run);
    open.push(created);
    return created;
  };
  const run = (it: TestService, script: string, ...args: readonly string[]): Promise<ScriptOutcome> =>
    it.host.session().run(loadRemoteScript(script), args, { deadlineMs: TIMEOUT_MS, maxOutput: 64 << 20 });

  /** Creates a Java home whose `java` runs the given script. */
  const java = (it: TestService, text: string): string => {
    const home = join(it.host.dir, 'a java');
    mkdirSync(join(home, 'bin'), { recursive: true });
    writeFileSync(join(home, 'bin', 'java'), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    return home;
  };

  it.each([
    ['stat: 1.log: No such file or directory', 0],
    ['stat: 1.log: Input/output error', 1],
    ['', 1],
  ])('replica-bytes exits after "%s" with %d', { timeout: TIMEOUT_MS }, async (error, code) => {
    const it = service();
    const [replica, bin] = [join(it.base, 'data', 't-0'), join(it.base, 'bin')];
    for (const dir of [replica, bin]) mkdirSync(dir, { recursive: true });
    writeFileSync(join(replica, '0.log'), '');
    writeFileSync(join(bin, 'find'), `#!/bin/sh\necho "7 $1/t-0/0.log"; echo "${error}" >&2; exit 1\n`, { mode: 0o755 });
    const script = `find() { "$stub/find" "$@"; }; stub=$1; shift\n${loadRemoteScript('replica-bytes')}`;
    const outcome = await it.host.session().run(script, [bin, join(it.base, 'data')], { deadlineMs: TIMEOUT_MS });
    expect(outcome).toMatchObject({ code, stdout: `7 ${join(replica, '0.log')}\n` });
  });

  it(
    'last-voters prints the last voters record of a complete dump, and nothing for a controller without metadata',
    { timeout: TIMEOUT_MS },
    async () => {
      const it = service();
      const log = join(it.base, '__cluster_metadata-0');
      expect(await run(it, 'last-voters', 'java', 'libs/*', it.base)).toMatchObject({ code: 0, stdout: '' });
      mkdirSync(log);
      writeFileSync(join(log, 'quorum-state'), '{"leaderEpoch":4}');
      writeFileSync(join(log, '00000000000000000000-0000000000.checkpoint'), 'x');
      writeFileSync(join(log, '00000000000000000000.log'), '');
      const dump = 'echo "| offset: 2 KRaftVoters {first}"; echo "| offset: 9 KRaftVoters {last}"; echo "| offset: 10"';
      const voters = (text: string): Promise<ScriptOutcome> =>
        run(it, 'last-voters', join(java(it, text), 'bin', 'java'), 'libs/*', it.base);
      expect(await voters(dump)).toMatchObject({ code: 0, stdout: '' });
      writeFileSync(join(log, '00000000000000000000.log'), 'x');
      expect(await voters(dump)).toMatchObject({ code: 0, stdout: '{"leaderEpoch":4}\n{last}\n' });
      expect(await voters(`${dump}; exit 3`)).toMatchObject({ code: 1, stdout: '' });
    },
  );

  it('reach-limits reports the open file limit and mounts, and runs Java as the services do', { timeout: TIMEOUT_MS }, async () => {
    const it = service();
    it.host.env = { ...it.host.env, JAVA_TOOL_OPTIONS: '-Dnoise', _JAVA_OPTIONS: '-Dmore' };
    const home = java(it, 'echo "args $* options $JAVA_TOOL_OPTIONS$_JAVA_OPTIONS" >&2; exit 3');
    const limits = parseHostOsLimits((await run(it, 'reach-limits', home, '512m')).stdout);
    expect(limits?.openFiles).toBeGreaterThan(0);
    expect(limits?.mounts.get('/proc')?.kind).toBe('proc');
    expect(limits?.mounts.get('/proc')?.options).toContain('rw');
    expect(limits?.java).toEqual({ exitCode: 3, output: 'args -Xmx512m -version options \n' });
    expect(parseHostOsLimits((await run(it, 'reach-limits', '', '16m')).stdout)?.java).toBeNull();
    expect(parseHostOsLimits((await run(it, 'reach-limits', '/nowhere', '16m')).stdout)?.java?.exitCode).toBeGreaterThan(0);
  });

  it('reach-limits reports directories that cannot be created, and whether the hostname resolves', { timeout: TIMEOUT_MS }, async () => {
    const it = service();
    const fake = (name: string, text: string): void => {
      writeFileSync(join(it.host.fakes, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    };
    writeFileSync(join(it.base, 'a file'), '');
    symlinkSync('nowhere', join(it.base, 'loose'));
    const directories = ['new/data', '', 'a file/data', 'loose/data'].map((path) => join(it.base, path));
    const limits = async () => parseHostOsLimits((await run(it, 'reach-limits', '', '16m', ...directories)).stdout, directories);
    fake('getent', 'exit 2');
    const first = await limits();
    expect(first?.blockedDirs).toEqual(
      new Map([
        [directories[2], join(it.base, 'a file')],
        [directories[3], join(it.base, 'loose')],
      ]),
    );
    expect(first?.hostname).toEqual({ name: hostname(), answer: 'unknown' });
    fake('getent', '[ "$1" = ahosts ] && [ "$2" = "$(uname -n)" ]');
    expect((await limits())?.hostname.answer).toBe('known');
  });

  it(
    'diag-host collects log tails, supervisor state and process details, but no heap dumps or keystores',
    { timeout: TIMEOUT_MS },
    async () => {
      const it = service();
      await it.call('start');
      const log = join(it.base, 'log');
      writeFileSync(join(log, 'kafka.log'), Array.from({ length: 50 }, (_, i) => `line ${i}\n`).join(''));
      writeFileSync(join(log, 'long.log'), `${'x'.repeat(3 << 20)}\nlast\n`);
      writeFileSync(join(log, 'java_pid1.hprof'), 'memory');
      for (const name of ['key.pem', 'key.p12']) writeFileSync(join(log, name), 'key');
      writeFileSync(join(log, 'two words'), 'no');
      symlinkSync('/etc/passwd', join(log, 'link.log'));
      const { blocks, missing, complete } = parseHostDiagOutput((await run(it, 'diag-host', it.base, '10', 'kafka', 'zookeeper')).stdout);
      expect(complete).toBe(true);
      expect(blocks.get('log/kafka.log')).toBe(Array.from({ length: 10 }, (_, i) => `line ${40 + i}\n`).join(''));
      expect(blocks.get('log/long.log')).toMatch(/^x+\nlast\n$/);
      expect(blocks.get('log/long.log')?.length).toBeLessThanOrEqual(2 << 20);
      expect([...blocks.keys()].filter((name) => name.startsWith('log/')).sort()).toEqual([
        'log/kafka.log',
        'log/kafka.out',
        'log/long.log',
      ]);
      expect(blocks.get('run/kafka.child')).toBe(it.text('child'));
      expect(blocks.get('process/kafka.limits')).toMatch(/^Max open files/m);
      expect(blocks.get('process/kafka.cmdline')).toBe('sleep\n1000\n');
      expect(blocks.get('system/meminfo')).toMatch(/^MemTotal/);
      expect(blocks.get('system/df')).toMatch(/Mounted on/);
      expect(missing).toEqual([{ name: 'process/zookeeper', reason: 'the process is not running' }]);
    },
  );

  it('diag-host reports a missing base directory', { timeout: TIMEOUT_MS }, async () => {
    const it = service();
    const { missing, complete } = parseHostDiagOutput((await run(it, 'diag-host', '/no where', '10', 'kafka')).stdout);
    expect([complete, missing]).toEqual([
      true,
      [
        { name: 'process/kafka', reason: 'the process is not running' },
        { name: 'log', reason: '/no where does not exist' },
      ],
    ]);
  });

  it('diag-threads returns only the output written after SIGQUIT', { timeout: TIMEOUT_MS }, async () => {
    const it = service(THREAD_DUMPER);
    await it.call('start');
    await expect.poll(() => it.out, { timeout: TIMEOUT_MS }).toContain('begun');
    const first = await run(it, 'diag-threads', it.base, 'kafka', '8');
    expect(first).toMatchObject({ kind: 'exit', code: 0, stdout: 'Full thread dump\n"main" #1\nJNI global refs: 1\n' });
    expect((await run(it, 'diag-threads', it.base, 'kafka', '8')).stdout).toBe(first.stdout);
  });

  it(
    'diag-threads does not signal a process that has no handler, is suspended, or only reuses the pid',
    { timeout: TIMEOUT_MS },
    async () => {
      const it = service();
      expect(await run(it, 'diag-threads', it.base, 'kafka', '1')).toMatchObject({ code: 1, stderr: 'the process is not running\n' });
      await it.call('start');
      const pid = it.pid('child');
      expect(await run(it, 'diag-threads', it.base, 'kafka', '1')).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/has not installed a SIGQUIT handler/) as string,
      });
      await suspend(pid);
      expect(await run(it, 'diag-threads', it.base, 'kafka', '1')).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/is suspended by a signal/) as string,
      });
      signal(pid, 'SIGCONT');
      expect(it.pid('child')).toBe(pid);
      const [, start = '', boot = ''] = it.text('child').split(' ');
      writeFileSync(join(it.base, 'run', 'zookeeper.child'), `${String(pid)} ${Number(start) + 1} ${boot}`);
      expect(await run(it, 'diag-threads', it.base, 'zookeeper', '1')).toMatchObject({ code: 1, stderr: 'the process is not running\n' });
    },
  );
});
