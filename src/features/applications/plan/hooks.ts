import type { Feature } from '../../../feature.js';
import { recordedMirrorOf } from '../../mirror/model/record.js';
import { FIRST_EPOCH } from '../../mirror/model/state.js';
import { readMirrorState } from '../../mirror/plan/hooks.js';
import type { Cluster, Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { applicationComponentOf, applicationNameOf, isApplication } from '../../../model/queries/applications.js';
import { codeRecordPath, recordedApplicationsOf } from '../model/code-record.js';
import { applicationPathsOf } from '../model/paths.js';
import { relocateApplications, withoutApplicationRoles } from '../model/placement.js';
import { applicationsOf, type Application } from '../model/settings.js';
import { hasApplicationState } from './lost-state.js';

const runsOn = ({ name }: Application, { roles }: Host): boolean => roles.includes(applicationComponentOf(name));

export const applicationsPlan: Feature['plan'] = {
  // These files are read on every host, because the application may have run on another one before, or been moved there since.
  statePathsOf: (cluster, host) => [
    ...applicationsOf(cluster).flatMap((application) => statePathsOf(application.name, cluster, host, runsOn(application, host))),
    ...(cluster.applications === undefined ? [] : [codeRecordPath(cluster, host)]),
  ],
  secretPathsOf: (cluster, host) =>
    applicationsOf(cluster).flatMap((one) => (runsOn(one, host) ? [applicationPathsOf(one.name, cluster, host).secrets] : [])),
  removedRolePathsOf: (component, cluster, host) => statePathsOf(applicationNameOf(component), cluster, host, false),
  relocateRoles: relocateApplications,
  // A standby runs no application, because the primary's copy works on the same records.
  withoutSuspendedRoles: (cluster, facts) =>
    applicationsOf(cluster).length > 0 && recordedMirrorOf(cluster, facts)?.record?.role === 'standby'
      ? withoutApplicationRoles(cluster)
      : cluster,
  isSuspendedRole: (component, cluster, facts) =>
    isApplication(component) && readMirrorState(cluster, facts).mirror?.record?.role === 'standby',
  inheritedRolesOf: applicationsAfterFailover,
  formerlyLaunchedRolesOf: recordedApplicationsOf,
  hasRoleState: hasApplicationState,
};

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

/** Follows from the role, so that no interrupted failover can leave the applications unexpected. */
export function applicationsAfterFailover(cluster: Cluster, facts: FactsByHost): readonly string[] {
  const record = applicationsOf(cluster).length > 0 ? recordedMirrorOf(cluster, facts)?.record : undefined;
  const hasTakenOver = record?.role === 'primary' && record.epoch > FIRST_EPOCH;
  return hasTakenOver ? applicationsOf(cluster).map(({ name }) => applicationComponentOf(name)) : [];
}
