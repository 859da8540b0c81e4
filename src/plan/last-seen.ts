// The operator's copy of the deployment record. It is used when no host has the record.
import { z } from 'zod';
import type { Cluster, Host } from '../model/cluster.js';
import type { Deployment, DeploymentRecord } from '../model/deployments.js';
import type { FactsByHost } from '../model/facts.js';
import type { Consequence } from '../model/plan/consequence.js';
import { instanceHoldsData } from '../model/queries/instances.js';
import { HOT_LIST_JOB } from '../model/queries/jobs.js';
import type { ResolvedCluster } from '../model/resolved.js';
import { FEATURES } from '../registry/plan.js';
import { tryParseJson } from '../util/json.js';
import { appliedInventoriesOf } from './applied-inventories.js';
import { deploymentSchema, withCarried } from './deployment-record.js';

export interface LastSeen {
  /** Clusters can share a name, so their hosts tell them apart. */
  readonly hosts: readonly string[];
  readonly deployments: readonly Deployment[];
}

const fileSchema = z.array(z.object({ hosts: z.array(z.string()), deployments: z.array(deploymentSchema) }));

/** A damaged file counts as empty. */
export const parseLastSeen = (text: string): readonly LastSeen[] => fileSchema.safeParse(tryParseJson(text)).data ?? [];

const keyOf = ({ address, home }: Host): string => `${address}:${home}`;

export const isOfCluster = ({ hosts }: LastSeen, cluster: Cluster): boolean => cluster.hosts.some((host) => hosts.includes(keyOf(host)));

type Recorded = Pick<ResolvedCluster, 'cluster' | 'deploymentRecord'>;

const hasRecord = ({ sequence, deployments, damaged }: DeploymentRecord): boolean => sequence + deployments.length + damaged.length > 0;

function hadStateIn({ deployments }: LastSeen, { component, host }: Deployment): boolean {
  const instances = deployments.filter((one) => one.component === component);
  return instances.some((one) => one.hadState === true && (one.host === host || instances.length === 1));
}

const withState = (deployment: Deployment, hadState: boolean): Deployment => (hadState ? { ...deployment, hadState } : deployment);

/** The hosts' own record, if they have one. A machine that has never seen the cluster provisions blank hosts without any. */
export function recordAfterLoss({ cluster, deploymentRecord }: Recorded, seen: LastSeen | undefined): DeploymentRecord {
  if (seen === undefined || hasRecord(deploymentRecord)) return deploymentRecord;
  const components = seen.deployments.map(({ component }) => component);
  const deployments = withCarried([], components, cluster).map((one) => withState(one, hadStateIn(seen, one)));
  return { ...deploymentRecord, deployments, isLastSeen: true };
}

/** `earlier` if the hosts have nothing newer to tell. */
export function lastSeenOf(resolved: Recorded, facts: FactsByHost, earlier: LastSeen | undefined): LastSeen | undefined {
  const { cluster, deploymentRecord: record } = resolved;
  const isUnlaunched = appliedInventoriesOf(cluster, facts).length > 0 && (earlier?.deployments.length ?? 0) === 0;
  const isPartial = record.damaged.length > 0 || (record.sequence === 0 && cluster.hosts.some(({ name }) => !facts.has(name)));
  if (isPartial || !(hasRecord(record) || isUnlaunched)) return earlier;
  const deployments = record.deployments.map((one) => {
    const hasState = FEATURES.map((feature) => feature.hasRoleState?.(one, cluster, facts)).find((known) => known !== undefined);
    const wasStateful = one.hadState === true || (earlier !== undefined && hadStateIn(earlier, one));
    return withState({ component: one.component, host: one.host }, one.component === HOT_LIST_JOB || (hasState ?? wasStateful));
  });
  return { hosts: cluster.hosts.map(keyOf), deployments };
}

export function emptyRebuildConsequences({ deploymentRecord, placed }: ResolvedCluster, facts: FactsByHost): readonly Consequence[] {
  if (deploymentRecord.isLastSeen !== true || placed.some((one) => instanceHoldsData(one, facts))) return [];
  const text =
    'these hosts have lost the cluster that this machine last saw on them, with all its records. If their disks are just not mounted, ' +
    'mount them instead. Otherwise, run "fams-ops restore DIR" after this, and before "fams-ops launch"';
  return [{ kind: 'affects-clients', text, terminalQuestion: 'creates an empty cluster in place of a lost one' }];
}
