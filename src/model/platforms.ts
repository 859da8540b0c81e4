// The tested platforms. Each row is a suite, test/cluster/platform-ID.test.ts, and a row of the table in docs/reference/platforms.md.

export interface PlatformHost {
  readonly debian: 12 | 13;
  readonly coreutils: 'GNU' | 'uutils';
  /** The major version. */
  readonly java: number;
  readonly javaFrom: 'Debian' | 'conda-forge';
}

export interface Platform {
  readonly id: string;
  /** The Kafka generation, which also selects the Spark version. */
  readonly kafka: '0.8' | '4';
  readonly hosts: readonly PlatformHost[];
}

const DEBIAN_12: PlatformHost = { debian: 12, coreutils: 'GNU', java: 17, javaFrom: 'Debian' };
const DEBIAN_13: PlatformHost = { debian: 13, coreutils: 'GNU', java: 21, javaFrom: 'Debian' };
const UUTILS: PlatformHost = { debian: 13, coreutils: 'uutils', java: 25, javaFrom: 'conda-forge' };

export const PLATFORMS: readonly Platform[] = [
  { id: 'debian-13', kafka: '0.8', hosts: [DEBIAN_13, DEBIAN_13, DEBIAN_13] },
  { id: 'debian-12', kafka: '0.8', hosts: [DEBIAN_12] },
  {
    id: 'mixed-java',
    kafka: '0.8',
    hosts: [UUTILS, { ...DEBIAN_12, java: 8, javaFrom: 'conda-forge' }, { ...DEBIAN_12, java: 11, javaFrom: 'conda-forge' }],
  },
  { id: 'kafka-4', kafka: '4', hosts: [UUTILS, DEBIAN_12, DEBIAN_13] },
];
