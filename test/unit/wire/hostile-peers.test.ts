// Every request has a size limit and a deadline, so a misbehaving peer cannot exhaust memory or block forever.
import type { Socket } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { sendFourLetterWord } from '../../../src/wire/zookeeper/four-letter.js';
import { getJson } from '../../../src/wire/http-json.js';
import { fetchBrokerMetadata, fetchMessages } from '../../../src/wire/kafka-0.8/queries.js';
import { ZooKeeperClient } from '../../../src/wire/zookeeper/client.js';
import { startFakeServer, type FakeServer } from '../../support/fakes/fake-server.js';

const HALF_GIB = Buffer.from([0x1f, 0xff, 0xff, 0xff]);
const DEADLINE_MS = 400;
/** Far less than these peers try to send. */
const MAX_SENT = 40 << 20;

let server: FakeServer | undefined;
let sent = 0;
afterEach(() => server?.stop());

/** It waits for the request, because Node's HTTP client drops a server that speaks first. */
async function peer(respond: (socket: Socket) => void): Promise<FakeServer> {
  sent = 0;
  return (server = await startFakeServer((socket) => socket.once('data', () => respond(socket))));
}

/** Writes endlessly, as fast as the socket accepts. */
function flood(socket: Socket, piece: Buffer): void {
  const more = (): void => {
    while (!socket.destroyed) {
      sent += piece.length;
      if (!socket.write(piece)) break;
    }
  };
  socket.on('drain', more);
  more();
}

/** Writes slowly but continuously, so that the connection is never idle. */
function drip(socket: Socket, piece: Buffer | string): void {
  const timer = setInterval(() => socket.write(piece), 20);
  socket.once('close', () => clearInterval(timer));
}

const floodAfter = (head: string | Buffer) => (socket: Socket) => {
  socket.write(head);
  flood(socket, Buffer.alloc(1 << 16, 'x'));
};
const dripAfter = (head: string | Buffer, piece: string) => (socket: Socket) => {
  socket.write(head);
  drip(socket, piece);
};

const wire = { host: 'n1', deadlineMs: DEADLINE_MS };
const REQUESTS = {
  metadata: ({ dial }: FakeServer) => fetchBrokerMetadata(dial, wire),
  fetch: ({ dial }: FakeServer) => fetchMessages(dial, { topic: 't', partition: 0, offset: 0, maxBytes: 1 << 16 }, wire),
  zookeeper: ({ dial }: FakeServer) => ZooKeeperClient.connect(dial, wire),
  word: ({ dial }: FakeServer) => sendFourLetterWord(dial, 'mntr', wire),
  page: ({ dial }: FakeServer) => getJson(dial, '/json/', wire),
} as const;

const HTTP = 'HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n';

describe('a peer that floods the connection', () => {
  it.each([
    ['a 512 MiB Metadata frame', 'metadata', HALF_GIB, /invalid frame size 536870911 \(maximum 16777216\)/],
    ['a 512 MiB Fetch frame', 'fetch', HALF_GIB, /invalid frame size 536870911 \(maximum 66560\)/],
    ['an oversized ZooKeeper connect response', 'zookeeper', Buffer.from([0, 0x20, 0, 0]), /invalid frame size 2097152 \(maximum 1024\)/],
    ['an endless four-letter word response', 'word', '', /exceeds 16777216 bytes|Timed out after 400 ms/],
    ['an endless HTTP body', 'page', HTTP, /exceeds 4194304 bytes|Timed out after 400 ms/],
    ['an endless HTTP header', 'page', 'HTTP/1.1 200 OK\r\nX: ', /Header overflow/i],
  ] as const)('with %s is disconnected', async (_what, request, head, why) => {
    await expect(REQUESTS[request](await peer(floodAfter(head)))).rejects.toThrow(why);
    expect(sent).toBeLessThan(MAX_SENT);
  });
});

describe('a peer that trickles data forever', () => {
  it.each([
    ['metadata', Buffer.from([0, 0, 0x10, 0]), ' '],
    ['fetch', Buffer.from([0, 0, 0x10, 0]), ' '],
    ['zookeeper', Buffer.from([0, 0, 0, 100]), ' '],
    ['word', 'zk_version\t3.4.6', ' '],
    ['page', HTTP, ' '],
    ['page', 'HTTP/1.1 200 OK\r\nX: ', ' '],
    ['page', '', 'HTTP/1.1 102 Processing\r\n\r\n'],
  ] as const)('times out at the deadline: %s', async (request, head, piece) => {
    await expect(REQUESTS[request](await peer(dripAfter(head, piece)))).rejects.toThrow(new RegExp(`Timed out after ${DEADLINE_MS} ms`));
  });
});

describe('an HTTP response', () => {
  it.each([
    ['HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{"a": 1}\n', { a: 1 }],
    ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\n[1]\r\n0\r\n\r\n', [1]],
  ])('is parsed: %j', async (answer, value) => {
    expect(await REQUESTS.page(await peer((socket) => void socket.end(answer)))).toEqual(value);
  });

  it.each([
    ['HTTP/1.1 302 Found\r\nLocation: http://elsewhere/\r\nContent-Length: 0\r\n\r\n', /HTTP 302/],
    ['HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\n<html>', /is not JSON/],
    ['HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{"a"', /aborted/],
    ['SSH-2.0-OpenSSH_9\r\n', /Parse Error/],
  ])('is rejected: %j', async (answer, why) => {
    await expect(REQUESTS.page(await peer((socket) => void socket.end(answer)))).rejects.toThrow(why);
  });
});
