import { afterEach, expect, test } from 'vitest';
import type { Socket } from 'node:net';
import { PassThrough, type Duplex } from 'node:stream';
import { sendFourLetterWord, fetchZooKeeperStatus } from '../../../src/wire/zookeeper/four-letter.js';
import { startFakeServer, type FakeServer } from '../../support/fakes/fake-server.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import { responseOf } from './fixture.js';

const LIMITS = { host: 'zk1', deadlineMs: 5000 };
let server: FakeServer | undefined;
afterEach(() => server?.stop());

async function serve(onWord: (socket: Socket, word: string) => void): Promise<FakeServer> {
  return (server = await startFakeServer((socket) => socket.once('data', (word) => onWord(socket, word.toString()))));
}

test('reads a chunked response to the end', async () => {
  const { dial } = await serve((socket) => {
    socket.write('im');
    setImmediate(() => socket.end('ok'));
  });
  await expect(sendFourLetterWord(dial, 'ruok', LIMITS)).resolves.toBe('imok');
});

test('sends each command on its own connection', async () => {
  const commands: string[] = [];
  const { dial } = await serve((socket, word) => {
    commands.push(word);
    socket.end(responseOf('leader', word));
  });
  await expect(fetchZooKeeperStatus(dial, LIMITS)).resolves.toMatchObject({ ruok: true, mode: 'leader' });
  expect(commands.sort()).toEqual(['conf', 'isro', 'mntr', 'ruok', 'srvr']);
});

test('a timeout reports the partial response', async () => {
  const { dial, open } = await serve((socket) => socket.write('Zookeeper ver'));
  const failure = sendFourLetterWord(dial, 'srvr', { ...LIMITS, deadlineMs: 300 });
  await expect(failure).rejects.toMatchObject({
    code: 'WIRE_FAILED',
    where: { host: 'zk1' },
    message: 'Timed out after 300 ms waiting for response to srvr; last status: connected, received "Zookeeper ver"',
  });
  await waitUntil('the connection to close', 5000, () => Promise.resolve(open.size === 0 || `${open.size} open`));
});

test('a response that is truncated by a reset is an error', async () => {
  // Not every kernel delivers a reset to the reader of a loopback socket, so the test destroys the stream instead.
  const stream = new PassThrough();
  const dial = (): Promise<Duplex> => {
    stream.write('Zookeeper version: 3.4.6\nMode: leader\n');
    setImmediate(() => stream.destroy(new Error('read ECONNRESET')));
    return Promise.resolve(stream);
  };
  await expect(sendFourLetterWord(dial, 'srvr', LIMITS)).rejects.toMatchObject({
    code: 'WIRE_FAILED',
    message: expect.stringMatching(/ECONNRESET; last status: .*Mode: leader/) as string,
  });
});

test('a connection that closes without a response is an error', async () => {
  const { dial } = await serve((socket) => socket.end());
  await expect(sendFourLetterWord(dial, 'ruok', LIMITS)).rejects.toThrow('closed the connection without responding to ruok');
});

test('reports a refused connection', async () => {
  const closed = await startFakeServer(() => undefined);
  await closed.stop();
  await expect(fetchZooKeeperStatus(closed.dial, LIMITS)).rejects.toMatchObject({
    code: 'WIRE_FAILED',
    message: expect.stringMatching(/ECONNREFUSED.*last status: not connected/) as string,
  });
});

test('an abort ends the wait immediately', async () => {
  const abort = new AbortController();
  const { dial } = await serve(() => abort.abort());
  await expect(sendFourLetterWord(dial, 'ruok', { ...LIMITS, deadlineMs: 60_000, signal: abort.signal })).rejects.toMatchObject({
    code: 'INTERRUPTED',
  });
});

test('a connection that opens after the deadline is closed', async () => {
  const closed: boolean[] = [];
  server = await startFakeServer((socket) => socket.once('close', () => closed.push(true)));
  const { dial } = server;
  let openNow = (): void => undefined;
  const late = new Promise<void>((resolve) => (openNow = resolve));
  const word = sendFourLetterWord(() => late.then(dial), 'ruok', { ...LIMITS, deadlineMs: 50 });
  await expect(word).rejects.toThrow('Timed out after 50 ms waiting for response to ruok; last status: not connected');
  openNow();
  await waitUntil('the late connection to close', 5000, () => Promise.resolve(closed.length === 1 || 'not closed'));
});
