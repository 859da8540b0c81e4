// Connects to hosts over SSH, hop by hop. Hosts behind the same jump host share one connection to it.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Duplex } from 'node:stream';
import { AppError } from '../../errors/app-error.js';
import type { Host, HostName } from '../../model/cluster.js';
import {
  attributeToHost,
  interruptedWhileConnecting,
  explainSshLoginFailure,
  hostUnreachable,
  type SshFailureContext,
} from './login/errors.js';
import { ConnectionFailure } from './socket-failure.js';
import { openSshTunnel } from './forward.js';
import { HostKeyVerifier } from './host-keys/host-keys.js';
import { formatSshHopAddress, type SshHop } from './hop.js';
import { resolveSshRoute } from './route.js';
import { hasSshIdentification, SshLoginError } from './login/progress.js';
import type { SshCredentials } from './keys/login-context.js';
import { startProxyCommand } from './proxy-command.js';
import { SshTransport } from './ssh-transport.js';
import { readSshConfig, type SshConfigLookup } from './config/config.js';
import { logInOverSsh, type SshConnection } from './login/login.js';
import { localUser } from '../paths.js';
import { openTcp } from '../tcp.js';
import { CONNECT_ATTEMPTS, type ConnectTimeouts } from '../timing.js';
import type { Socket } from 'node:net';

/** Time allowed for a ProxyCommand to exit after its output closes. */
const PROXY_EXIT_WAIT_MS = 200;

interface JumpHost {
  readonly opening: Promise<SshConnection>;
  /** Number of users of the jump host connection, which is closed when the count drops to zero. */
  refCount: number;
}

export class SshConnector {
  private readonly credentials: SshCredentials;
  private readonly hostKeys: HostKeyVerifier;
  private readonly timing: ConnectTimeouts;
  private readonly signal: AbortSignal;
  private readonly replacedHosts: readonly HostName[];
  private readonly jumpHosts = new Map<string, JumpHost>();
  private config: SshConfigLookup | undefined;

  /** @param trust `acceptNew`: add unknown host keys without prompting; `replacedHosts`: hosts whose known key may be replaced */
  constructor(
    credentials: SshCredentials,
    trust: { readonly acceptNew: boolean; readonly replacedHosts: readonly HostName[] },
    timing: ConnectTimeouts,
    signal: AbortSignal,
  ) {
    this.credentials = credentials;
    this.hostKeys = new HostKeyVerifier(credentials.questions, trust.acceptNew);
    this.replacedHosts = trust.replacedHosts;
    this.timing = timing;
    this.signal = signal;
  }

  async connect(host: Host): Promise<SshTransport> {
    const { home, env } = this.credentials;
    this.config ??= readSshConfig(home, env);
    const mayReplaceHostKey = this.replacedHosts.includes(host.name);
    const hops = await resolveSshRoute(host, this.config, { home, user: localUser(env) });
    const route = hops.map((hop) => (hop.isJump ? hop : { ...hop, mayReplaceHostKey }));
    const last = route.at(-1);
    if (last === undefined) throw new Error('a route has at least one hop');
    const acquired: JumpHost[] = [];
    const release = (): void => acquired.splice(0).reverse().forEach(releaseJumpHost);
    try {
      return new SshTransport(last, await this.open(host.name, route, acquired), release);
    } catch (error) {
      release();
      throw error instanceof AppError && error.where.host !== host.name ? attributeToHost(host.name, error) : error;
    }
  }

