// Connection pool for commands that run until Ctrl-C. It keeps one connection per host and reopens lost ones.
import { isDeepStrictEqual } from 'node:util';
import { AppError } from '../errors/app-error.js';
import type { LoginCache } from '../hosts/open-sessions.js';
import type { Cluster, Host, HostName } from '../model/cluster.js';
import type { Prompter } from '../model/prompter.js';
import { connectToCluster, type HostConnections } from './connections.js';
import type { FlowOptions } from './options.js';

/** Minimum pause between background reconnect attempts. */
const RECONNECT_PAUSE_MS = 5000;
/** SSH keepalive interval; short, to detect a powered-off host quickly. A connection that was merely slow is reopened. */
const KEEPALIVE_MS = 2000;
/** The SSH reconnect timeout can be short, because the host has responded before. */
const RECONNECT_TIMEOUT_MS = 3000;
/** Pause after a host has refused two logins in a row. With more frequent attempts, sshd blocks this machine (PerSourcePenalties). */
const REFUSED_PAUSE_MS = 30_000;

export class SshConnectionPool {
  private cluster: Cluster;
  private readonly options: FlowOptions;
  private readonly secrets: SecretCache;
  private readonly byHost = new Map<HostName, HostConnections>();
  private readonly openSshLogins: NonNullable<LoginCache['openSsh']> = { typed: new Map(), jumpHosts: new Map() };
  private readonly pausedUntil = new Map<HostName, number>();
  private pendingAttempt: Promise<void> | null = null;
  private lastAttemptAt = -Infinity;
  private closed = false;

  constructor(cluster: Cluster, options: FlowOptions) {
    this.cluster = cluster;
    this.options = options;
    this.secrets = new SecretCache(options.questions);
  }

  /** Connects to every disconnected host. Concurrent callers share one attempt. Rejects only when aborted. */
  ensureConnected(): Promise<void> {
    this.pendingAttempt ??= this.reconnect().finally(() => {
      this.pendingAttempt = null;
      this.lastAttemptAt = performance.now();
    });
    return this.pendingAttempt;
  }

  /** Continues with an edited inventory. Keeps the connection of each host that is reached as before, and the typed secrets. */
  async follow(cluster: Cluster): Promise<void> {
    while (this.pendingAttempt !== null) await this.pendingAttempt;
    const routeOf = ({ name, address, connection, ssh }: Host): object => ({ name, address, connection, ssh });
    for (const host of this.cluster.hosts) {
      if (cluster.hosts.some((other) => isDeepStrictEqual(routeOf(host), routeOf(other)))) continue;
      this.byHost.get(host.name)?.sessions.get(host.name)?.close();
      this.byHost.delete(host.name);
      this.pausedUntil.delete(host.name);
    }
    this.cluster = cluster;
    if (cluster.hosts.some(({ name }) => !this.byHost.has(name))) await this.ensureConnected();
  }

  /**
   * Reopens lost connections, then runs `read`. If a connection drops during `read`, reconnects and retries once, because only
   * reconnecting shows whether the host is down or just the connection broke.
   */
  async readWithRetry<T>(read: (connections: HostConnections) => Promise<T>): Promise<T> {
    await this.ensureConnected();
    const result = await read(this.connections);
    if (![...this.connections.sessions.values()].some(({ lost }) => lost !== undefined)) return result;
    await this.ensureConnected();
    return read(this.connections);
  }

  /** Starts a reconnect unless one was attempted recently. Errors are ignored here and surface when the host is next used. */
  reconnectInBackground(): void {
    if (performance.now() - this.lastAttemptAt > RECONNECT_PAUSE_MS) this.ensureConnected().catch(() => undefined);
  }

  close(): void {
    this.closed = true;
    for (const { name } of this.cluster.hosts) this.byHost.get(name)?.sessions.get(name)?.close();
  }

  /** The current connections to all hosts. `live` always uses the latest connection. */
  get connections(): HostConnections {
    const connectionsOf = (host: HostName): HostConnections => {
      const attempt = this.byHost.get(host);
      if (attempt === undefined) throw new AppError('USAGE', `There is no host "${host}" in the inventory.`, { todo: [] });
      return attempt;
    };
    const mapHosts = <T>(valueOf: (attempt: HostConnections, host: HostName) => T | undefined): ReadonlyMap<HostName, T> =>
      new Map(
        [...this.byHost].flatMap(([host, attempt]) => {
          const value = valueOf(attempt, host);
          return value === undefined ? [] : [[host, value] as const];
        }),
      );
    return {
      live: {
        signal: this.options.signal,
        isReachable: (host) => connectionsOf(host).live.isReachable(host),
        session: (host) => connectionsOf(host).live.session(host),
        dial: (host, port, deadlineMs) => connectionsOf(host).live.dial(host, port, deadlineMs),
      },
      sessions: mapHosts((attempt, host) => attempt.sessions.get(host)),
      failures: mapHosts((attempt, host) => attempt.failures.get(host)),
      loginMs: mapHosts((attempt, host) => attempt.loginMs.get(host)),
      close: () => this.close(),
    };
  }

  private async reconnect(): Promise<void> {
    const disconnected = this.cluster.hosts.filter(({ name }) => {
      const session = this.byHost.get(name)?.sessions.get(name);
      return session === undefined ? performance.now() >= (this.pausedUntil.get(name) ?? 0) : session.lost !== undefined;
    });
    if (disconnected.length === 0) return;
    const isFirst = this.lastAttemptAt === -Infinity;
    const questions = isFirst ? this.secrets.prompting : this.secrets.replaying;
    const timing = { keepaliveMs: KEEPALIVE_MS, ...(!isFirst && { connectMs: RECONNECT_TIMEOUT_MS }) };
    for (const { name } of disconnected) this.byHost.get(name)?.sessions.get(name)?.close();
    const logins = { openSsh: this.openSshLogins };
    const reopened = await connectToCluster({ ...this.cluster, hosts: disconnected }, { ...this.options, questions, timing, logins });
    for (const { name } of disconnected) {
      const isRefusedAgain = [this.byHost.get(name), reopened].every(
        (attempt) => attempt?.failures.get(name)?.code === 'HOST_LOGIN_REFUSED',
      );
      if (isRefusedAgain) this.pausedUntil.set(name, performance.now() + REFUSED_PAUSE_MS);
      this.byHost.set(name, reopened);
    }
    if (this.closed) this.close();
  }
}

/** Caches typed secrets in memory, because reconnecting needs the passphrase again and the user may be away. */
class SecretCache {
  readonly prompting: Prompter;
  readonly replaying: Prompter;

  constructor(questions: Prompter) {
    const answers = new Map<string, string>();
    this.prompting = {
      ...questions,
      secret: async (question) => {
        const answer = await questions.secret(question);
        if (answer !== undefined) answers.set(question, answer);
        return answer;
      },
    };
    this.replaying = {
      interactive: questions.interactive,
      confirm: () => Promise.resolve(false),
      secret: (question) => Promise.resolve(answers.get(question)),
      text: () => Promise.resolve(undefined),
    };
  }
}
