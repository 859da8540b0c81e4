import { check, facts, attributeToHostOutage, CLUSTER_FINDING_TARGET, ok, unknown, warn } from '../../../../../model/checks/check.js';
import type { Finding } from '../../../../../model/check.js';
import type { HostFacts } from '../../../../../model/facts.js';
import { activeCalculators, NO_ACTIVE_CALCULATOR, type ActiveCalculator } from '../../../calculator/active-calculators.js';
import { HOT_LIST_JOB } from '../../../../../model/queries/jobs.js';
import { placedInstancesOf } from '../../../../../model/queries/instances.js';
import { sparkExecutorsOnHost } from '../../executors.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../paths.js';
import { sumOf, sum } from '../../../../../util/collections.js';

export const sparkExecutors = check({
  id: 'spark.executors',
  title: 'The calculator has all requested cores',
  needs: { facts },
  of: [SPARK_WORKER, HOT_LIST_JOB],
  dependsOn: [SPARK_MASTER, SPARK_WORKER],
  transient: true,
  explain:
    "Adds up the cores of the calculator's executors, based on the command lines of the processes that the workers started. Warns if " +
    'there are fewer than streaming.calculator.cores: batches take longer, and losing another executor may stop processing. A lost ' +
    'executor is replaced within seconds if a master is active and a worker has free cores and memory.',
  judge: ({ facts }, { cluster }, placed) => {
    const jobs = activeCalculators(placed, facts);
    if (jobs.length === 0) return [ok(CLUSTER_FINDING_TARGET, null, NO_ACTIVE_CALCULATOR)];
    const workers = placedInstancesOf({ placed }, SPARK_WORKER).map(({ instance }) => instance.host.name);
    const unreachable = workers.filter((host) => !facts.has(host));
    return jobs.map((job) => judgeJob(job, [...facts.values()], unreachable, cluster.streaming.calculator.cores));
  },
});

function judgeJob(job: ActiveCalculator, hosts: readonly HostFacts[], unreachable: readonly string[], requested: number): Finding {
  const { target, state } = job;
  const coresByHost = hosts.flatMap((host) => {
    const cores = sparkExecutorsOnHost(host).flatMap((executor) => (executor.appId === state.appId ? [executor.cores] : []));
    return cores.length === 0 ? [] : [{ host: host.host, cores: sum(cores) }];
  });
  const cores = sumOf(coresByHost, (share) => share.cores);
  const breakdown = coresByHost.length === 0 ? 'none' : coresByHost.map((share) => `${share.host} ${share.cores}`).join(', ');
  const message = `has ${cores} of ${requested} requested cores (${breakdown})`;
  if (cores >= requested) return ok(target, cores, message);
  if (unreachable.length > 0) {
    const inconclusive = `${message}; could not check its executors on ${unreachable.join(', ')}`;
    return attributeToHostOutage(unreachable, unknown(target, inconclusive, 'Check SSH access to the listed hosts.'));
  }
  const fix = 'Start any missing worker, or stop the application that holds the other cores. See the spark.workers and spark.cores checks.';
  return warn(target, cores, message, fix);
}
