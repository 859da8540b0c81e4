// Runs facts.sh on the local machine in each supported shell.
import { createHash } from 'node:crypto';
import { chmodSync, mkdirSync, readdirSync, statfsSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { hostname, userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { gatherFacts } from '../../../../src/hosts/facts/gather.js';
import type { HostFactsRequest, HostFacts } from '../../../../src/model/facts.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';
import { signal, TestService } from '../../../support/fakes/test-service.js';
import { waitUntil } from '../../../support/runner/wait-until.js';

const LONG = 180_000;
const STRANGE = 'a b\n"quoted" $(x) \\ *end\ndir 0 absent 1';
const cleanups: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

describe.each(SHELLS)('%s', { tags: ['linux'] }, (shell) => {
  function host(): TestHost {
    const created = new TestHost(shell);
    cleanups.push(() => created.remove());
    return created;
  }

  function gather(at: TestHost, overrides: Partial<HostFactsRequest> = {}): Promise<HostFacts> {
    const nothing = { files: [], dirs: [], dataDirs: [], bundles: [], services: [], names: [] };
    const request = { home: at.home, base: at.base, javaHome: null, ...nothing, ...overrides };
    return gatherFacts(at.session(), request, { deadlineMs: LONG, signal: new AbortController().signal });
  }

  function write(file: string, text: string, mode = 0o644): string {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    chmodSync(file, mode);
    return file;
  }

  test('reports the user, system, memory and clock', { timeout: LONG }, async () => {
    const [at, began] = [host(), Date.now()];
    const facts = await gather(at);
    expect(facts).toMatchObject({ host: 'h1', hostname: hostname(), user: userInfo().username, uid: userInfo().uid });
    expect(facts).toMatchObject({ missingTools: [], homeWritable: true });
    expect(facts.system).toMatch(/^Linux \S+ \S+$/);
    expect(facts.bootId).toMatch(/^[0-9a-f-]{36}$/);
    expect(facts.cpus).toBeGreaterThan(0);
    expect(facts.memory.totalKb).toBeGreaterThan(facts.memory.availableKb);
    expect(Math.abs(facts.clockMs - facts.operatorClockMs)).toBeLessThanOrEqual(facts.clockErrorMs + 1);
    expect(facts.clockErrorMs, 'half the round trip, plus rounding').toBeLessThan((Date.now() - began) / 2 + 1000);
    // A missing home directory counts as writable if it can be created.
    expect(await gather(at, { home: `${at.home}/not/yet` })).toMatchObject({ homeWritable: true });
    expect(await gather(at, { home: '/dev/null/nowhere' })).toMatchObject({ homeWritable: false });
  });

  test('reports files with their mode, checksum and text', { timeout: LONG }, async () => {
    const at = host();
    const strange = write(join(at.home, 'a b "quoted" $(x) \\ *end'), `${STRANGE}\n.\nend\n`, 0o750);
    const large = write(join(at.home, 'a large \\ *one'), 'x'.repeat(70_000));
    const empty = write(join(at.home, 'empty'), '', 0o4600);
    const link = join(at.home, 'link');
    symlinkSync(strange, link);
    const dangling = join(at.home, 'loose');
    symlinkSync('nowhere', dangling);
    // A file may contain text that looks like the header between two files.
    const titled = write(join(at.home, 'titled'), `a\n==> ${join(at.home, 'other')} <==\nb`);
    const last = write(join(at.home, 'last'), 'no line break at the end');
    const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
    const text = `${STRANGE}\n.\nend\n`;
    const { files } = await gather(at, {
      files: [strange, titled, large, empty, last, link, dangling, at.home, '/dev/null', `${at.home}/none`],
    });
    expect(files).toEqual({
      [strange]: { kind: 'file', mode: 0o750, size: text.length, sha256: sha256(text), text },
      [link]: { kind: 'file', mode: 0o750, size: text.length, sha256: sha256(text), text },
      [large]: { kind: 'file', mode: 0o644, size: 70_000, sha256: sha256('x'.repeat(70_000)), text: null },
      [empty]: { kind: 'file', mode: 0o4600, size: 0, sha256: sha256(''), text: '' },
      [titled]: expect.objectContaining({ text: `a\n==> ${join(at.home, 'other')} <==\nb` }) as unknown,
      [last]: expect.objectContaining({ text: 'no line break at the end' }) as unknown,
      [dangling]: { kind: 'other', what: 'a broken symbolic link' },
      [at.home]: { kind: 'other', what: 'a directory' },
      '/dev/null': { kind: 'other', what: 'a special file' },
      [`${at.home}/none`]: { kind: 'absent' },
    });
  });

  test('reports directories with their entries, identity file and disk', { timeout: LONG }, async () => {
    const at = host();
    const data = join(at.home, 'zk data');
    write(join(data, STRANGE), '');
    write(join(data, '.hidden'), '');
    write(join(data, '..odd'), '');
    write(join(data, 'fams-ops.json'), '{"id": 1}\n');
    chmodSync(data, 0o700);
    const file = write(join(at.home, 'file'), '');
    const far = join(at.home, 'far', 'away');
    const { dirs } = await gather(at, { dirs: [file, far, '/proc', data], dataDirs: [data] });
    const { blocks, bsize } = statfsSync(at.home);
    const disk = dirs[far]?.disk;
    expect(disk).toMatchObject({ sizeKb: (blocks * bsize) / 1024 });
    expect(disk?.freeKb).toBeGreaterThan(0);
    expect(disk?.mount).toMatch(/^\//);
    expect(dirs[far]).toEqual({ kind: 'absent', disk });
    expect(dirs[file]).toEqual({ kind: 'other', what: 'a file', disk });
    expect(dirs[data]).toEqual({
      kind: 'dir',
      mode: 0o700,
      owner: userInfo().username,
      writable: true,
      entries: ['fams-ops.json', STRANGE, '.hidden', '..odd'].toSorted((a, b) => order(a) - order(b) || (a < b ? -1 : 1)),
      identity: '{"id": 1}\n',
      disk,
    });
    expect(dirs['/proc']).toMatchObject({ kind: 'dir', identity: null });
  });

  test('reports the other disks when df fails for one', { timeout: LONG }, async () => {
    const at = host();
    // df -Pk -- DIR...
    writeFileSync(join(at.fakes, 'df'), '#!/bin/sh\n[ $# = 3 ] && [ "$3" != /proc ] && exec /usr/bin/df "$@"\n', { mode: 0o755 });
    const { dirs } = await gather(at, { dirs: ['/proc', at.home] });
    expect(dirs['/proc']?.disk).toBeNull();
    expect(dirs[at.home]?.disk).toMatchObject({ mount: expect.stringMatching(/^\//) as unknown, sizeKb: expect.any(Number) as unknown });
  });

  /** The script lists plain names first, then names with one leading dot, then names with two. */
  const order = (name: string): number => (name.startsWith('..') ? 2 : name.startsWith('.') ? 1 : 0);

  test('truncates the listing of a large directory', { timeout: LONG }, async () => {
    const at = host();
    for (let i = 0; i < 2100; i++) writeFileSync(join(at.home, String(i)), '');
    const dir = (await gather(at, { dataDirs: [at.home] })).dirs[at.home];
    expect(dir?.kind === 'dir' && dir.entries.length).toBe(2000);
  });

  test('reports a bundle as absent, unmanaged, intact or modified', { timeout: LONG }, async () => {
    const at = host();
    const dir = join(at.home, 'kafka');
    const record = join(at.base, 'bundles', 'kafka.record');
    const bundle = async (): Promise<unknown> => (await gather(at, { bundles: [{ dir, record }] })).bundles[dir];
    expect(await bundle()).toEqual({ kind: 'absent' });
    const jar = write(join(dir, 'libs', 'kafka.jar'), 'jar');
    utimesSync(jar, 1000, 1000);
    expect(await bundle()).toEqual({ kind: 'foreign' });
    const listing = createHash('sha256').update('./libs/kafka.jar 644 3 1000\n').digest('hex');
    write(record, `digest abc\nlisting ${listing}\n`);
    expect(await bundle()).toEqual({ kind: 'ours', digest: 'abc', intact: false, inactive: true });
    write(join(at.base, 'bundles', 'kafka.digest'), 'abc\n');
    expect(await bundle()).toEqual({ kind: 'ours', digest: 'abc', intact: true });
    // The Kafka 0.8 tools write their logs here.
    write(join(dir, 'logs', 'server.log'), 'x');
    expect(await bundle()).toEqual({ kind: 'ours', digest: 'abc', intact: true });
    utimesSync(jar, 1001, 1001);
    expect(await bundle()).toEqual({ kind: 'ours', digest: 'abc', intact: false });
    const unlisted = async (): Promise<unknown> => (await gather(at, { bundles: [{ dir, record }], unlisted: [dir] })).bundles[dir];
    expect(await unlisted()).toMatchObject({ isUnlisted: true });
    write(join(at.base, 'bundles', 'kafka.digest'), '');
    expect(await unlisted()).toEqual({ kind: 'ours', digest: 'abc', intact: false });
  });

  test('reports listening ports with their processes', { timeout: LONG }, async () => {
    const at = host();
    const ports = new Map<string, number>();
    for (const address of ['127.0.0.3', '::1', '::', '::ffff:127.0.0.4']) {
      const server = createServer();
      const listening = await listen(server, address);
      if (!listening) continue;
      cleanups.push(() => server.close());
      ports.set(address, (server.address() as AddressInfo).port);
    }
    // More than the kernel returns in one read.
    const many = Array.from({ length: 60 }, (_, i) => (i % 2 === 0 ? '127.0.0.5' : '::1'));
    for (const address of many) {
      const server = createServer();
      if (!(await listen(server, address))) continue;
      cleanups.push(() => server.close());
      ports.set(`${address} ${ports.size}`, (server.address() as AddressInfo).port);
    }
    const { listeners } = await gather(at);
    for (const [name, port] of ports) {
      const [address] = name.replace('::ffff:', '').split(' ');
      const found = listeners.filter((one) => one.port === port && one.address === address);
      expect(found).toEqual([expect.objectContaining({ pid: process.pid, user: userInfo().username })]);
      expect(found[0]?.command).toContain('node');
      expect(found[0]?.startedSecondsAgo).toBeLessThanOrEqual(process.uptime() + 2);
    }
    expect(ports.has('127.0.0.3')).toBe(true);
  });

  const listen = (server: Server, address: string): Promise<boolean> =>
    new Promise((resolve) => {
      server.once('error', () => resolve(false));
      server.listen(0, address, () => resolve(true));
    });

  test('resolves host names, here without a DNS query', { timeout: LONG }, async () => {
    const { names } = await gather(host(), { names: ['localhost', '192.168.7.9', 'fe80::1', 'no-such-host..invalid', '$(touch x)'] });
    expect(names['localhost']?.some((one) => ['127.0.0.1', '::1'].includes(one))).toBe(true);
    expect(names).toMatchObject({ '192.168.7.9': ['192.168.7.9'], 'fe80::1': ['fe80::1'], 'no-such-host..invalid': [], '$(touch x)': [] });
  });

  test('reports missing tools', { timeout: LONG }, async () => {
    if (shell === 'busybox') return;
    const at = host();
    const few = join(at.dir, 'few');
    mkdirSync(few);
    const available =
      'sh base64 cat chmod cp cut date df dirname find grep head id ln ls mkdir mv od readlink rm rmdir sed sha256sum sleep sort stat tail touch tr uname wc';
    for (const tool of available.split(' ')) symlinkSync(tool === 'sh' ? join(at.tools, 'sh') : `/usr/bin/${tool}`, join(few, tool));
    at.env = { ...at.env, PATH: few };
    expect((await gather(at)).missingTools).toEqual(['gzip', 'tar', 'setsid']);
  });

  test('fails instead of reporting a directory as absent when stat fails', { timeout: LONG }, async () => {
    if (shell === 'busybox') return;
    const at = host();
    const broken = join(at.dir, 'broken');
    mkdirSync(broken);
    write(join(broken, 'stat'), '#!/bin/sh\nexit 1\n', 0o755);
    at.env = { ...at.env, PATH: `${broken}:${at.env['PATH'] ?? ''}` };
    await expect(gather(at, { dataDirs: [at.home] })).rejects.toMatchObject({ code: 'COMMAND_FAILED' });
  });

  test('reports a service as absent, running, orphaned, frozen, failed or stopped', async () => {
    const it = new TestService(shell);
    cleanups.push(() => it.remove());
    const service = async (): Promise<unknown> => (await gather(it.host, { services: ['kafka'] })).services.kafka;
    const none = { pid: null, supervisorPid: null, startedAt: null, restarts: 0, fingerprint: null, failure: null };
    const unseen = {
      managed: false,
      bootedBy: null,
      openFiles: null,
      openFilesLimit: null,
      processState: null,
      runtime: null,
      swapKb: null,
      javaOptions: null,
      children: [],
      complaints: null,
    };
    expect(await service()).toEqual({ state: 'absent', ...none, ...unseen });
    it.runs('exec 7</dev/null; exec sleep 1000');
    expect(await service()).toEqual({ state: 'stopped', ...none, ...unseen });
    await it.call('start');
    const [pid, supervisorPid] = [it.pid('child'), it.pid('pid')];
    const fingerprint = createHash('sha256').update('').digest('hex');
    const running = { ...none, state: 'running', pid, supervisorPid, fingerprint };
    const startedAt = new Date(Number(it.text('since')) * 1000).toISOString();
    expect(await service()).toEqual({
      ...running,
      startedAt,
      managed: false,
      bootedBy: null,
      openFiles: readdirSync(`/proc/${String(pid)}/fd`).length,
      openFilesLimit: expect.any(Number) as unknown,
      processState: 'S',
      // The process is not a JVM.
      runtime: null,
      swapKb: expect.any(Number) as unknown,
      javaOptions: '',
      children: [],
      complaints: null,
    });
    signal(pid, 'SIGSTOP');
    await waitUntil('frozen', LONG, async () => ((await service()) as { processState: string }).processState === 'T' || 'not yet');
    signal(pid, 'SIGCONT');
    signal(supervisorPid, 'SIGKILL');
    await waitUntil('orphaned', LONG, async () => ((await service()) as { supervisorPid: unknown }).supervisorPid === null || 'not yet');
    expect(await service()).toMatchObject({ state: 'running', pid, supervisorPid: null });
    await it.call('stop', '20');
    expect(await service()).toMatchObject({ state: 'stopped', pid: null, startedAt: null });
    writeFileSync(join(it.base, 'run', 'kafka.failed'), 'gave up\nbecause\n');
    expect(await service()).toMatchObject({ state: 'failed', failure: 'gave up\nbecause' });
  });

  test('changes nothing on the host', { timeout: LONG }, async () => {
    const at = host();
    await gather(at, { dirs: [at.base], files: [`${at.base}/x`], services: ['kafka'], bundles: [{ dir: at.base, record: at.base }] });
    expect(readdirSync(at.home)).toEqual([]);
  });
});
