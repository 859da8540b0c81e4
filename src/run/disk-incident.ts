// Reads what the repair of a full disk needs. A healthy cluster costs no request.
import { readSecretFiles } from '../hosts/session/read-secret.js';
import { readBrokerFiles, readLogEnd } from '../kafka/live.js';
import type { HostName } from '../model/cluster.js';
import { dataDisksOf, isFullWithReserve } from '../model/queries/disks.js';
import { KAFKA_COMPONENT, placedInstancesOf, quorumMembersOf } from '../model/queries/instances.js';
import type { BrokerConfigs } from '../model/queries/topic-settings.js';
import type { LogEnd, ReplicaFiles } from '../model/segments.js';
import { assessDiskIncident, isRunning, type DiskIncident } from '../plan/disks/incident.js';
import type { KnownTopics } from '../plan/disks/protected-topics.js';
import { groupBy } from '../util/collections.js';
import { readBrokerConfigs } from './kafka-context.js';
import type { ClusterObservation } from './observe.js';
import { lockHostsOf } from './reconcile/locked-run.js';
import type { Run } from './run.js';

/** Null if no disk is full. @param topic the topic that the command frees, whose repair may have been interrupted */
export async function readDiskIncident(observed: ClusterObservation, run: Run, topic?: string): Promise<DiskIncident | null> {
  const { resolved, facts } = observed;
  const { signal, limit } = run.options;
  const brokers = placedInstancesOf(resolved, KAFKA_COMPONENT).filter(({ instance }) => facts.has(instance.host.name));
  const mayResume = topic !== undefined && !brokers.every((broker) => isRunning(broker, observed));
  if (!mayResume && !dataDisksOf(resolved, facts).some((disk) => isFullWithReserve(resolved.cluster, disk))) return null;
  const live = { ...run.connections.live, signal };
  const files = await Promise.all(brokers.map(async (broker) => [broker.instance.host.name, await readBrokerFiles(broker, live)] as const));
  const incident = assessDiskIncident(observed, new Map(files), { limit, ...(topic !== undefined && { topic }) });
  return incident && { ...incident, acceptedEpochs: await readAcceptedEpochs(observed, run) };
}

const EPOCH_LIMITS = { deadlineMs: 10_000, maxOutput: 1024 };

/** Leaves out the members whose epoch cannot be read. */
async function readAcceptedEpochs({ resolved }: ClusterObservation, { connections }: Run): Promise<ReadonlyMap<HostName, number>> {
  const reads = quorumMembersOf(resolved).map(async ({ instance: { host }, layout }) => {
    const session = connections.sessions.get(host.name);
    const paths = layout.dataDirs.flatMap(({ path, epochFile }) => (epochFile === undefined ? [] : [`${path}/${epochFile}`]));
    const text = session === undefined || paths.length === 0 ? '' : await readSecretFiles(session, paths, EPOCH_LIMITS).catch(() => '');
    return /^\d+\s*$/.test(text) ? [[host.name, Number(text)] as const] : [];
  });
  return new Map((await Promise.all(reads)).flat());
}

/** Leaves out the replicas whose end cannot be read. Kafka then deletes their active segment. */
export async function readLogEnds(replicas: readonly ReplicaFiles[], run: Run): Promise<ReadonlyMap<ReplicaFiles, LogEnd>> {
  const live = { ...run.connections.live, signal: run.options.signal };
  const ends = new Map<ReplicaFiles, LogEnd>();
  const readOnHost = async (own: readonly ReplicaFiles[]): Promise<void> => {
    for (const replica of own) {
      const end = await readLogEnd(replica, live).catch(() => undefined);
      if (end !== undefined) ends.set(replica, end);
    }
  };
  await Promise.all([...groupBy(replicas, ({ host }) => host).values()].map(readOnHost));
  return ends;
}

/** Empty if no broker answers. */
export async function readRunningConfigs({ resolved, facts, metadata }: ClusterObservation, run: Run): Promise<BrokerConfigs> {
  if (!metadata.ok) return new Map();
  const admin = run.dependencies.createAdmin(resolved, { ...run.connections.live, signal: run.options.signal });
  return readBrokerConfigs(admin, resolved, facts).catch((): BrokerConfigs => new Map());
}

export async function readKnownTopics({ metadata }: ClusterObservation, run: Run): Promise<KnownTopics> {
  const source = metadata.ok ? metadata.value : await run.dependencies.lastSnapshot(lockHostsOf(run.cluster, run.connections).places);
  return new Map(source?.topics.map(({ name, config }) => [name, config]));
}
