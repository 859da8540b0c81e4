// The stored form of the deployment record. Every host has a copy, which is read with its facts; those of the quorum's hosts count.
import { z } from 'zod';
import type { Cluster, ComponentName, Host } from '../model/cluster.js';
import { deploymentName, isDeployed, type Deployment, type DeploymentRecord } from '../model/deployments.js';
import type { FactsByHost } from '../model/facts.js';
import { isApplication } from '../model/queries/applications.js';
import { majorityOf, quorumComponent } from '../model/queries/instances.js';
import { FEATURES } from '../registry/plan.js';
import { clusterSpecsOf, componentSpecs, componentSpecsFor } from '../registry/specs.js';
import { baseDirOf } from '../service-files/paths.js';
import { isString, tryParseJson } from '../util/json.js';
import { appliedInventoriesOf } from './applied-inventories.js';
import { componentTierFilter } from './component-filter.js';

const FORMAT = 1;

export const isStreamingComponent = componentTierFilter(componentSpecs, 'streaming');

export const deploymentSchema = z.object({
  component: z.custom<ComponentName>((name) => isString(name) && isStreamingComponent(name)),
  host: z.string(),
  isAdopted: z.literal(true).optional(),
  isCarried: z.literal(true).optional(),
  hadState: z.literal(true).optional(),
});

const recordSchema = z.object({ format: z.literal(FORMAT), sequence: z.int().positive(), deployments: z.array(deploymentSchema) });

/** In conf/, so that the `destroy` of any release deletes it. */
export const deploymentRecordPath = (cluster: Cluster, host: Host): string => `${baseDirOf(cluster, host)}/conf/deployments.json`;

export function isQuorumMajority(hosts: readonly Host[], { hosts: all, software }: Cluster): boolean {
  const quorum = quorumComponent(componentSpecsFor(software));
  const votes = ({ roles }: Host): boolean => roles.includes(quorum);
  return hosts.filter(votes).length >= majorityOf(all.filter(votes).length);
}

/** A missing copy counts towards the majority, because a new host gets one with the run that installs it. */
export function deploymentRecordOf(cluster: Cluster, facts: FactsByHost): DeploymentRecord {
  const copies = cluster.hosts
    .filter(({ name }) => facts.has(name))
    .map((host) => {
      const file = facts.get(host.name)?.files[deploymentRecordPath(cluster, host)];
      const record = file?.kind === 'file' ? recordSchema.safeParse(tryParseJson(file.text ?? '')).data : undefined;
      return { host, record, isIntact: record !== undefined || file === undefined || file.kind === 'absent' };
    });
  const intact = copies.filter(({ isIntact }) => isIntact).map(({ host }) => host);
  const damaged = isQuorumMajority(intact, cluster) ? [] : copies.filter(({ isIntact }) => !isIntact).map(({ host }) => host.name);
  const [newest] = copies.flatMap(({ record }) => record ?? []).toSorted((a, b) => b.sequence - a.sequence);
  const deployments = newest?.deployments ?? adoptedDeployments(cluster, facts);
  const inherited = FEATURES.flatMap((feature) => feature.inheritedRolesOf?.(cluster, facts) ?? []);
  return { sequence: newest?.sequence ?? 0, deployments: withCarried(deployments, inherited, cluster), damaged };
}

/** Adds the components that were launched on another cluster, for the hosts that have their roles here. */
export const withCarried = (
  deployments: readonly Deployment[],
  components: readonly string[],
  { hosts }: Cluster,
): readonly Deployment[] => [
  ...deployments,
  ...hosts.flatMap(({ name, roles }) =>
    roles
      .filter((component) => components.includes(component) && isStreamingComponent(component) && !isDeployed({ deployments }, component))
      .map((component) => ({ component, host: name, isCarried: true as const })),
  ),
];

/** What a cluster without a record runs. The next run that changes the cluster stores it. */
function adoptedDeployments(cluster: Cluster, facts: FactsByHost): readonly Deployment[] {
  const components = clusterSpecsOf(
    cluster,
    [...facts.values()].flatMap(({ applications = [] }) => applications),
  ).flatMap(({ name }) => (isStreamingComponent(name) ? [name] : []));
  const select = (matches: (host: Host, component: ComponentName) => boolean): readonly Deployment[] =>
    cluster.hosts.flatMap((host) =>
      components
        .filter((component) => matches(host, component))
        .map((component) => ({ component, host: host.name, isAdopted: true as const })),
    );
  const installed = select(({ name, roles }, component) => {
    const service = facts.get(name)?.services[component];
    return service !== undefined && service.state !== 'absent' && (roles.includes(component) || service.stoppedOnPurpose !== true);
  });
  const isTierLost = installed.length === 0 && appliedInventoriesOf(cluster, facts).some(({ tier }) => tier === 'streaming');
  const launched = FEATURES.flatMap((feature) => feature.formerlyLaunchedRolesOf?.(cluster, facts) ?? []);
  const former = launched.filter((role) => installed.every(({ component }) => component !== role));
  const lost = select(
    ({ roles }, component) => roles.includes(component) && (isApplication(component) ? former.includes(component) : isTierLost),
  );
  return [...installed, ...lost];
}

export function formatDeploymentRecord({ sequence, deployments }: Pick<DeploymentRecord, 'sequence' | 'deployments'>): string {
  const sorted = [...new Map(deployments.map((one) => [deploymentName(one), one]))].toSorted(([a], [b]) => (a < b ? -1 : 1));
  const entries = sorted.map(([, { component, host, isAdopted, isCarried, hadState }]) => ({
    component,
    host,
    isAdopted,
    isCarried,
    hadState,
  }));
  return `${JSON.stringify({ format: FORMAT, sequence, deployments: entries })}\n`;
}
