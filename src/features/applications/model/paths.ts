// The files of an application on its host, and the place of its checkpoint.
import type { Cluster, Host } from '../../../model/cluster.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { CHECKPOINTS_DIR, hostDirsOf } from '../../../service-files/paths.js';
import { sharedStorageOf, type Application } from './settings.js';
import type { PlaceRoots } from './places.js';

/** templates/applications/application.before and the launcher's classes describe the files in the run directory. */
export function applicationPathsOf(name: string, cluster: Cluster, host: Host) {
  const dirs = hostDirsOf(cluster, host);
  const component = applicationComponentOf(name);
  const conf = `${dirs.conf}/${component}`;
  const run = `${dirs.run}/${component}`;
  return {
    base: dirs.base,
    /** `conf`, `run`, `log` and `bundles` are prefixes. */
    conf,
    run,
    log: `${dirs.log}/${component}`,
    bundles: `${dirs.bundles}/${component}`,
    scratch: `${dirs.tmp}/${component}`,
    work: `${dirs.base}/spark/applications/${name}`,
    secrets: `${conf}.secrets`,
    placement: `${conf}.placement.properties`,
    version: `${conf}.version.properties`,
    lastRunVersion: `${run}.current/version.properties`,
    state: `${run}.state`,
    rejected: `${run}.rejected`,
    /** Exists once the checkpoint has content, and has its location. See Checkpoint.java. */
    stamp: `${run}.checkpoint`,
    /** While it exists, the start script runs the version in its first line. Further lines say why the update has failed. */
    pinned: `${run}.pinned`,
    /** The version to go back to, until all instances have been updated. */
    previous: `${run}.previous`,
    beforeScript: `${conf}.before-command.sh`,
    /** The digest of the version for which `before` has last succeeded on this host. */
    beforeDone: `${run}.before-done`,
    resetRequest: `${run}.reset`,
    changes: `${run}.changes`,
    queries: `${run}.queries`,
    failovers: `${run}.failovers`,
    localCheckpoint: `${dirs.base}/${CHECKPOINTS_DIR}/${name}`,
  } as const;
}

export type ApplicationPaths = ReturnType<typeof applicationPathsOf>;

export function placeRootsOf(application: Application, cluster: Cluster, host: Host): PlaceRoots {
  const { localCheckpoint, run, work } = applicationPathsOf(application.name, cluster, host);
  const code = `${run}.current/code`;
  const storage = sharedStorageOf(application, cluster);
  if (storage === undefined) return { checkpoint: localCheckpoint, code, work };
  const root = storage.kind === 'directory' ? storage.directory : storage.url;
  return { checkpoint: `${root}/${CHECKPOINTS_DIR}/${cluster.name}/${application.name}`, code, work: root };
}

/** A path, or an `s3a://` URL. */
export const checkpointOf = (application: Application, cluster: Cluster, host: Host): string =>
  placeRootsOf(application, cluster, host).checkpoint;

/** On Kafka 0.8, the children of this znode have the addresses of each application's hosts, separated by commas. */
export const assignmentsZnodeOf = ({ name }: Pick<Cluster, 'name'>): string => `/fams-ops/${name}/applications`;
