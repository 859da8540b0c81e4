// Names the dependencies for another Spark in the plan of `launch`, which is silent about software that it finds in the cache.
import type { Cluster } from '../../../model/cluster.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { lockFileOf } from '../live/software/lock-files.js';
import { programBundlesOf } from '../model/bundles.js';
import { transitiveMismatchesOf } from '../model/package-fit.js';
import { applicationsOf, usesSpark, type Application } from '../model/settings.js';

export const packageNotes = async (cluster: Cluster): Promise<readonly string[]> =>
  (await Promise.all(applicationsOf(cluster).map((application) => notesOf(application, cluster)))).flat();

async function notesOf({ name, program }: Application, cluster: Cluster): Promise<readonly string[]> {
  const { packages: bundle } = programBundlesOf(applicationComponentOf(name), program, undefined);
  if (bundle === undefined || !usesSpark({ program })) return [];
  const { findLockedJars } = await import('../live/software/packages.js');
  const { version: spark } = cluster.software.spark;
  const { packages } = program;
  // Fetching the software reports an invalid lock file.
  const jars = await findLockedJars({ lockFile: lockFileOf(bundle, cluster), packages, spark }).catch(() => undefined);
  return transitiveMismatchesOf(packages, jars ?? [], spark).map(({ problem, fix }) => `application ${name}: ${problem}. ${fix}`);
}
