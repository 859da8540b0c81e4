// Data disks of their own for a host of the test bed, and their loss.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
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

/** Moves a directory to an ext4 of its own, which can be frozen. The loop device is released with its mount. */
export async function moveToExt4(bed: Bed, host: number, dir: string): Promise<void> {
  const image = join(bed.dir, `ext4-${host}`);
  execFileSync('mkfs.ext4', ['-q', '-m', '0', image, '20g']);
  const device = execFileSync('losetup', ['--find', '--show', image], { encoding: 'utf8' }).trim();
  try {
    const mount =
      'mknod /dev/data b 7 "$2"; mv "$1" "$1.old"; mkdir "$1"; mount /dev/data "$1"; rmdir "$1/lost+found"; cp -a "$1.old/." "$1"';
    await asRoot(bed, host, mount, dir, device.replace('/dev/loop', ''));
  } finally {
    execFileSync('losetup', ['--detach', device]);
  }
}
