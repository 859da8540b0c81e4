// The remedies for a Kafka 4 broker that has lost one of several disks.
import type { Remedy } from '../check.js';
import type { HostName } from '../cluster.js';
import { conditional, ops, remedy, restarts } from './remedy.js';

export const failedDiskRemedy = (host: HostName): Remedy =>
  remedy`If the disk has failed, mount an empty one or remove the directory from log.dirs. Then ${conditional(restarts('fams-ops replace', host))} copies its replicas from the other brokers.`;

export const missingDiskRemedy = (host: HostName, path: string): Remedy =>
  remedy`If the disk of ${path} is not mounted, mount it and run ${conditional(ops.restart('kafka', host))}. ${failedDiskRemedy(host)}`;
