// The Kafka 4 connection pool, tested against a server that supports only ApiVersions.
// @module-tag mvn
import type { Socket } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { BrokerConnectionPool, type BrokerClient, type BrokerConnectionOptions } from '../../../src/wire/kafka-4/broker.js';
import { apiVersionsCall } from '../../../src/wire/kafka-4/handshake.js';
import { startFakeServer, type FakeServer } from '../../support/fakes/fake-server.js';
import { answerVersions } from '../../support/fakes/versions-only.js';
import { waitUntil } from '../../support/runner/wait-until.js';

/** Connections are shared only between requests with the same object. */
const PLAINTEXT = { tls: null };

const LONG = 60_000;

const servers: FakeServer[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.stop()));
});

async function broker(): Promise<{ server: FakeServer; connections: Socket[]; state: { answers: boolean } }> {
  const connections: Socket[] = [];
  const state = { answers: true };
  const server = await startFakeServer((socket) => {
    connections.push(socket);
    answerVersions(socket, () => state.answers);
  });
  servers.push(server);
  return { server, connections, state };
}

const options = (deadlineMs = LONG, signal?: AbortSignal): BrokerConnectionOptions => ({
  host: 'n1',
  address: '127.0.0.1',
  access: PLAINTEXT,
  deadlineMs,
  ...(signal && { signal }),
});
const countApis = async (client: BrokerClient): Promise<number> =>
  (await client.send(apiVersionsCall, { clientSoftwareName: 'test', clientSoftwareVersion: '1' })).apiKeys.length;

test('concurrent and consecutive requests share one connection', async () => {
  const { server, connections } = await broker();
  const shared = new BrokerConnectionPool();
  expect(await Promise.all([1, 2, 3].map(() => shared.withBroker('n1', server.dial, options(), countApis)))).toEqual([1, 1, 1]);
  expect(await shared.withBroker('n1', server.dial, options(), countApis)).toBe(1);
  expect(connections).toHaveLength(1);
  await waitUntil('the idle connection to close', LONG, () => Promise.resolve(server.open.size === 0 || 'open'));
  expect(await shared.withBroker('n1', server.dial, options(), countApis)).toBe(1);
});

test('reconnects after the broker closes the connection', async () => {
  const { server, connections } = await broker();
  const shared = new BrokerConnectionPool();
  await shared.withBroker('n1', server.dial, options(), countApis);
  const closed = new Promise((resolve) => connections[0]?.once('close', resolve));
  connections[0]?.end();
  await closed;
  expect(await shared.withBroker('n1', server.dial, options(), countApis)).toBe(1);
  expect(connections).toHaveLength(2);
});

test('a timeout closes the connection and names the request', async () => {
  const { server, connections, state } = await broker();
  const shared = new BrokerConnectionPool();
  state.answers = false;
  await expect(shared.withBroker('n1', server.dial, options(300), countApis)).rejects.toThrow(
    'last status: connected, no ApiVersions response',
  );
  state.answers = true;
  expect(await shared.withBroker('n1', server.dial, options(), countApis)).toBe(1);
  expect(connections).toHaveLength(2);
});

test('a timeout does not affect a request with a longer deadline', async () => {
  const { server, connections, state } = await broker();
  const shared = new BrokerConnectionPool();
  state.answers = false;
  const short = shared.withBroker('n1', server.dial, options(300), countApis);
  const long = shared.withBroker('n1', server.dial, options(), async (client) => {
    await expect(short).rejects.toThrow('no ApiVersions response');
    state.answers = true;
    return countApis(client);
  });
  expect(await long).toBe(1);
  expect(connections).toHaveLength(1);
});

test('an aborted caller sends no further requests and does not affect others', async () => {
  const { server, connections, state } = await broker();
  const shared = new BrokerConnectionPool();
  const abort = new AbortController();
  let later: Promise<number> | undefined;
  state.answers = false;
  const aborted = shared.withBroker('n1', server.dial, options(LONG, abort.signal), async (client) => {
    later = new Promise((resolve) => abort.signal.addEventListener('abort', () => setImmediate(resolve))).then(() => countApis(client));
    return later;
  });
  await waitUntil('the connection', LONG, () => Promise.resolve(later !== undefined || 'none'));
  abort.abort();
  await expect(aborted).rejects.toThrow('Interrupted');
  await expect(later).rejects.toThrow('the request was cancelled');
  state.answers = true;
  expect(await shared.withBroker('n1', server.dial, options(), countApis)).toBe(1);
  expect(connections).toHaveLength(1);
});
