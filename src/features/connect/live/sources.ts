// The evidence for the Connect checks.
import { stateTopicsOf } from '../model/plugin-clients.js';
import { instanceOnHost, instancesOf } from '../../../model/queries/instances.js';
import { activeTopics } from '../../../model/queries/topics.js';
import { consumerGroupsSource, metadata, readFetchableEndOffsets } from '../../../kafka/live.js';
import type { ConnectorFiles, ConnectState, DeployedConnector, StateTopicOffsets } from '../model/admin.js';
import type { ConsumerGroup, ReadResult, ClusterMetadata } from '../../../model/observed.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { CONNECT, sinkGroupOf } from '../model/names.js';
import { createConnectAdmin, READ_MS, readConnectState, requireHealthy } from './admin.js';
import { WorkerClient, type Credentials } from './worker.js';
import { isSink } from '../model/connector-type.js';
import { lagOf } from '../../../model/queries/consumer-lag.js';
import { partitionName } from '../../../model/plan/replicas.js';
import { errorMessageOf } from '../../../errors/app-error.js';
import { ops, remedy } from '../../../model/checks/remedy.js';
import { restartRemedy, defineClusterDataSource, defineHostDataSource } from '../../../model/checks/check.js';
import type { EvidenceReadContext } from '../../../model/check.js';
import type { KafkaAdmin } from '../../../model/kafka-admin.js';

/** Reading the certificate, then up to three requests. */
const DEADLINE_MS = 5 * READ_MS;

/** Null for a healthy worker; otherwise the reason. */
export const workerHealthSource = defineHostDataSource<string | null>({
  id: 'connect-health',
  of: CONNECT,
  what: 'the Connect worker',
  fix: (host) => restartRemedy(CONNECT, host),
  deadlineMs: DEADLINE_MS,
  read: (host, { resolved, live }) =>
    requireHealthy(new WorkerClient(instanceOnHost(host, CONNECT, resolved), resolved.cluster, live)).then(() => null, errorMessageOf),
});

/** The clients that the REST listener should have refused, but has answered. */
export const restAccessSource = defineHostDataSource<readonly string[]>({
  id: 'connect-access',
  of: CONNECT,
  what: "the Connect worker's REST listener",
  fix: (host) => restartRemedy(CONNECT, host),
  deadlineMs: DEADLINE_MS,
  maxAgeMs: 60_000,
  read: async (host, { resolved, live }) => {
    const instance = instanceOnHost(host, CONNECT, resolved);
    const worker = new WorkerClient(instance, resolved.cluster, live);
    const request = { method: 'GET', path: '/' } as const;
    const { ca } = await worker.credentials();
    const kafkaClient = await worker.readPem(`${hostDirsOf(resolved.cluster, instance.host).conf}/${CONNECT}.pem`);
    if (kafkaClient === null) throw new Error("the worker's Kafka certificate is missing");
    const isAnswered = (credentials: Credentials): Promise<boolean> =>
      worker.send(request, READ_MS, credentials).then(
        () => true,
        () => false,
      );
    const [anonymous, clusterCa] = await Promise.all([isAnswered({ ca }), isAnswered({ ...kafkaClient, ca })]);
    // A failed request proves a refusal only if the listener is up.
    await worker.send(request, READ_MS);
    return [...(anonymous ? ['without a certificate'] : []), ...(clusterCa ? ['with a certificate from the cluster CA'] : [])];
  },
});

export const connectorFilesSource = defineHostDataSource<ConnectorFiles>({
  id: 'connector-files',
  of: CONNECT,
  what: 'the secrets of the connectors',
  fix: (host) => `Check that the cluster's user can read conf/connect-secrets on ${host}.`,
  deadlineMs: DEADLINE_MS,
  maxAgeMs: 60_000,
  read: (host, { resolved, live }) => createConnectAdmin(resolved, live).files(host),
});

export interface ConnectorsEvidence extends ConnectState {
  /** Null if they could not be read. */
  readonly groups: readonly ConsumerGroup[] | null;
}

export const connectorsSource = defineClusterDataSource<ConnectorsEvidence>({
  id: 'connectors',
  what: 'the connectors',
  fix: remedy`See the connect.workers check, and ${ops.logs(CONNECT)}.`,
  deadlineMs: DEADLINE_MS + 2 * READ_MS + consumerGroupsSource.deadlineMs,
  read: async (context) => {
    const { resolved, live } = context;
    if (instancesOf(resolved, CONNECT).length === 0) return { connectors: [], activity: new Map(), groups: [] };
    const readGroups = (): Promise<readonly ConsumerGroup[] | null> =>
      context.once(consumerGroupsSource).then(
        ({ groups, missing }) => (missing.length === 0 ? groups : null),
        () => null,
      );
    // The lag is read first, so that a record that arrives in between does not make an idle sink look stalled.
    const groups = resolved.cluster.connect?.connectors.some(isSink) === true ? await readGroups() : undefined;
    const workers = await readConnectState(resolved, live);
    const state = { ...workers, stateTopics: await readStateTopicOffsets(workers.connectors, () => openAdmin(context)) };
    if (!state.connectors.some(isSink)) return { ...state, groups: groups ?? null };
    // The groups cannot be read without the metadata, so a sink is `unknown` if this fails.
    const topics = await context.once(metadata).then(
      (read) => activeTopics(read).map(({ name }) => name),
      () => [],
    );
    const read = groups === undefined ? await readGroups() : groups;
    return { ...state, topics, groups: read, stableOffsets: await readStableOffsets(state, read ?? [], context).catch(() => new Map()) };
  },
});

/** Omits a topic that does not exist. */
export async function readStateTopicOffsets(
  connectors: readonly DeployedConnector[],
  open: () => Promise<readonly [KafkaAdmin, ClusterMetadata]>,
): Promise<StateTopicOffsets> {
  const wanted = new Set(connectors.flatMap(stateTopicsOf).map(({ name }) => name));
  if (wanted.size === 0) return new Map();
  try {
    const [admin, current] = await open();
    const partitions = activeTopics(current).flatMap(({ name }) => (wanted.has(name) ? [{ topic: name, partition: 0 }] : []));
    const [starts, ends] = await Promise.all([admin.listOffsets(partitions, 'first'), admin.listOffsets(partitions, 'end')]);
    return new Map(
      partitions.map((one) => {
        const [start, end] = [starts.get(partitionName(one)), ends.get(partitionName(one))];
        return [one.topic, start?.ok === true && end?.ok === true ? { start: start.value, end: end.value } : null];
      }),
    );
  } catch {
    return new Map([...wanted].map((name) => [name, null]));
  }
}

async function openAdmin(context: EvidenceReadContext): Promise<readonly [KafkaAdmin, ClusterMetadata]> {
  const current = await context.once(metadata);
  return [context.createAdmin(context.resolved, context.live, READ_MS, current), current];
}

/** They only explain a stall, so the caller can do without them. */
async function readStableOffsets(
  { connectors }: ConnectState,
  groups: readonly ConsumerGroup[],
  context: EvidenceReadContext,
): Promise<ReadonlyMap<string, ReadResult<number>>> {
  const names = new Set(connectors.filter(isSink).map(sinkGroupOf));
  const lagging = groups.flatMap(({ name, partitions }) => (names.has(name) ? partitions.filter((one) => lagOf(one) !== 0) : []));
  if (lagging.length === 0) return new Map();
  const [admin] = await openAdmin(context);
  return readFetchableEndOffsets(admin, [...new Map(lagging.map((one) => [partitionName(one), one])).values()]);
}
