import { afterEach, expect, test } from 'vitest';
import { fetchBrokerMetadata, fetchPartitionOffsets } from '../../../../src/wire/kafka-0.8/queries.js';
import { startFakeServer, type FakeServer } from '../../../support/fakes/fake-server.js';
import { waitUntil } from '../../../support/runner/wait-until.js';
import { bytesOf } from '../fixture.js';
import { respond, startFakeBroker } from './fake-broker.js';

const LIMITS = { host: 'kafka1', deadlineMs: 5000 };
let server: FakeServer | undefined;
afterEach(() => server?.stop());

test('closes the connection after one request and response', async () => {
  const { dial, open } = (server = await startFakeBroker((socket, header) =>
    respond(socket, header, bytesOf('kafka/metadata').subarray(4)),
  ));
  await expect(fetchBrokerMetadata(dial, LIMITS)).resolves.toMatchObject({ brokers: [{ id: 0 }, { id: 1 }, { id: 2 }] });
  await waitUntil('the connection to close', 5000, () => Promise.resolve(open.size === 0 || 'open'));
});

test.each([
  [
    'closes the connection',
    (socket: { end(): void }) => socket.end(),
    "Failed while waiting for the broker's ListOffsets response: the broker closed the connection",
  ],
  [
    'is not a Kafka broker',
    (socket: { write(text: string): void }) => socket.write('HTTP/1.1 400 Bad Request\r\n\r\n'),
    'invalid frame size',
  ],
  [
    'responds to another request',
    (socket: { write(bytes: Buffer): void }) => socket.write(Buffer.from('0000000400000063', 'hex')),
    'the response has the wrong correlation id',
  ],
  [
    'truncates the response',
    (socket: { end(bytes: Buffer): void }) => socket.end(Buffer.from('00000064000000', 'hex')),
    'connected, 7 response bytes received',
  ],
])('reports a server that %s', async (_, answer, message) => {
  const { dial } = (server = await startFakeServer((socket) => socket.once('data', () => answer(socket))));
  await expect(fetchPartitionOffsets(dial, 't', [0], 'latest', LIMITS)).rejects.toMatchObject({
    code: 'WIRE_FAILED',
    where: { host: 'kafka1' },
    message: expect.stringContaining(message) as string,
  });
});

test('times out on an unresponsive broker', async () => {
  const { dial } = (server = await startFakeServer(() => undefined));
  await expect(fetchBrokerMetadata(dial, { ...LIMITS, deadlineMs: 200 })).rejects.toThrow(
    "Timed out after 200 ms waiting for the broker's Metadata response; last status: connected, 0 response bytes received",
  );
});
