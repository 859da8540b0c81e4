// Validates ZooKeeper's timing configs, and the session timeout that the brokers request.
import type { ComponentSettings, Host } from '../../../model/cluster.js';
import { groupBy } from '../../../util/collections.js';
import type { ConfigProblem } from '../../generation.js';
import { inventoryPathsOfConfigKeys, type BrokerConfig } from '../../broker-rules.js';

const SESSION_TIMEOUT = 'zookeeper.session.timeout.ms';
const MAX_INT = 2 ** 31 - 1;

interface ServerConfig {
  /** Index of the host in the inventory. */
  readonly host: number;
  readonly config: ComponentSettings['config'];
}

interface SessionLimits extends Pick<ServerConfig, 'host'> {
  readonly min: number;
  readonly max: number;
}

export function validateZkSessionTimeouts(hosts: readonly Host[], brokers: readonly BrokerConfig[]): readonly ConfigProblem[] {
  const servers = hosts.flatMap(({ settings: { zookeeper } }, host) =>
    zookeeper === undefined ? [] : [{ host, config: zookeeper.config }],
  );
  // By default every host runs ZooKeeper, so each broker is compared only with the distinct limits.
  const limits = [...groupBy(servers.map(sessionLimitsOf), ({ min, max }) => `${min} ${max}`).values()].map(([first]) => first);
  return [...servers.flatMap(serverProblems), ...brokers.flatMap(({ host, read }) => timeoutProblems(host, read(SESSION_TIMEOUT), limits))];
}

/** The inventory paths to blame for a problem with these config keys. Falls back to the host's entry if none of the keys is set. */
const serverPaths = (host: number, keys: readonly string[]): ConfigProblem['paths'] => [
  ...inventoryPathsOfConfigKeys(host, 'zookeeper', keys),
  ['hosts', host],
];

/** Finds timeouts that break ZooKeeper: min above max (as QuorumPeerConfig compares them), or an int overflow in a quorum timeout. */
function serverProblems({ host, config }: ServerConfig): readonly ConfigProblem[] {
  const read = (key: string): number => Number(config[key] ?? -1);
  const min = read('minSessionTimeout');
  const inverted: ConfigProblem = {
    severity: 'error',
    paths: serverPaths(host, ['minSessionTimeout', 'maxSessionTimeout']),
    message: `minSessionTimeout (${min}) exceeds maxSessionTimeout (${config['maxSessionTimeout'] ?? 'not set, which counts as -1'})`,
    hint: 'ZooKeeper will not start with these values. Set both, with the maximum at least as large as the minimum.',
  };
  return [
    ...(min > read('maxSessionTimeout') ? [inverted] : []),
    ...['initLimit', 'syncLimit']
      .filter((limit) => read('tickTime') * read(limit) > MAX_INT)
      .map((limit): ConfigProblem => ({
        severity: 'error',
        paths: serverPaths(host, [limit, 'tickTime']),
        message: `${limit} times tickTime exceeds ${MAX_INT} ms`,
        hint: 'The timeout would overflow, and no ZooKeeper server could follow the leader.',
      })),
  ];
}

/** ZooKeeper silently clamps the requested session timeout, by default to between 2 and 20 ticks. */
function sessionLimitsOf({ host, config }: ServerConfig): SessionLimits {
  const limit = (key: string, ticks: number): number => {
    const configured = Number(config[key] ?? -1);
    return configured === -1 ? ticks * Number(config['tickTime']) : configured;
  };
  return { host, min: limit('minSessionTimeout', 2), max: limit('maxSessionTimeout', 20) };
}

function timeoutProblems(broker: number, requested: number, limits: readonly SessionLimits[]): readonly ConfigProblem[] {
  const server = limits.find(({ min, max }) => requested < min || requested > max);
  if (server === undefined) return [];
  const { host, min, max } = server;
  const serverKeys = ['minSessionTimeout', 'maxSessionTimeout', 'tickTime'];
  const paths = [...inventoryPathsOfConfigKeys(broker, 'kafka', [SESSION_TIMEOUT]), ...serverPaths(host, serverKeys)];
  const message = `brokers request a session timeout of ${requested} ms, but ZooKeeper allows only ${min} to ${max} ms`;
  const hint = `Change ${SESSION_TIMEOUT} or tickTime so that the configured timeout takes effect.`;
  return [{ severity: 'warning', paths, message, hint }];
}
