// Results of reach-limits.sh, for tests.
import type { HostOsLimits } from '../../../src/verify/preflight/read-limits.js';

/** Output of `java -version`. */
export const JAVA_VERSION_OUTPUT = 'openjdk version "17.0.15"\nOpenJDK Runtime Environment\nOpenJDK 64-Bit Server VM (build 17.0.15+6)';

/** A host without any problematic limits. */
export const limitsOf = (changes: Partial<HostOsLimits> = {}): HostOsLimits => ({
  openFiles: 1_048_576,
  swappiness: 60,
  mounts: new Map([['/', { kind: 'ext4', options: ['rw'] }]]),
  musl: false,
  blockedDirs: new Map(),
  hostname: { name: 'n1', answer: 'known' },
  killsOnLogout: null,
  java: { exitCode: 0, output: JAVA_VERSION_OUTPUT },
  ...changes,
});
