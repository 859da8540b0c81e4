// Connects to the hosts, and decides which unreachable ones a command may skip.
import type { Duplex } from 'node:stream';
import { AppError } from '../errors/app-error.js';
import { connectHosts, type LoginCache } from '../hosts/open-sessions.js';
import { commonSudoError } from '../hosts/session/run-as.js';
import type { ConnectTimeouts } from '../hosts/timing.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { LiveCluster } from '../model/live.js';
import type { HostSession } from '../model/session.js';
import { withProgressMessage } from './phase.js';
import type { FlowOptions } from './options.js';
import { pluralize } from '../util/text.js';
import { secretsOf } from '../model/queries/secrets.js';
import { ignoredVariableWarnings } from './secrets.js';

export interface HostConnections {
  readonly live: LiveCluster;
  readonly sessions: ReadonlyMap<HostName, HostSession>;
  readonly failures: ReadonlyMap<HostName, AppError>;
  /** Time to connect and log in, in ms. */
  readonly loginMs: ReadonlyMap<HostName, number>;
  /** Hosts that this run is rebooting. */
  readonly rebooting?: ReadonlySet<HostName>;
  close(): void;
}

export async function connectToCluster(
  cluster: Cluster,
  options: FlowOptions & { readonly timing?: Partial<ConnectTimeouts>; readonly logins?: LoginCache },
): Promise<HostConnections> {
  const { questions, acceptNewHostKeys, replacedHosts = [], signal, env, timing = {}, logins = {} } = options;
  const count = pluralize(cluster.hosts.length, 'host');
  const settings = { questions, acceptNewHostKeys, replacedHosts, signal, env, secrets: secretsOf(cluster, env), timing, logins };
  for (const text of ignoredVariableWarnings(cluster, env)) options.sink({ kind: 'note', text });
  const outcomes = [...(await withProgressMessage(options.sink, `Connecting to ${count}`, () => connectHosts(cluster.hosts, settings)))];
  const sessions = new Map(outcomes.flatMap(([host, outcome]) => (outcome.ok ? [[host, outcome.session] as const] : [])));
  const failures = new Map(outcomes.flatMap(([host, outcome]) => (outcome.ok ? [] : [[host, outcome.error] as const])));
  if (signal.aborted) {
    // After Ctrl-C, failures only reflect the interruption and must not be reported as host errors.
    for (const open of sessions.values()) open.close();
    signal.throwIfAborted();
  }
  const session = (host: HostName): HostSession => {
    const open = sessions.get(host);
    if (open !== undefined) return open;
    throw failures.get(host) ?? new AppError('HOST_UNREACHABLE', `Not connected to ${host}.`, { where: { host }, todo: [] });
  };
  const address = new Map(cluster.hosts.map((host) => [host.name, host.address]));
  const dial = (host: HostName, port: number, deadlineMs: number): Promise<Duplex> =>
    session(host).dial(address.get(host) ?? host, port, { deadlineMs, signal });
  const rebooting = new Set<HostName>();
  const reconnect = async (host: HostName): Promise<void> => {
    const hosts = cluster.hosts.filter(({ name }) => name === host);
    // After Ctrl-C, the services of a rebooted host must still be started.
    const outcome = (await connectHosts(hosts, { ...settings, signal: new AbortController().signal })).get(host);
    if (outcome?.ok !== true) throw outcome?.error ?? new Error(`${host} is not in the inventory`);
    sessions.get(host)?.close();
    sessions.set(host, outcome.session);
  };
  const duringReboot = <T>(host: HostName, work: () => Promise<T>): Promise<T> => {
    rebooting.add(host);
    return work().finally(() => rebooting.delete(host));
  };
  return {
    live: { signal, session, dial, isReachable: (host) => sessions.has(host), reconnect, duringReboot },
    rebooting,
    sessions,
    failures,
    loginMs: new Map(outcomes.map(([host, outcome]) => [host, outcome.ms])),
    close: () => {
      for (const open of sessions.values()) open.close();
    },
  };
}

/** Connects to the hosts, runs `work` and closes the connections. */
export async function withConnections<R>(
  cluster: Cluster,
  options: FlowOptions,
  work: (connections: HostConnections) => Promise<R>,
): Promise<R> {
  const connections = await connectToCluster(cluster, options);
  try {
    return await work(connections);
  } finally {
    connections.close();
  }
}

export interface UnreachableHostPolicy {
  /** Hosts that the command may skip if they are unreachable, or `any`. Hosts named in --limit are never skipped. */
  readonly skippable: readonly HostName[] | 'any';
  /** Returns a hint on how to continue without the missing hosts, or null if that is not possible. */
  readonly skipHint: (missing: readonly HostName[]) => string | null;
}

/** For commands that continue with the reachable hosts and report the rest. */
export const SKIP_UNREACHABLE: UnreachableHostPolicy = { skippable: 'any', skipHint: () => null };

/** `limit`: hosts to change; empty means all. @throws AppError one host's connection error, or HOSTS_FAILED with a cause per host */
export function requireReachableHosts(
  { failures, sessions }: HostConnections,
  limit: readonly HostName[],
  { skippable, skipHint }: UnreachableHostPolicy,
): void {
  const isSkippable = (host: HostName): boolean =>
    limit.length > 0 ? !limit.includes(host) : skippable === 'any' || skippable.includes(host);
  const missing = [...failures].filter(([host]) => sessions.size === 0 || !isSkippable(host));
  const names = missing.map(([host]) => host);
  const advice = sessions.size === 0 ? null : skipHint(names);
  const hint = advice === null ? [] : [advice];
  const [first] = missing;
  if (first === undefined) return;
  const error = missing.length === 1 ? first[1] : commonSudoError(missing);
  if (error !== null) throw error.withTodo(...hint);
  throw new AppError('HOSTS_FAILED', `Cannot connect or log in to ${missing.length} hosts. Nothing was changed.`, {
    todo: ['Fix these problems, then run the same command again.', ...hint],
    causes: missing.map(([, failure]) => failure),
  });
}
