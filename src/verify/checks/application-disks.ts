// The part of host.disk for a file system that has the checkpoints and logs of applications, but no data directory.
import type { Finding } from '../../model/check.js';
import { crit, ok, reads, remedy, warn } from '../../model/checks/check.js';
import type { Cluster } from '../../model/cluster.js';
import type { HostFacts } from '../../model/facts.js';
import { isApplication } from '../../model/queries/applications.js';
import { diskLimitsOf, isFull, warningLevelOf, type DataDisk } from '../../model/queries/disks.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { formatMebibytes } from '../../util/units.js';

export function applicationDisks(
  cluster: Cluster,
  host: HostFacts,
  placed: readonly PlacedInstance[],
  judged: readonly DataDisk[],
): readonly Finding[] {
  const base = placed.find(({ instance }) => instance.host.name === host.host && isApplication(instance.component))?.layout.service.base;
  const disk = base === undefined ? undefined : host.dirs[base]?.disk;
  if (base === undefined || !disk || judged.some(({ mount }) => mount === disk.mount)) return [];
  const percent = (100 * disk.freeKb) / Math.max(1, disk.sizeKb);
  const state = `${disk.mount} (${base}) has ${formatMebibytes(disk.freeKb)} free (${Math.floor(percent)}%)`;
  const isCritical = isFull(disk) || percent < diskLimitsOf(cluster).critPercent;
  if (!isCritical && disk.freeKb >= warningLevelOf(cluster, disk).kb) return [ok(host.host, Math.floor(percent), state)];
  const sizes = reads('fams-ops exec --limit', host.host, '--', 'du', '-m', '-d', '2', base);
  const fix = remedy`An application fails once it cannot write its checkpoint. See what takes the space with ${sizes}, or enlarge the disk.`;
  return [(isCritical ? crit : warn)(host.host, Math.floor(percent), state, fix)];
}
