import { check, facts, CLUSTER_FINDING_TARGET, crit, ok } from '../../model/checks/check.js';
import { firstNonEmptyRefusals, type AppError } from '../../errors/app-error.js';
import type { Finding } from '../../model/check.js';
import type { ComponentSpec } from '../../model/component.js';
import type { FactsByHost } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { checkNodeIdConflicts, readNodeIdentities } from '../../plan/resolve/ids.js';
import { checkClusterName } from '../../plan/resolve/cluster-name.js';
import { emptyQuorumRefusals } from '../../plan/refusals/data.js';
import { checkInstanceDirs } from '../../plan/refusals/directories.js';
import { checkImplicitQuorumMembers } from '../../plan/refusals/implicit-members.js';

export const hostData = check({
  id: 'host.data',
  title: 'Data directories are unused or belong to this cluster',
  phase: 'before',
  needs: { facts },
  explain:
    'Reports as critical the conditions under which provision refuses to continue (exit code 5) because data could be lost: a data ' +
    'directory contains unmanaged files, has lost its identity file (for example, the disk is not mounted), or belongs to another ' +
    'cluster or id; data is in a different location than the inventory specifies; the quorum members are empty while brokers have ' +
    'data; or a host would join a running metadata quorum only because its entry has no `roles:`.',
  judge: ({ facts }, resolved) => {
    if (facts.size === 0) return [];
    const misnamed = checkClusterName(resolved, facts).map(findingOn(CLUSTER_FINDING_TARGET));
    if (misnamed.length > 0) return misnamed;
    const refused = [
      ...unmanagedDirFindings(resolved, facts),
      ...resolved.specs.flatMap((spec) => identityFindings(spec, resolved, facts)),
    ];
    const findings = refused.length > 0 ? refused : emptyQuorumFindings(resolved, facts);
    if (findings.length > 0) return findings;
    const dirs = resolved.placed.filter(({ instance }) => facts.has(instance.host.name)).flatMap(({ layout }) => layout.dataDirs);
    return [ok(CLUSTER_FINDING_TARGET, dirs.length, 'all inspected data directories are unused or belong to this cluster')];
  },
});

const unmanagedDirFindings = (resolved: ResolvedCluster, facts: FactsByHost): readonly Finding[] =>
  resolved.placed.flatMap((placed) => checkInstanceDirs(resolved, facts, [placed]).map(findingOn(targetOf(placed))));

/** Skipped unless every host could be inspected, because the data directories of an uninspected host would count as empty. */
const emptyQuorumFindings = (resolved: ResolvedCluster, facts: FactsByHost): readonly Finding[] =>
  facts.size < resolved.cluster.hosts.length
    ? []
    : firstNonEmptyRefusals(
        checkInstanceDirs(resolved, facts),
        emptyQuorumRefusals(resolved, facts),
        checkImplicitQuorumMembers(resolved, facts),
      ).map(findingOn(CLUSTER_FINDING_TARGET));

function identityFindings(spec: ComponentSpec, resolved: ResolvedCluster, facts: FactsByHost): readonly Finding[] {
  const { records, refusals } = readNodeIdentities(resolved, spec, facts);
  return [
    ...refusals.map((refusal) => findingOn(`${refusal.where.host ?? ''}/${spec.name}`)(refusal)),
    ...checkNodeIdConflicts(resolved.cluster, spec, records).map(findingOn(CLUSTER_FINDING_TARGET)),
  ];
}

const findingOn =
  (target: string) =>
  ({ message, where, todo }: AppError): Finding =>
    crit(target, where.file ?? null, message, todo.join(' '));

const targetOf = ({ instance }: PlacedInstance): string => `${instance.host.name}/${instance.component}`;
