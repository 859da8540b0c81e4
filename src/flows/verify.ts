// verify: queries hosts and services in parallel, checks the results against the inventory and reports the cluster's health.
import { sshLoginTimeSource } from '../model/checks/check.js';
import { loadInventory } from '../inventory/load.js';
import type { Check, HealthVerdict, CheckEvidence } from '../model/check.js';
import type { Cluster } from '../model/cluster.js';
import type { Impact } from '../model/impact.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { allChecks, checksMatching, selectChecks, thresholdNamesByCheck, type CheckSelection } from '../verify/select-checks.js';
import { gatherCheckEvidence } from '../verify/gather.js';
import { impactOf } from '../verify/impact/impact.js';
import { evaluateChecks } from '../verify/judge.js';
import { deferToNewerRelease } from '../verify/newer-release.js';
import { packageVersion } from '../util/package-files.js';
import type { ClusterReadCache } from '../verify/reads.js';
import { verdictExitCode, verdictSummary, healthVerdictOf } from '../verify/verdict.js';
import { withConnections, type HostConnections } from '../run/connections.js';
import { withProgressMessage } from '../run/phase.js';
import { observeWithoutMetadata } from '../run/observe.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { createReadCache } from '../run/reads.js';
import { requireHostsInInventory } from '../run/scope.js';
import { FEATURES } from '../registry/flows.js';
import { adjustToOldCopy, type OldCopyOptions } from './verify-old-copy.js';
import { adjustToUnprovisioned } from './verify-unprovisioned.js';

export interface VerifyOptions extends FlowOptions, CheckSelection, OldCopyOptions {
  /** Topic for the console producer and consumer test; null uses the test topic `fams-ops-probe`. */
  readonly topic: string | null;
}

export type VerifyResult = HealthVerdict & {
  readonly impact: Impact;
  readonly sentence: string;
  /** ISO 8601, UTC. */
  readonly startedAt: string;
  readonly ms: number;
};

/** The health verdict with the raw data that the checks collected, for output formats that include metrics. */
export interface VerifyOutcome extends Outcome<VerifyResult> {
  readonly evidence: CheckEvidence;
  readonly resolved: ResolvedCluster;
}

export interface ClusterHealth {
  readonly verdict: HealthVerdict;
  readonly sentence: string;
  readonly exitCode: number;
  readonly evidence: CheckEvidence;
  readonly resolved: ResolvedCluster;
  /** Cached results of the host and Kafka queries that the health checks used. */
  readonly reads: ClusterReadCache;
}

export const CHECKING_CLUSTER_MESSAGE = 'Checking the cluster';

export async function verify(options: VerifyOptions): Promise<VerifyOutcome> {
  const startTime = new Date();
  const cluster = await loadClusterForChecks(options);
  return withConnections(cluster, options, async (connections) => {
    const health = await withProgressMessage(options.sink, CHECKING_CLUSTER_MESSAGE, () => checkCluster(cluster, connections, options));
    return toVerifyOutcome(startTime, cluster, health);
  });
}

/** Loads the inventory and validates the check, limit and host names, so that usage errors surface before any host is contacted. */
export async function loadClusterForChecks(options: VerifyOptions): Promise<Cluster> {
  selectChecks(allChecks, options);
  const { cluster } = await loadInventory(options.inventory, { limits: thresholdNamesByCheck(allChecks) });
  requireHostsInInventory(cluster, options.limit);
  return cluster;
}

export function toVerifyOutcome(startTime: Date, { name }: Cluster, health: ClusterHealth): VerifyOutcome {
  const { verdict, sentence, exitCode, evidence, resolved } = health;
  const impact = impactOf(verdict.checks, health);
  const result = { ...verdict, impact, sentence, startedAt: startTime.toISOString(), ms: Date.now() - startTime.getTime() };
  return { cluster: name, ok: exitCode === 0, exitCode, result, evidence, resolved };
}

/** Reads the cluster and runs the checks. Throws the abort reason if the signal fires. */
export async function checkCluster(cluster: Cluster, connections: HostConnections, options: VerifyOptions): Promise<ClusterHealth> {
  const reads = await observeWithoutMetadata(createReadCache(cluster, connections, options), options);
  return checkClusterWithCache(reads, options);
}

/** Like `checkCluster`, but reuses the command's cached query results and fetches only what the checks still need. */
export async function checkClusterWithCache(
  observed: ClusterReadCache,
  options: CheckSelection & FlowOptions & OldCopyOptions,
): Promise<ClusterHealth> {
  const { checks, skipped } = selectChecks(allChecks, options);
  const reads = await adjustToUnprovisioned(await adjustToOldCopy(observed, options), options);
  const { resolved } = reads;
  for (const feature of FEATURES) await feature.supplyEvidence?.(reads, checks, options);
  const gathered = await gatherCheckEvidence(checks, reads, options.singlePass);
  // Ctrl-C aborts the queries, so their results are incomplete and must not produce a health verdict.
  options.signal.throwIfAborted();
  const { evidence } = gathered;
  const reports = deferToNewerRelease(evaluateChecks(checks, gathered, resolved), packageVersion(), resolved.cluster, evidence);
  const verdict = healthVerdictOf([...reports, ...skipped]);
  const exitCode = verdictExitCode(verdict, evidence.hosts(sshLoginTimeSource));
  return { verdict, sentence: verdictSummary(verdict), exitCode, evidence, resolved, reads };
}

export interface HealthCheckCatalog {
  readonly checks: readonly (Pick<Check, 'id' | 'title' | 'slow' | 'limits' | 'explain'> & { readonly deep: boolean })[];
}

/** @param named a check id or id prefix; null lists all checks. @throws AppError USAGE if no check matches */
export function listChecks(named: string | null): Outcome<HealthCheckCatalog> {
  const checks = named === null ? allChecks : checksMatching(allChecks, named);
  const list = checks.map(({ id, title, slow, limits, explain }) => ({ id, title, slow, deep: false, limits, explain }));
  return successOutcome(null, { checks: list });
}
