import { createAdmin } from '../kafka/live.js';
import type { Cluster } from '../model/cluster.js';
import { ClusterReadCache } from '../verify/reads.js';
import { resolveClusterFromInventory } from './assumed.js';
import type { HostConnections } from './connections.js';
import { inspectHost } from './host-facts.js';

interface ReadsOptions {
  readonly signal: AbortSignal;
  /** Topic for the console round trip; defaults to the probe topic. */
  readonly topic?: string | null;
}

export function createReadCache(
  cluster: Cluster,
  { live, failures, loginMs }: HostConnections,
  { signal, topic = null }: ReadsOptions,
): ClusterReadCache {
  const readFacts: ClusterReadCache['readFacts'] = (host) => inspectHost(live.session(host), cluster, signal);
  const resolved = resolveClusterFromInventory(cluster);
  return new ClusterReadCache({ resolved, live: { ...live, signal }, failures, loginMs, createAdmin, readFacts, topic });
}
