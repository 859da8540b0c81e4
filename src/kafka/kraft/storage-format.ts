// Storage format parameters of a KRaft node. Only the initial controllers need Kafka's storage tool, which writes the initial voters.
import { createHash } from 'node:crypto';
import type { SoftwareInstallPaths, Instance, ResolvedInstances } from '../../model/component.js';
import type { StorageFormatSpec, InitialQuorum } from '../../model/membership.js';
import { instanceEndpoint, instancesOf } from '../../model/queries/instances.js';
import { CONTROLLER_LISTENER } from './config/listeners.js';
import { classPathOf } from './node-layout.js';

export const storageFormatParams = (
  { id }: Instance,
  { trust }: ResolvedInstances,
  initialQuorum: InitialQuorum | null,
): StorageFormatSpec => ({
  markerFile: 'meta.properties',
  lines: ['version=1', `cluster.id=${trust?.clusterId ?? ''}`, `node.id=${id}`],
  initialQuorum,
});

export const initialQuorumOf = (
  instance: Instance,
  resolved: ResolvedInstances,
  software: SoftwareInstallPaths,
  config: string,
): InitialQuorum => {
  const clusterId = resolved.trust?.clusterId ?? '';
  return {
    java: `${instance.java.home}/bin/java`,
    classPath: classPathOf(software),
    config,
    clusterId,
    voters: instancesOf(resolved, 'controller')
      .map((voter) => `${voter.id}@${instanceEndpoint(voter, CONTROLLER_LISTENER.port)}:${initialDirectoryId(clusterId, voter.id)}`)
      .join(','),
  };
};

/** The initial directory id. It is derived from the cluster id, so all hosts agree on it even after an interrupted run. */
const initialDirectoryId = (clusterId: string, id: number): string =>
  createHash('sha256').update(`${clusterId} ${id}`).digest().subarray(0, 16).toString('base64url');
