// An instance of an application of the inventory, with what its host reports of it.
import type { Cluster, Host, HostName } from '../../../model/cluster.js';
import type { FactsByHost, HostFacts, ServiceFacts } from '../../../model/facts.js';
import { isApplication } from '../../../model/queries/applications.js';
import type { PlacedInstance, ResolvedCluster } from '../../../model/resolved.js';
import { isServiceActive } from '../../../service-files/actions.js';
import { applicationPathsOf, checkpointOf, type ApplicationPaths } from '../model/paths.js';
import { findApplication, type Application } from '../model/settings.js';
import {
  parseApplicationState,
  parseRejection,
  parseRevertedUpdate,
  textOnHost,
  type ApplicationState,
  type Failure,
  type ScheduleState,
} from '../model/state.js';
import { parseQueryReport, reportedQueriesOf, type ReportedQuery } from '../model/queries.js';
import { versionDigestIn } from './launcher-files.js';
import { parseStamp, type Stamp } from '../model/stamp.js';

export interface DeployedApplication {
  readonly application: Application;
  readonly placed: PlacedInstance;
  readonly paths: ApplicationPaths;
  readonly checkpoint: string;
  /** Undefined if the host could not be read. */
  readonly host: HostFacts | undefined;
  readonly service: ServiceFacts | undefined;
  /** Null unless the running process has written it. */
  readonly state: ApplicationState | null;
  /** Also between the processes of two runs. Null without `every`. */
  readonly schedule: ScheduleState | null;
  /** The structured queries as the launcher has last seen them, also while it is stopped. */
  readonly queries: readonly ReportedQuery[];
  /** Why the installed version does not run, while an earlier one does. */
  readonly rejection: Failure | null;
  /** Whether it runs the version that `launch` has chosen, whatever is installed. */
  readonly isPinned: boolean;
  /** Whether it is pinned without any version, so that it cannot start. */
  readonly isUndeployed: boolean;
  /** Whether a `launch` has begun to update it, and has neither completed nor reverted that. */
  readonly isUpdating: boolean;
  /** The hosts outside its own on which its service is running or starting, and does not just wait for a checkpoint. */
  readonly activeElsewhere: readonly HostName[];
}

export const stampOn = (host: Host, name: string, cluster: Cluster, facts: FactsByHost): Stamp | null =>
  parseStamp(textOnHost(facts.get(host.name), applicationPathsOf(name, cluster, host).stamp));

export function deployedApplicationsOf(
  { cluster, placed: all }: Pick<ResolvedCluster, 'cluster' | 'placed'>,
  facts: FactsByHost,
): readonly DeployedApplication[] {
  return all.flatMap((placed) => {
    const { instance } = placed;
    const application = isApplication(instance.component) ? findApplication(cluster, instance.component) : undefined;
    if (application === undefined) return [];
    const paths = applicationPathsOf(application.name, cluster, instance.host);
    const host = facts.get(instance.host.name);
    const service = host?.services[instance.component];
    const state = parseApplicationState(textOnHost(host, paths.state) ?? '');
    const rejected = textOnHost(host, paths.rejected);
    const pinned = textOnHost(host, paths.pinned);
    const reverted = parseRevertedUpdate(pinned);
    return {
      application,
      placed,
      paths,
      checkpoint: checkpointOf(application, cluster, instance.host),
      host,
      service,
      state: state?.pid === (service?.pid ?? service?.attemptPid) ? state : null,
      schedule: state?.schedule ?? null,
      queries: reportedQueriesOf(parseQueryReport(textOnHost(host, paths.queries))),
      rejection: reverted ?? (rejected === null ? null : parseRejection(rejected)),
      isPinned: pinned !== null,
      isUndeployed: pinned?.startsWith('\n') === true,
      isUpdating: reverted === null && (pinned ?? textOnHost(host, paths.previous)) !== null,
      activeElsewhere: cluster.hosts
        .filter(
          (other) => !other.roles.includes(instance.component) && isServiceActive(facts.get(other.name)?.services[instance.component]),
        )
        .filter((other) => stampOn(other, application.name, cluster, facts)?.isMoved !== true)
        .map(({ name }) => name),
    };
  });
}

/** The digest of the version in the inventory. */
export const plannedVersionOf = ({ placed, paths }: DeployedApplication): string | undefined =>
  versionDigestIn(placed.layout.files.find(({ path }) => path === paths.version)?.text ?? null);

/** The digest of the version that its host has last started. */
export const runningVersionOf = ({ host, paths }: DeployedApplication): string | undefined =>
  versionDigestIn(textOnHost(host, paths.lastRunVersion));
