// Routes admin requests to a specific Kafka 4 node, or to any broker that can reach the active controller.
import type { Duplex } from 'node:stream';
import { AppError, errorReasonOf } from '../../../errors/app-error.js';
import { combineAbortSignals } from '../../../util/signals.js';
import type { HostName } from '../../../model/cluster.js';
import type { LiveCluster } from '../../../model/live.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { BrokerConnectionPool, type ConnectionSecurity, type BrokerClient } from '../../../wire/kafka-4/broker.js';
import { CHECK_BROKER_REMEDY } from '../../../wire/dial.js';
import { placedInstancesOf, validBrokerRegistrations, KAFKA_COMPONENT, runningBrokerId } from '../../../model/queries/instances.js';
import { readQuorum, type Quorum } from './quorum.js';

export interface AdminContext {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  /** Credentials for the internal listener. */
  readonly access: () => Promise<ConnectionSecurity>;
  /** Timeout of one admin call, including all of its requests. */
  readonly deadlineMs: number;
}

interface BrokerEndpoint {
  readonly id: number;
  readonly host: HostName;
  readonly address: string;
  readonly port: number;
}

/** If a broker has not responded after this long, the next one is tried in parallel. */
const HEDGE_DELAY_MS = 1000;

/** The endpoints of the running brokers; for a stopped broker, the endpoint in the inventory. */
const brokerEndpoints = ({ resolved }: AdminContext): readonly BrokerEndpoint[] =>
  placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap((broker) => {
    const endpoint = validBrokerRegistrations(broker).at(-1);
    if (endpoint === undefined) return [];
    return [{ id: runningBrokerId(broker), host: broker.instance.host.name, address: endpoint.host, port: endpoint.port }];
  });

/** The new port of the listener that now uses `port`, which takes effect when the node restarts; undefined if it does not change. */
const portAfterRestart = ({ placed }: ResolvedCluster, host: HostName, port: number): number | undefined =>
  placed
    .filter(({ instance }) => instance.host.name === host)
    .flatMap(({ layout, running }) => layout.ports.filter((use) => use.port !== port && running?.ports[use.name] === port))[0]?.port;

/** One connection pool per run, keyed by the run's `dial` function. */
const connectionPools = new WeakMap<LiveCluster['dial'], BrokerConnectionPool>();

/** The broker that was chosen last in each run. It is tried first, so that a broker that hangs delays only one call. */
const lastChosen = new WeakMap<LiveCluster['dial'], number>();

/** Requests forwarded to the controller use a separate connection: they can hang, and a broker serves each connection in order. */
type Channel = 'broker' | 'controller';

async function withConnection<T>(
  context: AdminContext,
  { host, address, port }: BrokerEndpoint,
  talk: (broker: BrokerClient) => Promise<T>,
  channel: Channel = 'broker',
  signal = context.live.signal,
): Promise<T> {
  const { live, deadlineMs } = context;
  const access = await context.access();
  const pool = connectionPools.get(live.dial) ?? new BrokerConnectionPool();
  connectionPools.set(live.dial, pool);
  const dial = (): Promise<Duplex> =>
    live.dial(host, port, deadlineMs).catch((error: unknown) => {
      const next = portAfterRestart(context.resolved, host, port);
      if (next === undefined) throw error;
      return live.dial(host, next, deadlineMs);
    });
  const connectAs = (name: string): Promise<T> =>
    pool.withBroker(`${host}:${port} ${name} ${channel}`, dial, { host, address: name, access, deadlineMs, signal }, talk);
  const other = certificateAddresses(context.resolved, host).find((one) => one !== address);
  if (other === undefined) return connectAs(address);
  return connectAs(address).catch((error: unknown) => {
    if (!isNameMismatch(error)) throw error;
    return connectAs(other);
  });
}

/** After an `address` change, a node's certificate names the old address until the node restarts, and the new one afterwards. */
const certificateAddresses = ({ placed }: ResolvedCluster, host: HostName): readonly string[] =>
  placed
    .filter(({ instance }) => instance.host.name === host)
    .flatMap(({ instance, running }) => [instance.host.address, running?.address ?? instance.host.address]);

