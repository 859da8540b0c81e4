// Facts: the observed state of a host, gathered by one script in each run. They are immutable and never contain desired state.
import type { ByComponent, ComponentName, ComponentNames, HostName } from './cluster.js';
import type { DataDirScan } from './damage.js';
import type { LogErrors } from './log-errors.js';

/** Omits hosts whose facts could not be gathered. */
export type FactsByHost = ReadonlyMap<HostName, HostFacts>;

export interface HostFactsRequest {
  readonly home: string;
  /** `<home>/.fams-ops/<cluster>` */
  readonly base: string;
  /** JAVA_HOME from the inventory, or the directory of its `java.bundle`; null to detect it. */
  readonly javaHome: string | null;
  /** Selects among the host's Java installations; the default is the newest. */
  readonly javaRange?: JavaVersionRange;
  /** As in the inventory, no path in this request may contain a line break. */
  readonly files: readonly string[];
  readonly dirs: readonly string[];
  /** Directories that may contain an identity file, `fams-ops.json`. */
  readonly dataDirs: readonly string[];
  /** Unpacked software archives: the directory and the path of its install record. */
  readonly bundles: readonly { readonly dir: string; readonly record: string }[];
  /** The directories of `bundles` whose files are not listed. */
  readonly unlisted?: readonly string[];
  /** Includes roles that the host does not have, because a service may still run after its role was removed. */
  readonly services: readonly ComponentName[];
  readonly logs?: Readonly<Partial<Record<ComponentName, string>>>;
  /** Path prefix of the files to count, by data directory: `version-2/snapshot.` */
  readonly counted?: Readonly<Record<string, string>>;
  /** Data directories to search for damaged files. */
  readonly scanned?: readonly { readonly dir: string; readonly component: ComponentName }[];
  /** Secret files, for which only owner, mode and hash are reported. */
  readonly secrets?: readonly string[];
  /** Host names to resolve on the host. */
  readonly names: readonly string[];
}

/** The major versions of Java that all components of a host support. */
export interface JavaVersionRange {
  readonly min: number;
  readonly max?: number;
  /** Java versions that fams-ops was tested with, which are preferred. */
  readonly tested: readonly number[];
}

export interface HostFacts {
  readonly host: HostName;
  readonly user: string;
  readonly uid: number;
  readonly hostname: string;
  /** `Linux 6.1.0 x86_64` */
  readonly system: string;
  /** Absent if the host has no /etc/os-release. */
  readonly os?: OsRelease;
  /** Absent for glibc. */
  readonly libc?: 'musl';
  readonly bootId: string;
  /** The host's clock in epoch ms. The measurement error is half the round-trip time. */
  readonly clockMs: number;
  readonly clockErrorMs: number;
  /** The clock of the machine that runs fams-ops, at the midpoint of the round trip that read `clockMs`. */
  readonly operatorClockMs: number;
  readonly cpus: number;
  readonly memory: MemoryFacts;
  /** The Java that services are started with; null if none was found. */
  readonly java: JavaFacts | null;
  readonly missingTools: readonly string[];
  readonly homeWritable: boolean;
  readonly listeners: readonly ListeningSocket[];
  readonly files: Readonly<Record<string, FileFacts>>;
  readonly secrets: Readonly<Record<string, SecretFileFacts>>;
  readonly dirs: Readonly<Record<string, DirFacts>>;
  readonly scans?: Readonly<Record<string, DataDirScan>>;
  readonly bundles: Readonly<Record<string, InstalledSoftwareFacts>>;
  /** Directories of other releases that this cluster has installed, and that no other cluster uses. */
  readonly previousSoftware?: readonly PreviousSoftware[];
  /** By software directory: the other clusters, unmanaged files and processes that use it. Omitted if there are none. */
  readonly occupancy: Readonly<Record<string, SoftwareDirUsage>>;
  /** Maps paths that involve a symlink to their real paths. Covers `home`, its `.ssh` and `.fams-ops`, and the cluster's directories. */
  readonly links: Readonly<Record<string, string>>;
  readonly services: ByComponent<ServiceFacts>;
  /** The installed applications, whether or not the inventory has them; absent if there are none. */
  readonly applications?: readonly ComponentNames['application'][];
  readonly names: Readonly<Record<string, readonly string[]>>;
  readonly boot: AutostartFacts;
  /** All visible fams-ops clusters on this host, including those in other homes and of other users. */
  readonly installations: readonly ClusterInstallDir[];
  /** Whether DNS was queried too. If not, a name that did not resolve may still be valid. */
  readonly resolver: boolean;
}

