// Twelve concurrent sessions, direct and through one jump host, work without Node warnings.
import { afterEach, beforeEach, expect, it } from 'vitest';
import { connectHosts } from '../../src/hosts/open-sessions.js';
import type { Host } from '../../src/model/cluster.js';
import type { HostSession } from '../../src/model/session.js';
import { nonInteractive, sshHost, type Operator } from '../support/bed/operator.js';
import { as, start } from '../support/fakes/ssh-fixtures.js';

const HOSTS = 12;
const warnings: string[] = [];
const recordWarning = (warning: Error): void => void warnings.push(`${warning.name}: ${warning.message}`);
beforeEach(() => {
  warnings.length = 0;
  process.on('warning', recordWarning);
});
afterEach(() => process.off('warning', recordWarning));

async function sessions(user: Operator, hosts: readonly Host[], signal: AbortSignal): Promise<readonly HostSession[]> {
  const all = await connectHosts(hosts, { questions: nonInteractive, acceptNewHostKeys: false, signal, env: user.env });
  return [...all.values()].map((connected) => {
    if (!connected.ok) throw connected.error;
    return connected.session;
  });
}

/** Calls run, follow and dial on all hosts concurrently, with a shared abort signal. */
async function exerciseSessions(open: readonly HostSession[], port: number, signal: AbortSignal): Promise<void> {
  const end = new AbortController();
  const following = open.map(async (session) => {
    for await (const chunk of session.follow('echo here; sleep 60', [], { signal: end.signal })) expect(chunk.stream).toBe('stdout');
  });
  const outcomes = await Promise.all(
    open.flatMap((session) => [1, 2, 3].map((n) => session.run('echo "$1"', [String(n)], { deadlineMs: 20_000, signal }))),
  );
  expect(outcomes.map(({ stdout }) => stdout).join('')).toBe('1\n2\n3\n'.repeat(open.length));
  const streams = await Promise.all(open.map((session) => session.dial('127.0.0.1', port, { deadlineMs: 20_000, signal })));
  streams.forEach((stream) => stream.destroy());
  end.abort();
  await Promise.all(following);
  open.forEach((session) => session.close());
}

it('connects to many hosts directly', async () => {
  const servers = await Promise.all(Array.from({ length: HOSTS }, () => start()));
  const user = as(servers);
  const hosts = servers.map((server, i) => {
    const identityFile = user.write(`key-${i}`, server.clientKey);
    return sshHost(server.port, { identityFile, given: ['host', 'port', 'user', 'identityFile'] }, { name: `web${i}` });
  });
  const { signal } = new AbortController();
  await exerciseSessions(await sessions(user, hosts, signal), servers[0]?.port ?? 0, signal);
  expect(warnings).toEqual([]);
});

it('connects to many hosts through one jump host', async () => {
  const [jump, target] = [await start(), await start({ maxSessions: 50 })];
  const user = as([jump, target]);
  user.write('target', target.clientKey);
  user.write('config', 'IdentityFile ~/.ssh/id_ed25519\nIdentityFile ~/.ssh/target\n');
  const through = { jump: `127.0.0.1:${jump.port}` };
  const hosts = Array.from({ length: HOSTS }, (_, i) => sshHost(target.port, through, { name: `web${i}` }));
  const { signal } = new AbortController();
  await exerciseSessions(await sessions(user, hosts, signal), target.port, signal);
  expect([warnings, jump.connections()]).toEqual([[], 1]);
});
