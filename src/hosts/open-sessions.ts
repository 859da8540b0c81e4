// Connects to all inventory hosts in parallel. Each host gets one connection for the whole run.
import { setTimeout as sleep } from 'node:timers/promises';
import { toAppError, type AppError } from '../errors/app-error.js';
import type { Host, HostName } from '../model/cluster.js';
import type { Prompter } from '../model/prompter.js';
import type { HostSession } from '../model/session.js';
import { interruptedWhileConnecting } from './ssh/login/errors.js';
import { LocalTransport } from './local.js';
import { localHomeDir } from './paths.js';
import type { HostTransport } from './session/transport.js';
import { ShellSession } from './session/shell-session.js';
import { Semaphore } from './session/semaphore.js';
import { DEFAULT_CONNECT_TIMEOUTS, type ConnectTimeouts } from './timing.js';
import { requireSudo } from './session/run-as.js';
import type { TypedSecrets } from './openssh/answers.js';
import type { SharedJumpHosts } from './openssh/connector.js';
import type { PrivateKeyCache } from './ssh/keys/private-keys.js';
import type { PasswordCache } from './ssh/login/password-cache.js';

export interface SshConnectOptions {
  readonly questions: Prompter;
  /** Add unknown host keys to known_hosts without prompting. Changed host keys are still rejected. */
  readonly acceptNewHostKeys: boolean;
  /** Hosts whose known_hosts entry may be replaced once the user accepts the new key. Default: none. */
  readonly replacedHosts?: readonly HostName[];
  readonly signal: AbortSignal;
  /** Supplies HOME and SSH_AUTH_SOCK. */
  readonly env: NodeJS.ProcessEnv;
  /** The values of `passwordEnv` and `passphraseEnv`. No child process gets them. Default: `env`. */
  readonly secrets?: NodeJS.ProcessEnv;
  /** Maximum number of concurrent connection attempts. Default: 8. */
  readonly parallel?: number;
  readonly timing?: Partial<ConnectTimeouts>;
  /** Pass the same object again to reconnect without asking for passphrases and passwords. */
  readonly logins?: LoginCache;
}

/** The state that the logins of a run share. Each client creates its entries on first use. */
export interface LoginCache {
  keys?: PrivateKeyCache;
  passwords?: PasswordCache;
  openSsh?: { readonly typed: TypedSecrets; readonly jumpHosts: SharedJumpHosts };
}

export type SshConnectResult =
  | { readonly ok: true; readonly session: HostSession; readonly ms: number }
  | { readonly ok: false; readonly error: AppError; readonly ms: number };

/** By default sshd starts dropping connections at 10 unauthenticated ones (MaxStartups), and a jump host may receive all of ours. */
const DEFAULT_PARALLELISM = 8;
/** Delay between logins to the same address. */
const STAGGER_MS = 15;

/** Does not throw when a host fails: each host gets its own result and elapsed time. */
export async function connectHosts(hosts: readonly Host[], options: SshConnectOptions): Promise<ReadonlyMap<HostName, SshConnectResult>> {
  const timing = { ...DEFAULT_CONNECT_TIMEOUTS, ...options.timing };
  const openTransport = transportFactory(options, timing);
  const slots = new Semaphore(options.parallel ?? DEFAULT_PARALLELISM);
  const connect = async (host: Host): Promise<SshConnectResult> => {
    // No timeout is needed here: the connection attempts ahead in the queue have their own.
    const release = await slots.acquire({ deadlineMs: MAX_TIMER_MS, signal: options.signal });
    const startedMs = performance.now();
    const ms = (): number => Math.round(performance.now() - startedMs);
    try {
      if (options.signal.aborted) throw interruptedWhileConnecting(host.name);
      const session = await openSession(host, await openTransport(host), timing.readyMs, options.signal);
      return { ok: true, session, ms: ms() };
    } catch (error) {
      return { ok: false, error: toAppError(error), ms: ms() };
    } finally {
      release?.();
    }
  };
  const results = hosts.map(async (host, index) => {
    const earlierLogins = hosts.slice(0, index).filter(({ ssh }) => ssh.host === host.ssh.host).length;
    if (earlierLogins > 0) await sleep(STAGGER_MS * earlierLogins);
    return [host.name, await connect(host)] as const;
  });
  return new Map(await Promise.all(results));
}

/** Longest delay that a Node.js timer supports. */
const MAX_TIMER_MS = 2 ** 31 - 1;

async function openSession({ name, ssh }: Host, transport: HostTransport, readyMs: number, signal: AbortSignal): Promise<HostSession> {
  const { user: login } = transport;
  const { runAs: account } = ssh;
  if (account === undefined || login === undefined || login === account) return new ShellSession(name, transport, readyMs);
  const session = new ShellSession(name, transport, readyMs, { login, account });
  try {
    await requireSudo(session, { login, account }, { deadlineMs: readyMs, signal });
    return session;
  } catch (error) {
    session.close();
    throw error;
  }
}

interface Connector {
  connect(host: Host): Promise<HostTransport>;
}

/** Loads each SSH client on first use, because its libraries take about 100 ms. */
function transportFactory(options: SshConnectOptions, timing: ConnectTimeouts): Connector['connect'] {
  const { questions, acceptNewHostKeys: acceptNew, replacedHosts = [], signal, env, secrets = env, logins = {} } = options;
  const loadSsh2 = async (): Promise<Connector> => {
    const [{ SshConnector }, { PrivateKeyCache }, { PasswordCache }] = await Promise.all([
      import('./ssh/dialer.js'),
      import('./ssh/keys/private-keys.js'),
      import('./ssh/login/password-cache.js'),
    ]);
    logins.keys ??= new PrivateKeyCache();
    logins.passwords ??= new PasswordCache();
    const credentials = { home: localHomeDir(env), env, secrets, questions, keys: logins.keys, passwords: logins.passwords };
    return new SshConnector(credentials, { acceptNew, replacedHosts }, timing, signal);
  };
  const loadOpenSsh = async (): Promise<Connector> => {
    const { OpenSshConnector } = await import('./openssh/connector.js');
    logins.openSsh ??= { typed: new Map(), jumpHosts: new Map() };
    return new OpenSshConnector({ ...logins.openSsh, env, secrets, questions, timing, signal, acceptNew, replacedHosts });
  };
  let ssh2: Promise<Connector> | undefined;
  let openSsh: Promise<Connector> | undefined;
  return async (host) => {
    switch (host.connection) {
      case 'local':
        return new LocalTransport(env);
      case 'ssh':
        return (await (ssh2 ??= loadSsh2())).connect(host);
      case 'openssh':
        return (await (openSsh ??= loadOpenSsh())).connect(host);
    }
  };
}
