// What `launch` has started and nothing has removed. The health checks expect all of it, whatever the hosts still have.
import type { ComponentName, HostName } from './cluster.js';
import { HOT_LIST_JOB } from './queries/jobs.js';

/** One instance of a component of the streaming tier. */
export interface Deployment {
  readonly component: ComponentName;
  readonly host: HostName;
  /** Set while it is known only from the files of a release that kept no record. */
  readonly isAdopted?: true | undefined;
  /** Set from a rebuild, a restore or a failover until it is started on this cluster. */
  readonly isCarried?: true | undefined;
  /** Set from a rebuild until it is launched, if it had state before. */
  readonly hadState?: true | undefined;
}

export interface DeploymentRecord {
  /** Orders the copies, and is raised under the cluster lock. 0 if no host has a copy. */
  readonly sequence: number;
  readonly deployments: readonly Deployment[];
  /** The hosts whose copy cannot be read, if the other copies are no majority. A newer record may then have been missed. */
  readonly damaged: readonly HostName[];
  /** Set if no host has a record, and `deployments` is what the operator's machine last saw on them. */
  readonly isLastSeen?: true;
}

export const NO_DEPLOYMENTS: DeploymentRecord = { sequence: 0, deployments: [], damaged: [] };

export const deploymentName = ({ host, component }: Deployment): string => `${host}/${component}`;

export const isDeployed = ({ deployments }: Pick<DeploymentRecord, 'deployments'>, component: ComponentName, host?: HostName): boolean =>
  deployments.some((one) => one.component === component && (host === undefined || one.host === host));

/** Whether the calculator has run before a rebuild, and neither a restore nor a launch has followed. */
export const hadTotals = ({ deployments }: DeploymentRecord): boolean =>
  deployments.some(({ component, isCarried, hadState }) => component === HOT_LIST_JOB && isCarried === true && hadState === true);
