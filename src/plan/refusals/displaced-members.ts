// Refuses to drop a quorum member from a host with default roles (exit 5). Default roles are distributed among the hosts without `roles`,
// so setting the roles of one host, or removing a host, can change those of another.
import { quorumComponent, quorumMemberTitle, quorumMembersOf } from '../../model/queries/instances.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import { formatList } from '../../util/text.js';
import type { Host } from '../../model/cluster.js';
import type { FactsByHost } from '../../model/facts.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { formatRoles } from '../orphans.js';

export function checkNoQuorumMemberDropped(resolved: ResolvedCluster, facts: FactsByHost): readonly AppError[] {
  const quorumRole = quorumComponent(resolved.specs);
  const members = new Set(
    quorumMembersOf(resolved).flatMap(({ running, onDisk }) => [...((onDisk ?? running)?.quorumMembers.keys() ?? [])]),
  );
  const displaced = resolved.cluster.hosts.filter(
    ({ name, address, roles, byDefault }) =>
      byDefault === true &&
      !roles.includes(quorumRole) &&
      members.has(address) &&
      facts.get(name)?.services[quorumRole]?.state !== 'absent',
  );
  const [first] = displaced;
  if (first === undefined) return [];
  const entryOf = (host: Host, more: readonly string[]): string =>
    `- { ${host.name === host.address ? '' : `name: ${host.name}, `}address: ${host.address}, ${formatRoles(host, more)} }`;
  const entries = (more: readonly string[]): string => displaced.map((host) => entryOf(host, more)).join(' and ');
  const problem =
    `${formatList(displaced.map(({ name }) => name))} would lose the ${quorumRole} role: default roles depend on how many hosts have no "roles" ` +
    'in the inventory, and that number has changed.';
  return refusal('DATA_REFUSED', problem, {
    where: { host: first.name },
    todo: [
      `To keep the ${quorumMemberTitle(resolved.specs)} role there, set the roles explicitly: ${entries([quorumRole])}`,
      `To remove it intentionally: ${entries([])}`,
    ],
  });
}
