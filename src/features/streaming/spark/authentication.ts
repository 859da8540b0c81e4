// Spark access control. A Java agent in the jobs jar gives each Spark process the shared secret and restricts access to the web UIs.
import type { Instance, PlannedFile, ResolvedInstances } from '../../../model/component.js';
import type { PlannedSecret } from '../../../model/membership.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { readTemplate } from '../../../service-files/formats/templates.js';
import { JOBS_JAR, streamingJobsBundle } from './software.js';

/** The file names spark.secret and spark.visitors must match jobs/common/src/main/java/fams/security/Authentication.java. */
export const sparkSecretFileOf = ({ host }: Instance, { cluster, secret }: ResolvedInstances): PlannedSecret => ({
  path: `${hostDirsOf(cluster, host).conf}/spark.secret`,
  sha256: secret,
});

/** The clients allowed to open the Spark web UIs. Includes the cluster hosts, because fams-ops queries the UIs from there. */
export const uiAllowListFile = ({ host }: Instance, { cluster }: ResolvedInstances): PlannedFile => ({
  path: `${hostDirsOf(cluster, host).conf}/spark.visitors`,
  text: readTemplate('spark/visitors')
    .replace('${hosts}', cluster.hosts.map(({ address }) => address).join('\n'))
    .replace('${visitors}', cluster.spark.visitors.join('\n')),
  mode: 0o644,
});

/** The flag includes a hash of the Spark secret, so a new secret changes the start script and triggers a restart. */
export const sparkAuthJavaAgentFlag = (instance: Instance, resolved: ResolvedInstances): string =>
  `-javaagent:${streamingJobsBundle(instance, resolved).dir}/${JOBS_JAR}=${resolved.secret},${hostDirsOf(resolved.cluster, instance.host).conf}`;
