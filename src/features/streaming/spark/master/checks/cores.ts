import { check, CLUSTER_FINDING_TARGET, crit, ok, warn, remedy, ops, conditional } from '../../../../../model/checks/check.js';
import type { Finding } from '../../../../../model/check.js';
import type { ResolvedCluster } from '../../../../../model/resolved.js';
import type { SparkMasterStatus } from '../../../../../model/streaming.js';
import { HOT_LIST_JOB } from '../../../../../model/queries/jobs.js';
import { pluralize } from '../../../../../util/text.js';
import { instancesOf } from '../../../../../model/queries/instances.js';
import { coreUsageOf, activeMasterOf } from '../../master-status.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../paths.js';
import { noSparkMasterFinding } from './no-active-master.js';
import { sparkMasterStatusSource } from '../../live/masters.js';

export const sparkCores = check({
  id: 'spark.cores',
  title: 'The Spark workers have enough cores',
  needs: { master: sparkMasterStatusSource },
  of: SPARK_MASTER,
  dependsOn: [SPARK_MASTER, SPARK_WORKER],
  transient: true,
  explain:
    'Adds up the cores of the workers that the active master lists as ALIVE. Critical if there are none, because nothing can be ' +
    'processed. Warns if there are fewer than streaming.calculator.cores; the calculator then runs with the cores available. With a ' +
    'standby calculator, also warns if there are fewer than twice that number: a hung driver keeps its cores, so the standby would ' +
    'have to wait for them after a failover.',
  judge: ({ master }, resolved) => {
    const active = activeMasterOf(master.values());
    return active === null ? [noSparkMasterFinding()] : [judgeCores(active, resolved)];
  },
});

function judgeCores(active: SparkMasterStatus, resolved: ResolvedCluster): Finding {
  const { offered, used } = coreUsageOf(active);
  const requested = resolved.cluster.streaming.calculator.cores;
  const calculators = instancesOf(resolved, HOT_LIST_JOB).length;
  const message = `${used} of ${pluralize(offered, 'core')} in use by ${pluralize(active.apps.length, 'application')}`;
  if (offered === 0) return crit(CLUSTER_FINDING_TARGET, 0, 'no worker cores are available', remedy`Run ${ops.start('spark-worker')}.`);
  if (calculators > 0 && offered < requested) {
    const fix = remedy`Lower streaming.calculator.cores, raise spark.workerCores, or add a worker. Then run ${conditional(ops.launch)}.`;
    return warn(CLUSTER_FINDING_TARGET, offered, `${message}; the calculator requests ${requested}`, fix);
  }
  if (calculators > 1 && offered < 2 * requested) {
    const fix = remedy`Provide ${2 * requested} cores (raise spark.workerCores or add a worker), or lower streaming.calculator.cores. Then run ${conditional(ops.launch)}.`;
    return warn(CLUSTER_FINDING_TARGET, offered, `${message}; failover from a hung calculator needs ${requested} spare cores`, fix);
  }
  return ok(CLUSTER_FINDING_TARGET, offered, message);
}
