import { setTimeout as sleep } from 'node:timers/promises';
import type { Duplex } from 'node:stream';
import type { ClientChannel } from 'ssh2';
import { ConnectionFailure } from './socket-failure.js';
import { openSshTunnel } from './forward.js';
import type { HostTransport, TcpConnectOptions, ShellNotStarted, Shell, ShellExitResult } from '../session/transport.js';
import { SESSION_RETRY_DELAYS_MS } from '../session/transport.js';
import { ForwardLimit } from '../session/forward-limit.js';
import { formatSshHopAddress, type SshHop } from './hop.js';
import type { SshConnection } from './login/login.js';

export class SshTransport implements HostTransport {
  readonly label: string;
  readonly user: string;
  lost: string | undefined;
  private readonly login: SshConnection;
  private readonly forwards = new ForwardLimit();

  /** @param onClosed called once, when the connection has closed */
  constructor(hop: SshHop, login: SshConnection, onClosed: () => void) {
    const { connection } = login;
    this.label = formatSshHopAddress(hop);
    this.user = hop.user;
    this.login = login;
    // Every channel adds a listener to the connection, so many listeners do not indicate a leak.
    connection.setMaxListeners(0);
    // Never remove this listener: a reset after login would be an unhandled 'error' event and crash the process.
    connection.on('error', (error) => (this.lost ??= error.message));
    connection.once('close', () => {
      this.lost ??= 'the connection was closed';
      onClosed();
    });
  }

  async startShell(command: string): Promise<Shell | ShellNotStarted> {
    for (const delayMs of SESSION_RETRY_DELAYS_MS) {
      const started = await this.exec(command);
      if (!('kind' in started) || !started.again) return started;
      await sleep(delayMs);
    }
    return this.exec(command);
  }

  async connectTo(address: string, port: number, options: TcpConnectOptions): Promise<Duplex> {
    if (this.lost !== undefined) throw new ConnectionFailure('link-lost', this.lost);
    return this.forwards.open(() => openSshTunnel(this.login.client, address, port, options), options);
  }

  close(): void {
    this.lost ??= 'closed';
    this.login.close();
  }

  private exec(command: string): Promise<Shell | (ShellNotStarted & { readonly again: boolean })> {
    return new Promise((resolve) => {
      const lost = (): void => resolve({ kind: 'lost', reason: this.reason(), again: false });
      try {
        this.login.connection.exec(command, (error, channel) => {
          if (error === undefined) resolve(this.shell(channel));
          // ssh2 sets `reason` for a refused channel and uses this text for a refused command. Anything else is a lost connection.
          else if ('reason' in error) resolve({ kind: 'refused', reason: error.message, again: true });
          else if (error.message.startsWith('Unable to exec')) resolve({ kind: 'refused', reason: error.message, again: false });
          else lost();
        });
      } catch {
        // Once the connection has closed, ssh2 throws synchronously instead of calling the callback.
        lost();
      }
    });
  }

  private shell(channel: ClientChannel): Shell {
    let exit: { readonly code: number | null; readonly signal: string | undefined } | undefined;
    channel.on('exit', (code: number | null, signal?: string) => (exit = { code, signal }));
    // Wait for 'close', because output may follow the exit status. A missing status means that the connection or the server died.
    const closed = Promise.all([whenClosed(channel), whenClosed(channel.stderr)]);
    const ended = closed.then((): ShellExitResult => {
      if (exit === undefined) return { kind: 'lost', reason: this.lost ?? 'the server closed the session without an exit status' };
      return { kind: 'exit', code: exit.code ?? 128, ...(exit.signal !== undefined && { signal: exit.signal }) };
    });
    return { stdin: channel, stdout: channel, stderr: channel.stderr, ended, abandon: () => channel.close() };
  }

  private readonly reason = (): string => this.lost ?? 'the connection was closed';
}

const whenClosed = (stream: NodeJS.EventEmitter): Promise<void> => new Promise((resolve) => stream.once('close', () => resolve()));
