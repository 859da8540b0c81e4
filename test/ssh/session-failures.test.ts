// Session behaviour when the connection, the server or the login shell fails.
// @module-tag linux
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import type { HostSession } from '../../src/model/session.js';
import type { SshConnectOptions } from '../../src/hosts/open-sessions.js';
import { requireScriptSuccess } from '../../src/hosts/session/scripts.js';
import { operator, sessionTo, sshHost, type Operator } from '../support/bed/operator.js';
import { startSshServer, type ServerOptions, type TestServer } from '../support/fakes/ssh-server.js';
import { waitUntil } from '../support/runner/wait-until.js';

const shortDeadline = { deadlineMs: 10_000 };
const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const stop of cleanups.splice(0).reverse()) await stop();
});

async function open(
  options: ServerOptions = {},
  timing: SshConnectOptions['timing'] = {},
): Promise<{ server: TestServer; session: HostSession; who: Operator }> {
  const server = await startSshServer(options);
  const who = operator([server]);
  const session = await sessionTo(who, sshHost(server.port), { timing });
  cleanups.push(
    () => who.remove(),
    () => server.stop(),
    () => session.close(),
  );
  return { server, session, who };
}

it('returns "lost" for the running and all later scripts after a disconnect, and the remote script exits', async () => {
  const { server, session, who } = await open();
  const pid = join(who.home, 'pid');
  void server.firstOutput
    .then(() => waitUntil('the script', 5000, () => Promise.resolve(existsSync(pid) || 'no pid')))
    .then(() => server.drop());
  const outcome = await session.run('echo $$ >"$1"; sleep 300', [pid], { deadlineMs: 60_000 });
  expect(outcome).toMatchObject({ kind: 'lost', reason: expect.stringMatching(/ECONNRESET|closed/) as string });
  expect(() => requireScriptSuccess(session, outcome, 'wait')).toThrow(/The connection to web1 was lost while trying to wait/);
  await waitUntil('the remote process to exit', 30_000, () => {
    const path = `/proc/${readFileSync(pid, 'utf8').trim()}/stat`;
    return Promise.resolve(!existsSync(path) || readFileSync(path, 'utf8').includes(') Z') || 'still running');
  });
  expect(await session.run('true', [], shortDeadline)).toMatchObject({ kind: 'lost' });
  expect(session.lost).toMatch(/ECONNRESET|closed/);
  await expect(session.dial('127.0.0.1', 1, shortDeadline)).rejects.toMatchObject({ code: 'HOST_LOST' });
});

it('detects a frozen host with keepalives', async () => {
  const { server, session } = await open({}, { keepaliveMs: 1000 });
  server.freeze();
  expect(await session.run('true', [], { deadlineMs: 60_000 })).toMatchObject({ kind: 'lost', reason: 'Keepalive timeout' });
});

it('throws from follow when the connection is lost', async () => {
  const { server, session } = await open();
  const read = async (): Promise<void> => {
    for await (const chunk of session.follow('echo begun; sleep 300', [], { signal: new AbortController().signal })) {
      expect(chunk.stream).toBe('stdout');
      server.drop();
    }
  };
  await expect(read()).rejects.toMatchObject({ code: 'HOST_LOST', where: { host: 'web1' } });
});

it('keeps the target when the connection is lost during an upload', async () => {
  const { server, session, who } = await open();
  const from = join(who.home, 'local');
  const to = join(who.home, 'target');
  writeFileSync(from, randomBytes(30_000_000));
  writeFileSync(to, 'old');
  const putting = session.put(from, to, { sha256: 'x', mode: 0o600, ...shortDeadline, onProgress: () => server.drop() });
  await expect(putting).rejects.toMatchObject({ code: 'HOST_LOST' });
  expect(readFileSync(to, 'utf8')).toBe('old');
});

