// TCP connections from a host, each through the stdin and stdout of one `ssh -W`. No local port is opened.
import { Duplex } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { whenAborted } from '../../util/signals.js';
import type { TcpConnectOptions } from '../session/transport.js';
import { ConnectionFailure } from '../ssh/socket-failure.js';
import type { ControlMaster } from './master.js';
import { sshOptions } from './options.js';
import { collectLines, onLines, quoteSsh, whenClosed } from './output.js';
import type { SshProcess } from './processes.js';

/** What a client of the master prints if the server refuses to open a channel. */
export const CHANNEL_REFUSED = 'Session open refused by peer';

/** @returns null if the server refused the connection and the reason is unknown @throws ConnectionFailure */
export async function openForward(master: ControlMaster, address: string, port: number, wait: TcpConnectOptions): Promise<Duplex | null> {
  if (wait.signal?.aborted) throw new ConnectionFailure('aborted', 'interrupted');
  const client = master.client(['-W', `[${address}]:${port}`, ...sshOptions('LogLevel=DEBUG1')]);
  const stream = streamOf(client);
  const log = collectLines(client.stderr);
  const outcome = await whenOpen(client, wait);
  if (outcome === 'open') return stream;
  stream.destroy();
  if (outcome !== 'exited') throw outcome;
  if (!log.some((line) => line.includes(CHANNEL_REFUSED))) {
    const lost = await master.checkLost();
    throw lost === undefined
      ? new ConnectionFailure('client-failed', `ssh failed: "${quoteSsh(log)}"`)
      : new ConnectionFailure('link-lost', lost);
  }
  // The master logs the reason before it replies, but its log may be read later in the same turn of the event loop.
  await nextTurn();
  const failure = master.forwardFailures?.latest(address, port);
  if (failure !== undefined) throw failure;
  return null;
}

function whenOpen(client: SshProcess, { deadlineMs, signal }: TcpConnectOptions): Promise<'open' | 'exited' | ConnectionFailure> {
  return new Promise((resolve) => {
    const settle = (outcome: 'open' | 'exited' | ConnectionFailure): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
      resolve(outcome);
    };
    const onAbort = (): void => settle(new ConnectionFailure('aborted', 'interrupted'));
    const timer = setTimeout(() => settle(new ConnectionFailure('silent', `timed out after ${deadlineMs / 1000} s`)), deadlineMs);
    whenAborted(signal, onAbort);
    onLines(client.stderr, (line) => {
      if (line.includes('master session id: ')) settle('open');
    });
    void whenClosed(client.stderr).then(() => settle('exited'));
  });
}

/** Behaves like a socket: it closes once the peer has closed and all data was read. A write after that is dropped, as in an SSH channel. */
function streamOf(client: SshProcess): Duplex {
  const { stdin, stdout } = client;
  const stream = new Duplex({
    allowHalfOpen: false,
    read: () => stdout.resume(),
    write: (chunk: Buffer, _encoding, done) => stdin.write(chunk, () => done()),
    final: (done) => {
      stdin.end();
      done();
    },
    destroy: (error, done) => {
      client.kill();
      done(error);
    },
  });
  stdout.on('data', (chunk: Buffer) => {
    if (!stream.push(chunk)) stdout.pause();
  });
  stdout.once('close', () => stream.push(null)).resume();
  return stream;
}
