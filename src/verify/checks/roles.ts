import { asDrift, ok, warn, remedy, ops, reads, check, facts } from '../../model/checks/check.js';
import { isApplication } from '../../model/queries/applications.js';
import { formatList } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import { formatRoles } from '../../plan/orphans.js';

export const hostRoles = check({
  id: 'host.roles',
  title: 'No orphaned services are running',
  needs: { facts },
  explain:
    'Warns if a host runs a component that is not among its roles in the inventory. A service keeps running after its role is removed ' +
    'or moved, and an extra calculator, worker or master takes cores or work from the intended ones. If the inventory is wrong, add ' +
    'the role back. Otherwise stop the service: "fams-ops launch" stops orphaned streaming services, and "fams-ops stop COMPONENT ' +
    '--limit HOST" stops a service of the Kafka tier. The latter may hold the only replica of some data, so move the data first with ' +
    '"fams-ops drain HOST". fams-ops cannot see a host that was removed from the inventory, so destroy a host before removing it.',
  judge: ({ facts }, { cluster, oldInventory }) =>
    cluster.hosts.flatMap((host): readonly Finding[] => {
      const hostFacts = facts.get(host.name);
      if (hostFacts === undefined) return [];
      const orphans = runningComponents(hostFacts).filter((component) => !host.roles.some((role) => role === component));
      if (orphans.length === 0) return [ok(host.name, 0, 'no orphaned services')];
      return orphans.map(
        (component) =>
          (oldInventory && judgeCrashes(component, hostFacts)) ??
          asDrift(
            isApplication(component)
              ? warn(
                  `${host.name}/${component}`,
                  'running',
                  'is running, but the inventory does not have it here, or the cluster is a standby',
                  remedy`Run ${ops.launch} to stop it. Its checkpoint stays.`,
                )
              : warn(
                  `${host.name}/${component}`,
                  'running',
                  `is running, but is not among the roles of the host (${formatList(host.roles, 10)})`,
                  remedy`To keep it, set ${formatRoles(host, [component])} for ${host.name}. To stop it, see ${reads('fams-ops verify --explain host.roles')}.`,
                ),
          ),
      );
    }),
});

const runningComponents = ({ services }: HostFacts): readonly string[] =>
  Object.entries(services).flatMap(([component, { state }]) => (state === 'running' || state === 'starting' ? [component] : []));

/** No other check covers a role that a newer inventory has added. */
function judgeCrashes(component: string, { host, services }: HostFacts): Finding | undefined {
  const service = Object.entries(services).find(([name]) => name === component)?.[1];
  if (service?.isRetrying !== true) return undefined;
  const message = `cannot start: ${service.lastExit ?? service.failure ?? 'see its log'}`;
  return warn(`${host}/${component}`, service.state, message, 'Check again with the current inventory.');
}
