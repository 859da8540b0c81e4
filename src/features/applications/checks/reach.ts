// application.reach: the probe of `ready` runs on the instance's own host, so it also passes where no client gets through.
import {
  asDrift,
  check,
  conditional,
  defineClusterDataSource,
  facts,
  notCompared,
  ok,
  ops,
  remedy,
  warn,
} from '../../../model/checks/check.js';
import type { HostName } from '../../../model/cluster.js';
import { ANY_APPLICATION } from '../../../model/queries/applications.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import { testConnection } from '../../../verify/sources.js';
import { formatList } from '../../../util/text.js';
import { findApplication, hostsOf, type Application } from '../model/settings.js';
import { isReady } from '../model/state.js';
import { deployedApplicationsOf } from '../plan/deployed.js';

const MAX_TESTING_HOSTS = 3;

interface Blocked {
  readonly from: readonly HostName[];
  readonly reason: string;
}

const targetOf = ({ instance }: PlacedInstance): string => `${instance.host.name}/${instance.component}`;

/** A single instance is often behind a proxy on its own host. */
const sharedPortOf = (application: Application | undefined): number | undefined =>
  application !== undefined && hostsOf(application).length > 1 && application.ready?.host === undefined
    ? application.ready?.port
    : undefined;

/** By target: the instances that none of the testing hosts can connect to. `from` is empty if there is no such host. */
export const reachSource = defineClusterDataSource<ReadonlyMap<string, Blocked>>({
  id: 'applicationReach',
  what: 'the ports of the applications',
  fix: 'Check that sshd on the hosts allows port forwarding (AllowTcpForwarding).',
  deadlineMs: 10_000,
  read: async ({ resolved: { cluster, placed }, live, reachable }) => {
    const blocked = placed.map(async (one) => {
      const { host, component } = one.instance;
      const port = sharedPortOf(findApplication(cluster, component));
      if (port === undefined || !reachable.includes(host.name)) return [];
      const from = reachable.filter((name) => name !== host.name).slice(0, MAX_TESTING_HOSTS);
      const [first, ...others] = await Promise.all(from.map((name) => testConnection(name, { address: host.address, port }, live)));
      if (first === undefined) return [[targetOf(one), { from, reason: 'no other host is reachable' }] as const];
      if ([first, ...others].some(({ outcome }) => outcome === 'connected')) return [];
      return [[targetOf(one), { from, reason: first.reason }] as const];
    });
    return new Map((await Promise.all(blocked)).flat());
  },
});

export const applicationReach = check({
  id: 'application.reach',
  title: 'Other hosts can reach the instances of a service',
  of: ANY_APPLICATION,
  needs: { facts, blocked: reachSource },
  transient: true,
  impact: { warn: 'application-unreachable' },
  explain:
    'For an application with ready and several hosts, up to three other hosts connect to each ready instance. It warns if none can, as ' +
    'when the program listens only on localhost, or a firewall closes its port. With ready.host: localhost, nothing is tested.',
  judge: ({ facts, blocked }, resolved, placed) =>
    deployedApplicationsOf({ ...resolved, placed }, facts).map(({ application, placed: one, host, state }) => {
      const [target, port] = [targetOf(one), sharedPortOf(application)];
      const problem = blocked.get(target);
      if (port === undefined) return ok(target, null, 'has no port to test');
      if (host === undefined || !isReady(state)) return notCompared(target, 'it is not ready');
      if (problem === undefined) return ok(target, port, `another host has reached port ${port}`);
      if (problem.from.length === 0) return notCompared(target, problem.reason);
      const addresses = host.listeners.filter((listener) => listener.port === port).map(({ address }) => address);
      const isLocal = addresses.length > 0 && addresses.every((address) => /^(127\.|::1$)/.test(address));
      const proxy = remedy`If clients come only through a proxy on its own host, set ready.host to localhost and run ${conditional(ops.launch)}.`;
      const [message, fix] = isLocal
        ? [`listens on port ${port} of localhost only`, 'Have it listen on 0.0.0.0.']
        : [
            `cannot be reached on port ${port} from ${formatList(problem.from)}: ${problem.reason}`,
            `Open that port to the other hosts in the firewall of ${host.host}.`,
          ];
      return asDrift(warn(target, port, message, remedy`${fix} ${proxy}`));
    }),
});
