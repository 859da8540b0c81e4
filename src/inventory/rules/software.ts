import { OFFICIAL_CHECKSUMS, officialChecksumOf } from '../../model/official-archives.js';
import type { InventoryRuleContext } from './context.js';

export function checkUrlsHaveChecksum({ cluster, problems }: InventoryRuleContext): void {
  for (const key of ['kafka', 'spark'] as const) {
    const { bundle, sha256, sha512 } = cluster.software[key];
    if (!/^https?:/i.test(bundle) || (sha256 ?? sha512 ?? officialChecksumOf(OFFICIAL_CHECKSUMS[key], bundle)) !== null) continue;
    const hint = `Set ${key}.sha512 to the checksum that Apache publishes for this archive, or set ${key}.sha256.`;
    problems.error([key, 'bundle'], 'is downloaded without a checksum', hint);
  }
}

export function checkJavaSettings({ inventory, problems }: InventoryRuleContext): void {
  const sections = [
    { path: ['java'], java: inventory.java },
    ...inventory.hosts.map((host, i) => ({ path: ['hosts', i, 'java'], java: typeof host === 'string' ? undefined : host.java })),
  ];
  for (const { path, java: { home = null, bundle = null, sha256 = null, sha512 = null } = {} } of sections) {
    if (bundle === null && (sha256 ?? sha512) !== null)
      problems.error([...path, sha256 === null ? 'sha512' : 'sha256'], 'has no archive', 'Set java.bundle beside it, or remove it.');
    if (bundle === null) continue;
    if (home !== null) problems.error([...path, 'home'], 'cannot be set together with java.bundle', 'Remove one of the two.');
    if (/^https?:/i.test(bundle) && (sha256 ?? sha512) === null)
      problems.error([...path, 'bundle'], 'is downloaded without a checksum', 'Set java.sha256 to the checksum that the vendor publishes.');
  }
}
