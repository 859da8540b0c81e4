import type { Cluster, Host } from '../model/cluster.js';
import type { SoftwareInstallPaths, Instance, Layout, ResolvedInstances } from '../model/component.js';
import { AppError } from '../errors/app-error.js';
import { javaBundleNameOf } from '../model/queries/java.js';

/** The base directory, which holds everything except data and software. */
export const baseDirOf = (cluster: Cluster, host: Host): string => `${host.home}/.fams-ops/${cluster.name}`;

export interface HostDirs {
  readonly base: string;
  readonly conf: string;
  readonly run: string;
  readonly log: string;
  readonly bundles: string;
  readonly bin: string;
  /** java.io.tmpdir, because /tmp may be full or mounted noexec. */
  readonly tmp: string;
}

export function hostDirsOf(cluster: Cluster, host: Host): HostDirs {
  const base = baseDirOf(cluster, host);
  return {
    base,
    conf: `${base}/conf`,
    run: `${base}/run`,
    log: `${base}/log`,
    bundles: `${base}/bundles`,
    bin: `${base}/bin`,
    tmp: `${base}/tmp`,
  };
}

/** Extended regular expression for the entries that fams-ops creates in the base directory. `destroy` keeps all other entries. */
export const BASE_DIR_ENTRY_PATTERN = '^(bin|bundles|conf|damaged|history|jmx-exporter|jobs|lock|log|run|spark|submitted|tmp)$';

/** In the base directory, or in spark.storage. Only `destroy --data` removes the former. */
export const CHECKPOINTS_DIR = 'checkpoints';

/** Logs and runtime state are private to the service user. The rest contains no secrets and stays readable for troubleshooting. */
export function baseDirLayout(host: Host, dirs: HostDirs): Layout['dirs'] {
  const publicDirs = [`${host.home}/.fams-ops`, dirs.base, dirs.conf, dirs.bundles, dirs.bin];
  const privateDirs = [dirs.run, dirs.log, dirs.tmp];
  return [...publicDirs.map((path) => ({ path, mode: 0o755 })), ...privateDirs.map((path) => ({ path, mode: 0o700 }))];
}

/** `dir` defaults to the archive's top-level directory name under the host's home. @throws AppError BUG if the bundle is unknown */
export function planBundleInstall(name: string, instance: Instance, resolved: ResolvedInstances, dir?: string): SoftwareInstallPaths {
  const bundle = resolved.bundles[name];
  if (bundle === undefined) throw new AppError('BUG', `unknown bundle "${name}"`, { todo: ['Report this bug.'] });
  const { bundles } = hostDirsOf(resolved.cluster, instance.host);
  const installDir = dir ?? `${instance.host.home}/${bundle.directory}`;
  return { bundle, dir: installDir, record: `${bundles}/${name}.record`, digestFile: `${bundles}/${name}.digest` };
}

/** Undefined unless the host has a `java.bundle`. All its archives share one install record, so that the earlier ones can be found. */
export function planJavaInstall(cluster: Cluster, host: Host, bundles: ResolvedInstances['bundles']): SoftwareInstallPaths | undefined {
  if (host.java.bundle === undefined) return undefined;
  const name = javaBundleNameOf(host.java.bundle);
  const bundle = bundles[name];
  if (bundle === undefined) throw new AppError('BUG', `unknown bundle "${name}"`, { todo: ['Report this bug.'] });
  const parent = hostDirsOf(cluster, host).bundles;
  return { bundle, dir: `${parent}/${name}`, record: `${parent}/java.record`, digestFile: `${parent}/java.digest` };
}
