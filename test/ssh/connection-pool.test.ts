// SshConnectionPool shares one connection per host and reconnects after a loss.
// @module-tag linux
import { setMaxListeners } from 'node:events';
import { join } from 'node:path';
import { writeFileSync } from 'node:fs';
import { afterEach, expect, it } from 'vitest';
import { SshConnectionPool } from '../../src/run/connection-pool.js';
import { loadInventory } from '../../src/inventory/load.js';
import type { Cluster } from '../../src/model/cluster.js';
import { requireScriptSuccess } from '../../src/hosts/session/scripts.js';
import { operator, answering, nonInteractive } from '../support/bed/operator.js';
import { startSshServer, type ServerOptions, type TestServer } from '../support/fakes/ssh-server.js';
import { waitUntil } from '../support/runner/wait-until.js';

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const stop of cleanups.splice(0).reverse()) await stop();
});

async function createPool(
  options: ServerOptions = {},
  questions = nonInteractive,
): Promise<{ server: TestServer; links: SshConnectionPool; cluster: Cluster }> {
  const server = await startSshServer(options);
  const user = operator([server]);
  const inventory = join(user.home, 'fams.yaml');
  const ssh = { port: server.port, knownHostsFile: join(user.home, '.ssh/known_hosts'), identityFile: join(user.home, '.ssh/id_ed25519') };
  writeFileSync(inventory, JSON.stringify({ cluster: 'fams', ssh, hosts: [{ name: 'web1', address: '127.0.0.1' }] }));
  const { cluster } = await loadInventory(inventory);
  const { signal } = new AbortController();
  setMaxListeners(0, signal);
  const flow = { inventory, limit: [], offline: true, acceptNewHostKeys: false, sink: () => undefined, signal, env: user.env };
  const links = new SshConnectionPool(cluster, { ...flow, questions });
  cleanups.push(
    () => user.remove(),
    () => server.stop(),
    () => links.close(),
  );
  return { server, links, cluster };
}

const echo = async ({ live }: SshConnectionPool['connections'], word: string): Promise<string> => {
  const session = live.session('web1');
  return requireScriptSuccess(session, await session.run('echo "$1"', [word], { deadlineMs: 10_000 }), 'say something').stdout.trim();
};

const waitForDisconnect = ({ connections }: SshConnectionPool): Promise<void> =>
  waitUntil('the disconnect', 5000, () => Promise.resolve(connections.sessions.get('web1')?.lost !== undefined || 'still connected'));

it('shares one connection per host, and reconnects only after a loss', async () => {
  const { server, links } = await createPool();
  await Promise.all([links.ensureConnected(), links.ensureConnected()]);
  await links.ensureConnected();
  const { connections } = links;
  expect([await echo(connections, 'one'), server.connections()]).toEqual(['one', 1]);
  server.drop();
  await waitForDisconnect(links);
  await Promise.all([links.ensureConnected(), links.ensureConnected()]);
  // A reference taken before the loss uses the new connection.
  expect([await echo(connections, 'two'), server.connections()]).toEqual(['two', 2]);
});

it('reconnects in the background, and fails with HOST_LOST until then', async () => {
  const { server, links } = await createPool();
  links.reconnectInBackground();
  await waitUntil('the first connection', 5000, () => Promise.resolve(links.connections.sessions.size === 1 || 'none'));
  server.drop();
  await waitForDisconnect(links);
  await expect(echo(links.connections, 'x')).rejects.toMatchObject({ code: 'HOST_LOST' });
  await waitUntil('the second connection', 20_000, async () => {
    links.reconnectInBackground();
    return (await echo(links.connections, 'back')) === 'back' || 'silence';
  });
  // The repeated calls caused only one reconnect.
  expect(server.connections()).toBe(2);
});

it('retries a read if a connection was lost during it', async () => {
  const { server, links } = await createPool();
  let reads = 0;
  const echoed = await links.readWithRetry(async (connections) => {
    reads += 1;
    if (reads === 1) {
      server.drop();
      await waitForDisconnect(links);
    }
    return echo(connections, 'here').catch(() => 'lost');
  });
  expect([echoed, reads, server.connections()]).toEqual(['here', 2, 2]);
});

it('pauses after two refused logins', async () => {
  const { server, links } = await createPool({ methods: ['password'] });
  for (let poll = 0; poll < 5; poll++) await links.ensureConnected();
  expect([server.connections(), links.connections.failures.get('web1')?.code]).toEqual([2, 'HOST_LOGIN_REFUSED']);
});

it('prompts for a passphrase only once', async () => {
  const questions = answering('let me in');
  const { server, links } = await createPool({ passphrase: 'let me in' }, questions);
  await links.ensureConnected();
  server.drop();
  await waitForDisconnect(links);
  await links.ensureConnected();
  expect([await echo(links.connections, 'in'), questions.asked.length]).toEqual(['in', 1]);
});

it('follows an edited inventory: keeps an unchanged host, replaces a renamed one, and asks nothing again', async () => {
  const questions = answering('let me in');
  const { server, links, cluster } = await createPool({ passphrase: 'let me in' }, questions);
  await links.ensureConnected();
  await links.follow({ ...cluster, hosts: cluster.hosts.map((host) => ({ ...host, roles: [] })) });
  expect([await echo(links.connections, 'kept'), server.connections()]).toEqual(['kept', 1]);
  await links.follow({ ...cluster, hosts: cluster.hosts.map((host) => ({ ...host, name: 'web2' })) });
  expect([[...links.connections.sessions.keys()], server.connections(), questions.asked.length]).toEqual([['web2'], 2, 1]);
});
