// The contributions of the applications to planning. See src/registry/plan.ts.
import { recordedMirrorOf } from '../../mirror/model/record.js';
import type { Cluster, Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { applicationComponentOf, applicationNameOf } from '../../../model/queries/applications.js';
import { applicationPathsOf } from '../model/paths.js';
import { withoutApplicationRoles } from '../model/placement.js';
import { applicationsOf, secretVariablesOf, type Application } from '../model/settings.js';

const runsOn = ({ name }: Application, { roles }: Host): boolean => roles.includes(applicationComponentOf(name));

/** These files are read on every host, because the application may have run on another one before, or been moved there since. */
export const applicationStatePathsOf = (cluster: Cluster, host: Host): readonly string[] =>
  applicationsOf(cluster).flatMap((application) => statePathsOf(application.name, cluster, host, runsOn(application, host)));

export const removedApplicationPathsOf = (component: string, cluster: Cluster, host: Host): readonly string[] =>
  statePathsOf(applicationNameOf(component), cluster, host, false);

function statePathsOf(name: string, cluster: Cluster, host: Host, hasLayout: boolean): readonly string[] {
  const paths = applicationPathsOf(name, cluster, host);
  const { pinned, previous, beforeDone, stamp, resetRequest, changes, queries, failovers, rejected, lastRunVersion, state, version, conf } =
    paths;
  const ofLayout = hasLayout ? [] : [state, version, paths.placement, `${conf}.properties`, `${conf}.version.sh`];
  return [
    stamp,
    resetRequest,
    changes,
    queries,
    failovers,
    lastRunVersion,
    rejected,
    ...(hasLayout ? [pinned, previous, beforeDone] : ofLayout),
  ];
}

export const applicationSecretPathsOf = (cluster: Cluster, host: Host): readonly string[] =>
  applicationsOf(cluster).flatMap((application) =>
    runsOn(application, host) ? [applicationPathsOf(application.name, cluster, host).secrets] : [],
  );

export const applicationSecretVariablesOf = (cluster: Cluster): readonly string[] =>
  applicationsOf(cluster).flatMap((application) => Object.values(secretVariablesOf(application, cluster)));

/** A standby runs no application, because the primary's copy works on the same records. */
export const withoutApplicationsOnStandby = (cluster: Cluster, facts: FactsByHost): Cluster =>
  applicationsOf(cluster).length > 0 && recordedMirrorOf(cluster, facts)?.record?.role === 'standby'
    ? withoutApplicationRoles(cluster)
    : cluster;

const FIRST_EPOCH = 1;

/** Follows from the role, so that no interrupted failover can leave the applications unexpected. */
export function applicationsAfterFailover(cluster: Cluster, facts: FactsByHost): readonly string[] {
  const record = applicationsOf(cluster).length > 0 ? recordedMirrorOf(cluster, facts)?.record : undefined;
  const hasTakenOver = record?.role === 'primary' && record.epoch > FIRST_EPOCH;
  return hasTakenOver ? applicationsOf(cluster).map(({ name }) => applicationComponentOf(name)) : [];
}
