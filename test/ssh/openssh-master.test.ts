// The life of a connection with `connection: openssh`: what it shares, what it ignores, and what is left when it ends.
// @module-tag ssh
// @module-tag linux
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isInconclusiveError } from '../../src/hosts/session/inconclusive.js';
import { openSshHost } from '../support/bed/operator.js';
import { listenForTest, openSshFixture, type OpenSshFixture } from '../support/fixtures/openssh.js';

const WAIT = { deadlineMs: 60_000 };
const POLL = { timeout: 60_000 };
const PROGRAM = fileURLToPath(new URL('../../bin/run.js', import.meta.url));
const CLOSED_PORT = 1;

function commandLineOf(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
  } catch {
    return '';
  }
}

/** The files in the directory, and the processes that name it. */
const leftoversIn = (tmp: string): readonly string[] => [
  // Node keeps its compile cache there on purpose.
  ...readdirSync(tmp).filter((name) => name !== 'node-compile-cache'),
  ...readdirSync('/proc')
    .map(commandLineOf)
    .filter((line) => line.includes(tmp)),
];

async function openUserMaster({ user, server }: OpenSshFixture): Promise<{ readonly stop: () => void }> {
  user.write('config', `ControlPath ${user.home}/%%-%r`);
  const master = execa('ssh', ['-M', '-N', '-p', String(server.port), 'fams@127.0.0.1'], {
    env: user.env,
    extendEnv: false,
    reject: false,
  });
  const stop = (): void => void master.kill();
  onTestFinished(stop);
  await expect.poll(() => existsSync(`${user.home}/%-fams`), POLL).toBe(true);
  return { stop };
}

it("shares one connection, ignores the user's session settings, and leaves nothing", async () => {
  const { server, user, tmp, session } = await openSshFixture();
  const port = await listenForTest((socket) => socket.end('hello'));
  const settings = ['RemoteCommand exit 9', 'RequestTTY force', 'ForwardAgent yes', 'LogLevel QUIET', 'PermitLocalCommand yes'];
  const files = [`LocalCommand touch ${tmp}/ran`, `LocalForward ${tmp}/forward 127.0.0.1:1`, `ControlPath ${tmp}/user`];
  user.write(
    'config',
    [...settings, ...files, 'ControlMaster auto', 'ControlPersist yes', 'ForkAfterAuthentication yes', 'LogVerbose kex.c:*:*'].join('\n'),
  );
  const open = await session(openSshHost(server.port));
  expect(await open.run('echo one', [], WAIT)).toMatchObject({ code: 0, stdout: 'one\n', stderr: '' });
  expect(await text(await open.dial('127.0.0.1', port, WAIT))).toBe('hello');
  expect(server.connections()).toBe(1);
  expect(readdirSync(tmp).map((name) => statSync(join(tmp, name)).mode & 0o777)).toEqual([0o700]);
  open.close();
  await expect.poll(() => leftoversIn(tmp), POLL).toEqual([]);
});

it('reports a lost connection instead of an exit code, and does not log in again', async () => {
  const { server, session } = await openSshFixture();
  const open = await session(openSshHost(server.port));
  const running = open.run('sleep 300', [], WAIT);
  await server.firstOutput;
  server.drop();
  expect(await running).toMatchObject({ kind: 'lost' });
  await expect(open.dial('127.0.0.1', server.port, WAIT)).rejects.toMatchObject({ code: 'HOST_LOST' });
  expect(server.connections()).toBe(1);
});

it('does not report success if the connection drops while ssh still holds output', async () => {
  const { server, session } = await openSshFixture({
    onCommand: (channel) => {
      channel.write('fams-ops-ready\n');
      channel.exit(0);
      channel.write('the first half');
    },
  });
  const open = await session(openSshHost(server.port));
  const reading = open.follow('', [], { signal: new AbortController().signal })[Symbol.asyncIterator]();
  await reading.next();
  server.drop();
  await expect(reading.next()).rejects.toMatchObject({ code: 'HOST_LOST' });
});

it('notices a frozen host', async () => {
  const { server, session } = await openSshFixture();
  const open = await session(openSshHost(server.port), { timing: { keepaliveMs: 1000 } });
  server.freeze();
  await expect.poll(() => open.lost ?? '', POLL).toContain('not responding');
});

