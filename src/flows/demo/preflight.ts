// provision and launch each check only their own tier. The demo runs both, so it checks both before it starts Kafka.
import { throwIfRefused } from '../../errors/app-error.js';
import type { Cluster } from '../../model/cluster.js';
import type { FlowOptions } from '../../run/options.js';
import { obtainSoftware } from '../../run/software.js';
import { preflightChecks } from '../../verify/preflight/checks.js';
import { hostUnfitError } from '../../verify/run-preflight.js';
import { check } from '../check.js';

/** @throws AppError HOST_UNFIT, or BUNDLE_MISSING if Kafka, Spark or the jobs jar cannot be downloaded or built */
export async function requireDemoCanRun(cluster: Cluster, options: FlowOptions): Promise<void> {
  const { checks } = (await check(options)).result;
  const critical = checks.filter(({ id, status }) => status === 'crit' && preflightChecks.some((one) => one.id === id));
  throwIfRefused(critical.map(hostUnfitError));
  await obtainSoftware(cluster, null, options);
}
