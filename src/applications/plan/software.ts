// Where a host has the software of a program.
import { dirname } from 'node:path/posix';
import type { Instance, ResolvedInstances, SoftwareInstallPaths } from '../../model/component.js';
import { hostDirsOf, planBundleInstall } from '../../service-files/paths.js';
import { JOBS_JAR, sparkBundle, sparkJarsClasspath, streamingJobsBundle } from '../../streaming/index.js';
import type { ProgramBundles } from '../model/bundles.js';

export interface InstalledProgram {
  readonly spark: SoftwareInstallPaths;
  /** The directory of Spark's jars. */
  readonly sparkJars: string;
  readonly jobsJar: string;
  /** The user's own: the code, and any wheels and Maven packages. */
  readonly parts: readonly SoftwareInstallPaths[];
  readonly pyspark: SoftwareInstallPaths | undefined;
  readonly s3: SoftwareInstallPaths | undefined;
  readonly all: readonly SoftwareInstallPaths[];
}

export function installedProgramOf(names: ProgramBundles, instance: Instance, resolved: ResolvedInstances): InstalledProgram {
  const { bundles } = hostDirsOf(resolved.cluster, instance.host);
  const install = (...some: readonly (string | undefined)[]): readonly SoftwareInstallPaths[] =>
    some.flatMap((name) => (name === undefined ? [] : [planBundleInstall(name, instance, resolved, `${bundles}/${name}`)]));
  const spark = sparkBundle(instance, resolved);
  const jobs = streamingJobsBundle(instance, resolved);
  const parts = install(names.code, names.wheels, names.packages);
  return {
    spark,
    sparkJars: dirname(sparkJarsClasspath(instance, resolved)),
    jobsJar: `${jobs.dir}/${JOBS_JAR}`,
    parts,
    pyspark: install(names.pyspark)[0],
    s3: install(names.s3)[0],
    all: [spark, jobs, ...install(names.pyspark, names.s3), ...parts],
  };
}
