// Performs an SSH login over an open socket: host key verification, then user authentication.
import type { Duplex } from 'node:stream';
import { NodeSSH } from 'node-ssh';
import type { AnyAuthMethod, Client, NextAuthHandler, ServerHostKeyAlgorithm } from 'ssh2';
import { whenAborted } from '../../../util/signals.js';
import type { HostKeyVerifier } from '../host-keys/host-keys.js';
import type { SshHop } from '../hop.js';
import { hasSshIdentification, SshLoginError, type SshLoginProgress } from './progress.js';
import { sshAuthMethods } from '../keys/auth-methods.js';
import type { SshCredentials } from '../keys/login-context.js';
import { PausableTimeout } from './pausable-timeout.js';
import { SshServerMessages } from './server-text.js';
import type { ConnectTimeouts } from '../../timing.js';

interface SshLoginOptions {
  readonly hop: SshHop;
  /** The server's key types in known_hosts. */
  readonly hostKeyTypes: readonly string[];
  readonly hostKeys: HostKeyVerifier;
  readonly credentials: SshCredentials;
  readonly timing: ConnectTimeouts;
  readonly signal: AbortSignal;
}

export interface SshConnection {
  readonly client: NodeSSH;
  readonly connection: Client;
  /** Disconnects and waits only briefly for the server: a dead host never replies, and an open socket would keep the process alive. */
  readonly close: () => void;
}

const HEAD_LENGTH = 200;
/** A server may send text before its identification string. Beyond this many bytes, assume that it is not an SSH server. */
const MAX_BEFORE_IDENTIFICATION = 64 << 10;
const KEEPALIVE_COUNT_MAX = 3;
const DISCONNECT_WAIT_MS = 1000;

/** @throws SshLoginError */
export async function logInOverSsh(socket: Duplex, login: SshLoginOptions): Promise<SshConnection> {
  const { hop, timing, signal } = login;
  const progress: SshLoginProgress = {
    head: '',
    hostKey: undefined,
    tried: [],
    allowed: null,
    errors: [],
    timedOut: false,
    acceptedKey: null,
    serverText: new SshServerMessages(),
  };
  const timeout = new PausableTimeout(timing.loginMs, () => {
    progress.timedOut = true;
    socket.destroy();
  });
  const giveUp = (error: Error): void => {
    progress.errors.push(error);
    socket.destroy();
  };
  const onAbort = (): void => void socket.destroy();
  whenAborted(signal, onAbort);
  const client = new NodeSSH();
  captureHead(socket, progress, giveUp);
  const connecting = client.connect({
    sock: socket,
    username: hop.user,
    hostVerifier: verifier(login, progress, timeout),
    authHandler: authHandler(login, progress, timeout, giveUp),
    algorithms: { serverHostKey: orderHostKeyAlgorithms(login.hostKeyTypes) },
    // Disable ssh2's handshake timeout in favor of our own, which pauses during prompts.
    readyTimeout: 0,
    keepaliveInterval: timing.keepaliveMs,
    keepaliveCountMax: KEEPALIVE_COUNT_MAX,
  });
  // node-ssh creates the connection synchronously, so it is available before connect() resolves.
  const { connection } = client;
  connection?.on('error', (error) => progress.errors.push(error));
  if (connection !== null) listenToServer(connection, progress, giveUp);
  try {
    await connecting;
    if (connection === null) throw new Error('no connection');
    const close = (): void => {
      client.dispose();
      setTimeout(() => socket.destroy(), DISCONNECT_WAIT_MS).unref();
    };
    return { client, connection, close };
  } catch (error) {
    socket.destroy();
    progress.errors.push(error instanceof Error ? error : new Error(String(error)));
    throw new SshLoginError(progress);
  } finally {
    timeout.cancel();
    signal.removeEventListener('abort', onAbort);
  }
}

function listenToServer(connection: Client, progress: SshLoginProgress, giveUp: (error: Error) => void): void {
  connection.on('banner', (text) => {
    if (!progress.serverText.add(text)) giveUp(new Error('the server sent too much banner text'));
  });
  connection.on('change password', (text) => {
    progress.serverText.add(text);
    giveUp(new Error('the password has expired and must be changed'));
  });
}

