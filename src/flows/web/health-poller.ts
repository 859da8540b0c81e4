// Polls cluster health more cheaply than a full verify: while nothing changes, each check's result is cached until it expires.
import { escapeInvisibleChars } from '../../util/text.js';
import { consumerGroupsSource, metadata } from '../../kafka/live.js';
import { facts, findingKey } from '../../model/checks/check.js';
import type { Check, CheckReport } from '../../model/check.js';
import type { Cluster } from '../../model/cluster.js';
import type { DiskFacts, FactsByHost, HostFacts } from '../../model/facts.js';
import type { ConsumerGroup } from '../../model/observed.js';
import type { PlacedInstance, ResolvedCluster, ObservedCluster } from '../../model/resolved.js';
import { diffCheckReports } from '../../verify/changes.js';
import { impactOf } from '../../verify/impact/impact.js';
import { allChecks, selectChecks } from '../../verify/select-checks.js';
import { healthVerdictOf } from '../../verify/verdict.js';
import type { SshConnectionPool } from '../../run/connection-pool.js';
import { checkCluster, type VerifyOptions } from '../verify.js';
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
  private last: HealthOverview | null = null;
  /** State observed by the last poll; null before the first one. */
  snapshot: ObservedCluster | null = null;

  constructor(cluster: Cluster, pool: SshConnectionPool, options: VerifyOptions) {
    this.cluster = cluster;
    this.pool = pool;
    this.options = options;
    this.checks = selectChecks(allChecks, options).checks;
  }

  /** Throws the same errors as checkCluster. */
  async poll(): Promise<HealthOverview> {
    const at = performance.now();
    const due = checkIdsDueForRerun(this.checks, this.cache, at);
    const result = await this.pool.readWithRetry((connections) => checkCluster(this.cluster, connections, { ...this.options, only: due }));
    for (const id of due) this.cache.set(id, { at, reports: result.verdict.checks.filter((report) => report.id === id) });
    const now = healthVerdictOf(this.checks.flatMap(({ id }) => this.cache.get(id)?.reports ?? []));
    const before = this.last?.verdict.checks ?? [];
    // If one check result changed, other cached results may be outdated too, so run all checks on the next poll.
    if (diffCheckReports(before, now.checks).length > 0) this.cache.clear();
    const hostFacts = new Map([...result.evidence.hosts(facts)].flatMap(([host, one]) => (one.ok ? [[host, one.value] as const] : [])));
    this.snapshot = { resolved: result.resolved, facts: hostFacts, metadata: result.evidence.cluster(metadata) };
    // Not every poll reads the consumer groups; keep the previous member counts when this one did not.
    const groupEvidence = result.evidence.cluster(consumerGroupsSource);
    this.last = {
      ...featureHealthOf(result),
      verdict: now,
      impact: impactOf(now.checks, result),
      since: firstSeenTimes(now.checks, this.last, Date.now()),
      components: result.resolved.components,
      hosts: hostsOf(this.cluster, result.resolved, hostFacts),
      consumers: groupEvidence.ok ? memberCounts(groupEvidence.value.groups) : (this.last?.consumers ?? new Map()),
    };
    return this.last;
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

const memberCounts = (all: readonly ConsumerGroup[]): HealthOverview['consumers'] =>
  new Map(all.flatMap(({ name, members }) => (members === null ? [] : [[escapeInvisibleChars(name), members.length] as const])));

const hostsOf = ({ hosts }: Cluster, { placed }: ResolvedCluster, hostFacts: FactsByHost): readonly HostOverview[] =>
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
