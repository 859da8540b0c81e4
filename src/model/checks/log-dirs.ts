// The remedies for a data directory that is lost or unusable.
import type { Remedy } from '../check.js';
import type { HostName } from '../cluster.js';
import type { HostFacts } from '../facts.js';
import { changes, conditional, on, ops, remedy, restarts } from './remedy.js';

export const failedDiskRemedy = (host: HostName): Remedy =>
  remedy`If the disk has failed, mount an empty one or remove the directory from log.dirs. Then ${conditional(restarts('fams-ops replace', host))} copies its replicas from the other brokers.`;

export const missingDiskRemedy = (host: HostName, path: string): Remedy =>
  remedy`If the disk of ${path} is not mounted, mount it and run ${conditional(ops.restart('kafka', host))}. ${failedDiskRemedy(host)}`;

export const unreadableDirRemedy = ({ host, user }: Pick<HostFacts, 'host' | 'user'>, path: string): Remedy =>
  remedy`If it has this cluster's data and another owner, as after a copy with sudo, run ${conditional(on(host, changes('chown', '-R', user, path)))} as root. Otherwise set a different directory in the inventory.`;
