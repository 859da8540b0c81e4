// Ctrl-C, a closed stdout pipe, and colours.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { open } from 'node:fs/promises';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DEFAULT_CONNECT_TIMEOUTS } from '../../src/hosts/timing.js';
import { GOOD, tarOf } from '../unit/bundle/archives.js';
import { CliSandbox, parseDocument, CLI_PATH } from './cli-process.js';

const ARTICLE = fileURLToPath(new URL('../../inventory/article.yaml', import.meta.url));
/** Disables the login timeout. Otherwise a run that ignored the signal would also end with 130, only later. */
const NO_LOGIN_TIMEOUT = `const original = setTimeout;
globalThis.setTimeout = (callback, ms, ...args) => original(callback, ms === ${DEFAULT_CONNECT_TIMEOUTS.loginMs} ? 2 ** 30 : ms, ...args);`;
const WITHOUT_LOGIN_TIMEOUT = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(NO_LOGIN_TIMEOUT)}` };

let sandbox: CliSandbox;
beforeAll(() => {
  sandbox = new CliSandbox();
});
// Deleting the thousands of rendered files can exceed the default hook timeout on a busy machine.
afterAll(() => {
  sandbox.remove();
});

describe('Ctrl-C', () => {
  let silent: Server;
  const sockets = new Set<Socket>();
  beforeAll(async () => {
    // Accepts connections but never responds, like a frozen host.
    silent = createServer((socket) => {
      sockets.add(socket);
      socket.on('error', () => undefined);
    }).listen(0, '127.0.0.1');
    await once(silent, 'listening');
    const { port } = silent.address() as AddressInfo;
    sandbox.write('silent.yaml', `cluster: mute\nssh: { port: ${port} }\nhosts: [127.0.0.1]\nkafka: { bundle: kafka.tgz }\n`);
    sandbox.write('kafka.tgz', gzipSync(tarOf(GOOD)));
  });
  afterAll(() => {
    for (const socket of sockets) socket.destroy();
    silent.close();
  });

  it.each([['plan'], ['status'], ['verify', '--fast'], ['exec', '--', 'true']])(
    'interrupts %s while a host is unresponsive',
    async (name, ...more) => {
      const { child, ended } = sandbox.start([name, '-i', 'silent.yaml', '--offline', '--json', ...more], WITHOUT_LOGIN_TIMEOUT);
      await once(silent, 'connection');
      child.kill('SIGINT');
      const done = await ended;
      expect(done.stderr).toContain('Interrupt again to exit immediately');
      expect(done.code, done.stderr).toBe(130);
      expect(parseDocument(done)).toMatchObject({ ok: false, error: { code: 'INTERRUPTED', exitCode: 130 } });
    },
  );

  it.each([['logs', 'kafka', '-f'], ['verify', '--watch'], ['hot']])(
    'exits the live view %s immediately, without mentioning a current step',
    async (...args) => {
      const { child, ended } = sandbox.start([...args, '-i', 'silent.yaml'], WITHOUT_LOGIN_TIMEOUT);
      await once(silent, 'connection');
      child.kill('SIGINT');
      const { code, stderr } = await ended;
      expect([code, stderr.includes('current step')]).toEqual([130, false]);
    },
  );

  it('exits immediately the second time, even during a blocking read', async () => {
    // Reading from a FIFO that is never written to blocks and cannot be aborted.
    const pipe = join(sandbox.dir, 'pipe.yaml');
    execFileSync('mkfifo', [pipe]);
    const { child, ended, says } = sandbox.start(['client-config', '-i', 'pipe.yaml']);
    const writer = await open(pipe, 'w');
    try {
      child.kill('SIGINT');
      await says('SIGINT: finishing the current step');
      expect(child.exitCode).toBeNull();
      child.kill('SIGINT');
      expect((await ended).code).toBe(130);
    } finally {
      await writer.close();
    }
  });
});

describe('a closed stdout pipe', () => {
  it('causes no error or stack trace', async () => {
    const hosts = Array.from({ length: 120 }, (_, i) => `10.0.1.${i + 1}`).join(', ');
    sandbox.write('large.yaml', `cluster: large\nzookeeper: { }\nhosts: [${hosts}]\n`);
    const complete = await sandbox.run('render', '-i', 'large.yaml', '-o', 'large', '--json');
    // The output must exceed the pipe buffer to cause EPIPE.
    expect(complete.stdout.length).toBeGreaterThan(128 * 1024);
    const cut = await sandbox.shell('"$@" | head -1; echo "${PIPESTATUS[0]}"', 'render', '-i', 'large.yaml', '-o', 'large', '--json');
    expect([cut.stdout, cut.stderr]).toEqual(['{\n0\n', '']);
  });
});

describe('colours', { tags: ['script'] }, () => {
  const terminal = (command: string, env: NodeJS.ProcessEnv) =>
    sandbox.command(['script', '-qec', command, '/dev/null'], { TERM: 'xterm-256color', SHELL: '/bin/sh', ...env }).ended;
  const program = `'${process.execPath}' '${CLI_PATH}'`;

  it('are used on a terminal, unless NO_COLOR is set, and never in a pipe', async () => {
    const commandLine = `${program} plan -i absent.yaml`;
    const [coloured, plain, piped] = await Promise.all([
      terminal(commandLine, {}),
      terminal(commandLine, { NO_COLOR: '1' }),
      sandbox.run('plan', '-i', 'absent.yaml'),
    ]);
    expect(coloured.stdout).toContain('\u001b[31merror:');
    expect(plain.stdout).toContain('error: Cannot read the inventory');
    for (const { stdout, stderr } of [plain, piped]) expect(stdout + stderr).not.toContain('\u001b');
  });

  it('are never used in JSON output', async () => {
    const { stdout } = await terminal(`${program} client-config -i '${ARTICLE}' --json`, {});
    expect(stdout).not.toContain('\u001b');
    expect(JSON.parse(stdout)).toMatchObject({ ok: true });
  });
});
