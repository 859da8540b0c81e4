// Plans the deletions of `destroy`. Only directories recorded as owned by this cluster are deleted, and the host checks each again.
import { previousSoftwareRemoval } from '../service-files/actions.js';
import { BASE_DIR_ENTRY_PATTERN, CHECKPOINTS_DIR } from '../service-files/paths.js';
import type { Action, DirectoryRemoval, Plan } from '../model/plan/action.js';
import type { Host } from '../model/cluster.js';
import type { SoftwareInstallPaths, DataDir } from '../model/component.js';
import type { FactsByHost, HostFacts } from '../model/facts.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import { isSymlinkFree, realPath } from './refusals/symlinks.js';
import { unmanagedDataDirEntries } from './refusals/data.js';
import { softwareDirUsageOf } from './refusals/software.js';
import { deployedDataDirs } from '../service-files/deployed-config.js';

interface HostRemoval {
  readonly removals: readonly DirectoryRemoval[];
  /** Notes on the paths that are not deleted, each with the reason. */
  readonly kept: readonly string[];
}

/** Deletes software and files first and the base directory, which holds the lock, last. Data is deleted only on request. */
export function planDirectoryRemoval(resolved: ResolvedCluster, facts: FactsByHost, withData: boolean): Plan {
  const hosts = resolved.cluster.hosts.flatMap((host) => {
    const placed = resolved.placed.filter(({ instance }) => instance.host.name === host.name);
    const hostFacts = facts.get(host.name);
    const [first] = placed;
    // Every host has at least one role.
    if (hostFacts === undefined || first === undefined) return [];
    return [{ host, component: first.instance.component, ...planHostRemoval(host, placed, hostFacts, withData) }];
  });
  const actions = hosts.flatMap(({ host, component, removals }) =>
    removals.map((removal): Action => ({
      id: `${host.name}/remove/${removal.path}`,
      host: host.name,
      component,
      kind: 'remove',
      summary: `remove ${removal.path}${removal.proof.of === 'data' ? ' AND ITS DATA' : ''}`,
      risks: [],
      ...removal,
    })),
  );
  return {
    stages: actions.length === 0 ? [] : [{ id: 'remove', title: 'Remove managed files', actions, width: 'all', after: [] }],
    notes: hosts.flatMap(({ kept }) => kept),
  };
}

function planHostRemoval(host: Host, placed: readonly PlacedInstance[], facts: HostFacts, withData: boolean): HostRemoval {
  const uses = [...new Map(placed.flatMap(({ layout }) => layout.bundles).map((use) => [use.dir, use])).values()];
  const installed = uses.filter(({ dir }) => (facts.bundles[dir]?.kind ?? 'absent') !== 'absent');
  const reasons = new Map(installed.map((use) => [use, reasonToKeep(use, host, facts)]));
  const software = installed.filter((use) => reasons.get(use) === null);
  const data = withData ? placed.flatMap(({ layout }) => layout.dataDirs.flatMap((dir) => dataRemovals(dir, facts))) : [];
  const bases = [...new Set(placed.map(({ layout }) => layout.service.base))].filter((base) => facts.dirs[base]?.kind === 'dir');
  const removalOf = (path: string, proof: DirectoryRemoval['proof']): DirectoryRemoval => ({ path, real: realPath(facts, path), proof });
  const baseEntries = withData ? `${BASE_DIR_ENTRY_PATTERN}|^${CHECKPOINTS_DIR}$` : BASE_DIR_ENTRY_PATTERN;
  return {
    removals: [
      ...software.map(({ dir, record }) => removalOf(dir, { of: 'software', record })),
      ...(facts.previousSoftware ?? []).map(previousSoftwareRemoval),
      ...data,
      ...bases.map((base) => removalOf(base, { of: 'base', names: baseEntries, ...(withData && { withData }) })),
    ],
    kept: [
      ...[...reasons].flatMap(([{ dir }, reason]) => (reason === null ? [] : [`${dir} on ${host.name} is kept: ${reason}`])),
      ...placed.flatMap((placement) => unlistedDataNotes(placement, host, facts)),
      ...(withData ? placed.flatMap(({ layout }) => layout.dataDirs.flatMap((dir) => unmanagedFileNotes(dir, host, facts))) : []),
    ],
  };
}

/** Null if the software can be deleted. */
function reasonToKeep({ dir }: SoftwareInstallPaths, host: Host, facts: HostFacts): string | null {
  if (!isSymlinkFree(facts, host, dir)) return `it resolves to ${realPath(facts, dir)}, and fams-ops does not follow symlinks`;
  const [tenant] = softwareDirUsageOf(facts, dir).tenants;
  if (tenant !== undefined) return `cluster "${tenant.cluster}" uses it`;
  return facts.bundles[dir]?.kind === 'ours' ? null : 'it was not installed by fams-ops';
}

/** Notes on data directories that are in the deployed config but not in the inventory. Deleting the config removes their last record. */
const unlistedDataNotes = (placed: PlacedInstance, host: Host, facts: HostFacts): readonly string[] =>
  deployedDataDirs(placed)
    .filter((path) => !placed.layout.dataDirs.some((dir) => dir.path === path) && facts.dirs[path]?.kind === 'dir')
    .map((path) => `${path} on ${host.name} is kept with its ${placed.instance.component} data: it is not in the inventory`);

function unmanagedFileNotes(dataDir: DataDir, host: Host, facts: HostFacts): readonly string[] {
  const dir = facts.dirs[dataDir.path];
  const names = dir?.kind === 'dir' && dir.identity !== null ? unmanagedDataDirEntries(dataDir, dir) : [];
  if (names.length === 0) return [];
  const list = names.slice(0, 5).join(', ') + (names.length > 5 ? ', ...' : '');
  return [`${dataDir.path} on ${host.name} is kept because it contains files that fams-ops did not create: ${list}`];
}

/** Skips a directory without an identity file: fams-ops either did not create the directory or has already emptied it. */
function dataRemovals({ path, entryPattern }: DataDir, facts: HostFacts): readonly DirectoryRemoval[] {
  const dir = facts.dirs[path];
  if (dir?.kind !== 'dir' || dir.identity === null) return [];
  return [{ path, real: realPath(facts, path), proof: { of: 'data', record: dir.identity, names: entryPattern } }];
}