it('reports a refused session', async () => {
  const { server, session } = await openSshFixture({ maxSessions: 0 });
  const open = await session(openSshHost(server.port));
  expect([(await open.run(':', [], WAIT)).kind, open.lost, server.connections()]).toEqual(['refused', undefined, 1]);
});

it.each(['its own', "the user's"])('does not take prohibited forwarding for a service that is down, with %s master', async (whose) => {
  const fixture = await openSshFixture({ forbidForwarding: true });
  if (whose !== 'its own') await openUserMaster(fixture);
  const open = await fixture.session(openSshHost(fixture.server.port));
  const error = await open.dial('127.0.0.1', fixture.server.port, WAIT).catch((thrown: unknown) => thrown);
  expect([error, isInconclusiveError(error)]).toMatchObject([{ code: 'HOST_UNFIT' }, true]);
});

it.each(['its own', "the user's"])('gives concurrent connections their own outcomes, with %s master', async (whose) => {
  const fixture = await openSshFixture();
  if (whose !== 'its own') await openUserMaster(fixture);
  const open = await fixture.session(openSshHost(fixture.server.port));
  const echo = await listenForTest((socket) => socket.pipe(socket));
  const ports = Array.from({ length: 20 }, (_, i) => (i % 3 === 0 ? CLOSED_PORT : echo));
  const outcomes = ports.map((port, i) =>
    open.dial('127.0.0.1', port, WAIT).then(
      (stream) => text(stream.end(String(i))),
      () => 'refused',
    ),
  );
  expect(await Promise.all(outcomes)).toEqual(ports.map((port, i) => (port === echo ? String(i) : 'refused')));
});

it('ends every ssh process after kill -9, although the host no longer responds', async () => {
  const { server, user, tmp } = await openSshFixture({ onCommand: () => undefined });
  const inventory = user.write('fams.yaml', `cluster: fams\nconnection: openssh\nssh: { port: ${server.port} }\nhosts: [127.0.0.1]\n`);
  const run = execa(process.execPath, [PROGRAM, 'exec', '-i', inventory, '--', 'true'], { env: user.env, extendEnv: false, reject: false });
  await expect.poll(() => server.commands.length, POLL).toBeGreaterThan(0);
  server.freeze();
  expect(leftoversIn(tmp).join()).toContain('ControlMaster=yes');
  run.kill('SIGKILL');
  // Sooner than the keepalive of ssh would end it.
  await expect.poll(() => leftoversIn(tmp), { timeout: 25_000 }).toEqual([]);
});

describe("the user's master", () => {
  it('is used and left open', async () => {
    const fixture = await openSshFixture();
    const { server, session } = fixture;
    const master = await openUserMaster(fixture);
    const first = await session(openSshHost(server.port));
    await expect(first.dial('127.0.0.1', CLOSED_PORT, WAIT)).rejects.toThrow(/nothing is listening/);
    expect(await first.run('sleep 300', [], { deadlineMs: 500 })).not.toMatchObject({ kind: 'exit' });
    first.close();
    const second = await session(openSshHost(server.port));
    expect([await second.run('echo two', [], WAIT), server.connections()]).toMatchObject([{ stdout: 'two\n' }, 1]);
    master.stop();
    await expect.poll(() => second.lost ?? '', POLL).toContain('has exited');
  });

  it('counts as lost once the host has stopped responding', async () => {
    const fixture = await openSshFixture();
    await openUserMaster(fixture);
    const open = await fixture.session(openSshHost(fixture.server.port));
    fixture.server.freeze();
    await open.run(':', [], { deadlineMs: 100 });
    await expect.poll(() => open.lost ?? '', POLL).toContain('gets no response');
  });

  it('is not used if its connection is dead', async () => {
    const fixture = await openSshFixture();
    await openUserMaster(fixture);
    fixture.server.freeze();
    const open = await fixture.session(openSshHost(fixture.server.port), { timing: { connectMs: 5000 } });
    expect([await open.run(':', [], WAIT), fixture.server.connections()]).toMatchObject([{ code: 0 }, 2]);
  });
});
