// Lost state that Kafka's marker does not show: every host has lost its disks, or an instance succeeds one at another address.
import type { Cluster, HostName } from '../../../model/cluster.js';
import type { Deployment, DeploymentRecord } from '../../../model/deployments.js';
import type { FactsByHost } from '../../../model/facts.js';
import { actionHead, type Action } from '../../../model/plan/action.js';
import { applicationPathsOf } from '../model/paths.js';
import { findApplication, hasInstances, hostsOf } from '../model/settings.js';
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

interface Expectation {
  readonly cluster: Cluster;
  readonly deploymentRecord: DeploymentRecord;
}

/** The lost host whose place a new instance takes. Its instance is taken to have had state, unless the others show that they have none. */
export function lostPredecessorOf(
  { application, placed: { instance } }: DeployedApplication,
  { cluster, deploymentRecord }: Expectation,
  facts: FactsByHost,
): HostName | undefined {
  const launched = deploymentRecord.deployments.filter(({ component }) => component === instance.component);
  const isNew = hasInstances(application) && launched.every(({ host }) => host !== instance.host.name);
  if (!isNew || application.state === 'cache') return undefined;
  const haveState = launched.map((one) => hasApplicationState(one, cluster, facts));
  if (haveState.includes(false) && !haveState.includes(true)) return undefined;
  return launched.find(({ host }) => !facts.has(host) && !hostsOf(application).includes(host))?.host;
}

/** True until a restore, a reset or a launch has dealt with it. */
export function lacksFormerState(deployed: DeployedApplication, expectation: Expectation, facts: FactsByHost): boolean {
  const { application, placed, host, paths } = deployed;
  const { cluster, deploymentRecord } = expectation;
  const hosts = hasInstances(application) ? [placed.instance.host] : cluster.hosts;
  const hadState = deploymentRecord.deployments.some(
    (one) => one.hadState === true && one.component === placed.instance.component && hosts.some(({ name }) => name === one.host),
  );
  return (
    (hadState || lostPredecessorOf(deployed, expectation, facts) !== undefined) &&
    hosts.every((one) => stampOn(one, application.name, cluster, facts) === null) &&
    [paths.lastRunVersion, paths.resetRequest, paths.changes].every((path) => textOnHost(host, path) === null)
  );
}

/** The launcher holds an application that has a stamp and no checkpoint. */
export const formerStateStamp = ({ application, placed: { instance }, paths, checkpoint }: DeployedApplication): Action => ({
  ...actionHead(instance.host.name, instance.component, 'file', paths.stamp),
  summary: `record that ${application.name} needs the state that was lost`,
  path: paths.stamp,
  text: formatStamp(checkpoint, undefined),
  mode: 0o600,
});

export function formerStateWarning(deployed: DeployedApplication, expectation: Expectation, facts: FactsByHost): string {
  const [{ name }, host] = [deployed.application, deployed.placed.instance.host.name];
  const predecessor = lostPredecessorOf(deployed, expectation, facts);
  return predecessor === undefined
    ? `application ${name} had state before the cluster was built again, and is held if that is gone. Run "fams-ops restore DIR" first: it also restores the topics, which it can no longer do once they have new records`
    : `application ${name} is held on ${host} without any state that it had on ${predecessor}. First run "fams-ops restore DIR --applications ${name} --limit ${host}", or "fams-ops applications reset ${name} --limit ${host}" to start without it`;
}
