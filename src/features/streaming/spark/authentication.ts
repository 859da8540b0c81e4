// Spark access control. A Java agent in the jobs jar gives each Spark process the shared secret and restricts access to the web UIs.
import type { Instance, PlannedFile, ResolvedInstances } from '../../../model/component.js';
import type { FactsByHost } from '../../../model/facts.js';
import type { PlannedSecret } from '../../../model/membership.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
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
    .replace('${visitors}', cluster.spark.visitorsSeeAll === true ? cluster.spark.visitors.join('\n') : ''),
  mode: 0o644,
});

/** For the master. The property's name must match UiAccessPolicy.java. */
export const uiOverviewFlags = ({ cluster: { spark } }: ResolvedInstances): readonly string[] =>
  spark.visitorsSeeAll === true ? [] : [`-Dfams.ui.overview=${spark.visitors.join(',')}`];

/** Says so if clients lose their access to the web UIs, other than by a change to the list in spark.ui.allow. */
export function uiAccessNotes(resolved: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const { visitors, visitorsSeeAll = false } = resolved.cluster.spark;
  const wasOpen = resolved.placed.some(({ instance }) => {
    const deployed = facts.get(instance.host.name)?.files[uiAllowListFile(instance, resolved).path];
    return deployed?.kind === 'file' && deployed.text?.includes(visitors.join('\n')) === true;
  });
  return wasOpen && !visitorsSeeAll
    ? [
        "Beyond the cluster's hosts, Spark's web UIs now serve only the master's overview. For logs and the other pages, use an SSH tunnel, or list your machine in spark.ui.allow",
      ]
    : [];
}

/** The flag includes a hash of the Spark secret, so a new secret changes the start script and triggers a restart. */
export const sparkAuthJavaAgentFlag = (instance: Instance, resolved: ResolvedInstances): string =>
  `-javaagent:${streamingJobsBundle(instance, resolved).dir}/${JOBS_JAR}=${resolved.secret},${hostDirsOf(resolved.cluster, instance.host).conf}`;
