// What listens at a host's previous address is not the original only if it clearly speaks no TLS.
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { emptyIfNotTls } from '../../../../src/kafka/kraft/quorum/live/previous-addresses.js';
import { fetchPeerCertificate } from '../../../../src/wire/peer-certificate.js';

async function probe(respond: (socket: Socket) => unknown, deadlineMs = 30_000): Promise<string> {
  const server = createServer((socket) => socket.on('error', () => undefined).once('data', () => respond(socket))).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = server.address();
  const port = typeof address === 'object' ? (address?.port ?? 0) : 0;
  const dial = (): Promise<Socket> => Promise.resolve(connect(port, '127.0.0.1'));
  return fetchPeerCertificate(dial, { host: 'old', deadlineMs }).catch((error: unknown) => emptyIfNotTls(error, 'old:9094'));
}

it('takes a reply that is not TLS for another service', async () => {
  expect(await probe((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'))).toBe('');
});

it('refuses if the listener stays silent or closes the connection', async () => {
  await expect(probe(() => undefined, 200)).rejects.toThrow(/previous address old:9094/);
  await expect(probe((socket) => socket.end())).rejects.toThrow(/previous address old:9094/);
});
