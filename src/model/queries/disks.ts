// The file systems that hold data: how full they are, and the reserve file that each keeps for the repair of a full disk.
import { groupBy, sumOf } from '../../util/collections.js';
import type { Cluster, Host } from '../cluster.js';
import type { DataDir } from '../component.js';
import type { DiskFacts, FactsByHost } from '../facts.js';
import type { PlacedInstance, ResolvedCluster } from '../resolved.js';
import { flatMapWithFacts } from './instances.js';

/** Every release of fams-ops takes `.*.fams-put.*` for its own, so an older one can still remove the data directory. */
export const RESERVE_FILE = '.reserve.fams-put.keep';

export const DISK_LIMITS = { warnPercent: 10, warnMegabytes: 1024, critPercent: 3 };

const MIB_KB = 1024;

export interface DirOnDisk extends Pick<DataDir, 'path' | 'record'> {
  readonly owner: PlacedInstance;
  readonly reserveKb: number;
}

export interface DataDisk extends DiskFacts {
  readonly host: Host;
  readonly dirs: readonly [DirOnDisk, ...DirOnDisk[]];
  /** The present size of its reserve. */
  readonly reserveKb: number;
}

/** Leaves out file systems that are read-only or whose usage is unknown. */
export function dataDisksOf({ placed }: Pick<ResolvedCluster, 'placed'>, facts: FactsByHost): readonly DataDisk[] {
  const all = flatMapWithFacts(placed, facts, (owner, host) =>
    owner.layout.dataDirs.flatMap(({ path, record }) => {
      const dir = host.dirs[path];
      if (!dir?.disk || dir.readOnlyMount !== undefined) return [];
      return [{ path, record, owner, disk: dir.disk, reserveKb: dir.kind === 'dir' ? (dir.reserveKb ?? 0) : 0 }];
    }),
  );
  return [...groupBy(all, ({ owner, disk }) => `${owner.instance.host.name} ${disk.mount}`).values()].map((dirs) => ({
    ...dirs[0].disk,
    host: dirs[0].owner.instance.host,
    dirs,
    reserveKb: sumOf(dirs, ({ reserveKb }) => reserveKb),
  }));
}

/** By default 1% of the file system, between 64 MiB and 1 GiB. No reserve takes more than 5%. */
export function wantedReserveKb({ diskReserveBytes }: Cluster, { host, sizeKb }: DataDisk): number {
  // Hosts on loopback addresses are a trial on one machine, where they share a disk with everything else.
  const byDefault = /^(127\.|localhost$)/.test(host.address) ? 0 : Math.min(Math.max(sizeKb / 100, 64 * MIB_KB), 1024 * MIB_KB);
  const kb = Math.min(diskReserveBytes === undefined ? byDefault : diskReserveBytes / 1024, sizeKb / 20);
  return Math.floor(kb / MIB_KB) * MIB_KB;
}

export const diskLimitsOf = ({ thresholds }: Cluster): typeof DISK_LIMITS => ({ ...DISK_LIMITS, ...thresholds['host.disk'] });

/** The free space that must be left beside a new reserve. */
export const roomBesideReserveKb = (cluster: Cluster, { sizeKb }: DiskFacts): number =>
  Math.ceil(Math.max((sizeKb * diskLimitsOf(cluster).warnPercent) / 100, Math.min(256 * MIB_KB, sizeKb / 4)));

/** Below this, the next writes fail. A service that exits on a full disk leaves a little space behind. */
export const fullBelowKb = ({ sizeKb }: DiskFacts): number => Math.min(16 * MIB_KB, sizeKb / 100);
/** Log recovery writes a file per partition; see space_problem in causes.sh. */
const fullBelowInodes = (inodes: number): number => Math.max(32, Math.min(4096, inodes / 100));

/** File systems without a fixed inode count report 0. */
export const isOutOfInodes = ({ inodes, freeInodes }: DiskFacts): boolean => inodes > 0 && freeInodes < fullBelowInodes(inodes);

export const isFull = (disk: DiskFacts): boolean => disk.freeKb < fullBelowKb(disk) || isOutOfInodes(disk);

/** Also true after a repair that has gained nothing but the reserve. */
export const isFullWithReserve = (cluster: Cluster, disk: DataDisk): boolean =>
  isFull(disk) || disk.freeKb + disk.reserveKb < wantedReserveKb(cluster, disk) + fullBelowKb(disk);

export function warningLevelOf(cluster: Cluster, { sizeKb, inodes }: DiskFacts): { readonly kb: number; readonly inodes: number } {
  const { warnPercent, warnMegabytes } = diskLimitsOf(cluster);
  return { kb: Math.max((sizeKb * warnPercent) / 100, warnMegabytes * MIB_KB), inodes: (inodes * warnPercent) / 100 };
}

/** The reserve counts as free, so that it causes no warning. */
export function isLow(cluster: Cluster, disk: DataDisk): boolean {
  const level = warningLevelOf(cluster, disk);
  return isFull(disk) || disk.freeKb + disk.reserveKb < level.kb || disk.freeInodes < level.inodes;
}
