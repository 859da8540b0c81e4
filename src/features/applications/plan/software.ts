// Where a host has the software of a program.
import { dirname } from 'node:path/posix';
import type { Instance, ResolvedInstances, SoftwareInstallPaths } from '../../../model/component.js';
import { hostDirsOf, planBundleInstall } from '../../../service-files/paths.js';
import { JOBS_JAR, perSparkRelease, sparkBundle, sparkJarsClasspath, streamingJobsBundle } from '../../streaming/index.js';
import { KAFKA_CLIENT_BUNDLE, needsSpark, programBundlesOf } from '../model/bundles.js';
import { sharedStorageOf, type Program } from '../model/settings.js';

export interface InstalledProgram {
  /** Spark, or only its Kafka client. */
  readonly runtime: SoftwareInstallPaths;
  /** The directory of its jars. */
  readonly runtimeJars: string;
  readonly jobsJar: string;
  /** The user's own: the code, and any wheels and Maven packages. */
  readonly parts: readonly SoftwareInstallPaths[];
  readonly pyspark: SoftwareInstallPaths | undefined;
  readonly s3: SoftwareInstallPaths | undefined;
  readonly all: readonly SoftwareInstallPaths[];
}

export function installedProgramOf(program: Program, instance: Instance, resolved: ResolvedInstances): InstalledProgram {
  const names = programBundlesOf(instance.component, program, sharedStorageOf({ program }, resolved.cluster));
  const { bundles } = hostDirsOf(resolved.cluster, instance.host);
  const install = (...some: readonly (string | undefined)[]): readonly SoftwareInstallPaths[] =>
    some.flatMap((name) => (name === undefined ? [] : [planBundleInstall(name, instance, resolved, `${bundles}/${name}`)]));
  // A running program keeps these files open while another release is installed.
  const [pyspark, s3] = [names.pyspark, names.s3].map((name) =>
    name === undefined ? undefined : planBundleInstall(name, instance, resolved, perSparkRelease(`${bundles}/${name}`, resolved.cluster)),
  );
  const [client] = needsSpark(program, resolved.cluster) ? [] : install(KAFKA_CLIENT_BUNDLE);
  const runtime = client ?? sparkBundle(instance, resolved);
  const jobs = streamingJobsBundle(instance, resolved);
  const parts = install(names.code, names.wheels, names.packages);
  return {
    runtime,
    runtimeJars: client?.dir ?? dirname(sparkJarsClasspath(instance, resolved)),
    jobsJar: `${jobs.dir}/${JOBS_JAR}`,
    parts,
    pyspark,
    s3,
    all: [runtime, jobs, ...[pyspark, s3].filter((one) => one !== undefined), ...parts],
  };
}
