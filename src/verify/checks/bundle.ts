import { asDrift, ok, warn, remedy, ops, conditional, check, facts } from '../../model/checks/check.js';
import { componentSpecOf, deployCommandOf } from '../../registry/specs.js';
import { staleSparkReleaseOf } from '../../service-files/restart.js';
import type { Finding, Remedy } from '../../model/check.js';
import type { SoftwareInstallPaths } from '../../model/component.js';
import type { HostFacts } from '../../model/facts.js';

export const hostBundle = check({
  id: 'host.bundle',
  title: 'Installed software is unmodified',
  needs: { facts },
  explain:
    "Checks that fams-ops installed the software directory from the inventory's bundle, and that the path, mode, size and " +
    'modification time of each file are unchanged. Warns if files were changed, replaced or removed.',
  judge: ({ facts }, { cluster }, placed) =>
    cluster.hosts.flatMap(({ name }) => {
      const host = facts.get(name);
      if (host === undefined) return [];
      const here = placed.filter(({ instance }) => instance.host.name === name);
      const uses = new Map(
        here.flatMap(({ instance: { component }, layout }) => layout.bundles.map((use) => [use.dir, { use, component }])),
      );
      const [running] = here.flatMap((placement) => staleSparkReleaseOf(placement, facts) ?? []);
      const listed = [...uses.values()].filter(({ use }) => !isUnlisted(host.bundles[use.dir]));
      return listed.map(({ use, component }) => ({
        ...(running !== undefined && use.bundle.name === 'spark'
          ? asDrift(pendingSparkRelease(name, running, use))
          : judgeBundle(use, ops[deployCommandOf(component)], host)),
        tier: componentSpecOf(component).tier,
      }));
    }),
});

const isUnlisted = (installed: HostFacts['bundles'][string] | undefined): boolean =>
  installed?.kind === 'ours' && installed.isUnlisted === true;

const pendingSparkRelease = (host: string, running: string, { bundle }: SoftwareInstallPaths): Finding =>
  warn(
    host,
    'inactive',
    `runs Spark ${running}, but the inventory selects ${bundle.version}`,
    remedy`Run ${ops.launch}, which restarts Spark and its applications.`,
  );

function judgeBundle({ bundle, dir }: SoftwareInstallPaths, deploy: Remedy, host: HostFacts): Finding {
  const target = host.host;
  const unpacked = host.bundles[dir];
  const fix = remedy`Run ${deploy} to reinstall ${bundle.name} ${bundle.version}.`;
  if (unpacked === undefined || unpacked.kind === 'absent') {
    const missing = warn(target, 'absent', `${dir} is missing`, fix);
    const isInUse = unpacked !== undefined && host.services.kafka?.version === bundle.version && bundle.name === 'kafka';
    return isInUse ? missing : asDrift(missing);
  }
  const { strangers: unmanaged = [], tenants: [tenant] = [] } = host.occupancy[dir] ?? {};
  if (unpacked.kind === 'foreign' && tenant !== undefined)
    return asDrift(warn(target, 'shared', `${dir} is installed only for the cluster "${tenant.cluster}"`, fix));
  if (unpacked.kind === 'foreign')
    return asDrift(
      warn(target, 'foreign', `${dir} was not installed by fams-ops`, remedy`Move ${dir} elsewhere, then run ${conditional(deploy)}.`),
    );
  if (unpacked.digest !== bundle.digest)
    return asDrift(warn(target, unpacked.digest, `${dir} contains a different bundle than the inventory specifies`, fix));
  if (unpacked.inactive === true)
    return asDrift(warn(target, 'inactive', `${dir} is installed, but the services are set up for another release`, fix));
  if (!unpacked.intact && unmanaged.length > 0) {
    const listed = unmanaged.slice(0, 5).join(', ') + (unmanaged.length > 5 ? ', ...' : '');
    const moveThem = remedy`Move these files out of ${dir}, then run ${conditional(deploy)}.`;
    return warn(target, 'strangers', `${dir} contains files that are not part of the bundle: ${listed}`, moveThem);
  }
  if (!unpacked.intact) return warn(target, 'changed', `files in ${dir} were modified after installation`, fix);
  return ok(target, bundle.version, `${dir} is unmodified`);
}
