// Refuses to overwrite unmanaged software in an install directory, before any host is changed (exit 5).
import { refusal, type AppError } from '../../errors/app-error.js';
import type { Host } from '../../model/cluster.js';
import type { SoftwareArchiveIdentity, SoftwareInstallPaths } from '../../model/component.js';
import type { FactsByHost, HostFacts, SoftwareDirUsage } from '../../model/facts.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { isSymlinkFree, realPath } from './symlinks.js';

const UNOCCUPIED: SoftwareDirUsage = { tenants: [], strangers: [], users: [] };

export const softwareDirUsageOf = ({ occupancy }: HostFacts, dir: string): SoftwareDirUsage => occupancy[dir] ?? UNOCCUPIED;

/** Name of another cluster in the same home that has installed the identical build, if any. */
export const clusterWithSameBuild = (facts: HostFacts, { dir, bundle }: SoftwareInstallPaths): string | undefined =>
  softwareDirUsageOf(facts, dir).tenants.find(({ digest, same }) => same && matchesBuild(digest, bundle))?.cluster;

/** The desired digest is empty (unknown) if the archive is not on the local machine. Any installed build then matches. */
const matchesBuild = (digest: string, bundle: SoftwareArchiveIdentity): boolean => bundle.digest === '' || bundle.digest === digest;

/** Returns one refusal per directory, even if several instances use it. */
export function checkNoUnmanagedSoftware({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): readonly AppError[] {
  const refusals = placed.flatMap(({ instance: { host }, layout }) => {
    const hostFacts = facts.get(host.name);
    return hostFacts === undefined ? [] : layout.bundles.flatMap((use) => bundleRefusals(use, host, hostFacts));
  });
  const locationOf = ({ where }: AppError): string => `${where.host ?? ''} ${where.file ?? ''}`;
  return refusals.filter((error, i) => refusals.findIndex((other) => locationOf(other) === locationOf(error)) === i);
}

function bundleRefusals(use: SoftwareInstallPaths, host: Host, facts: HostFacts): readonly AppError[] {
  const { dir, bundle } = use;
  const current = facts.bundles[dir];
  if (current === undefined || current.kind === 'absent') return [];
  if (current.kind === 'ours' && current.intact && matchesBuild(current.digest, bundle)) return [];
  const { tenants, strangers: unmanagedFiles, users } = softwareDirUsageOf(facts, dir);
  const refused = (problem: string, todo: string): readonly AppError[] =>
    refusal('DATA_REFUSED', `${dir} on ${host.name} ${problem}.`, { where: { host: host.name, file: dir }, todo: [todo] });
  if (!isSymlinkFree(facts, host, dir))
    return refused(
      `resolves to ${realPath(facts, dir)}, and fams-ops does not follow symlinks to software`,
      `Remove the symlink ${dir}, or ${CHANGE_HOME}`,
    );
  const other = tenants.find(({ digest }) => !matchesBuild(digest, bundle));
  if (other !== undefined)
    return refused(
      `is used by cluster "${other.cluster}", which has a different build of ${bundle.directory}`,
      `Use the same ${bundle.name}.bundle for both clusters, or ${CHANGE_HOME}`,
    );
  if (current.kind === 'foreign') {
    if (clusterWithSameBuild(facts, use) !== undefined) return [];
    const [tenant] = tenants;
    if (tenant !== undefined)
      return refused(
        `is used by cluster "${tenant.cluster}" and has modified files`,
        `Provision that cluster first to restore the files, or ${CHANGE_HOME}`,
      );
    const problem = `was not installed by fams-ops.${processesText(users)}${unmanagedFilesText(unmanagedFiles, bundle)}`.replace(/\.$/, '');
    return refused(problem, moveAwayRemedy(dir));
  }
  if (users.length > 0)
    return refused(`was modified and is in use by other processes.${processesText(users)}`.replace(/\.$/, ''), moveAwayRemedy(dir));
  if (unmanagedFiles.length > 0)
    return refused(
      `contains files that fams-ops did not create: ${listSome(unmanagedFiles)}`,
      `${bundle.directory} must be unpacked again. Find out who owns these files, move them away, then run the same command again.`,
    );
  return [];
}

const CHANGE_HOME = 'set a different paths.home.';

const moveAwayRemedy = (dir: string): string =>
  `Find out who owns it. To keep it, stop the processes that use it and move it away (mv ${dir} ${dir}.old), or ${CHANGE_HOME}`;

const processesText = (users: readonly string[]): string =>
  users.length === 0 ? '' : ` Processes using it: ${users.map(abbreviate).slice(0, 3).join('; ')}.`;

const abbreviate = (text: string): string => (text.length > 160 ? `${text.slice(0, 80)} ... ${text.slice(-70)}` : text);

function unmanagedFilesText(unmanagedFiles: readonly string[], { files }: SoftwareArchiveIdentity): string {
  const names = pathsNotInBundle(unmanagedFiles, files ?? []);
  if (names.length === 0) return unmanagedFiles.length === 0 ? ' It is empty.' : '';
  return files === undefined ? ` It contains: ${listSome(names)}.` : ` Files that are not part of the bundle: ${listSome(names)}.`;
}

/** The paths that are not in the software archive. A directory that the archive lacks entirely is listed as one entry: `logs/`. */
export function pathsNotInBundle(paths: readonly string[], files: readonly string[]): readonly string[] {
  const bundled = new Set(files);
  const dirs = new Set(files.flatMap(parentDirs));
  const shown = paths
    .filter((path) => !bundled.has(path))
    .map((path) => {
      const missingDir = parentDirs(path).find((dir) => !dirs.has(dir));
      return missingDir === undefined ? path : `${missingDir}/`;
    });
  return [...new Set(shown)];
}

/** The ancestor directories of a path, outermost first. */
function parentDirs(path: string): readonly string[] {
  const parts = path.split('/').slice(0, -1);
  return parts.map((_, i) => parts.slice(0, i + 1).join('/'));
}

const listSome = (names: readonly string[]): string =>
  names.slice(0, 6).join(', ') + (names.length > 6 ? `, and ${names.length - 6} more` : '');
