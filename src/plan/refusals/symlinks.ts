// Refuses directories that overlap, or that lead to unmanaged locations, once symlinks are resolved (exit 5).
import { baseDirOf } from '../../service-files/paths.js';
import { refusal, type AppError } from '../../errors/app-error.js';
import type { Cluster, Host } from '../../model/cluster.js';
import type { FactsByHost, HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';

/** Resolves symlinks, even if the last components of the path do not exist yet. */
export const realPath = ({ links }: HostFacts, path: string): string => links[path] ?? path;

/** False if `path` is under the host's home and passes through a symlink below it. Symlinks in the home's own path are ignored. */
export const isSymlinkFree = (facts: HostFacts, { home }: Host, path: string): boolean =>
  !path.startsWith(`${home}/`) || realPath(facts, path) === joinPath(realPath(facts, home), path.slice(home.length));

const joinPath = (dir: string, rest: string): string => `${dir === '/' ? '' : dir}${rest}`;

export const checkBaseDirNotSymlinked = (cluster: Cluster, placed: readonly PlacedInstance[], facts: FactsByHost): readonly AppError[] =>
  cluster.hosts.flatMap((host) => {
    const hostFacts = facts.get(host.name);
    const base = baseDirOf(cluster, host);
    if (hostFacts === undefined || isSymlinkFree(hostFacts, host, base) || !placed.some(({ instance }) => instance.host.name === host.name))
      return [];
    return refusal(
      'DATA_REFUSED',
      `${base} on ${host.name} resolves to ${realPath(hostFacts, base)}, but the fams-ops directory must not be behind a symlink.`,
      { where: { host: host.name, file: base }, todo: ['Remove the symlink, or set a different paths.home.'] },
    );
  });

/** Refuses data directories whose real path equals, contains or is inside a directory with another purpose. */
export const overlappingDirRefusals = (cluster: Cluster, placed: readonly PlacedInstance[], facts: FactsByHost): readonly AppError[] =>
  cluster.hosts.flatMap((host) => {
    const hostFacts = facts.get(host.name);
    const here = placed.filter(({ instance }) => instance.host.name === host.name);
    return hostFacts === undefined ? [] : overlapsOnHost(host, here, hostFacts);
  });

function overlapsOnHost(host: Host, placed: readonly PlacedInstance[], hostFacts: HostFacts): readonly AppError[] {
  const opsDir = `${host.home}/.fams-ops`;
  const software = new Set(
    placed.flatMap(({ layout }) => layout.bundles.map(({ dir }) => dir)).filter((dir) => !dir.startsWith(`${opsDir}/`)),
  );
  const data = placed.flatMap(({ instance, layout }) =>
    layout.dataDirs.map(({ path }) => ({ path, what: `a data directory of ${instance.component}` })),
  );
  const real = (path: string): string => realPath(hostFacts, path);
  const mustNotContain = [
    { path: host.home, what: 'the home directory' },
    { path: `${host.home}/.ssh`, what: 'the SSH keys' },
    { path: opsDir, what: 'the fams-ops directory' },
  ];
  const mustNotOverlap = [{ path: opsDir, what: 'the fams-ops directory' }, ...[...software].map((path) => ({ path, what: 'software' }))];
  return data.flatMap(({ path }, i) => {
    const target = real(path);
    const contained =
      target === '/' ? { path: '/', what: 'the root directory' } : mustNotContain.find((other) => contains(target, real(other.path)));
    const other =
      contained ??
      [...mustNotOverlap, ...data.slice(0, i)].find((other) => contains(real(other.path), target) || contains(target, real(other.path)));
    if (other === undefined) return [];
    const how = target === path ? 'is' : `resolves to ${target}, which is`;
    const relation = target === real(other.path) ? '' : contains(target, real(other.path)) ? ' a parent of' : ' inside';
    return refusal('DATA_REFUSED', `${path} on ${host.name} ${how}${relation} ${other.path} (${other.what}).`, {
      where: { host: host.name, file: path },
      todo: ['Use a dedicated directory for this data.'],
    });
  });
}

const contains = (outer: string, inner: string): boolean => inner === outer || inner.startsWith(outer === '/' ? '/' : `${outer}/`);
