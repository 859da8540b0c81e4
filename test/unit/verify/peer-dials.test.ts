// Connection tests between hosts and to advertised listeners, against real loopback ports.
import { once } from 'node:events';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { ConnectionFailure } from '../../../src/hosts/ssh/socket-failure.js';
import { tcpConnectError } from '../../../src/hosts/ssh/dial-error.js';
import { openTcp } from '../../../src/hosts/tcp.js';
import type { LiveCluster } from '../../../src/model/live.js';
import type { HostSession } from '../../../src/model/session.js';
import { probeAdvertisedListeners } from '../../../src/kafka/live/advertised-listeners.js';
import { probePeerPorts, samplePeerHosts } from '../../../src/verify/sources.js';
import { resolvedCluster } from '../../support/fixtures/evidence.js';
import { waitUntil } from '../../support/runner/wait-until.js';

const resolved = resolvedCluster();
const { signal } = new AbortController();
const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

async function listen(onWord: (word: string) => void = () => undefined): Promise<number> {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (bytes) => onWord(bytes.toString()));
  }).listen(0, '127.0.0.1');
  servers.push(server);
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

type DialTo = (address: string, port: number) => Promise<unknown>;

/** A cluster whose session dials, and wraps dial errors, like a real one. */
function liveWith(dial: DialTo): LiveCluster {
  const session = {
    dial: async (address: string, port: number) => {
      try {
        return await dial(address, port);
      } catch (error) {
        throw tcpConnectError('n1', address, port, error);
      }
    },
  } as unknown as HostSession;
  return {
    signal,
    isReachable: () => true,
    session: () => session,
    dial: () => Promise.reject(new Error('must dial through the session')),
  };
}

describe('peer connections', () => {
  it('cover every port of the other reachable hosts, except the ZooKeeper follower port', async () => {
    const port = await listen();
    const asked: string[] = [];
    const live = liveWith((address, wanted) => {
      asked.push(`${address}:${wanted}`);
      return openTcp('127.0.0.1', port, { deadlineMs: 5000, signal });
    });
    const dials = await probePeerPorts('n1', ['n1', 'n2'], { resolved, live, deadlineMs: 5000 });
    expect(asked.toSorted()).toEqual(['10.0.0.2:2181', '10.0.0.2:3888', '10.0.0.2:9092']);
    expect(dials.every(({ outcome, to }) => outcome === 'connected' && to === 'n2')).toBe(true);
  });

  it('distinguish a refusal from a timeout', async () => {
    const live = liveWith((_address, port) =>
      Promise.reject(
        port === 9092 ? new ConnectionFailure('silent', 'timed out after 4 s') : new ConnectionFailure('refused', 'ECONNREFUSED'),
      ),
    );
    const dials = await probePeerPorts('n1', ['n2'], { resolved, live, deadlineMs: 5000 });
    expect(dials.map(({ port, outcome, reason }) => [port, outcome, reason])).toEqual([
      [2181, 'refused', 'connection refused'],
      [3888, 'refused', 'connection refused'],
      [9092, 'unreachable', 'timed out after 4 s'],
    ]);
  });

  it('fail if the SSH server forbids port forwarding', async () => {
    const live = liveWith(() => Promise.reject(new ConnectionFailure('forbidden', 'prohibited')));
    await expect(probePeerPorts('n1', ['n2'], { resolved, live, deadlineMs: 5000 })).rejects.toMatchObject({ code: 'HOST_UNFIT' });
  });

  it('send ruok before closing, because ZooKeeper logs clients that send nothing', async () => {
    const words: string[] = [];
    const port = await listen((word) => words.push(word));
    const live = liveWith(() => openTcp('127.0.0.1', port, { deadlineMs: 5000, signal }));
    await probePeerPorts('n1', ['n2'], { resolved, live, deadlineMs: 5000 });
    await waitUntil('the ruok command', 5000, () => Promise.resolve(words.length > 0 || 'nothing'));
    expect(words).toEqual(['ruok']);
  });
});

describe('a connection from this machine', () => {
  it('is attempted to each registered broker', async () => {
    const port = await listen();
    const closedPort = await listen();
    servers.pop()?.close();
    const broker = { id: 0, host: '127.0.0.1', port };
    const metadata = {
      brokers: [broker, { ...broker, id: 1, port: closedPort }],
      controller: 0,
      controllerEpoch: 1,
      topics: [],
      deleting: [],
      reassigning: [],
      electing: [],
    };
    const [open, closed] = await probeAdvertisedListeners(metadata, resolved, { deadlineMs: 5000, signal });
    expect(open).toEqual({ ...broker, failure: null });
    expect(closed?.failure).toContain('ECONNREFUSED');
  });
});

it('in a large cluster, each host dials four peers and is dialled by four', () => {
  const hosts = Array.from({ length: 60 }, (_, i) => i);
  const dials = hosts.map((from) =>
    samplePeerHosts(
      hosts.filter((host) => host !== from),
      from,
    ),
  );
  expect(new Set(dials.map(({ length }) => length))).toEqual(new Set([4]));
  for (const host of hosts) expect(dials.filter((dialled) => dialled.includes(host))).toHaveLength(4);
  expect(samplePeerHosts(hosts.slice(0, 8), 3)).toEqual(hosts.slice(0, 8));
});
