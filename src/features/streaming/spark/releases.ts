// What differs between the releases of one Spark generation.
import type { Cluster } from '../../../model/cluster.js';
import releases from './4/releases.json' with { type: 'json' };
import { sparkGenerationOf } from './generations.js';

type Selection = Pick<Cluster, 'software'>;

/** `4.1` of `4.1.4`. */
export const sparkMinorOf = (version: string): string => version.split('.', 2).join('.');

/** The oldest Python that the release's PySpark runs on. Throws a plain Error for Spark 1.3.1, which has no PySpark here. */
export function minPythonOf(sparkVersion: string): string {
  const release = releases.find(({ version }) => version === sparkVersion);
  if (release === undefined) throw new Error(`no PySpark for Spark ${sparkVersion}`);
  return release.minPython;
}

/** The release as paths and files on the hosts name it; null for the one that they imply. */
export const namedSparkReleaseOf = (cluster: Selection): string | null =>
  cluster.software.spark.version === sparkGenerationOf(cluster).impliedRelease ? null : cluster.software.spark.version;

/** For a directory whose content only one release of Spark can use. */
export function perSparkRelease(path: string, cluster: Selection): string {
  const release = namedSparkReleaseOf(cluster);
  return release === null ? path : `${path}-${release}`;
}

/** Undefined unless the release is known to fail on a later Java. */
export const maxJavaOf = ({ spark }: Cluster['software']): number | undefined =>
  releases.find(({ version }) => version === spark.version)?.maxJava;
