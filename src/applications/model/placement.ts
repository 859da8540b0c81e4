// Gives hosts the roles of the applications that run on them.
import type { ComponentSettings, Host, HostName } from '../../model/cluster.js';
import { applicationComponentOf, isApplication } from '../../model/queries/applications.js';
import type { Application } from './settings.js';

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
  hostOf: (application: Application) => HostName,
): readonly Host[] =>
  hosts.map((host) => {
    const own = applications.filter((application) => hostOf(application) === host.name);
    const added = own.map((application) => [applicationComponentOf(application.name), settingsOf(application)] as const);
    return {
      ...host,
      roles: [...host.roles.filter((role) => !isApplication(role)), ...added.map(([component]) => component)],
      settings: Object.fromEntries([...Object.entries(host.settings).filter(([role]) => !isApplication(role)), ...added]),
    };
  });
