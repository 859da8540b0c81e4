import { check, facts, CLUSTER_FINDING_TARGET, ok, warn } from '../../model/checks/check.js';
import { componentSpecOf } from '../../registry/specs.js';
import { pluralize } from '../../util/text.js';
import { placedInstancesOf } from '../../model/queries/instances.js';
import type { ComponentName } from '../../model/cluster.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { sumOf } from '../../util/collections.js';

export const hostCores = check({
  id: 'host.cores',
  title: 'Spark workers will have enough cores',
  phase: 'before',
  needs: { facts },
  explain:
    'Each Spark worker offers spark.workerCores, or all cores of its host. Warns if the total is less than ' +
    'streaming.calculator.cores; the calculator then runs with fewer cores. With a standby calculator, it warns below twice that ' +
    'number, because a hung driver keeps its cores and the standby would wait for them after a failover.',
  judge: ({ facts }, resolved) => {
    const hosts = hostsOf(resolved, 'spark-worker').map((host) => facts.get(host));
    const inspected = hosts.filter((host): host is HostFacts => host !== undefined);
    const calculators = hostsOf(resolved, 'calculator').length;
    if (calculators === 0) return [ok(CLUSTER_FINDING_TARGET, null, 'no host has the calculator role, so no cores are needed')];
    // Report nothing unless all worker hosts were inspected, because the core count would be incomplete.
    return inspected.length < hosts.length ? [] : [judgeCores(inspected, calculators, resolved)];
  },
});

const hostsOf = ({ placed }: ResolvedCluster, component: ComponentName): readonly string[] =>
  placedInstancesOf({ placed }, componentSpecOf(component).name).map(({ instance }) => instance.host.name);

function judgeCores(workers: readonly HostFacts[], calculators: number, { cluster }: ResolvedCluster): Finding {
  const { workerCores } = cluster.spark;
  const { cores: requested } = cluster.streaming.calculator;
  const offered = sumOf(workers, ({ cpus }) => workerCores ?? cpus);
  const message = `${pluralize(workers.length, 'worker')} will offer ${pluralize(offered, 'core')}`;
  const fix = 'Lower streaming.calculator.cores, increase spark.workerCores, or add the spark-worker role to more hosts.';
  if (offered < requested) return warn(CLUSTER_FINDING_TARGET, offered, `${message}, but the calculator requests ${requested}`, fix);
  if (calculators > 1 && offered < 2 * requested)
    return warn(
      CLUSTER_FINDING_TARGET,
      offered,
      `${message}; a standby needs ${requested} additional cores to take over from a hung calculator`,
      fix,
    );
  return ok(CLUSTER_FINDING_TARGET, offered, `${message}; the calculator requests ${requested}`);
}
