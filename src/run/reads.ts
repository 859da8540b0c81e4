import { stateDirOf } from '../apply/journal.js';
import { createAdmin } from '../kafka/live.js';
import type { Cluster, HostName } from '../model/cluster.js';
import { ClusterReadCache } from '../verify/reads.js';
import { resolveClusterFromInventory } from './assumed.js';
import type { HostConnections } from './connections.js';
import { gatherFacts } from '../hosts/facts/gather.js';
import type { HostFactsRequest, HostFacts } from '../model/facts.js';
import type { HostSession } from '../model/session.js';
import { FEATURES, relocateFeatureRoles } from '../registry/plan.js';
import { formerHostnames } from '../kafka/index.js';
import { buildHostFactsRequest, dataDirsNotInInventory } from '../plan/resolve/resolve.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { softwareSourcesOf } from '../registry/software.js';
import type { FlowOptions } from './options.js';
import { hostDirsOf } from '../service-files/paths.js';

interface ReadsOptions {
  readonly signal: AbortSignal;
  readonly env: NodeJS.ProcessEnv;
  /** Topic for the console round trip; defaults to the probe topic. */
  readonly topic?: string | null;
  readonly comparesCodeOf?: FlowOptions['comparesCodeOf'];
}

export function createReadCache(
  declared: Cluster,
  { live, failures, loginMs }: HostConnections,
  { signal, env, topic = null, comparesCodeOf = 'all' }: ReadsOptions,
): ClusterReadCache {
  const cluster = relocateFeatureRoles(declared, (host) => !failures.has(host));
  const resolved = resolveClusterFromInventory(cluster);
  const others = comparesCodeOf === 'all' || comparesCodeOf.length === 0 ? [] : codeDirsOfOthers(resolved, comparesCodeOf);
  const readFacts: ClusterReadCache['readFacts'] = (host) => inspectHost(live.session(host), cluster, others, signal);
  const stateDir = stateDirOf(cluster.name, env);
  return new ClusterReadCache({ resolved, live: { ...live, signal }, failures, loginMs, createAdmin, readFacts, topic, stateDir });
}

/** A large project takes seconds to list, which a command for other components need not wait for. */
function codeDirsOfOthers({ cluster, placed }: ResolvedCluster, named: readonly string[]): readonly string[] {
  const names = softwareSourcesOf(cluster).flatMap(({ codeOf, release }) =>
    codeOf === undefined || named.includes(codeOf) ? [] : release.name,
  );
  return placed.flatMap(({ layout }) => layout.bundles.filter(({ bundle }) => names.includes(bundle.name)).map(({ dir }) => dir));
}

const FACTS_TIMEOUT_MS = 60_000;

/** Gathers the facts of one host (files and processes) with a single read-only script. */
const inspectHost = (session: HostSession, cluster: Cluster, unlisted: readonly string[], signal: AbortSignal): Promise<HostFacts> =>
  queryHostFacts(
    (request) => gatherFacts(session, { ...request, unlisted }, { deadlineMs: FACTS_TIMEOUT_MS, signal }),
    cluster,
    session.host,
  );

/** Gathers a host's facts, with a second query if it has directories, peers or applications that are not in the inventory. */
export async function queryHostFacts(
  query: (request: HostFactsRequest) => Promise<HostFacts>,
  cluster: Cluster,
  name: HostName,
): Promise<HostFacts> {
  const assumed = resolveClusterFromInventory(cluster);
  const host = cluster.hosts.find((other) => other.name === name);
  if (host === undefined) throw new Error(`${name} is not in the inventory`);
  const first = await query(buildHostFactsRequest(assumed, host));
  const formerDirs = dataDirsNotInInventory(assumed, host, first);
  const names = formerHostnames(assumed, first);
  const removed = (first.applications ?? []).filter((component) => !assumed.components.includes(component));
  if (formerDirs.length + names.length + removed.length === 0) return first;
  const request = buildHostFactsRequest(assumed, host, formerDirs, names);
  const ofRemoved = removed.flatMap((role) => FEATURES.flatMap((feature) => feature.removedRolePathsOf?.(role, cluster, host) ?? []));
  const files = [...request.files, ...ofRemoved];
  const logs = Object.fromEntries(removed.map((component) => [component, `${hostDirsOf(cluster, host).log}/${component}.log`]));
  return query({ ...request, files, logs: { ...request.logs, ...logs }, services: [...request.services, ...removed] });
}
