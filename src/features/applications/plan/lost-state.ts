// The state that an application had before every host lost its disks. Kafka's marker of that state is then gone too.
import type { Cluster } from '../../../model/cluster.js';
import type { Deployment, DeploymentRecord } from '../../../model/deployments.js';
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action } from '../../../model/plan/action.js';
import { applicationPathsOf } from '../model/paths.js';
import { findApplication, hasInstances } from '../model/settings.js';
import { formatStamp } from '../model/stamp.js';
import { textOnHost } from '../model/state.js';
import { stampOn, type DeployedApplication } from './deployed.js';
import { hasLeftFiles } from './moves.js';

export function hasApplicationState({ component, host: hostName }: Deployment, cluster: Cluster, facts: FactsByHost): boolean | undefined {
  const application = findApplication(cluster, component);
  const host = cluster.hosts.find(({ name }) => name === hostName);
  if (application === undefined || host === undefined) return undefined;
  if (application.state === 'cache') return false;
  const state = textOnHost(facts.get(hostName), applicationPathsOf(application.name, cluster, host).state);
  const stamp = stampOn(host, application.name, cluster, facts);
  if ((stamp !== null && stamp.start !== 'fresh') || hasLeftFiles(state)) return true;
  return state === null ? undefined : false;
}

/** True until a restore, a reset or a launch has dealt with it. */
export function lacksFormerState(
  { application, placed: { instance }, host, paths }: DeployedApplication,
  { cluster, deploymentRecord }: { readonly cluster: Cluster; readonly deploymentRecord: DeploymentRecord },
  facts: FactsByHost,
): boolean {
  const hosts = hasInstances(application) ? [instance.host] : cluster.hosts;
  return (
    deploymentRecord.deployments.some(
      (one) => one.hadState === true && one.component === instance.component && hosts.some(({ name }) => name === one.host),
    ) &&
    hosts.every((one) => stampOn(one, application.name, cluster, facts) === null) &&
    [paths.lastRunVersion, paths.resetRequest, paths.changes].every((path) => textOnHost(host, path) === null)
  );
}

/** The launcher holds an application that has a stamp and no checkpoint. */
export const formerStateStamp = ({ application, placed: { instance }, paths, checkpoint }: DeployedApplication): Action => ({
  ...actionHead(instance.host.name, instance.component, 'file', paths.stamp),
  summary: `record that ${application.name} needs the state that it had before the cluster was lost`,
  path: paths.stamp,
  text: formatStamp(checkpoint, undefined),
  mode: 0o600,
});

export const formerStateWarning = ({ application: { name } }: DeployedApplication): string =>
  `application ${name} had state before the cluster was built again, and is held if that is gone. Run "fams-ops restore DIR" first: it also restores the topics, which it can no longer do once they have new records`;
