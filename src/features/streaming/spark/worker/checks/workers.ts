import {
  asDrift,
  check,
  CLUSTER_FINDING_TARGET,
  crit,
  ok,
  restartRemedy,
  warn,
  remedy,
  ops,
  conditional,
} from '../../../../../model/checks/check.js';
import type { Finding } from '../../../../../model/check.js';
import type { ResolvedCluster } from '../../../../../model/resolved.js';
import type { SparkMasterStatus } from '../../../../../model/streaming.js';
import { instancesOf, instanceEndpoint } from '../../../../../model/queries/instances.js';
import { activeMasterOf } from '../../master-status.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../paths.js';
import { noSparkMasterFinding } from '../../master/checks/no-active-master.js';
import { sparkMasterStatusSource } from '../../live/masters.js';
import type { ResolvedInstances } from '../../../../../model/component.js';

export const sparkWorkers = check({
  id: 'spark.workers',
  title: 'The registered Spark workers match the inventory',
  needs: { master: sparkMasterStatusSource },
  of: SPARK_MASTER,
  dependsOn: [SPARK_MASTER, SPARK_WORKER],
  transient: true,
  explain:
    'Checks that the active master lists every worker in the inventory as ALIVE at its address and port. Warns if a worker is ' +
    'missing; critical if all are, because nothing can be processed. Also warns about a registered worker that is not in the ' +
    'inventory, because jobs then run on a host that fams-ops does not manage. A failed worker stays listed as ALIVE for up to a ' +
    'minute (spark.worker.timeout).',
  judge: ({ master }, resolved) => {
    const active = activeMasterOf(master.values());
    return active === null ? [noSparkMasterFinding()] : [...judgeWorkers(active, resolved), ...judgeUnmanagedWorkers(active, resolved)];
  },
});

function judgeWorkers(master: SparkMasterStatus, resolved: ResolvedCluster): readonly Finding[] {
  const missing = missingSparkWorkers(resolved, master);
  const workers = instancesOf(resolved, SPARK_WORKER).map(({ host }) => host.name);
  if (workers.length === 0)
    return [
      crit(
        CLUSTER_FINDING_TARGET,
        0,
        'no host has the spark-worker role',
        remedy`Add the role to at least one host, then run ${conditional(ops.launch)}.`,
      ),
    ];
  const allMissing = missing.length === workers.length;
  return workers.map((host) => {
    const target = `${host}/${SPARK_WORKER}`;
    if (!missing.includes(host)) return ok(target, 'ALIVE', 'is registered');
    const fix = restartRemedy(SPARK_WORKER, host);
    return allMissing
      ? crit(target, 'missing', 'the master lists no worker as ALIVE', fix)
      : warn(target, 'missing', 'the master does not list this worker as ALIVE', fix);
  });
}

function judgeUnmanagedWorkers(master: SparkMasterStatus, resolved: ResolvedCluster): readonly Finding[] {
  const fix = 'Give that host the spark-worker role in the inventory, or stop its worker.';
  return unmanagedSparkWorkers(resolved, master).map((address) =>
    asDrift(warn(CLUSTER_FINDING_TARGET, address, `the worker at ${address} is registered but is not in the inventory`, fix)),
  );
}

/** The hosts whose worker the master does not list as ALIVE at the expected address and port. */
export const missingSparkWorkers = (resolved: ResolvedInstances, master: SparkMasterStatus): readonly string[] =>
  instancesOf(resolved, SPARK_WORKER)
    .filter((instance) => !aliveWorkerAddresses(master).includes(instanceEndpoint(instance, 'worker')))
    .map(({ host }) => host.name);

/** The `address:port` of each ALIVE worker that is not in the inventory. */
function unmanagedSparkWorkers(resolved: ResolvedInstances, master: SparkMasterStatus): readonly string[] {
  const expected = instancesOf(resolved, SPARK_WORKER).map((instance) => instanceEndpoint(instance, 'worker'));
  return aliveWorkerAddresses(master).filter((address) => !expected.includes(address));
}

const aliveWorkerAddresses = ({ workers }: SparkMasterStatus): readonly string[] =>
  workers.filter(({ state }) => state === 'ALIVE').map(({ host, port }) => `${host}:${port}`);
