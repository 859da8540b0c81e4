// An application has another principal on each host. Only those of its own hosts have ACLs, so the brokers reject a copy on any other host.
import type { Cluster, Host, KafkaUser } from '../../../model/cluster.js';
import { applicationComponentOf, type ApplicationComponent } from '../../../model/queries/applications.js';
import { SUBJECT_PREFIX } from '../../../model/queries/users.js';
import { sha256 } from '../../../util/sha256.js';
import type { Application } from './settings.js';

/** A hash of the address, because a common name is limited to 64 characters. */
export const instanceIdOf = ({ address }: Host): string => sha256(address).slice(0, 8);

export const certificateNameOf = (name: string, host: Host): ApplicationComponent =>
  applicationComponentOf(`${name}.${instanceIdOf(host)}`);

/** The name of the application that the principal belongs to; undefined for any other principal. */
export const applicationOfPrincipal = (principal: string): string | undefined => /^CN=app-([^.]+)\.[0-9a-f]{8}$/.exec(principal)?.[1];

/** The permissions of any client on a cluster without authentication. */
const OPEN_ACCESS = { read: [], write: [], manage: ['*'], groups: ['*'], transactions: ['*'] } as const;

/** The launcher notes in a config of this group whether the application has state; see StateMarker.java. */
const markerGroupOf = (name: string): string => `fams-ops-state-of-${name}`;

export function principalOf({ name, user, deployedAccess }: Application, { users }: Cluster, host: Host): KafkaUser {
  const access: KafkaUser = deployedAccess ?? users.find((one) => one.name === user) ?? { name, ...OPEN_ACCESS };
  return {
    ...access,
    name: `${SUBJECT_PREFIX}${certificateNameOf(name, host)}`,
    // With this kind, the name is the principal.
    credential: { kind: 'generated-password' },
    groups: [...new Set([...access.groups, name])],
    // Both, because a running launcher goes on using its marker while `host` becomes `hosts`, or the reverse.
    configuredGroups: [markerGroupOf(name), markerGroupOf(`${name}.${instanceIdOf(host)}`)],
  };
}
