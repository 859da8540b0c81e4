// Types for installing and trying a host's Java.

/** The platform that a Java archive was built for. */
export interface JavaPlatform {
  /** As `uname -m` prints it. */
  readonly cpu: string;
  readonly libc: 'glibc' | 'musl';
}

/** A start of Java without a service. */
export interface JavaTrial {
  readonly home: string;
  /** The host's java-home.sh and the major version to pass to it, if Java is to be found as a start script finds it. */
  readonly finder?: { readonly script: string; readonly major: number };
  readonly options: readonly string[];
  /** The oldest major version that can run the service. */
  readonly minMajor?: number;
}