export interface OsRelease {
  /** ID, then the words of ID_LIKE: `rocky`, `rhel`, `fedora`. */
  readonly ids: readonly string[];
  /** VERSION_ID; empty if there is none. */
  readonly version: string;
}

export interface AutostartFacts {
  /**
   * How services start at boot: `systemd` (a user instance that needs no login) or `cron`. Otherwise, why they do not: `idle` (no cron
   * daemon is running), `refused` (the user may not have a crontab), `absent` (no cron) or `unwanted` (start at boot is disabled).
   */
  readonly way: 'systemd' | 'cron' | 'idle' | 'refused' | 'absent' | 'unwanted';
  readonly lingers: boolean;
  /** Whether systemd lingering, if enabled, would start the services at boot. Checked only if no other mechanism starts them. */
  readonly mayLinger: boolean;
}

export interface ClusterInstallDir {
  /** `<home>/.fams-ops/<cluster>` */
  readonly base: string;
  /** A service that runs from this directory; null if the directory merely exists. */
  readonly service: { readonly component: string; readonly pid: number; readonly uid: number } | null;
}

export interface MemoryFacts {
  readonly totalKb: number;
  readonly availableKb: number;
  readonly swapTotalKb: number;
  readonly swapFreeKb: number;
}

export interface JavaFacts {
  readonly home: string;
  /** A symlink to `home` that survives updates, if `home` has the patch level in its name: `/usr/lib/jvm/jre-21`. */
  readonly link?: string;
  /** `17.0.15` or `1.8.0_412` */
  readonly version: string;
  readonly major: number;
}

export interface ListeningSocket {
  readonly address: string;
  readonly port: number;
  readonly uid: number;
  readonly user: string;
  /** Null if the process belongs to another user and cannot be inspected. */
  readonly pid: number | null;
  readonly command: string | null;
  /** Absent if the process cannot be inspected. */
  readonly startedSecondsAgo?: number;
  /** The number of connections that the process has not accepted yet. Absent if there are none. */
  readonly acceptQueue?: number;
}

export type FileFacts =
  | { readonly kind: 'absent' }
  /** `text` is null for a large file. */
  | { readonly kind: 'file'; readonly sha256: string; readonly mode: number; readonly size: number; readonly text: string | null }
  | { readonly kind: 'other'; readonly what: string };

/** A secret file. The facts never include its content. */
export type SecretFileFacts =
  | { readonly kind: 'absent' }
  /** `sha256` is null if the file is unreadable. */
  | { readonly kind: 'there'; readonly mode: number; readonly owner: string; readonly sha256: string | null; readonly bytes?: number };

export type DirFacts = (
  | { readonly kind: 'absent'; readonly disk: DiskFacts | null }
  | {
      readonly kind: 'dir';
      readonly mode: number;
      readonly owner: string;
      readonly writable: boolean;
      /** File names in the directory. Listed only for data directories, and limited to the first 2000. */
      readonly entries: readonly string[];
      /** Content of `fams-ops.json`, if this is a data directory that has one. */
      readonly identity: string | null;
      /** Number of files with the requested prefix; absent if their directory does not exist, null if it is unreadable. */
      readonly counted?: number | null;
      /** Size of the disk reserve, if this data directory has one. */
      readonly reserveKb?: number;
      readonly disk: DiskFacts | null;
    }
  | { readonly kind: 'other'; readonly what: string; readonly disk: DiskFacts | null }
) & {
  /** The mount point, if the file system is mounted read-only. */
  readonly readOnlyMount?: string;
};

/** The file system that a directory is on, or will be created on. */
export interface DiskFacts {
  readonly mount: string;
  readonly sizeKb: number;
  readonly freeKb: number;
  readonly inodes: number;
  readonly freeInodes: number;
}

export type InstalledSoftwareFacts =
  | { readonly kind: 'absent' }
  /** Unpacked by fams-ops from the archive with this digest. `intact`: the path, size and mtime of every file are as recorded. */
  | {
      readonly kind: 'ours';
      readonly digest: string;
      readonly intact: boolean;
      /** Set if the files are unmodified, but the services were since switched to another build. `intact` is then false. */
      readonly inactive?: true;
      /** Set if the installation was completed, and its files were not looked at. `intact` is then true. */
      readonly isUnlisted?: true;
    }
  /** The directory exists, but this cluster has no install record for it. */
  | { readonly kind: 'foreign' };

