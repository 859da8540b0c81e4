import { check, facts, crit, ok } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts, ListeningSocket, ServiceFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { belongsTo, hasExited } from '../../model/queries/sockets.js';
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
      return hostFacts === undefined ? [] : [{ machine: machineIdOf(hostFacts), service: hostFacts.services[component] }];
    });
    return evaluateEachHost(facts, resolved, (host, placed) => {
      // Ports of orphaned services count as free: those are stopped first. Match by machine, as several inventory hosts may share one.
      const isOrphaned = (held: ListeningSocket): boolean =>
        orphans.some(({ service, machine }) => machine === machineIdOf(host) && mayBelongTo(held, service, host));
      const listeners = host.listeners.filter((held) => !hasExited(held) && !isOrphaned(held));
      const conflicts = placed.flatMap((placement) => portConflicts({ ...host, listeners }, placement));
      return conflicts.length > 0 ? conflicts : [ok(host.host, 0, 'all ports are free or used by services of this cluster')];
    });
  },
});

/** The sockets of a JVM that is exiting have no visible owner. By then, its service may be waiting for the next start. */
const mayBelongTo = (socket: ListeningSocket, service: ServiceFacts | undefined, host: HostFacts): boolean =>
  socket.pid === null
    ? socket.uid === host.uid && (service?.state === 'running' || service?.state === 'starting')
    : belongsTo(socket, service);

function portConflicts(host: HostFacts, { instance, layout }: PlacedInstance): readonly Finding[] {
  const service = host.services[instance.component];
  return layout.ports.flatMap(({ name, address, port, metrics = false, webUi = false, inventoryKey }) => {
    const holders = host.listeners.filter((listener) => listener.port === port && conflictsWithAddress(listener, address, host));
    const isHeldBy = (owner: ServiceFacts | undefined): boolean => holders.some((one) => mayBelongTo(one, owner, host));
    // A running service may be about to get this port, and would fail after its restart. Spark's web UIs take the next port instead.
    const isFreeForRestart = webUi || (!metrics && Object.values(host.services).some(isHeldBy));
    const [holder] = holders;
    if (holder === undefined || isHeldBy(service) || (service?.state === 'running' && isFreeForRestart)) return [];
    const fix = metrics
      ? 'Choose a free port with metrics.brokerPort or metrics.quorumPort in the inventory.'
      : `Ask ${holder.user} about the process; fams-ops does not take over a manually installed ${instance.component}. If it is something else, stop it the way it was started, or set ${inventoryKey ?? `${instance.component}.ports.${name}`} to another port.`;
    return [crit(host.host, port, `port ${port} (${instance.component} ${name}) is in use by ${describeProcess(holder)}`, fix)];
  });
}

const describeProcess = ({ pid, command, user }: ListeningSocket): string =>
  pid === null ? `a process of user ${user}` : `${command ?? 'a process'} (pid ${pid}) of user ${user}`;
