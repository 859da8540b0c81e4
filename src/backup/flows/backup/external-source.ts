// The source of backup --bootstrap-server: a cluster that fams-ops does not manage, reached directly and only read.
import { brokerAddress } from '../../../model/queries/instances.js';
import { AppError, errorMessageOf } from '../../../errors/app-error.js';
import { openTcp } from '../../../hosts/tcp.js';
import { externalCluster, externalZkCluster } from '../../../kafka/live.js';
import type { LiveCluster } from '../../../model/live.js';
import type { RegisteredBroker } from '../../../model/observed.js';
import { readClientSecurity } from './client-properties.js';
import type { BackupSource } from './source.js';
import { DATA_REQUEST_MS } from '../../../run/transfer.js';
import { systemClock } from '../../../util/clock.js';

export interface ExternalSourceOptions {
  /** `HOST:PORT,HOST:PORT` */
  readonly bootstrapServer: string;
  readonly commandConfig: string | null;
  /** `HOST:PORT,HOST:PORT/CHROOT` */
  readonly zookeeper: string | null;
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
export async function externalSource(
  { bootstrapServer, commandConfig, zookeeper }: ExternalSourceOptions,
  signal: AbortSignal,
): Promise<BackupSource> {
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
  return {
    ...(isLegacy
      ? externalZkCluster(bootstrap, ensemble, live, DATA_REQUEST_MS)
      : externalCluster(bootstrap, access, live, DATA_REQUEST_MS)),
    name: bootstrap.map(brokerAddress).toSorted().join(),
    isLegacy,
    internalTopics: [],
    clock: systemClock,
    clockOffsetMs: null,
    brokerStarts: '',
    restoreRecords: () => Promise.resolve({ records: new Map(), hasMajority: true }),
    samples: () => Promise.resolve(null),
    hotList: () => Promise.resolve(null),
  };
}
