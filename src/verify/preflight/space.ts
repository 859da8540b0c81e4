import { check, facts, crit, ok } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { DataDir } from '../../model/component.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { evaluateEachHost } from './hosts.js';
import { formatMebibytes } from '../../util/units.js';
import { groupBy, sumOf } from '../../util/collections.js';

/** For a bundle without a lock file that is not downloaded yet, such as a plugin. */
const ASSUMED_BYTES = 30 << 20;
/** Jars are compressed already, so unpacking adds little. */
const UNPACKED_RATIO = 1.2;
const MIN_FREE_INODES = 1000;

export const hostDiskSpace = check({
  id: 'host.space',
  title: 'There is enough disk space to start',
  phase: 'before',
  needs: { facts },
  explain:
    'Adds up, for each file system, the software that is not installed yet, its largest archive, and the space that a component ' +
    'allocates on first start. The sizes come from the lock files or the archives. host.disk monitors free space once the cluster is running.',
  judge: ({ facts }, resolved) => evaluateEachHost(facts, resolved, judgeSpace),
});

interface Need {
  readonly path: string;
  /** Stays in use. */
  readonly installedKb: number;
  /** An archive is deleted once it is unpacked, so only the largest counts. */
  readonly archiveKb: number;
  /** The new data directories of a file system share their headroom. */
  readonly headroomKb: number;
}

function needsOf(host: HostFacts, placed: readonly PlacedInstance[]): readonly Need[] {
  const missing = new Map(
    placed.flatMap(({ layout: { bundles, service } }) =>
      bundles
        .filter(({ dir }) => host.bundles[dir]?.kind !== 'ours')
        .map(({ dir, bundle }) => [dir, { path: service.base, bundle }] as const),
    ),
  );
  const isNew = ({ path }: DataDir): boolean => {
    const dir = host.dirs[path];
    return dir?.kind !== 'dir' || dir.identity === null;
  };
  return [
    ...placed.flatMap(({ layout }) =>
      layout.dataDirs.filter(isNew).map(({ path, minFreeKb }) => ({ path, installedKb: 0, archiveKb: 0, headroomKb: minFreeKb })),
    ),
    ...[...missing.values()].map(({ path, bundle: { bytes, unpackedBytes } }) => {
      const installed = unpackedBytes ?? (bytes === undefined ? ASSUMED_BYTES : bytes * UNPACKED_RATIO);
      return { path, installedKb: installed / 1024, archiveKb: (bytes ?? installed) / 1024, headroomKb: 0 };
    }),
  ];
}

function judgeSpace(host: HostFacts, placed: readonly PlacedInstance[]): readonly Finding[] {
  const byMount = groupBy(needsOf(host, placed), ({ path }) => host.dirs[path]?.disk?.mount ?? '');
  const full = [...byMount.values()].flatMap((needs): readonly Finding[] => {
    const [{ path }] = needs;
    const disk = host.dirs[path]?.disk;
    if (!disk) return [];
    const largest = (key: 'archiveKb' | 'headroomKb'): number => Math.max(...needs.map((need) => need[key]));
    const kb = sumOf(needs, ({ installedKb }) => installedKb) + largest('archiveKb') + largest('headroomKb');
    const noSpace = disk.freeKb < kb;
    // File systems without a fixed inode count report 0.
    if (!noSpace && (disk.inodes === 0 || disk.freeInodes >= MIN_FREE_INODES)) return [];
    const free = noSpace
      ? `${formatMebibytes(disk.freeKb)} of ${formatMebibytes(disk.sizeKb)} free, ${formatMebibytes(kb)} required`
      : `only ${disk.freeInodes} inodes left`;
    const fix = `Free up space in ${disk.mount} on ${host.host}, or choose another directory.`;
    return [crit(host.host, disk.freeKb, `not enough disk space for ${path} (${disk.mount}): ${free}`, fix)];
  });
  return full.length > 0 ? full : [ok(host.host, null, 'enough disk space for the software and the initial data')];
}
