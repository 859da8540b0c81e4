import type { LiveCluster } from '../../../../model/live.js';
import type { ResolvedCluster } from '../../../../model/resolved.js';
import { AppError } from '../../../../errors/app-error.js';
import { withZooKeeper } from '../../../../wire/zookeeper/with-zookeeper.js';
import { parseCalculatorEpoch } from '../document.js';
import { ensembleEndpoints } from '../../../../kafka/live.js';
import { calculatorZnodePath, commitsToZooKeeper } from '../../calculator/commit.js';

/**
 * The highest fencing epoch that a genuine hot list (the calculator's page ranking) can have. With Spark 4 there is no limit: ACLs protect
 * the hot list topic, and without them a client could also forge the snapshots that the epoch would be read from.
 * @throws AppError WIRE_FAILED if the epoch cannot be read in time
 */
export async function readMaxCalculatorEpoch(resolved: ResolvedCluster, live: LiveCluster, deadlineMs: number): Promise<number> {
  return commitsToZooKeeper(resolved.cluster) ? readCalculatorEpoch(resolved, live, deadlineMs) : Number.MAX_SAFE_INTEGER;
}

/**
 * Returns the latest epoch (fencing token) of the calculator, the Spark job that ranks pages; 0 if the job has never run.
 * @throws AppError WIRE_FAILED if no ZooKeeper server responds in time, or the znode's content is invalid
 */
async function readCalculatorEpoch(resolved: ResolvedCluster, live: LiveCluster, deadlineMs: number): Promise<number> {
  const path = `${calculatorZnodePath(resolved.cluster)}/commit`;
  const servers = ensembleEndpoints(resolved, live, deadlineMs);
  const node = await withZooKeeper(servers, { deadlineMs, signal: live.signal }, (client) => client.getData(path));
  if (node === null) return 0;
  const epoch = parseCalculatorEpoch(node.value.toString('utf8'));
  if (epoch === null)
    throw new AppError('WIRE_FAILED', `The znode ${path} does not contain a valid calculator epoch.`, {
      todo: ['Run "fams-ops verify". To start the jobs, run "fams-ops launch".'],
    });
  return epoch;
}
