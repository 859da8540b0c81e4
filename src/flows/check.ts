// check: runs the read-only preflight checks on the hosts and reports all findings at once.
import { sshLoginTimeSource } from '../model/checks/check.js';
import { AppError } from '../errors/app-error.js';
import { nearestName } from '../errors/nearest.js';
import { formatWarnings, loadInventory } from '../inventory/load.js';
import type { Check, CheckReport, HealthVerdict } from '../model/check.js';
import type { Cluster } from '../model/cluster.js';
import { resolveClusterOffline } from '../plan/resolve/resolve.js';
import { preflightChecks } from '../verify/preflight/checks.js';
import { hostFsync } from '../verify/preflight/fsync.js';
import { softwareLibraries } from '../verify/preflight/libraries.js';
import { preflightSummary, preflightStatus } from '../verify/preflight/verdict.js';
import { hostSsh } from '../verify/checks/ssh.js';
import { allChecks, thresholdNamesByCheck } from '../verify/select-checks.js';
import { evaluatePreflightChecks } from '../verify/run-preflight.js';
import { gatherCheckEvidence } from '../verify/gather.js';
import { verdictExitCode, healthVerdictOf } from '../verify/verdict.js';
import { withConnections, type HostConnections } from '../run/connections.js';
import { withProgressMessage } from '../run/phase.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { createReadCache } from '../run/reads.js';
import { requireHostsInInventory } from '../run/scope.js';
import { declaredSoftwareVersions, type SoftwareBundleIds } from '../run/assumed.js';
import { identifySoftwareBundles, prefetchJava } from '../run/software.js';
import { envFileNotes } from '../run/secrets.js';

export type CheckCommandResult = HealthVerdict & { readonly sentence: string };

export async function check(options: FlowOptions): Promise<Outcome<CheckCommandResult>> {
  const { cluster, warnings } = await loadInventory(options.inventory, { limits: thresholdNamesByCheck(allChecks) });
  requireHostsInInventory(cluster, options.limit);
  for (const text of [...formatWarnings({ cluster, warnings }), ...(await envFileNotes(cluster))]) options.sink({ kind: 'note', text });
  return withConnections(cluster, options, (connections) =>
    withProgressMessage(options.sink, 'Checking hosts', () => checkHosts(cluster, connections, options)),
  );
}

async function checkHosts(cluster: Cluster, connections: HostConnections, options: FlowOptions): Promise<Outcome<CheckCommandResult>> {
  // Only the archive tells whether a java.bundle fits a host.
  await prefetchJava(cluster, options);
  // Resolve without the node ids stored on the hosts: paths and ports do not depend on them, and host.data checks them.
  const resolved = resolveClusterOffline(cluster, await localSoftware(cluster, options));
  const gathered = await gatherCheckEvidence(hostChecks, createReadCache(cluster, connections, options).withResolved(resolved));
  options.signal.throwIfAborted();
  const { checks } = healthVerdictOf([
    ...connectionReports(cluster, connections),
    ...evaluatePreflightChecks(hostChecks, gathered, resolved),
  ]);
  const hostsVerdict: HealthVerdict = { status: preflightStatus(checks), checks };
  const code = verdictExitCode(hostsVerdict, gathered.evidence.hosts(sshLoginTimeSource));
  return { cluster: cluster.name, ok: code === 0, exitCode: code, result: { ...hostsVerdict, sentence: preflightSummary(hostsVerdict) } };
}

/** Identifies the local bundles, so that host.software knows which files are managed. Invalid archives are left to `provision`. */
const localSoftware = (cluster: Cluster, options: FlowOptions): Promise<SoftwareBundleIds> =>
  identifySoftwareBundles(cluster, new Map(), { ...options, comparesCodeOf: 'all' }).catch((error: unknown) => {
    if (error instanceof AppError && error.code === 'BUNDLE_REFUSED') return declaredSoftwareVersions(cluster);
    throw error;
  });

/** An unreachable host is reported as `unknown`, not critical: `check` runs before provisioning, so no service is affected. */
const connectionReports = (cluster: Cluster, { failures, loginMs }: HostConnections): readonly CheckReport[] =>
  cluster.hosts.map(({ name }): CheckReport => {
    const failure = failures.get(name);
    const head = { id: hostSsh.id, target: name, tier: 'storage' as const, commands: [], ms: loginMs.get(name) ?? 0 };
    if (failure === undefined) return { ...head, status: 'ok', value: head.ms, message: `connected in ${head.ms} ms`, fix: '' };
    return { ...head, status: 'unknown', value: null, message: failure.message, fix: failure.todo.join(' ') };
  });

const hostChecks: readonly Check[] = [
  ...preflightChecks,
  // Only `check` looks for vulnerable libraries. As a preflight check, it would be repeated on every `provision` run.
  softwareLibraries,
  // Only `check` times the disks, which takes seconds on a slow one.
  hostFsync,
  ...allChecks.filter(({ id, phase }) => phase === 'any' && id !== hostSsh.id),
];

export interface CheckExplanations {
  readonly checks: readonly { readonly id: string; readonly title: string; readonly explain: string }[];
}

/** @param named a check id, or a prefix that ends before a dot. @throws AppError USAGE if no check matches */
export function explainChecks(named: string): Outcome<CheckExplanations> {
  const all = [hostSsh, ...hostChecks].map(({ id, title, explain }) => ({ id, title, explain }));
  const chosen = all.filter(({ id }) => id === named || id.startsWith(`${named}.`));
  const ids = all.map(({ id }) => id);
  if (chosen.length > 0) return successOutcome(null, { checks: chosen });
  const guess = nearestName(named, ids);
  throw new AppError('USAGE', `Unknown host check "${named}".`, {
    todo: [guess === undefined ? `Available checks: ${ids.join(', ')}.` : `Did you mean "${guess}"?`],
  });
}
