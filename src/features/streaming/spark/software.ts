import type { SoftwareVersions, SparkSoftware } from '../../../model/cluster.js';
import type { SoftwareInstallPaths, Instance, ResolvedInstances } from '../../../model/component.js';
import type { CdsArchive } from '../../../service-files/cds.js';
import { planBundleInstall, hostDirsOf } from '../../../service-files/paths.js';
import { sparkGenerationOf } from './generations.js';

/** The name of Spark's install directory does not depend on the top-level directory in the archive. */
export const sparkInstallDirs = ({ spark }: SoftwareVersions): readonly string[] => [sparkDir(spark)];

const sparkDir = ({ version }: SparkSoftware): string => `spark-${version}`;

export const sparkBundle = (instance: Instance, resolved: ResolvedInstances): SoftwareInstallPaths =>
  planBundleInstall('spark', instance, resolved, `${instance.host.home}/${sparkDir(resolved.cluster.software.spark)}`);

export const sparkJarsClasspath = (instance: Instance, resolved: ResolvedInstances): string =>
  `${sparkBundle(instance, resolved).dir}/${sparkGenerationOf(resolved.cluster).jars}/*`;

export const streamingJobsBundle = (instance: Instance, resolved: ResolvedInstances): SoftwareInstallPaths =>
  planBundleInstall('jobs', instance, resolved, `${hostDirsOf(resolved.cluster, instance.host).base}/jobs`);

export const JOBS_JAR = 'fams-jobs.jar';

export const jobsClassPath = (instance: Instance, resolved: ResolvedInstances): readonly string[] => [
  `${streamingJobsBundle(instance, resolved).dir}/${JOBS_JAR}`,
  sparkJarsClasspath(instance, resolved),
];

/** It has no classes of an application, so it outlasts their updates. */
export const sparkCdsArchive = (instance: Instance, resolved: ResolvedInstances): CdsArchive | undefined =>
  sparkGenerationOf(resolved.cluster).usesCds ? { name: 'spark', classPath: jobsClassPath(instance, resolved) } : undefined;