const isNameMismatch = (error: unknown): boolean =>
  error instanceof Error && (('code' in error && error.code === 'ERR_TLS_CERT_ALTNAME_INVALID') || isNameMismatch(error.cause));

/** Throws WIRE_FAILED. */
export const withNodeConnection = <T>(
  context: AdminContext,
  host: HostName,
  port: number,
  talk: (broker: BrokerClient) => Promise<T>,
): Promise<T> => {
  const address = context.resolved.cluster.hosts.find(({ name }) => name === host)?.address ?? host;
  return withConnection(context, { id: -1, host, address, port }, talk);
};

/** Throws WIRE_FAILED. */
export async function withBroker<T>(context: AdminContext, id: number, talk: (broker: BrokerClient) => Promise<T>): Promise<T> {
  const added = (context.resolved.oldInventory?.addedBrokers ?? []).map((one) => ({ ...one, address: one.host }));
  const endpoint = [...brokerEndpoints(context), ...added].find((one) => one.id === id);
  if (endpoint === undefined)
    throw new AppError('WIRE_FAILED', `broker ${id} is not in the inventory`, { todo: ['Run "fams-ops verify" for details.'] });
  return withConnection(context, endpoint, talk);
}

/** Calls `talk` once, with the first broker found to reach the active controller, as others may be stale. Throws WIRE_FAILED. */
export async function withAnyBroker<T>(context: AdminContext, talk: (broker: BrokerClient, quorum: Quorum) => Promise<T>): Promise<T> {
  const { live } = context;
  const rankOf = ({ id }: BrokerEndpoint): number => (id === lastChosen.get(live.dial) ? 0 : 1);
  const endpoints = brokerEndpoints(context)
    .filter(({ host }) => live.isReachable(host))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const others = new AbortController();
  const signal = combineAbortSignals(live.signal, others.signal);
  const failures: string[] = [];
  let chosen: BrokerEndpoint | undefined;
  const attempt = (endpoint: BrokerEndpoint): Promise<T> => {
    const talkIfFirst = async (broker: BrokerClient): Promise<T> => {
      const quorum = await readQuorum(broker);
      if (chosen !== undefined) throw new Error('another broker responded first');
      chosen = endpoint;
      lastChosen.set(live.dial, endpoint.id);
      return talk(broker, quorum);
    };
    return withConnection(context, endpoint, talkIfFirst, 'controller', signal);
  };
  return new Promise((resolve, reject) => {
    let [next, pending] = [0, 0];
    let hedgeTimer: NodeJS.Timeout | undefined;
    const settle = (end: () => void): void => {
      clearTimeout(hedgeTimer);
      end();
      others.abort();
    };
    const tryNext = (): void => {
      clearTimeout(hedgeTimer);
      const endpoint = endpoints[next];
      if (endpoint === undefined) {
        if (pending === 0) settle(() => reject(noBrokerError(failures)));
        return;
      }
      next += 1;
      pending += 1;
      hedgeTimer = setTimeout(tryNext, HEDGE_DELAY_MS);
      attempt(endpoint).then(
        (result) => settle(() => resolve(result)),
        (error: unknown) => {
          pending -= 1;
          failures.push(`${endpoint.host}: ${errorReasonOf(error)}`);
          const isInterrupted = error instanceof AppError && error.code === 'INTERRUPTED' && live.signal.aborted;
          if (chosen === endpoint || isInterrupted) settle(() => reject(error instanceof Error ? error : new Error(String(error))));
          else if (chosen === undefined) tryNext();
        },
      );
    };
    tryNext();
  });
}

const noBrokerError = (failures: readonly string[]): AppError =>
  new AppError('WIRE_FAILED', `Could not reach the cluster through any broker. ${failures.join('; ') || 'No broker host is reachable'}`, {
    todo: [CHECK_BROKER_REMEDY],
  });