/** Captures the first bytes from the server, until its identification string arrives. ssh2 still receives the same bytes. */
function captureHead(socket: Duplex, progress: SshLoginProgress, giveUp: (error: Error) => void): void {
  let bytes = 0;
  let tail = '';
  const onBytes = (chunk: Buffer): void => {
    progress.head += chunk.toString('latin1', 0, HEAD_LENGTH - progress.head.length);
    bytes += chunk.length;
    tail = `${tail}${chunk.toString('latin1')}`;
    if (hasSshIdentification(bytes === tail.length ? tail : `\r${tail}`)) socket.off('data', onBytes);
    else if (bytes > MAX_BEFORE_IDENTIFICATION) {
      socket.off('data', onBytes);
      giveUp(new Error('the server sent too much text before its identification string'));
    } else tail = tail.slice(-HEAD_LENGTH);
  };
  socket.on('data', onBytes);
}

function verifier({ hop, hostKeys }: SshLoginOptions, progress: SshLoginProgress, timeout: PausableTimeout) {
  return (blob: Buffer, verify: (known: boolean) => void): void => {
    void timeout
      .withoutTimeout(() => hostKeys.verify(hop, blob))
      .then(
        (verdict) => {
          progress.hostKey = { blob, verdict };
          verify(verdict.kind === 'known');
        },
        (error: unknown) => {
          progress.errors.push(error instanceof Error ? error : new Error(String(error)));
          verify(false);
        },
      )
      // The connection may have closed while the user was answering the prompt.
      .catch(() => undefined);
  };
}

function authHandler(
  login: SshLoginOptions,
  progress: SshLoginProgress,
  { withoutTimeout }: PausableTimeout,
  giveUp: (error: Error) => void,
) {
  const { hop, credentials } = login;
  const { tried, serverText } = progress;
  let last: AnyAuthMethod['type'] | undefined;
  const onKeyAccepted = (key: string): void => {
    progress.acceptedKey = key;
    // The server may now require an additional authentication method.
    progress.allowed = null;
  };
  const allowed = (): SshLoginProgress['allowed'] => progress.allowed;
  const methods = sshAuthMethods({ hop, credentials, tried, serverText, allowed, withoutTimeout, onKeyAccepted, giveUp });
  return (methodsLeft: SshLoginProgress['allowed'], _partial: boolean, next: NextAuthHandler): void => {
    // After an ssh-agent attempt, ssh2 passes an outdated `methodsLeft`, so ignore it.
    if (last !== 'agent') progress.allowed = methodsLeft ?? progress.allowed;
    // The ssh2 typings omit `false`, which means that there are no more methods to try.
    const answer = next as (method: AnyAuthMethod | false) => void;
    void methods.next().then(
      ({ done, value }) => {
        last = done === true ? undefined : value.type;
        answer(done === true ? false : value);
      },
      (error: unknown) => {
        progress.errors.push(error instanceof Error ? error : new Error(String(error)));
        answer(false);
      },
    );
  };
}

const HOST_KEY_ALGORITHMS: readonly ServerHostKeyAlgorithm[] = [
  'ssh-ed25519',
  'ecdsa-sha2-nistp256',
  'ecdsa-sha2-nistp384',
  'ecdsa-sha2-nistp521',
  'rsa-sha2-512',
  'rsa-sha2-256',
  'ssh-rsa',
];

/** Puts known_hosts key types first so that the server presents a known key. ssh2's `prepend` cannot reorder its default types. */
function orderHostKeyAlgorithms(types: readonly string[]): ServerHostKeyAlgorithm[] {
  const known = (name: string): boolean => types.includes(name.startsWith('rsa-') ? 'ssh-rsa' : name);
  return [...HOST_KEY_ALGORITHMS.filter(known), ...HOST_KEY_ALGORITHMS.filter((name) => !known(name))];
}
