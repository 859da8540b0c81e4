// Without a Spark cluster, a job runs in one JVM. Each run has its own Spark, jobs jar and Spark secret, so it needs no lock, and neither
// `launch` nor the job can replace a file that the other uses.
import { basename } from 'node:path/posix';
import { generatedSecret } from '../../../../apply/new-secret.js';
import type { Instance, ResolvedInstances } from '../../../../model/component.js';
import { JOBS_JAR, sparkGenerationOf, sparkSecretFileOf, uiAllowListFile } from '../../../streaming/index.js';
import { LOOPBACK, type DriverRuntime } from './driver-command.js';
import type { JobBundles } from './job.js';
import type { JobSettings } from './settings.js';

export function localRuntimeOf(bundles: JobBundles, runDir: string): DriverRuntime {
  const jobsJar = `${runDir}/${bundles.get('jobs')?.directory ?? ''}/${JOBS_JAR}`;
  return {
    sparkHome: `${runDir}/${bundles.get('spark')?.directory ?? ''}`,
    jobsJar,
    agentFlag: `-javaagent:${jobsJar}=${generatedSecret.sha256},${runDir}`,
  };
}

/** The defaults are those of a declared application without `spark.storage`. */
export const localModeSettings = (
  instance: Instance,
  resolved: ResolvedInstances,
  { work, run, cores }: { readonly work: string; readonly run: string; readonly cores: number },
): JobSettings => {
  const allowList = uiAllowListFile(instance, resolved);
  return {
    properties: {
      'spark.driver.host': LOOPBACK,
      'spark.sql.shuffle.partitions': String(2 * cores),
      ...Object.fromEntries(sparkGenerationOf(resolved.cluster).programPorts.map((key) => [key, '0'])),
    },
    secretProperties: {},
    environment: { SPARK_LOCAL_DIRS: `${run}/local`, FAMS_OPS_CHECKPOINT: `${work}/checkpoint` },
    // This secret opens nothing once the run has ended.
    texts: { [basename(sparkSecretFileOf(instance, resolved).path)]: generatedSecret.text, [basename(allowList.path)]: allowList.text },
  };
};
