// Observes the cluster: combines the inventory with the host facts and the Kafka metadata. Read-only.
import { generatedSecret } from '../apply/new-secret.js';
import { KAFKA_COMPONENT, instanceHoldsData, placedInstancesOf, quorumMemberTitle, quorumMembersOf } from '../model/queries/instances.js';
import { metadataOf } from '../model/queries/topics.js';
import { metadata as metadataSource } from '../kafka/live.js';
import { toAppError, type AppError } from '../errors/app-error.js';
import { facts as factsSource } from '../model/checks/check.js';
import type { Cluster, HostName } from '../model/cluster.js';
import type { FactsByHost, HostFacts } from '../model/facts.js';
import type { ClusterMetadata, ReadResult } from '../model/observed.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { expectedComponentFilter, filterComponents } from '../plan/component-filter.js';
import { resolveCluster } from '../plan/resolve/resolve.js';
import { deployedSecretHash } from '../plan/secret.js';
import type { ClusterReadCache } from '../verify/reads.js';
import { resolveClusterFromInventory, type SoftwareBundleIds } from './assumed.js';
import type { HostConnections } from './connections.js';
import { withLastSeen } from './last-seen.js';
import type { FlowOptions } from './options.js';
import { createReadCache } from './reads.js';
import { identifySoftwareBundles } from './software.js';
import { resolveClusterPki } from './pki.js';

/** Immutable snapshot of the cluster, and the only input to planning. */
export interface ClusterObservation {
  readonly facts: FactsByHost;
  readonly factErrors: ReadonlyMap<HostName, AppError>;
  readonly metadata: ReadResult<ClusterMetadata>;
  readonly resolved: ResolvedCluster;
}

export interface ObservationWithReadCache extends ClusterObservation {
  /** Cached query results of this observation, which later ones can reuse. Covers only components that should be running. */
  readonly reads: ClusterReadCache;
}

/** Starts the reads that a command will need and that do not depend on the Kafka metadata, so that their round trips overlap. */
export type ReadAhead = (reads: ClusterReadCache) => void;

export interface ClusterResolveInputs extends Pick<FlowOptions, 'newSecret' | 'caRotation' | 'newClientCa' | 'keepsClientCas'> {
  readonly software: (facts: FactsByHost) => Promise<SoftwareBundleIds>;
  readonly resolvePki?: typeof resolveClusterPki;
  readonly readAhead?: ReadAhead | undefined;
}

/** Observes the cluster without cached results. @param bundles the downloaded software; if null, it is identified without a download */
export const observeCluster = (
  cluster: Cluster,
  connections: HostConnections,
  bundles: SoftwareBundleIds | null,
  options: FlowOptions,
  readAhead?: ReadAhead,
): Promise<ObservationWithReadCache> =>
  observeClusterWithCache(createReadCache(cluster, connections, options), { ...resolveInputsOf(cluster, bundles, options), readAhead });

/** Like `observeCluster`, but leaves the Kafka metadata to the health checks, so that their timeouts overlap if Kafka hangs. */
export const observeWithoutMetadata = async (reads: ClusterReadCache, options: FlowOptions): Promise<ClusterReadCache> =>
  (await resolveHosts(reads, resolveInputsOf(reads.resolved.cluster, null, { comparesCodeOf: 'all', ...options }))).reads;

/** Resolves another description of the same cluster, with the facts that have been read. */
export const resolveAgain = async (reads: ClusterReadCache, cluster: Cluster, bundles: SoftwareBundleIds): Promise<ClusterReadCache> =>
  (await resolveHosts(reads.withResolved(resolveClusterFromInventory(cluster)), { software: () => Promise.resolve(bundles) })).reads;

/** Reads only the hosts, so it works while Kafka is down. */
export const observeHosts = (
  cluster: Cluster,
  connections: HostConnections,
  options: FlowOptions,
): Promise<Pick<ClusterObservation, 'facts' | 'resolved'>> =>
  resolveHosts(createReadCache(cluster, connections, options), resolveInputsOf(cluster, null, options));

