// Files of a data directory that a power loss has damaged. templates/scripts/damage.sh finds them.

export interface DamagedFile {
  /** Relative to the data directory. */
  readonly name: string;
  readonly problem: 'is empty' | 'contains only NUL bytes' | 'is truncated or corrupt';
  /** Whether the node's whole copy of the metadata is unusable. Otherwise the file can be rebuilt on its host. */
  readonly losesMetadata: boolean;
}

export interface DataDirScan {
  /** Whether a running process has loaded the directory. */
  readonly isLoaded: boolean;
  readonly damaged: readonly DamagedFile[];
  /** The names of the files that exist, but could not be read. */
  readonly unreadable?: readonly string[];
}

/** The arguments of templates/scripts/set-aside.sh, which describes the modes. */
export interface FilesToSetAside {
  readonly mode: 'copy' | 'file' | 'metadata';
  readonly base: string;
  readonly dir: string;
  /** The content of the directory's identity file. */
  readonly identity: string;
  readonly names: readonly string[];
  /** For Kafka's DumpLogSegments. */
  readonly java: string;
  readonly classPath: string;
}
