import type { Finding } from '../../model/check.js';
import { check, CLUSTER_FINDING_TARGET, conditional, crit, facts, ok, ops, remedy, unknown, warn } from '../../model/checks/check.js';
import { deploymentName, type Deployment } from '../../model/deployments.js';
import type { FactsByHost } from '../../model/facts.js';
import { isApplication } from '../../model/queries/applications.js';
import { instancesOf } from '../../model/queries/instances.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { FEATURES } from '../../registry/plan.js';
import { isServiceActive } from '../../service-files/actions.js';
import { formatList, pluralize } from '../../util/text.js';

export const hostDeployments = check({
  id: 'host.deployments',
  title: 'Everything that was launched is accounted for',
  needs: { facts },
  impact: ({ status, target }) => {
    if (!isApplication(target.split('/')[1] ?? '')) return status === 'unknown' ? null : 'service-stopped';
    if (status === 'warn') return 'application-stopped';
    return status === 'crit' ? 'application-down' : 'application-unknown';
  },
  explain:
    'The hosts record which applications and services of the streaming tier "fams-ops launch" has started, until a launch or a destroy ' +
    'removes them. Those that the inventory has are left to their own checks, even if their host has lost all its files. This check ' +
    'covers the rest, as in an old copy of the inventory: it is critical if one is not running, a warning if it was stopped, and unknown if the inventory lacks its ' +
    'host or the record is damaged. A standby runs no applications.',
  judge: ({ facts }, resolved) => {
    const { deployments, damaged } = resolved.deploymentRecord;
    const problems = deployments.flatMap((one) => judgeDeployment(one, resolved, facts) ?? []);
    if (damaged.length > 0) {
      const fix = remedy`Run ${conditional(ops.launch)} from an up-to-date checkout, which writes it again.`;
      return [...problems, unknown(CLUSTER_FINDING_TARGET, `the deployment record on ${formatList(damaged)} is damaged`, fix)].map(
        inStreamingTier,
      );
    }
    const count = pluralize(deployments.length, 'launched service');
    return problems.length > 0 ? problems : [ok(CLUSTER_FINDING_TARGET, deployments.length, `the checks cover ${count}`)];
  },
});

const inStreamingTier = (finding: Finding): Finding => ({ ...finding, tier: 'streaming' });

const FIX = remedy`Add it to the inventory, or use an up-to-date checkout. If it is no longer needed, ${conditional(ops.launch)} removes it.`;

/** Null if it runs, or if another check reports that it does not. */
function judgeDeployment(deployment: Deployment, resolved: ResolvedCluster, facts: FactsByHost): Finding | null {
  const { cluster, oldInventory } = resolved;
  const { component, host } = deployment;
  const declaredOn = instancesOf(resolved, component).map((instance) => instance.host.name);
  const isCurrent = oldInventory === undefined;
  const isMoving = isCurrent && isApplication(component) && declaredOn.length > 0;
  const isDeclined = isCurrent && deployment.isCarried === true;
  const isSuspended = FEATURES.some((feature) => feature.isSuspendedRole?.(component, cluster, facts));
  if (declaredOn.includes(host) || isMoving || isDeclined || isSuspended) return null;
  const target = deploymentName(deployment);
  if (!cluster.hosts.some(({ name }) => name === host)) return unknown(target, 'was launched on a host that this inventory lacks', FIX);
  const own = facts.get(host);
  const service = own?.services[component];
  if (own === undefined || isServiceActive(service) || service?.isFinished === true) return null;
  // A copy that merely lacks it looks the same as one from which it was deleted, so only `launch` ends the expectation.
  if (service?.stoppedOnPurpose === true) return warn(target, 'stopped', 'was launched and is stopped, and this inventory lacks it', FIX);
  return crit(target, service?.state ?? 'absent', 'was launched and is not running, and this inventory lacks it', FIX);
}
