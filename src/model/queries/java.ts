// The Java of a host: the one that `java.bundle` installs, and the one that is there now.
import { basename } from 'node:path/posix';
import { sha256 } from '../../util/sha256.js';
import type { ArchiveSource } from '../cluster.js';
import type { Instance } from '../component.js';
import type { HostFacts, JavaFacts } from '../facts.js';

/**
 * The name of the bundle, and of its directory on the hosts. It needs no archive, so read-only commands know it too. With a checksum, each
 * archive gets its own directory, and the running services keep their files until they restart.
 */
export const javaBundleNameOf = ({ bundle, sha256: checksum, sha512 }: ArchiveSource): string =>
  `java-${(checksum ?? sha512 ?? sha256(basename(bundle))).slice(0, 12)}`;

/** The Java that can be started for this instance now. Null if the host has none, or if its `java.bundle` is yet to be installed. */
export function installedJavaOf({ javaBundle }: Instance, { java, bundles }: HostFacts): JavaFacts | null {
  if (javaBundle === undefined) return java;
  const installed = bundles[javaBundle.dir];
  const isUsable = installed?.kind === 'ours' && (installed.intact || installed.inactive === true);
  return isUsable && [installed.digest, ''].includes(javaBundle.bundle.digest) ? java : null;
}

/** `1.8.0_412` is 8, `17.0.15` is 17, `22-ea` is 22. Returns null for an invalid version. */
export function javaMajor(version: string): number | null {
  const match = /^(?:1\.)?(\d+)(?![\d])/.exec(version);
  return match ? Number(match[1]) : null;
}
