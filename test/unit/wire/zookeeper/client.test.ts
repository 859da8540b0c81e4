import { afterEach, expect, test } from 'vitest';
import { ZooKeeperClient } from '../../../../src/wire/zookeeper/client.js';
import { ZooKeeperError } from '../../../../src/wire/zookeeper/server-error.js';
import { withZooKeeper } from '../../../../src/wire/zookeeper/with-zookeeper.js';
import { startFakeServer, type FakeServer } from '../../../support/fakes/fake-server.js';
import { waitUntil } from '../../../support/runner/wait-until.js';
import { reply, startFakeZooKeeper } from './fake-zookeeper.js';

const LIMITS = { host: 'zk1', deadlineMs: 5000 };
const PING = 11;
const CLOSE = -11;

const servers: FakeServer[] = [];
afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));
function keep<T extends FakeServer>(server: T): T {
  servers.push(server);
  return server;
}

test('pipelines requests and matches the responses in order', async () => {
  const zookeeper = keep(
    await startFakeZooKeeper((socket, request) => {
      // Respond only after all three requests have arrived.
      if (request.xid === 3)
        for (const [i, fixture] of ['get-data', 'get-children', 'no-node'].entries()) reply(socket, { ...request, xid: i + 1 }, fixture);
    }),
  );
  const client = await ZooKeeperClient.connect(zookeeper.dial, LIMITS);
  const answers = await Promise.all([client.getData('/a'), client.getChildren('/b'), client.exists('/c')]);
  expect(answers).toMatchObject([{ stat: { version: 0 } }, ['ids', 'topics'], null]);
});

test('a missing znode is null for a read and an error for a write', async () => {
  const { dial } = keep(await startFakeZooKeeper((socket, request) => reply(socket, request, 'no-node')));
  const client = await ZooKeeperClient.connect(dial, LIMITS);
  await expect(client.getData('/a')).resolves.toBeNull();
  const refused = client.setData('/a', Buffer.alloc(0), 0);
  await expect(refused).rejects.toBeInstanceOf(ZooKeeperError);
  await expect(refused).rejects.toMatchObject({
    code: 'WIRE_FAILED',
    reason: 'NoNode',
    where: { host: 'zk1' },
    message: 'ZooKeeper returned NoNode (-101) for setData /a',
  });
});

test('a timeout fails the pending requests and all later ones', async () => {
  const { dial } = keep(await startFakeZooKeeper(() => undefined));
  const client = await ZooKeeperClient.connect(dial, { ...LIMITS, deadlineMs: 300 });
  await expect(client.getData('/a')).rejects.toThrow('timed out after 300 ms; waiting for getData /a (1 pending)');
  await expect(client.exists('/a')).rejects.toMatchObject({ code: 'WIRE_FAILED' });
});

test('tolerates a slow server, because each response resets the deadline', async () => {
  const { dial } = keep(
    await startFakeZooKeeper((socket, request) => setTimeout(() => reply(socket, request, 'get-children'), request.xid * 150)),
  );
  const client = await ZooKeeperClient.connect(dial, { ...LIMITS, deadlineMs: 600 });
  const all = await Promise.all(Array.from({ length: 8 }, () => client.getChildren('/a')));
  expect(all).toHaveLength(8);
});

test('sends pings, and ends the session when they get no response', async () => {
  const zookeeper = keep(await startFakeZooKeeper(() => undefined, 300));
  const client = await ZooKeeperClient.connect(zookeeper.dial, { ...LIMITS, deadlineMs: 60_000 });
  await expect(client.getData('/a')).rejects.toThrow(/received no data for \d+ ms; waiting for getData \/a/);
  expect(zookeeper.asked.some(({ type }) => type === PING)).toBe(true);
});

test.each([
  ['garbage', Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n'), 'violates the protocol: invalid frame size'],
  [
    'a response to another request',
    Buffer.concat([Buffer.from('0000001000000063', 'hex'), Buffer.alloc(12)]),
    'unexpected xid 99 in the response (expected 1)',
  ],
  ['a truncated response', Buffer.concat([Buffer.from('0000001400000001', 'hex'), Buffer.alloc(12), Buffer.alloc(4)]), 'bytes at position'],
])('%s ends the session', async (_, bytes, message) => {
  const { dial } = keep(await startFakeZooKeeper((socket) => socket.write(bytes)));
  const client = await ZooKeeperClient.connect(dial, LIMITS);
  await expect(client.exists('/a')).rejects.toMatchObject({ code: 'WIRE_FAILED', message: expect.stringContaining(message) as string });
});

test('does not match watch events and ping responses to a request', async () => {
  const { dial } = keep(
    await startFakeZooKeeper((socket, request) => {
      reply(socket, { ...request, xid: -2 }, 'no-node');
      reply(socket, { ...request, xid: -1 }, 'no-node');
      reply(socket, request, 'get-children');
    }),
  );
  const client = await ZooKeeperClient.connect(dial, LIMITS);
  await expect(client.getChildren('/a')).resolves.toEqual(['ids', 'topics']);
});

test('an abort ends the session immediately', async () => {
  const abort = new AbortController();
  const zookeeper = keep(await startFakeZooKeeper(() => abort.abort()));
  const client = await ZooKeeperClient.connect(zookeeper.dial, { ...LIMITS, signal: abort.signal });
  await expect(client.getData('/a')).rejects.toMatchObject({ code: 'INTERRUPTED' });
  await waitUntil('the connection to close', 5000, () => Promise.resolve(zookeeper.open.size === 0 || 'open'));
});

test('tries the servers in order, and closes the session after an error', async () => {
  const closing = keep(await startFakeServer((socket) => socket.once('data', () => socket.end())));
  const serving = keep(await startFakeZooKeeper((socket, request) => reply(socket, request, 'no-node')));
  const targets = [
    { host: 'zk1', dial: closing.dial },
    { host: 'zk2', dial: serving.dial },
  ];
  const used = withZooKeeper(targets, { deadlineMs: 5000 }, async (client) => {
    await client.create('/a', Buffer.alloc(0), 'ephemeral');
  });
  await expect(used).rejects.toMatchObject({ reason: 'NoNode', where: { host: 'zk2' } });
  await waitUntil('the session to close', 5000, () => Promise.resolve(serving.asked.length > 1 || 'open'));
  expect(serving.asked.map(({ type }) => type)).toEqual([1, CLOSE]);
});

test('reports the error of each server when none is available', async () => {
  const closing = keep(await startFakeServer((socket) => socket.once('data', () => socket.end())));
  const silent = keep(await startFakeServer(() => undefined));
  const refusing = await startFakeServer(() => undefined);
  await refusing.stop();
  const targets = [closing, silent, refusing].map(({ dial }, i) => ({ host: `zk${i + 1}`, dial }));
  const failure = withZooKeeper(targets, { deadlineMs: 300 }, () => Promise.resolve());
  await expect(failure).rejects.toMatchObject({
    code: 'WIRE_FAILED',
    message: 'No ZooKeeper server is available (tried: zk1, zk2, zk3)',
    causes: [
      { where: { host: 'zk1' }, message: expect.stringContaining('closed by the server') as string },
      { where: { host: 'zk2' }, message: 'Timed out after 300 ms waiting for a ZooKeeper session; last status: connected, no response' },
      { where: { host: 'zk3' }, message: expect.stringContaining('ECONNREFUSED') as string },
    ],
  });
});
