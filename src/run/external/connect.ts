// --bootstrap-server: a cluster that fams-ops does not manage, reached directly and only read.
import { AppError, errorMessageOf } from '../../errors/app-error.js';
import { openTcp } from '../../hosts/tcp.js';
import { externalCluster, externalZkCluster } from '../../kafka/live.js';
import type { ReadOnlyCluster, SecurityReader } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { RegisteredBroker } from '../../model/observed.js';
import { brokerAddress } from '../../model/queries/instances.js';
import { DATA_REQUEST_MS } from '../transfer.js';
import { readClientSecurity } from './client-properties.js';

export interface ExternalClusterOptions {
  /** `HOST:PORT,HOST:PORT` */
  readonly bootstrapServer: string;
  readonly commandConfig: string | null;
  /** `HOST:PORT,HOST:PORT/CHROOT` */
  readonly zookeeper: string | null;
}

interface ExternalConnection {
  /** The bootstrap servers, sorted. */
  readonly name: string;
  readonly cluster: ReadOnlyCluster;
  /** Null for Kafka 0.8. */
  readonly security: SecurityReader | null;
}

const CONNECT_MS = 15_000;

function parseEndpoints(text: string, flag: string, defaultPort: number): readonly RegisteredBroker[] {
  return text.split(',').map((entry) => {
    const [, bracketed, plain, port = defaultPort] = /^(?:\w+:\/\/)?(?:\[([\w:.]+)\]|([\w.-]+))(?::(\d{1,5}))?$/.exec(entry.trim()) ?? [];
    const host = bracketed ?? plain;
    if (host === undefined || Number(port) < 1 || Number(port) > 65_535)
      throw new AppError('USAGE', `${flag} has an invalid address: ${JSON.stringify(entry)}.`, {
        todo: ['Use HOST:PORT, with commas between several addresses.'],
      });
    return { id: -1, host, port: Number(port) };
  });
}

/** @throws AppError USAGE, or HOST_UNREACHABLE if no bootstrap server responds */
export async function connectToExternalCluster(
  { bootstrapServer, commandConfig, zookeeper }: ExternalClusterOptions,
  signal: AbortSignal,
): Promise<ExternalConnection> {
  const bootstrap = parseEndpoints(bootstrapServer, '--bootstrap-server', 9092);
  const access = commandConfig === null ? { tls: null } : await readClientSecurity(commandConfig);
  const live: LiveCluster = {
    signal,
    isReachable: () => true,
    session: () => {
      throw new Error('an external cluster has no SSH sessions');
    },
    dial: (host, port) => openTcp(host, port, { deadlineMs: CONNECT_MS, signal }),
  };
  const [, servers = '', chroot = ''] = /^([^/]*)(.*?)\/*$/.exec(zookeeper ?? '') ?? [];
  const endpoints = zookeeper === null ? [] : parseEndpoints(servers, '--zookeeper', 2181);
  const ensemble =
    zookeeper === null
      ? null
      : { chroot, servers: endpoints.map(({ host, port }) => ({ host, dial: () => live.dial(host, port, CONNECT_MS) })) };
  const failure = await externalCluster(bootstrap, access, live, CONNECT_MS)
    .log.ids()
    .then(
      () => null,
      (error: unknown) => errorMessageOf(error instanceof AppError && error.cause !== undefined ? error.cause : error),
    );
  // A Kafka 0.8 broker closes the connection on ApiVersions, which it does not know.
  const mayBeLegacy = failure !== null && access.tls === null && access.sasl === undefined;
  const isLegacy =
    mayBeLegacy &&
    (await externalZkCluster(bootstrap, null, live, CONNECT_MS)
      .metadata()
      .then(
        () => true,
        () => false,
      ));
  if (failure !== null && !isLegacy)
    throw new AppError('HOST_UNREACHABLE', `Cannot read the cluster at ${bootstrapServer}: ${failure.replace(/\.$/, '')}.`, {
      where: { host: bootstrapServer },
      todo: [
        commandConfig === null
          ? 'Check the address. If the listener needs TLS or SASL, pass a client properties file with --command-config.'
          : `Check the address, and the protocol and credentials in ${commandConfig}.`,
      ],
    });
  const name = bootstrap.map(brokerAddress).toSorted().join();
  if (isLegacy) return { name, cluster: externalZkCluster(bootstrap, ensemble, live, DATA_REQUEST_MS), security: null };
  const cluster = externalCluster(bootstrap, access, live, DATA_REQUEST_MS);
  return { name, cluster, security: cluster };
}
