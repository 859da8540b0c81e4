// Plans the reserve file of each data file system. No service reads it, so nothing restarts.
import type { Cluster } from '../../model/cluster.js';
import type { FactsByHost } from '../../model/facts.js';
import { actionHead, type Action, type Stage } from '../../model/plan/action.js';
import {
  dataDisksOf,
  RESERVE_FILE,
  roomBesideReserveKb,
  wantedReserveKb,
  type DataDisk,
  type DirOnDisk,
} from '../../model/queries/disks.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { formatMebibytes } from '../../util/units.js';

export function reserveStage(resolved: ResolvedCluster, facts: FactsByHost): Stage {
  const actions = dataDisksOf(resolved, facts).flatMap((disk) => planReserve(resolved.cluster, disk));
  return { id: 'reserve', title: 'Set the disk reserves', actions, width: 'all', after: [] };
}

function planReserve(cluster: Cluster, disk: DataDisk): readonly Action[] {
  const wantedKb = wantedReserveKb(cluster, disk);
  const holders = disk.dirs.filter(({ reserveKb }) => reserveKb > 0);
  if (wantedKb === 0) return holders.map((dir) => resizeReserve(dir, 0, 'remove the disk reserve'));
  const dir = holders[0] ?? disk.dirs[0];
  // The size of a ZFS or Btrfs file system varies, and must not cause a change in every run.
  if (Math.abs(dir.reserveKb - wantedKb) <= wantedKb / 10) return [];
  const leaveKb = roomBesideReserveKb(cluster, disk);
  if (wantedKb > dir.reserveKb && disk.freeKb + dir.reserveKb - wantedKb < leaveKb) return [];
  return [resizeReserve(dir, wantedKb, `keep ${formatMebibytes(wantedKb)} of ${disk.mount} in reserve`, leaveKb)];
}

const resizeReserve = ({ owner: { instance }, path, record }: DirOnDisk, kb: number, what: string, leaveKb = 0): Action => ({
  ...actionHead(instance.host.name, instance.component, 'disk-reserve', `${path}/${kb}`),
  summary: `${what} (${path}/${RESERVE_FILE})`,
  dir: { path, record },
  kb,
  leaveKb,
});

/** A quarter stays, so that another repair is possible if the producers fill the disk again. */
export const releaseReserve = ({ dirs }: DataDisk): readonly Action[] =>
  dirs
    .filter(({ reserveKb }) => reserveKb > 0)
    .map((dir) => {
      const keptKb = Math.floor(dir.reserveKb / 4 / 1024) * 1024;
      return resizeReserve(dir, keptKb, `release ${formatMebibytes(dir.reserveKb - keptKb)} of the disk reserve`);
    });

/** For the end of a repair. The host checks whether there is room by then. */
export function restoreReserve(cluster: Cluster, disk: DataDisk): readonly Action[] {
  const wantedKb = wantedReserveKb(cluster, disk);
  const dir = disk.dirs.find(({ reserveKb }) => reserveKb > 0) ?? disk.dirs[0];
  return wantedKb === 0
    ? []
    : [resizeReserve(dir, wantedKb, 'restore the disk reserve if there is room', roomBesideReserveKb(cluster, disk))];
}
