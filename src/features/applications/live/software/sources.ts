// The software of the applications: their code, their dependencies, PySpark and the S3 client.
import type { PinnedJar } from '../../../../bundle/lock.js';
import type { SoftwareSource } from '../../../../bundle/obtain.js';
import type { Cluster, HostName } from '../../../../model/cluster.js';
import { applicationComponentOf } from '../../../../model/queries/applications.js';
import { KAFKA_CLIENT_BUNDLE, needsSpark, programBundlesOf } from '../../model/bundles.js';
import { applicationsOf, findApplication, sharedStorageOf, usesSpark, type Program } from '../../model/settings.js';
import { pythonHostsOf, pythonSearchPathOf } from './host-python.js';
import { lockFileOf } from './lock-files.js';
import type { PackagesRequest } from './packages.js';
import { readWheelLock } from './wheel-lock.js';
import type { WheelsRequest } from './wheels.js';

type Release = SoftwareSource['release'];

const releaseOf = (name: string, version = 'unversioned'): Release => ({ name, version, directory: name });

/** Bundles that applications share are listed once. */
export function applicationSoftware(cluster: Cluster): readonly SoftwareSource[] {
  const sources = applicationsOf(cluster).flatMap(({ name, program, host }) => {
    const component = applicationComponentOf(name);
    return programSoftware(component, program, cluster, cluster.hosts.find(({ roles }) => roles.includes(component))?.name ?? host);
  });
  return [...new Map(sources.map((source) => [source.release.name, source])).values()];
}

/**
 * One source for each bundle of `programBundlesOf`.
 * @param prefix also names the lock files
 * @param host the driver's, which is asked for its Python when the requirements are first resolved
 */
export function programSoftware(prefix: string, program: Program, cluster: Cluster, host: HostName): readonly SoftwareSource[] {
  const { code, wheels, packages, pyspark, s3 } = programBundlesOf(prefix, program, sharedStorageOf({ program }, cluster));
  const { version: spark } = cluster.software.spark;
  const { requirements, python } = program;
  const locked = (name: string): Pick<WheelsRequest, 'release' | 'lockFile'> => ({
    release: releaseOf(name),
    lockFile: lockFileOf(name, cluster),
  });
  const sources = [codeSource(releaseOf(code), prefix, program, cluster)];
  if (wheels !== undefined && requirements !== null)
    sources.push(
      wheelsSource({
        ...locked(wheels),
        file: requirements.path,
        python,
        hosts: pythonHostsOf(program, host, cluster),
        spark: usesSpark({ program }) ? spark : null,
        searchPath: pythonSearchPathOf(findApplication(cluster, prefix)),
      }),
    );
  if (packages !== undefined)
    sources.push(packagesSource({ ...locked(packages), packages: program.packages, spark: usesSpark({ program }) ? spark : null }));
  if (pyspark !== undefined) sources.push(pysparkSource(releaseOf(pyspark, spark)));
  if (s3 !== undefined) sources.push(jarsSource(releaseOf(s3, spark), async () => (await import('./s3.js')).s3JarsOf(spark)));
  if (!needsSpark(program, cluster))
    sources.push(
      jarsSource(releaseOf(KAFKA_CLIENT_BUNDLE, spark), async () => (await import('./kafka-client.js')).kafkaClientJarsOf(spark)),
    );
  return sources;
}

const codeSource = (release: Release, codeOf: string, program: Program, cluster: Cluster): SoftwareSource => ({
  release,
  isUserDefined: true,
  codeOf,
  identify: async (options) => (await import('./code.js')).identifyCode(program, release, cluster, options),
  obtain: async (options) => (await import('./code.js')).obtainCode(program, release, cluster, options),
});

const wheelsSource = (request: WheelsRequest): SoftwareSource => ({
  release: request.release,
  isUserDefined: true,
  obtain: async (options) => (await import('./wheels.js')).obtainWheels(request, options),
  pinnedIdentity: async () => (await import('./wheels.js')).wheelsIdentityOf(request),
  libraries: async () => (await readWheelLock(request.lockFile))?.wheels,
});

function packagesSource(request: PackagesRequest): SoftwareSource {
  const { release } = request;
  const libraries = async (): Promise<readonly PinnedJar[] | undefined> => (await import('./packages.js')).findLockedJars(request);
  return {
    release,
    isUserDefined: true,
    libraries,
    obtain: async (options) => (await import('./packages.js')).obtainPackages(request, options),
    pinnedIdentity: async () => {
      const jars = await libraries();
      return jars && (await import('./locked-jars.js')).jarsIdentityOf(jars, release);
    },
  };
}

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

function jarsSource(release: Release, libraries: () => Promise<readonly PinnedJar[]>): SoftwareSource {
  return {
    release,
    libraries,
    obtain: async (options) => (await import('./locked-jars.js')).obtainJars(await libraries(), release, options),
    pinnedIdentity: async () => (await import('./locked-jars.js')).jarsIdentityOf(await libraries(), release),
  };
}