it('times out an upload that makes no progress', async () => {
  const { server, session, who } = await open();
  const from = join(who.home, 'local');
  writeFileSync(from, randomBytes(30_000_000));
  const putting = session.put(from, join(who.home, 'target'), {
    sha256: 'x',
    mode: 0o600,
    deadlineMs: 3000,
    onProgress: () => server.freeze(),
  });
  await expect(putting).rejects.toMatchObject({
    code: 'UPLOAD_FAILED',
    message: expect.stringMatching(/no progress for 3 s/) as string,
  });
});

it('discards the output of a login profile', async () => {
  const { session } = await open({ profile: 'printf "Welcome to\\nthe machine"; echo "no tty" >&2' });
  expect(await session.run('echo out; echo err >&2', [], shortDeadline)).toMatchObject({
    kind: 'exit',
    code: 0,
    stdout: 'out\n',
    stderr: 'err\n',
  });
});

it('reports a login profile that waits for input, and runs nothing', async () => {
  const { session, who } = await open({ profile: 'echo "Your name?"; read -r name' }, { readyMs: 3000 });
  const outcome = await session.run('touch "$1"', [join(who.home, 'x')], shortDeadline);
  expect(outcome).toMatchObject({
    kind: 'refused',
    reason: expect.stringMatching(/not ready within 3 s; a startup file .* may be waiting for input; output: Your name\?/) as string,
  });
  expect(() => requireScriptSuccess(session, outcome, 'touch it')).toThrow(/web1 could not touch it/);
  expect(existsSync(join(who.home, 'x'))).toBe(false);
});

it('reports the output of a nologin shell', async () => {
  const { session } = await open({ profile: 'echo "This account is currently not available."; exit 1' });
  expect(await session.run('true', [], shortDeadline)).toMatchObject({
    kind: 'refused',
    reason: expect.stringMatching(/exited with status 1 before .*currently not available/) as string,
  });
});

it('sends the same command for every script and argument list', async () => {
  const { server, session } = await open();
  await session.run('true', ['a', '$(id)'], shortDeadline);
  await session.run('echo "$1"', [], { ...shortDeadline, env: { A: 'b' } });
  expect(new Set(server.commands)).toEqual(new Set(['echo fams-ops-ready; exec /bin/sh']));
});

it('works with a server that allows one session at a time', async () => {
  const { session } = await open({ maxSessions: 1 });
  const outcomes = await Promise.all([1, 2, 3, 4].map((n) => session.run('sleep 0.1; echo "$1"', [String(n)], shortDeadline)));
  expect(outcomes.map(({ kind, stdout }) => `${kind} ${stdout.trim()}`)).toEqual(['exit 1', 'exit 2', 'exit 3', 'exit 4']);
});

it('distinguishes a refused command from a lost connection', async () => {
  const { session } = await open({ refuseExec: true });
  expect(await session.run('true', [], shortDeadline)).toMatchObject({ kind: 'refused' });
  expect(session.lost).toBeUndefined();
});

it('distinguishes disabled forwarding from a closed port', async () => {
  const { session } = await open({ forbidForwarding: true });
  await expect(session.dial('127.0.0.1', 2181, shortDeadline)).rejects.toMatchObject({
    code: 'HOST_UNFIT',
    message: expect.stringMatching(/does not allow TCP forwarding/) as string,
    todo: [expect.stringMatching(/AllowTcpForwarding/) as string],
  });
});

it('kills a script that has no process group of its own', async () => {
  const { session, who } = await open({ group: 'shared' });
  const pid = join(who.home, 'pid');
  expect(await session.run('sleep 300 & echo $! >"$1"; wait', [pid], { deadlineMs: 3000 })).toMatchObject({ kind: 'timed-out' });
  await waitUntil('the remote process to exit', 8000, () => {
    const path = `/proc/${readFileSync(pid, 'utf8').trim()}/stat`;
    return Promise.resolve(!existsSync(path) || readFileSync(path, 'utf8').includes(') Z') || 'still running');
  });
});

it('stops running scripts when the session is closed', async () => {
  const { session } = await open();
  const running = session.run('sleep 300', [], { deadlineMs: 60_000 });
  setTimeout(() => session.close(), 200);
  expect(await running).toMatchObject({ kind: 'lost', reason: 'closed' });
});
