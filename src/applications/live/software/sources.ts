// The software of the applications: their code, their dependencies, PySpark and the S3 client.
import type { SoftwareSource } from '../../../bundle/obtain.js';
import type { Cluster, HostName } from '../../../model/cluster.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { programBundlesOf } from '../../model/bundles.js';
import { applicationsOf, sharedStorageOf, type Program } from '../../model/settings.js';

type Release = SoftwareSource['release'];

const releaseOf = (name: string, version = 'unversioned'): Release => ({ name, version, directory: name });

/** Bundles that applications share are listed once. */
export function applicationSoftware(cluster: Cluster): readonly SoftwareSource[] {
  const sources = applicationsOf(cluster).flatMap(({ name, program, host }) =>
    programSoftware(applicationComponentOf(name), program, cluster, host),
  );
  return [...new Map(sources.map((source) => [source.release.name, source])).values()];
}

/**
 * One source for each bundle of `programBundlesOf`.
 * @param prefix also names the lock files
 * @param _host is asked for its Python when the requirements are first resolved
 */
export function programSoftware(prefix: string, program: Program, cluster: Cluster, _host: HostName): readonly SoftwareSource[] {
  const { code, pyspark } = programBundlesOf(prefix, program, sharedStorageOf({ program }, cluster));
  return [
    codeSource(releaseOf(code), program),
    ...(pyspark === undefined ? [] : [pysparkSource(releaseOf(pyspark, cluster.software.spark.version))]),
  ];
}

const codeSource = (release: Release, program: Program): SoftwareSource => ({
  release,
  isUserDefined: true,
  obtain: async (options) => (await import('./code.js')).obtainCode(program, release, options),
});

const pysparkSource = (release: Release): SoftwareSource => ({
  release,
  obtain: async (options) => {
    const { obtainPyspark, readPysparkLock } = await import('./pyspark.js');
    return obtainPyspark(await readPysparkLock(release.version), release, options);
  },
  pinnedIdentity: async () => {
    const { pysparkIdentityOf, readPysparkLock } = await import('./pyspark.js');
    return pysparkIdentityOf(await readPysparkLock(release.version), release);
  },
});
