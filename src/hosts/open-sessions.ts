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
import type { PrivateKeyCache } from './ssh/keys/private-keys.js';
import type { PasswordCache } from './ssh/login/password-cache.js';

export interface SshConnectOptions {
  readonly questions: Prompter;
  /** Add unknown host keys to known_hosts without prompting. Changed host keys are still rejected. */
  readonly acceptNewHostKeys: boolean;
  /** Hosts whose known_hosts entry may be replaced once the user accepts the new key. Default: none. */
  readonly replacedHosts?: readonly HostName[];
  readonly signal: AbortSignal;
  /** Supplies HOME, SSH_AUTH_SOCK and the secret variables named in the inventory. */
  readonly env: NodeJS.ProcessEnv;
  /** Maximum number of concurrent connection attempts. Default: 8. */
  readonly parallel?: number;
  readonly timing?: Partial<ConnectTimeouts>;
  /** Pass the same object again to reconnect without asking for passphrases and passwords. */
  readonly secrets?: { keys?: PrivateKeyCache; passwords?: PasswordCache };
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
      const session = new ShellSession(host.name, await openTransport(host), timing.readyMs);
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

function transportFactory(options: SshConnectOptions, timing: ConnectTimeouts): (host: Host) => Promise<HostTransport> {
  const { questions, acceptNewHostKeys, replacedHosts = [], signal, env, secrets = {} } = options;
  let sshFactory: Promise<(host: Host) => Promise<HostTransport>> | undefined;
  // Load the SSH libraries lazily: they take about 100 ms, and a local cluster does not need them.
  const loadSsh = async (): Promise<(host: Host) => Promise<HostTransport>> => {
    const [{ SshConnector }, { PrivateKeyCache }, { PasswordCache }] = await Promise.all([
      import('./ssh/dialer.js'),
      import('./ssh/keys/private-keys.js'),
      import('./ssh/login/password-cache.js'),
    ]);
    const [keys, passwords] = [(secrets.keys ??= new PrivateKeyCache()), (secrets.passwords ??= new PasswordCache())];
    const credentials = { home: localHomeDir(env), env, questions, keys, passwords };
    const connector = new SshConnector(credentials, { acceptNew: acceptNewHostKeys, replacedHosts }, timing, signal);
    return (host) => connector.connect(host);
  };
  return async (host) => (host.connection === 'local' ? new LocalTransport(env) : (await (sshFactory ??= loadSsh()))(host));
}
