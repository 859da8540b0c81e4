// An application of the inventory, with what its host reports of it.
import type { Cluster, Host, HostName } from '../../model/cluster.js';
import type { FactsByHost, HostFacts, ServiceFacts } from '../../model/facts.js';
import { isApplication } from '../../model/queries/applications.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { isServiceActive } from '../../service-files/actions.js';
import { applicationPathsOf, checkpointOf } from '../model/paths.js';
import { findApplication, type Application } from '../model/settings.js';
import { parseApplicationState, parseRejection, textOnHost, type ApplicationState, type Failure } from '../model/state.js';

export interface DeployedApplication {
  readonly application: Application;
  readonly placed: PlacedInstance;
  readonly paths: ReturnType<typeof applicationPathsOf>;
  readonly checkpoint: string;
  /** Undefined if the host could not be read. */
  readonly host: HostFacts | undefined;
  readonly service: ServiceFacts | undefined;
  /** Null unless the running process has written it. */
  readonly state: ApplicationState | null;
  /** Why the installed version does not run, while an earlier one does. */
  readonly rejection: Failure | null;
  /** The other hosts on which its service is running or starting, and does not just wait for a checkpoint. */
  readonly activeElsewhere: readonly HostName[];
}

/** A host's record that the application has a checkpoint; see Checkpoint.java. */
export interface Stamp {
  readonly location: string;
  readonly start?: string | undefined;
  /** Whether the application has not run on this host since it was moved there. */
  readonly isMoved?: boolean;
}

export function stampOn(host: Host, name: string, cluster: Cluster, facts: FactsByHost): Stamp | null {
  const text = textOnHost(facts.get(host.name), applicationPathsOf(name, cluster, host).stamp);
  const [location, start, moved] = text?.trim().split('\n') ?? [];
  return location === undefined ? null : { location, start, isMoved: moved !== undefined };
}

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
    return {
      application,
      placed,
      paths,
      checkpoint: checkpointOf(application, cluster, instance.host),
      host,
      service,
      state: state?.pid === (service?.pid ?? service?.attemptPid) ? state : null,
      rejection: rejected === null ? null : parseRejection(rejected),
      activeElsewhere: cluster.hosts
        .filter((other) => other.name !== instance.host.name && isServiceActive(facts.get(other.name)?.services[instance.component]))
        .filter((other) => stampOn(other, application.name, cluster, facts)?.isMoved !== true)
        .map(({ name }) => name),
    };
  });
}
