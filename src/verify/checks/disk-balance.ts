// The remedy of host.disk for a broker that has one disk filling while its others have room.
import type { Remedy } from '../../model/check.js';
import { conditional, ops, remedy } from '../../model/checks/check.js';
import type { FactsByHost } from '../../model/facts.js';
import { dataDisksOf, diskLimitsOf, isFull, type DataDisk } from '../../model/queries/disks.js';
import { inventoryDirsOf, replicaEntriesIn } from '../../model/queries/log-dirs.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { canMoveReplicas, withRetiringDirs } from '../../plan/log-dirs/retirement.js';
import { sum, sumOf } from '../../util/collections.js';
import type { DiskUsage } from '../disk-usage.js';

/** Rebalance leaves a smaller difference alone. */
const MIN_GAIN_SHARE = 0.05;

/** Whether evening out the broker's disks would lift this one above warnPercent. @param disks all data disks of its host */
export function rebalanceMakesRoom(
  disk: DataDisk,
  disks: readonly DataDisk[],
  usage: Pick<DiskUsage, 'kbByTopic'> | undefined,
  resolved: ResolvedCluster,
): boolean {
  const ofBroker = disks.filter(({ dirs }) =>
    dirs.some(({ path, owner }) => canMoveReplicas(owner, resolved) && (owner.running ?? owner.onDisk)?.dataDirs.includes(path) === true),
  );
  if (usage === undefined || !ofBroker.includes(disk)) return false;
  const evenShare = sumOf(ofBroker, ({ freeKb }) => freeKb) / sumOf(ofBroker, ({ sizeKb }) => sizeKb);
  const share = Math.min(evenShare, (disk.freeKb + sum([...usage.kbByTopic.values()])) / disk.sizeKb);
  return share * 100 > diskLimitsOf(resolved.cluster).warnPercent && share >= disk.freeKb / disk.sizeKb + MIN_GAIN_SHARE;
}

/** A full directory is offline, so it needs the `other` remedy first. */
export const withRebalanceRemedy = (disk: DataDisk, other: Remedy): Remedy =>
  isFull(disk)
    ? remedy`${other} Another disk of the broker has room: once it runs again, move replicas there with ${conditional(ops.rebalance)}.`
    : remedy`Another disk of the broker has room: run ${ops.rebalance} to move replicas there. If that is not enough: ${other}`;

/** The disks that have left the inventory, but on which a broker still writes to replicas. */
export function retiringDisksOf(placed: readonly PlacedInstance[], facts: FactsByHost, resolved: ResolvedCluster): readonly DataDisk[] {
  return dataDisksOf({ placed: placed.map((one) => withRetiringDirs(one, facts, resolved)) }, facts).filter(({ host, dirs }) => {
    const listed = placed.filter(({ instance }) => instance.host.name === host.name).flatMap(inventoryDirsOf);
    return (
      dirs.every(({ path }) => !listed.includes(path)) &&
      dirs.some(({ path }) => replicaEntriesIn(facts.get(host.name)?.dirs[path]).length > 0)
    );
  });
}

export const retiringDiskRemedy = (disk: DataDisk): Remedy =>
  isFull(disk)
    ? remedy`A full directory cannot be emptied. Set log.dirs: ${inventoryDirsOf(disk.dirs[0].owner).join(',')} again, then run ${conditional(ops.provision)}.`
    : remedy`Run ${ops.rebalance} to empty the directory, which is no longer in the inventory.`;
