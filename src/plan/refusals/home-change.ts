// Refuses an inventory whose home, user or cluster name differs from the installation on the host (exit 5).
import { baseDirOf, hostDirsOf } from '../../service-files/paths.js';
import type { AppError } from '../../errors/app-error.js';
import type { Host } from '../../model/cluster.js';
import type { FactsByHost, HostFacts, ClusterInstallDir } from '../../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { conflictsWithAddress } from './address-conflict.js';
import { refusal } from '../../errors/refusal.js';

export function checkHomeDirUnchanged(
  resolved: ResolvedCluster,
  facts: FactsByHost,
  checked: readonly PlacedInstance[],
): readonly AppError[] {
  const ownBases = resolved.cluster.hosts.map((host) => baseDirOf(resolved.cluster, host));
  return checked.flatMap((placed) => {
    const { host, component } = placed.instance;
    const hostFacts = facts.get(host.name);
    const others = (hostFacts?.installations ?? []).filter(({ base }) => !ownBases.includes(base));
    if (hostFacts === undefined || others.length === 0) return [];
    const conflicting = others.find((candidate) => candidate.service?.component === component && holdsPorts(candidate, placed, hostFacts));
    if (conflicting !== undefined)
      return homeChangeRefusal(resolved, host, conflicting, `where its ${component} is running on the required ports`);
    const same = others.find(({ base }) => host.connection === 'ssh' && base.endsWith(`/.fams-ops/${resolved.cluster.name}`));
    return same !== undefined && hostFacts.dirs[hostDirsOf(resolved.cluster, host).conf]?.kind !== 'dir'
      ? homeChangeRefusal(resolved, host, same, 'and was not found in the configured home')
      : [];
  });
}

/** The pid of another user's socket is not visible, so the uid is compared instead. */
function holdsPorts({ service }: ClusterInstallDir, { layout }: PlacedInstance, facts: HostFacts): boolean {
  return layout.ports.some(({ address, port }) =>
    facts.listeners.some(
      (listener) =>
        listener.port === port &&
        conflictsWithAddress(listener, address, facts) &&
        (listener.pid === null ? listener.uid === service?.uid : listener.pid === service?.pid),
    ),
  );
}

function homeChangeRefusal({ cluster }: ResolvedCluster, host: Host, { base }: ClusterInstallDir, why: string): readonly AppError[] {
  const [, home = '', name = ''] = /^(.*)\/\.fams-ops\/([^/]*)$/.exec(base) ?? [];
  const fixes = [...(name === cluster.name ? [] : [`cluster: ${name}`]), ...(home === host.home ? [] : [`paths: { home: ${home} }`])];
  const problem = `Cluster "${name}" is installed in ${home} on ${host.name}, ${why}; the inventory has "${cluster.name}" in ${host.home}.`;
  return refusal('IDENTITY_REFUSED', problem, {
    where: { host: host.name, file: base },
    todo: [
      `If this is the same cluster, set ${fixes.join(' and ')}, and use the SSH user that owns it.`,
      name === cluster.name
        ? `To move its home, run "fams-ops stop" with the old inventory, move ${base}, the software and the data directories to the new home, then provision.`
        : 'A cluster cannot be renamed, because its name is stored in every data directory. If this is a different cluster, give one of them different ports.',
    ],
  });
}
