// When a data directory is full, a broker halts and a quorum member stops serving.
import { crit, ok, unknown, warn, remedy, conditional, on, forHost, reads, changes, check, facts } from '../../model/checks/check.js';
import { formatList } from '../../util/text.js';
import type { Finding } from '../../model/check.js';
import type { DiskFacts, HostFacts } from '../../model/facts.js';

const LIMITS = { warnPercent: 10, warnMegabytes: 1024, critPercent: 3 };

export const hostDisk = check({
  id: 'host.disk',
  title: 'Data directories have free space',
  phase: 'any',
  needs: { facts },
  limits: LIMITS,
  explain:
    'Checks the free space and free inodes of each file system that contains data. A broker halts as soon as a write fails, so the ' +
    'check is critical before the disk is completely full. It warns below warnPercent or warnMegabytes (in MiB) of free space and is critical ' +
    'below critPercent. It is also critical if a file system that fams-ops or its services write to is mounted read-only, which Linux ' +
    'does after disk errors.',
  judge: ({ facts }, { cluster }, placed, limits) =>
    cluster.hosts.flatMap(({ name }) => {
      const host = facts.get(name);
      if (host === undefined) return [];
      const layouts = placed.filter(({ instance }) => instance.host.name === name).map(({ layout }) => layout);
      const paths = (key: 'dirs' | 'dataDirs'): readonly string[] => [
        ...new Set(layouts.flatMap((layout) => layout[key].map(({ path }) => path))),
      ];
      const readOnly = readOnlyMounts(host, [...paths('dataDirs'), ...paths('dirs')]);
      return [
        ...readOnly.map(([mount, mountPaths]) => judgeReadOnly(name, mount, mountPaths)),
        ...judgeHost(host, paths('dataDirs'), limits),
      ];
    }),
});

/** Returns each read-only mount point with the paths on it. */
function readOnlyMounts(host: HostFacts, paths: readonly string[]): readonly (readonly [string, readonly string[]])[] {
  const mountPaths = new Map<string, readonly string[]>();
  for (const path of paths) {
    const mount = host.dirs[path]?.readOnlyMount;
    if (mount !== undefined) mountPaths.set(mount, [...(mountPaths.get(mount) ?? []), path]);
  }
  return [...mountPaths];
}

const judgeReadOnly = (host: string, mount: string, paths: readonly string[]): Finding =>
  crit(
    host,
    0,
    `${mount} is mounted read-only: cannot write to ${formatList(paths, 3)}`,
    remedy`Check ${forHost(host, reads('dmesg | tail'))} and ${on(host, reads('grep', ` ${mount} `, '/proc/mounts'))}. Linux remounts a file system read-only after disk errors. After fixing the disk, run ${conditional(forHost(host, changes('mount -o remount,rw', mount)))} as root.`,
  );

function judgeHost(host: HostFacts, dirs: readonly string[], limits: typeof LIMITS): readonly Finding[] {
  const mounts = new Map<string, { readonly disk: DiskFacts; readonly path: string }>();
  const unreadable: Finding[] = [];
  for (const path of dirs) {
    const dir = host.dirs[path];
    const disk = dir?.disk ?? null;
    if (dir?.readOnlyMount !== undefined) continue;
    if (disk === null)
      unreadable.push(unknown(host.host, `could not read the free space of ${path}`, remedy`Check ${on(host.host, reads('df', path))}.`));
    else if (!mounts.has(disk.mount)) mounts.set(disk.mount, { disk, path });
  }
  return [...unreadable, ...[...mounts.values()].map(({ disk, path }) => judgeDisk(host.host, path, disk, limits))];
}

function judgeDisk(target: string, path: string, disk: DiskFacts, limits: typeof LIMITS): Finding {
  const space = (disk.freeKb / Math.max(1, disk.sizeKb)) * 100;
  // File systems without a fixed inode count report 0.
  const inodes = disk.inodes === 0 ? 100 : (disk.freeInodes / disk.inodes) * 100;
  const freePercent = Math.min(space, inodes);
  const value = Math.floor(freePercent);
  const free = inodes < space ? `${disk.freeInodes} inodes` : formatSize(disk.freeKb);
  const message = `${disk.mount} (${path}) has ${free} free (${value}%)`;
  const fix = remedy`Run ${reads('fams-ops topics --sort size')} to see what uses the space and when it will run out. Delete unneeded data, lower log.retention.* under kafka.config, or move the data to a larger disk.`;
  if (freePercent < limits.critPercent) return crit(target, value, message, fix);
  const isLow = freePercent < limits.warnPercent || disk.freeKb < limits.warnMegabytes * 1024;
  return isLow ? warn(target, value, message, fix) : ok(target, value, message);
}

const formatSize = (kb: number): string =>
  kb >= 10 * 1024 * 1024 ? `${Math.round(kb / 1024 / 1024)} GiB` : `${Math.round(kb / 1024)} MiB`;
