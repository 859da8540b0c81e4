// The files of an application on its host, and the place of its checkpoint.
import type { Cluster, Host } from '../../model/cluster.js';
import { applicationComponentOf } from '../../model/queries/applications.js';
import { CHECKPOINTS_DIR, hostDirsOf } from '../../service-files/paths.js';
import { sharedStorageOf, type Application } from './settings.js';

/** templates/applications/application.before and the launcher's classes describe the files in the run directory. */
export function applicationPathsOf(name: string, cluster: Cluster, host: Host) {
  const dirs = hostDirsOf(cluster, host);
  const component = applicationComponentOf(name);
  const conf = `${dirs.conf}/${component}`;
  const run = `${dirs.run}/${component}`;
  return {
    /** `conf`, `run`, `log` and `bundles` are prefixes. */
    conf,
    run,
    log: `${dirs.log}/${component}`,
    bundles: `${dirs.bundles}/${component}`,
    scratch: `${dirs.tmp}/${component}`,
    work: `${dirs.base}/spark/applications/${name}`,
    secrets: `${conf}.secrets`,
    version: `${conf}.version.properties`,
    lastRunVersion: `${run}.current/version.properties`,
    state: `${run}.state`,
    rejected: `${run}.rejected`,
    /** Exists once the checkpoint has content, and has its location. See Checkpoint.java. */
    stamp: `${run}.checkpoint`,
    resetRequest: `${run}.reset`,
  } as const;
}

/** A path, or an `s3a://` URL. */
export function checkpointOf(application: Application, cluster: Cluster, host: Host): string {
  const storage = sharedStorageOf(application, cluster);
  if (storage === undefined) return `${hostDirsOf(cluster, host).base}/${CHECKPOINTS_DIR}/${application.name}`;
  return `${storage.kind === 'directory' ? storage.directory : storage.url}/${CHECKPOINTS_DIR}/${cluster.name}/${application.name}`;
}

/** On Kafka 0.8, the children of this znode have the addresses of the applications' hosts. */
export const assignmentsZnodeOf = ({ name }: Pick<Cluster, 'name'>): string => `/fams-ops/${name}/applications`;
