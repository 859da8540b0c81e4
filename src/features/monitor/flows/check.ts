// One round of `verify --fast` for the monitor, with what tells planned work from a fault.
import { dirname, resolve } from 'node:path';
import { readLocks, STALE_SECONDS } from '../../../apply/lock.js';
import { AppError } from '../../../errors/app-error.js';
import { checkCluster, loadClusterForChecks } from '../../../flows/verify.js';
import { facts as factsSource } from '../../../model/checks/check.js';
import type { Cluster } from '../../../model/cluster.js';
import { withConnections, type HostConnections } from '../../../run/connections.js';
import type { FlowOptions } from '../../../run/options.js';
import { lockHostsOf } from '../../../run/reconcile/locked-run.js';
import { impactOf } from '../../../verify/impact/impact.js';
import { isUrgentImpact } from '../../../verify/impact/wording.js';
import { allChecks, checksMatching, selectChecks } from '../../../verify/select-checks.js';
import { installedBuild } from '../live/build.js';
import { CHECK_MS } from '../live/steps.js';
import { problemsOf } from '../model/problems.js';
import type { MonitorSettings } from '../model/settings.js';
import type { CheckResult } from '../model/state.js';

/** A check that outlasts CHECK_MS is killed, and then reports nothing of what it has found. */
const mirrorDeadlines = { comparisonMs: 25_000, totalMs: CHECK_MS - 30_000 };
const FAST = { fast: true, topic: null, mirrorDeadlines, ignoresLocalCode: true } as const;

/** @throws AppError if the inventory is invalid, or has no `monitor` */
export async function loadMonitored(options: FlowOptions): Promise<{ readonly cluster: Cluster; readonly settings: MonitorSettings }> {
  const cluster = await loadClusterForChecks({ ...options, ...FAST });
  const { monitor: settings, file } = cluster;
  const refuse = (problem: string, todo: string): AppError => new AppError('USAGE', problem, { where: { file }, todo: [todo] });
  if (settings === undefined)
    throw refuse(
      'The inventory has no monitor section.',
      'Add monitor: { notify: [{ type: slack, urlEnv: SLACK_URL }] }. To end a monitor, run "fams-ops monitor uninstall".',
    );
  if (!selectChecks(allChecks, { ...FAST, skip: settings.skip }).checks.some(({ id }) => id === 'host.ssh'))
    throw refuse('monitor.skip would hide unreachable hosts.', 'Name single checks other than host.ssh.');
  return { cluster, settings };
}

/** @param skip null for the monitor's own inventory, which has the list */
export async function checkOnce(skip: readonly string[] | null, options: FlowOptions): Promise<CheckResult> {
  const { cluster, settings } =
    skip === null ? await loadMonitored(options) : { cluster: await loadClusterForChecks({ ...options, ...FAST }), settings: null };
  return withConnections(cluster, options, async (connections) => {
    const [command, { verdict, evidence, resolved }] = await Promise.all([
      lockingCommand(cluster, connections, options),
      checkCluster(cluster, connections, { ...options, ...FAST, skip: skip ?? settings?.skip ?? [] }),
    ]);
    const facts = [...evidence.hosts(factsSource).values()].flatMap((read) => (read.ok ? [read.value] : []));
    const record = resolved.mirror?.record;
    const isPaired = record?.role === 'primary' || record?.role === 'standby';
    const inventory = isPaired || skip !== null ? cluster.file : undefined;
    const { hosts } = resolved.cluster;
    const places = [
      ...new Set([
        ...hosts.flatMap(({ name, roles }) => [name, ...roles.map((role) => `${name}/${role}`)]),
        ...resolved.instances.map(({ host, component }) => `${host.name}/${component}`),
      ]),
    ];
    return {
      ...problemsOf({
        cluster: cluster.name,
        checks: allChecks,
        reports: verdict.checks,
        facts,
        places,
        command,
        inventory,
        impactOf: (reports) => impactOf(reports, { evidence, resolved }),
        isUrgentImpact,
      }),
      places,
      ignored: (settings?.skip ?? []).flatMap((name) => checksMatching(allChecks, name)).map(({ id }) => id),
      unreachable: hosts.flatMap(({ name }) => (connections.failures.get(name)?.isHostUp === false ? [name] : [])),
      version: installedBuild(),
      cluster: cluster.name,
      settings,
      isReachable: facts.length > 0,
      isPrimary: record?.role === 'primary',
      peer: isPaired
        ? { name: record.peer.name, inventory: cluster.mirror?.from ?? resolve(dirname(cluster.file), record.peer.inventory) }
        : null,
    };
  });
}

/** A lock that cannot be read, or whose holder has died, excuses nothing. */
async function lockingCommand(cluster: Cluster, connections: HostConnections, { signal }: FlowOptions): Promise<string | null> {
  const locks = await Promise.all(lockHostsOf(cluster, connections).places.map((place) => readLocks([place], { signal }).catch(() => [])));
  return locks.flat().find(({ secondsSinceBeat }) => secondsSinceBeat < STALE_SECONDS)?.holder.command ?? null;
}