export interface PreviousSoftware {
  readonly dir: string;
  /** `dir` with symlinks resolved. */
  readonly real: string;
  /** Path of the product's install record; see `SoftwareInstallPaths`. */
  readonly record: string;
}

export interface SoftwareDirUsage {
  /** Other fams-ops clusters in the same home that use the directory. `same`: the directory matches that cluster's install record. */
  readonly tenants: readonly { readonly cluster: string; readonly digest: string; readonly same: boolean }[];
  /** Unmanaged files, which no fams-ops manifest lists; at most 2000. */
  readonly strangers: readonly string[];
  /** Unmanaged processes that run from the directory: `4711 java ...`. */
  readonly users: readonly string[];
}

export interface ServiceFacts {
  /** `absent`: never installed. `failed`: the supervisor gave up. `starting`: no JVM yet, or none that has stayed up. */
  readonly state: 'running' | 'starting' | 'stopped' | 'failed' | 'absent';
  /** Set if the service was stopped by a stop command, rather than by a kill or a reboot. */
  readonly stoppedOnPurpose?: true;
  /** Set if an application has exited with 0. It counts as stopped on purpose. */
  readonly isFinished?: true;
  /** Set in the state `starting` if the service keeps exiting or a data directory is not mounted. The supervisor keeps retrying. */
  readonly isRetrying?: true;
  /** Set if the running supervisor was started by an earlier release of fams-ops. */
  readonly hasOldSupervisor?: true;
  /** Process id of the JVM. */
  readonly pid: number | null;
  /** While `isRetrying`: the process of the current start attempt, which may already listen on the service's ports. */
  readonly attemptPid?: number;
  /** The Kafka or Spark version that the JVM runs, from its class path. */
  readonly version?: string;
  /** Null if the process has lost its supervisor. */
  readonly supervisorPid: number | null;
  /** Start time of the JVM, ISO 8601 UTC. */
  readonly startedAt: string | null;
  /** Whether the supervisor runs under the user's systemd instance, rather than detached from a login session. */
  readonly managed: boolean;
  /** The mechanism that restarts the service after a reboot; null if there is none. */
  readonly bootedBy: 'systemd' | 'cron' | null;
  /** Number of restarts by the current supervisor. */
  readonly restarts: number;
  /** Hash of the files whose change requires a restart, as they were when the JVM started. */
  readonly fingerprint: string | null;
  /** The reason the supervisor gave up, or the reason the start is waiting. */
  readonly failure: string | null;
  /** How and why the previous process exited, if the supervisor has restarted it or is about to. */
  readonly lastExit?: string;
  /** The status of that exit, which is null if it is unknown, and how long the process had run. */
  readonly exit?: { readonly status: number | null; readonly seconds: number };
  /** The JVM's open file count and limit; null if unreadable. */
  readonly openFiles: number | null;
  readonly openFilesLimit: number | null;
  /** The JVM's state in /proc: `S`, `R`, `T` (stopped by a signal), ... */
  readonly processState: string | null;
  /** The Java that the process runs on, which may differ from the one detected now; null if unknown. */
  readonly runtime: RunningJvmFacts | null;
  /** The directory of the Java that the process runs on, if an update has removed it. */
  readonly removedJava?: string;
  /** Swap used by the JVM; null if unknown. */
  readonly swapKb: number | null;
  /** The JDK_JAVA_OPTIONS that the JVM was started with; empty if unset, null if unknown. */
  readonly javaOptions: string | null;
  /** Running JVMs that the service's JVM has started. */
  readonly children: readonly ChildJvm[];
  /** Errors in the log since the start; null if the service is not running or the host does not have its role. */
  readonly complaints: LogErrors | null;
}

export interface ChildJvm {
  readonly pid: number;
  /** The last arguments of the child JVM's command line. */
  readonly arguments: readonly string[];
  /** See `ServiceFacts.javaOptions`. */
  readonly javaOptions: string | null;
}

export interface RunningJvmFacts extends JavaFacts {
  /** Whether the Java installation was replaced or removed after the process started. */
  readonly replaced: boolean;
}

/** The content of `fams-ops.json`, which permanently ties a data directory to one instance. */
export interface DataDirIdentity {
  readonly schemaVersion: 1;
  readonly cluster: string;
  /** Normally a ComponentName, but typed as a string because another program may have written the file. */
  readonly component: string;
  readonly id: number;
}
