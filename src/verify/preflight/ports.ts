import { check, facts, crit, ok } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts, ListeningSocket } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { conflictsWithAddress } from '../../plan/refusals/address-conflict.js';
import { orphanedServices } from '../../plan/orphans.js';
import { evaluateEachHost, machineIdOf } from './hosts.js';

export const hostPortsFree = check({
  id: 'host.ports-free',
  title: 'Service ports are available',
  phase: 'before',
  needs: { facts },
  explain:
    'A service fails to start if another process already listens on its port. The check can fully identify that process only if it ' +
    'belongs to the SSH user.',
  judge: ({ facts }, resolved) => {
    const orphans = orphanedServices(resolved, facts).flatMap(({ component, host }) => {
      const hostFacts = facts.get(host.name);
      return hostFacts === undefined ? [] : [{ machine: machineIdOf(hostFacts), pid: hostFacts.services[component]?.pid }];
    });
    return evaluateEachHost(facts, resolved, (host, placed) => {
      // Ports of orphaned services count as free: those are stopped first. Match by machine, as several inventory hosts may share one.
      const isOrphaned = ({ pid }: ListeningSocket): boolean =>
        orphans.some((orphan) => orphan.pid === pid && orphan.machine === machineIdOf(host));
      const conflicts = placed.flatMap((placement) =>
        portConflicts({ ...host, listeners: host.listeners.filter((held) => !isOrphaned(held)) }, placement),
      );
      return conflicts.length > 0 ? conflicts : [ok(host.host, 0, 'all ports are free or used by services of this cluster')];
    });
  },
});

function portConflicts(host: HostFacts, { instance, layout }: PlacedInstance): readonly Finding[] {
  const servicePid = host.services[instance.component]?.pid ?? null;
  const mayBeOneOf = (pids: readonly (number | null)[], { pid, uid }: ListeningSocket): boolean =>
    pid === null ? uid === host.uid : pids.includes(pid);
  const ourPids = Object.values(host.services).map(({ pid }) => pid);
  return layout.ports.flatMap(({ name, address, port, metrics = false, webUi = false }) => {
    const holders = host.listeners.filter((listener) => listener.port === port && conflictsWithAddress(listener, address, host));
    // A running service may be about to get this port, and would fail after its restart. Spark's web UIs take the next port instead.
    const isFreeForRestart = webUi || holders.some((one) => mayBeOneOf(metrics ? [servicePid] : ourPids, one));
    const [holder] = holders;
    if (holder === undefined || (servicePid !== null && isFreeForRestart)) return [];
    const fix = metrics
      ? 'Choose a free port with metrics.brokerPort or metrics.quorumPort in the inventory.'
      : `Ask ${holder.user} about the process; fams-ops does not take over a manually installed ${instance.component}. If it is something else, stop it the way it was started, or set ${instance.component}.ports.${name} to another port.`;
    return [crit(host.host, port, `port ${port} (${instance.component} ${name}) is in use by ${describeProcess(holder)}`, fix)];
  });
}

const describeProcess = ({ pid, command, user }: ListeningSocket): string =>
  pid === null ? `a process of user ${user}` : `${command ?? 'a process'} (pid ${pid}) of user ${user}`;
