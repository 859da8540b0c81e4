// TCP connections through the user's own master, each on the stdin and stdout of one `ssh -W`, which leaves no forwarding behind in it.
import { Duplex } from 'node:stream';
import { whenAborted } from '../../util/signals.js';
import type { TcpConnectOptions } from '../session/transport.js';
import { ConnectionFailure } from '../ssh/socket-failure.js';
import type { ControlMaster } from './master.js';
import { sshOptions } from './options.js';
import { collectLines, onLines, quoteSsh, whenClosed } from './output.js';
import type { SshProcess } from './processes.js';

/** The message of a master's client if the server refuses to open a channel. */
export const CHANNEL_REFUSED = 'Session open refused by peer';

/** @returns null if the server refused the connection, for a reason that only the master learns @throws ConnectionFailure */
export async function openForward(master: ControlMaster, address: string, port: number, wait: TcpConnectOptions): Promise<Duplex | null> {
  const client = master.client(['-W', `[${address}]:${port}`, ...sshOptions('LogLevel=DEBUG1')]);
  const stream = streamOf(client);
  const log = collectLines(client.stderr);
  const isOpen = new Promise<boolean>((resolve) => {
    onLines(client.stderr, (line) => {
      if (line.includes('master session id: ')) resolve(true);
    });
    void whenClosed(client.stderr).then(() => resolve(false));
  });
  const outcome = await untilDeadline(isOpen, wait);
  if (outcome === true) return stream;
  stream.destroy();
  if (outcome !== false) throw outcome;
  if (log.some((line) => line.includes(CHANNEL_REFUSED))) return null;
  throw await master.explainFailure(`"${quoteSsh(log)}"`);
}

/** @param opening never rejects */
export function untilDeadline<T>(opening: Promise<T>, { deadlineMs, signal }: TcpConnectOptions): Promise<T | ConnectionFailure> {
  return new Promise((resolve) => {
    const settle = (outcome: T | ConnectionFailure): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
      resolve(outcome);
    };
    const onAbort = (): void => settle(new ConnectionFailure('aborted', 'interrupted'));
    const timer = setTimeout(() => settle(new ConnectionFailure('silent', `timed out after ${deadlineMs / 1000} s`)), deadlineMs);
    whenAborted(signal, onAbort);
    if (signal?.aborted) onAbort();
    void opening.then(settle);
  });
}

/** Behaves like a socket: it closes once the peer has closed and all data was read. A write after that is dropped, as in an SSH channel. */
export function streamOf(client: Pick<SshProcess, 'stdin' | 'stdout' | 'kill'>): Duplex {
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
