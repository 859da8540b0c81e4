// Data disks of their own for a host of the test bed, and their loss.
import type { Bed } from '../bed/bed.js';

async function asRoot(bed: Bed, host: number, script: string, ...args: readonly string[]): Promise<void> {
  const { code, stderr } = await bed.exec(host, ['sh', '-ec', script, 'sh', ...args]);
  if (code !== 0) throw new Error(`${script}: ${stderr}`);
}

/** Mounts an empty file system. It takes only as much memory as its files. */
export const addDisk = (bed: Bed, host: number, mountPoint: string): Promise<void> =>
  asRoot(bed, host, 'mkdir -p "$1"; mount -t tmpfs -o size=2g,mode=755 disk "$1"; chown fams: "$1"', mountPoint);

/** Detaches the disk under the running broker, which leaves an empty mount point. */
export const pullDisk = (bed: Bed, host: number, mountPoint: string): Promise<void> => asRoot(bed, host, 'umount -l "$1"', mountPoint);