const resolveInputsOf = (cluster: Cluster, bundles: SoftwareBundleIds | null, options: FlowOptions): ClusterResolveInputs => ({
  ...options,
  software: (facts) => identifySoftwareBundles(cluster, facts, options, bundles ?? {}),
});

export async function observeClusterWithCache(reads: ClusterReadCache, inputs: ClusterResolveInputs): Promise<ObservationWithReadCache> {
  const hosts = await resolveHosts(reads, inputs);
  inputs.readAhead?.(hosts.reads);
  return { ...hosts, metadata: hosts.metadata ?? (await readMetadata(hosts.reads, hosts.facts)) };
}

interface ResolvedHosts extends Omit<ObservationWithReadCache, 'metadata'> {
  /** Null unless the Kafka metadata was needed to assign a broker id. */
  readonly metadata: ReadResult<ClusterMetadata> | null;
}

async function resolveHosts(reads: ClusterReadCache, inputs: ClusterResolveInputs): Promise<ResolvedHosts> {
  const { newSecret = false, caRotation = 'kept', software, resolvePki = resolveClusterPki } = inputs;
  const { facts, factErrors } = await readAllFacts(reads);
  const identities = await software(facts);
  const secret = (newSecret ? null : deployedSecretHash(reads.resolved, facts)) ?? generatedSecret.sha256;
  const trust = await resolvePki(reads.resolved, facts, reads.live, caRotation, inputs);
  const resolveWith = async (inUse: readonly number[]): Promise<Omit<ObservationWithReadCache, 'metadata'>> => {
    const ofHosts = resolveCluster(reads.resolved.cluster, identities, facts, { [KAFKA_COMPONENT]: inUse }, secret, trust);
    const resolved = await withLastSeen(ofHosts, facts, reads.stateDir);
    return {
      facts,
      factErrors,
      resolved,
      reads: reads.withResolved(filterComponents(resolved, expectedComponentFilter(resolved))),
    };
  };
  const first = await resolveWith([]);
  if (placedInstancesOf(first.resolved, KAFKA_COMPONENT).every(({ instance }) => instance.idSource !== 'assumed'))
    return { ...first, metadata: null };
  // Never reuse a broker id that still appears in a replica assignment.
  const metadata = await readMetadata(first.reads, facts);
  return { ...(metadata.ok ? await resolveWith(assignedBrokerIds(metadata.value)) : first), metadata };
}

async function readAllFacts(reads: ClusterReadCache): Promise<Pick<ClusterObservation, 'facts' | 'factErrors'>> {
  const facts = new Map<HostName, HostFacts>();
  const factErrors = new Map<HostName, AppError>();
  for (const [host, read] of await reads.all(factsSource))
    if (read.ok) facts.set(host, read.value);
    else factErrors.set(host, toAppError(read.cause ?? new Error(read.reason)));
  return { facts, factErrors };
}

/** Returns empty metadata if the quorum (ZooKeeper or KRaft) has no data yet, and a read failure if no quorum member is running. */
async function readMetadata(reads: ClusterReadCache, facts: FactsByHost): Promise<ReadResult<ClusterMetadata>> {
  const members = quorumMembersOf(reads.resolved);
  const observed = members.filter(({ instance }) => facts.has(instance.host.name));
  if (observed.length === members.length && !members.some((member) => instanceHoldsData(member, facts)))
    return { ok: true, value: metadataOf([], []) };
  if (!members.some(({ instance }) => facts.get(instance.host.name)?.services[instance.component]?.state === 'running'))
    return { ok: false, reason: `no ${quorumMemberTitle(reads.resolved.specs)} is running` };
  return reads.read(metadataSource);
}

export const assignedBrokerIds = (metadata: ClusterMetadata): readonly number[] => [
  ...new Set(metadata.topics.flatMap((topic) => topic.partitions.flatMap((partition) => partition.replicas))),
];

/** Throws if a host could not be queried, because changes require facts from every host. @param absent unreachable hosts to ignore */
export function requireAllHostFacts({ factErrors }: ClusterObservation, absent: ReadonlySet<HostName>): void {
  for (const [host, error] of factErrors) if (!absent.has(host)) throw error;
}
