// Gives hosts the roles of the applications that run on them.
import type { Cluster, ComponentSettings, Host, HostName } from '../../../model/cluster.js';
import { applicationComponentOf, isApplication } from '../../../model/queries/applications.js';
import { applicationsOf, hostsOf, sharedStorageOf, type Application } from './settings.js';

const settingsOf = ({ memory, jvmOptions }: Application): ComponentSettings => ({
  heap: memory,
  jvmOptions,
  ports: {},
  dirs: {},
  config: {},
});

/** Replaces the application roles that the hosts have. */
export const withApplicationRoles = (
  hosts: readonly Host[],
  applications: readonly Application[],
  placementOf: (application: Application) => readonly HostName[] = hostsOf,
): readonly Host[] =>
  hosts.map((host) => {
    const own = applications.filter((application) => placementOf(application).includes(host.name));
    const added = own.map((application) => [applicationComponentOf(application.name), settingsOf(application)] as const);
    return {
      ...host,
      roles: [...host.roles.filter((role) => !isApplication(role)), ...added.map(([component]) => component)],
      settings: Object.fromEntries([...Object.entries(host.settings).filter(([role]) => !isApplication(role)), ...added]),
    };
  });

/** While its host is unreachable, an application with shared storage belongs on the first Spark worker that is not. */
export function relocateApplications(cluster: Cluster, isReachable: (host: HostName) => boolean): Cluster {
  const applications = applicationsOf(cluster);
  const substitute = cluster.hosts.find(({ name, roles }) => roles.includes('spark-worker') && isReachable(name));
  const moves = (application: Application): boolean =>
    !isReachable(application.host) && sharedStorageOf(application, cluster) !== undefined;
  if (substitute === undefined || !applications.some(moves)) return cluster;
  return { ...cluster, hosts: withApplicationRoles(cluster.hosts, applications, (one) => (moves(one) ? [substitute.name] : hostsOf(one))) };
}

export const withoutApplicationRoles = (cluster: Cluster): Cluster => ({
  ...cluster,
  hosts: withApplicationRoles(cluster.hosts, []),
});
