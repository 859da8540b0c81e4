// Restricts a cluster to some of its components or hosts. The rest is not planned, waited for or checked.
import type { Cluster, ComponentName } from '../model/cluster.js';
import type { ComponentSpec, DeploymentTier } from '../model/component.js';
import type { FactsByHost } from '../model/facts.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { isApplication } from '../model/queries/applications.js';
import { assignedSpecs } from '../model/queries/instances.js';
import { clusterSpecsOf, componentSpecs } from '../registry/specs.js';

export function filterComponents(resolved: ResolvedCluster, keep: (component: ComponentName) => boolean): ResolvedCluster {
  return {
    ...resolved,
    components: resolved.components.filter(keep),
    placed: resolved.placed.filter(({ instance }) => keep(instance.component)),
  };
}

/** Drops the hosts for which there are no facts. */
export const dropUnreachableHosts = (resolved: ResolvedCluster, facts: FactsByHost): ResolvedCluster =>
  resolved.cluster.hosts.every(({ name }) => facts.has(name))
    ? resolved
    : {
        ...resolved,
        cluster: { ...resolved.cluster, hosts: resolved.cluster.hosts.filter(({ name }) => facts.has(name)) },
        placed: resolved.placed.filter(({ instance }) => facts.has(instance.host.name)),
      };

export const componentTierFilter =
  (specs: readonly ComponentSpec[], tier: DeploymentTier) =>
  (component: string): boolean =>
    isApplication(component) ? tier === 'streaming' : specs.some((spec) => spec.name === component && spec.tier === tier);

export const isComponentName = (text: string): text is ComponentName => componentSpecs.some(({ name }) => name === text);

/** The components of the tier that at least one host has as a role. */
export const assignedRolesOf = (cluster: Cluster, tier: DeploymentTier): readonly ComponentName[] =>
  assignedSpecs({ cluster, specs: clusterSpecsOf(cluster) }).flatMap((spec) => (spec.tier === tier ? [spec.name] : []));

/** Selects the components that should be running. The streaming tier is expected from its first launch until all of it is removed. */
export const expectedComponentFilter =
  ({ specs, deploymentRecord }: Pick<ResolvedCluster, 'specs' | 'deploymentRecord'>) =>
  (component: ComponentName): boolean =>
    deploymentRecord.deployments.some((one) => one.isCarried !== true || one.component === component) ||
    !componentTierFilter(specs, 'streaming')(component);