  /** Logs in to the last hop of a route, called `name` in messages. Appends the jump host that it uses to `acquired`. */
  private async open(name: string, route: readonly SshHop[], acquired: JumpHost[]): Promise<SshConnection> {
    const before = route.slice(0, -1);
    const hop = route.at(-1);
    if (hop === undefined) throw new Error('a route has at least one hop');
    const jump = before.length === 0 ? null : await this.jumpHost(before, acquired);
    const through = before.at(-1) ?? null;
    const context: SshFailureContext = { host: name, hop, through, home: this.credentials.home, timing: this.timing };
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.tryOnce(hop, jump);
      } catch (error) {
        if (this.signal.aborted) throw interruptedWhileConnecting(name);
        if (attempt === CONNECT_ATTEMPTS || !isRetryable(error)) throw toConnectError(context, error);
      }
      // Add jitter, because other dropped connections are retrying too.
      await sleep(this.timing.retryMs * attempt * (0.5 + Math.random()));
    }
  }

  private jumpHost(route: readonly SshHop[], acquired: JumpHost[]): Promise<SshConnection> {
    const key = route.map(formatSshHopAddress).join(' ');
    let jump = this.jumpHosts.get(key);
    if (jump === undefined) {
      const upstream: JumpHost[] = [];
      jump = { opening: this.open(key, route, upstream), refCount: 0 };
      this.jumpHosts.set(key, jump);
      // Keep the earlier jump hosts in the chain open until this connection closes.
      jump.opening.then(
        ({ connection }) => void connection.once('close', () => upstream.splice(0).reverse().forEach(releaseJumpHost)),
        () => upstream.splice(0).reverse().forEach(releaseJumpHost),
      );
    }
    jump.refCount += 1;
    acquired.push(jump);
    return jump.opening;
  }

  private async tryOnce(hop: SshHop, jump: SshConnection | null): Promise<SshConnection> {
    const { hostKeys, credentials, timing, signal } = this;
    const hostKeyTypes = await hostKeys.knownKeyTypes(hop);
    const login = { hop, hostKeyTypes, hostKeys, credentials, timing, signal };
    if (jump === null && hop.proxyCommand !== null) {
      const { stream, describeFailure } = await startProxyCommand(hop.proxyCommand, credentials.env);
      return logInOverSsh(stream, login).catch(async (error: unknown) => {
        throw await withProxyFailure(error, describeFailure);
      });
    }
    const dial = { deadlineMs: timing.connectMs, signal };
    const socket: Duplex =
      jump === null
        ? batchSocketWrites(await openTcp(hop.host, hop.port, { ...dial, ...hop }))
        : await openSshTunnel(jump.client, hop.host, hop.port, dial);
    return logInOverSsh(socket, login);
  }
}

/** Blames the ProxyCommand if the server never sent its identification string. Waits briefly for the command's stderr and exit status. */
async function withProxyFailure(error: unknown, describeFailure: () => string | null): Promise<unknown> {
  if (!(error instanceof SshLoginError) || hasSshIdentification(error.progress.head)) return error;
  await sleep(PROXY_EXIT_WAIT_MS);
  const reason = describeFailure();
  return reason === null ? error : new ConnectionFailure('other', reason, error);
}

function releaseJumpHost(jump: JumpHost): void {
  jump.refCount -= 1;
  if (jump.refCount > 0) return;
  jump.opening.then(
    ({ close }) => close(),
    () => undefined,
  );
}

function isRetryable(error: unknown): boolean {
  return error instanceof SshLoginError ? error.isRetryable : error instanceof ConnectionFailure && error.kind === 'reset';
}

function toConnectError(context: SshFailureContext, error: unknown): unknown {
  if (error instanceof ConnectionFailure) return hostUnreachable(context, error);
  return error instanceof SshLoginError ? explainSshLoginFailure(context, error) : error;
}

// Batches socket writes to save system calls: ssh2 writes each packet in three pieces, and a busy run sends many packets at once.

/** Corks the socket until the end of each event loop turn. Ignores write callbacks, which ssh2 does not use. */
function batchSocketWrites(socket: Socket): Socket {
  const write = socket.write.bind(socket);
  let corked = false;
  socket.write = (bytes: string | Uint8Array): boolean => {
    if (!corked) {
      corked = true;
      socket.cork();
      setImmediate(() => {
        corked = false;
        socket.uncork();
      });
    }
    return write(bytes);
  };
  return socket;
}
