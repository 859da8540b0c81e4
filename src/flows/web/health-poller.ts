// Polls cluster health more cheaply than a full verify: while the cluster is healthy, each check's result is cached until it expires.
import { metadata } from '../../kafka/live.js';
import { facts, findingKey } from '../../model/checks/check.js';
import type { Check, CheckReport } from '../../model/check.js';
import type { Cluster } from '../../model/cluster.js';
import type { DiskFacts, FactsByHost, HostFacts } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster, ObservedCluster } from '../../model/resolved.js';
import { impactOf } from '../../verify/impact/impact.js';
import { allChecks, selectChecks } from '../../verify/select-checks.js';
import { healthVerdictOf } from '../../verify/verdict.js';
import type { SshConnectionPool } from '../../run/connection-pool.js';
import { checkCluster, type ClusterHealth, type VerifyOptions } from '../verify.js';
import type { HostOverview, HealthOverview } from './overview.js';
import { featureHealthOf } from '../../registry/flows.js';

interface CachedResult {
  /** When the result was cached, from `performance.now()`. */
  readonly at: number;
  readonly reports: readonly CheckReport[];
}

export class HealthPoller {
  private readonly cluster: Cluster;
  private readonly pool: SshConnectionPool;
  private readonly options: VerifyOptions;
  private readonly checks: readonly Check[];
  private readonly cache = new Map<string, CachedResult>();
  private last: HealthOverview | null;

  /** @param last the result for the previous version of the inventory, which knows when each problem began */
  constructor(cluster: Cluster, pool: SshConnectionPool, options: VerifyOptions, last: HealthOverview | null) {
    this.last = last;
    this.cluster = cluster;
    this.pool = pool;
    this.options = options;
    this.checks = selectChecks(allChecks, options).checks;
  }

  /** Throws the same errors as checkCluster. */
  async poll(): Promise<{ readonly health: HealthOverview; readonly observed: ObservedCluster }> {
    const due = checkIdsDueForRerun(this.checks, this.cache, performance.now());
    let result = await this.run(due);
    // Findings explain each other and share remedies, which only a run of all checks works out.
    if (result.verdict.status !== 'ok' && due.length < this.checks.length) result = await this.run(this.checks.map(({ id }) => id));
    const now = result.verdict;
    if (now.status !== 'ok') this.cache.clear();
    const hostFacts = new Map([...result.evidence.hosts(facts)].flatMap(([host, one]) => (one.ok ? [[host, one.value] as const] : [])));
    this.last = {
      ...featureHealthOf(result),
      verdict: now,
      impact: impactOf(now.checks, result),
      since: firstSeenTimes(now.checks, this.last, Date.now()),
      components: result.resolved.components,
      hosts: hostsOf(result.resolved, hostFacts),
    };
    return { health: this.last, observed: { resolved: result.resolved, facts: hostFacts, metadata: result.evidence.cluster(metadata) } };
  }

  /** The verdict also has the cached results of the other checks. */
  private async run(only: readonly string[]): Promise<ClusterHealth> {
    const at = performance.now();
    const result = await this.pool.readWithRetry((connections) => checkCluster(this.cluster, connections, { ...this.options, only }));
    for (const id of only) this.cache.set(id, { at, reports: result.verdict.checks.filter((report) => report.id === id) });
    if (only.length === this.checks.length) return result;
    return { ...result, verdict: healthVerdictOf(this.checks.flatMap(({ id }) => this.cache.get(id)?.reports ?? [])) };
  }
}

/** Returns the ids of the checks whose cached results have expired. */
export const checkIdsDueForRerun = (checks: readonly Check[], cache: ReadonlyMap<string, CachedResult>, now: number): readonly string[] =>
  checks.flatMap(({ id, needs }) => {
    const at = cache.get(id)?.at ?? -Infinity;
    return now - at >= Math.max(0, ...needs.map(({ maxAgeMs }) => maxAgeMs)) ? [id] : [];
  });

/** Tracks when each problem first appeared. Problems present on the first poll get no time, because their age is unknown. */
function firstSeenTimes(reports: readonly CheckReport[], before: HealthOverview | null, now: number): ReadonlyMap<string, number> {
  if (before === null) return new Map();
  const problemKeys = (of: readonly CheckReport[]): readonly string[] =>
    of.filter(({ status }) => status !== 'ok' && status !== 'skip').map(findingKey);
  const previousKeys = new Set(problemKeys(before.verdict.checks));
  return new Map(
    problemKeys(reports).flatMap((key) => {
      const at = previousKeys.has(key) ? before.since.get(key) : now;
      return at === undefined ? [] : [[key, at] as const];
    }),
  );
}

const hostsOf = ({ cluster: { hosts }, placed }: ResolvedCluster, hostFacts: FactsByHost): readonly HostOverview[] =>
  hosts.map(({ name }) => {
    const instances = placed.filter(({ instance }) => instance.host.name === name);
    const host = hostFacts.get(name);
    return {
      name,
      services: instances.map(({ instance: { component } }) => ({
        component,
        state: host === undefined ? 'unknown' : (host.services[component]?.state ?? 'absent'),
        ...(host?.services[component]?.version !== undefined && { version: host.services[component].version }),
      })),
      disks: host === undefined ? [] : disksOf(instances, host),
    };
  });

function disksOf(instances: readonly PlacedInstance[], { dirs }: HostFacts): readonly DiskFacts[] {
  const disks = instances.flatMap(({ layout }) => layout.dataDirs.flatMap(({ path }) => dirs[path]?.disk ?? []));
  return [...new Map(disks.map((disk) => [disk.mount, disk])).values()];
}
