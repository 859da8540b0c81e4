// application.access: a program whose client is refused usually keeps running, and does nothing.
import { check, crit, defineClusterDataSource, facts, ok, warn } from '../../../model/checks/check.js';
import type { HostName } from '../../../model/cluster.js';
import { ANY_APPLICATION, isApplication } from '../../../model/queries/applications.js';
import { ACCESS_READ_MS, readOutputs, readRefusals } from '../live/access.js';
import { findAccessProblem, type AccessEvidence } from '../model/access.js';
import { deployedApplicationsOf } from '../plan/deployed.js';

const accessSource = defineClusterDataSource<ReadonlyMap<HostName, AccessEvidence>>({
  id: 'applicationAccess',
  what: 'the logs of the applications and the brokers',
  fix: 'Check that the hosts respond, then try again.',
  deadlineMs: 2 * ACCESS_READ_MS,
  read: async ({ resolved, live, reachable }) => {
    const applications = resolved.placed.filter(
      ({ instance }) => isApplication(instance.component) && reachable.includes(instance.host.name),
    );
    if (applications.length === 0) return new Map();
    const refusals = await readRefusals(resolved, live);
    const byHost = new Map(applications.map((placed) => [placed.instance.host.name, placed]));
    return new Map(
      await Promise.all([...byHost].map(async ([host, placed]) => [host, { refusals, ...(await readOutputs(placed, live)) }] as const)),
    );
  },
});

export const applicationAccess = check({
  id: 'application.access',
  title: 'Applications can use Kafka',
  of: ANY_APPLICATION,
  needs: { facts, evidence: accessSource },
  impact: { crit: 'application-denied' },
  explain:
    "Searches the end of Kafka's logs, and of the application's own. It is critical if an application was denied a group, a " +
    'topic or a transactional id that its user lacks, connects without TLS, or has a client that is too old. It warns if the application connects to an address such as ' +
    'localhost:9092, or has not been restarted since a denial that the inventory has fixed.',
  judge: ({ facts, evidence }, resolved, placed) =>
    deployedApplicationsOf({ ...resolved, placed }, facts).flatMap(({ application, placed: { instance }, service, state }) => {
      const { host, component } = instance;
      const target = `${host.name}/${component}`;
      const ofHost = evidence.get(host.name);
      if (ofHost === undefined) return [];
      // A client that gives up may end its program with exit code 0.
      if ((service?.state !== 'running' && service?.isFinished !== true) || state?.state === 'held')
        return ok(target, null, 'is not using Kafka');
      const problem = findAccessProblem({ application, cluster: resolved.cluster, host }, ofHost);
      if (problem === null) return ok(target, null, 'no broker has refused it');
      return (problem.kind === 'was-denied' || problem.kind === 'wrong-address' ? warn : crit)(
        target,
        problem.kind,
        problem.message,
        problem.fix,
      );
    }),
});
