import { check } from '../../model/checks/check.js';
import { facts } from '../../model/checks/sources.js';
import { crit, ok } from '../../model/checks/findings.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { evaluateEachHost } from './hosts.js';
import { formatMebibytes } from '../../util/units.js';

/** Disk space for one software bundle: the archive plus its extracted files, which briefly coexist. */
const BUNDLE_KB = 60 * 1024;
const MIN_FREE_INODES = 1000;

export const hostDiskSpace = check({
  id: 'host.space',
  title: 'There is enough disk space to start',
  phase: 'before',
  needs: { facts },
  limits: {},
  explain:
    'Each data directory needs the space that its component allocates on first start, and the software needs 60 MB. host.disk ' +
    'monitors free space once the cluster is running.',
  judge: ({ facts }, resolved) => evaluateEachHost(facts, resolved, judgeSpace),
});

function judgeSpace(host: HostFacts, placed: readonly PlacedInstance[]): readonly Finding[] {
  const required = placed.flatMap(({ layout }) => [
    ...layout.dataDirs.map((dir) => ({ path: dir.path, kb: dir.minFreeKb })),
    ...layout.bundles.filter((use) => host.bundles[use.dir]?.kind !== 'ours').map(() => ({ path: layout.service.base, kb: BUNDLE_KB })),
  ]);
  const full = new Map<string, Finding>();
  for (const { path, kb } of required) {
    const disk = host.dirs[path]?.disk;
    if (!disk || full.has(disk.mount)) continue;
    const noSpace = disk.freeKb < kb;
    // File systems without a fixed inode count report 0.
    if (!noSpace && (disk.inodes === 0 || disk.freeInodes >= MIN_FREE_INODES)) continue;
    const free = noSpace
      ? `${formatMebibytes(disk.freeKb)} of ${formatMebibytes(disk.sizeKb)} free, ${formatMebibytes(kb)} required`
      : `only ${disk.freeInodes} inodes left`;
    const fix = `Free up space in ${disk.mount} on ${host.host}, or choose another directory.`;
    full.set(disk.mount, crit(host.host, disk.freeKb, `not enough disk space for ${path} (${disk.mount}): ${free}`, fix));
  }
  return full.size > 0 ? [...full.values()] : [ok(host.host, null, 'enough disk space for the software and the initial data')];
}
