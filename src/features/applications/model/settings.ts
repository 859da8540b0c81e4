// The applications of the inventory, and the storage that they share.
import type { Cluster, HostName, KafkaUser } from '../../../model/cluster.js';
import { applicationNameOf } from '../../../model/queries/applications.js';

declare module '../../../model/cluster.js' {
  interface Cluster {
    /** Absent if there are none. */
    readonly applications?: readonly Application[];
    /** Absent if Spark applications run in local mode. */
    readonly sparkStorage?: SparkStorage;
  }
}

/** A file or directory on the operator's machine. */
export interface LocalPath {
  readonly path: string;
}

/** The code and dependencies of an application or a submitted job. */
export interface Program {
  /** `pyspark` and `spark-jar` run in the launcher's JVM, and the others as its child process. */
  readonly kind: 'pyspark' | 'spark-jar' | 'java' | 'python' | 'command';
  /** The script, the jar or the binary. With `module` it is a directory, and with `command` it may be one. */
  readonly main: LocalPath;
  /** The Python module to run. */
  readonly module: string | null;
  /** The words of a `command` program. Empty if `main` itself is executed. */
  readonly command: readonly string[];
  /** Null for Python, and for a jar whose manifest names it. */
  readonly mainClass: string | null;
  /** Further files and directories, which are installed beside `main`. */
  readonly files: readonly LocalPath[];
  /** pip's requirements file, or a pyproject.toml. */
  readonly requirements: LocalPath | null;
  /** Maven coordinates: `group:artifact:version`. */
  readonly packages: readonly string[];
  /** Local jars for the class path. */
  readonly jars: readonly LocalPath[];
  /** The interpreter on the hosts: a name in PATH, or an absolute path. */
  readonly python: string;
}

export interface Application {
  readonly name: string;
  readonly program: Program;
  readonly args: readonly string[];
  /** `always` also restarts it after exit code 0. */
  readonly restart: 'on-failure' | 'always';
  /** Set if `restart: on-failure` is declared. No host knows it, so that adding the key does not run a finished program again. */
  readonly isMeantToEnd?: true;
  /** The time from one start of a scheduled application to the next; null if it is not scheduled. */
  readonly everyMs: number | null;
  /** `cache`: it rebuilds its files, so no backup or failover needs them. */
  readonly state?: 'cache';
  /** Null only if clients need no login. */
  readonly user: string | null;
  /** Replaces the access of `user` in the health checks, if the inventory is an old one. */
  readonly deployedAccess?: KafkaUser;
  /** As declared. With shared storage, the application runs elsewhere while this host is lost; the hosts' roles say where. */
  readonly host: HostName;
  /** Set if it has several instances. `host` is then the first. */
  readonly hosts?: readonly HostName[] | undefined;
  readonly ready?: { readonly port: number; readonly path?: string | undefined; readonly host?: 'localhost' | undefined };
  /** The command that runs once for each new version. */
  readonly before?: readonly string[];
  /** Limits all processes of a program that has no heap. In JVM notation. */
  readonly memoryLimit?: string;
  readonly cores: number;
  /** The heap of the driver, or of the plain JVM. */
  readonly memory: string;
  readonly executorMemory: string;
  readonly jvmOptions: readonly string[];
  /** Spark properties. */
  readonly config: Readonly<Record<string, string>>;
  readonly env: Readonly<Record<string, string>>;
  /** Maps the application's variables to those on the operator's machine. */
  readonly secretsEnv: Readonly<Record<string, string>>;
}

export type SparkStorage =
  | { readonly kind: 'directory'; readonly url: string; readonly directory: string }
  | {
      readonly kind: 's3';
      /** `s3a://bucket/prefix`, without a final slash. */
      readonly url: string;
      /** Null for AWS itself. */
      readonly endpoint: string | null;
      /** Default: true with an endpoint. */
      readonly pathStyle?: boolean;
      readonly region: string;
      readonly accessKeyEnv: string;
      readonly secretKeyEnv: string;
    };

export const applicationsOf = ({ applications = [] }: Pick<Cluster, 'applications'>): readonly Application[] => applications;

export const findApplication = (cluster: Pick<Cluster, 'applications'>, component: string): Application | undefined =>
  applicationsOf(cluster).find(({ name }) => name === applicationNameOf(component));

export const hostsOf = ({ host, hosts }: Pick<Application, 'host' | 'hosts'>): readonly HostName[] => hosts ?? [host];

export const hasInstances = ({ hosts }: Pick<Application, 'hosts'>): boolean => hosts !== undefined;

export const usesSpark = ({ program }: Pick<Application, 'program'>): boolean => program.kind === 'pyspark' || program.kind === 'spark-jar';

/** Whether exit code 0 ends it for good. */
export const mayFinish = ({ restart, everyMs }: Application): boolean => restart !== 'always' && everyMs === null;

export const isPython = ({ kind }: Pick<Program, 'kind'>): boolean => kind === 'pyspark' || kind === 'python';

export const usesJvm = ({ kind }: Pick<Program, 'kind'>): boolean => kind !== 'python' && kind !== 'command';

/** The PATH of a `python` or `command` program, unless its `env` has one. A login's PATH would be gone after a reboot. */
export const PROGRAM_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** The storage of an application that runs on the standalone cluster; undefined if it runs in one JVM. */
export const sharedStorageOf = (application: Pick<Application, 'program'>, { sparkStorage }: Cluster): SparkStorage | undefined =>
  usesSpark(application) ? sparkStorage : undefined;

/** Maps the variables of the application's process to those on the operator's machine. */
export function secretVariablesOf(application: Pick<Application, 'program' | 'secretsEnv'>, cluster: Cluster): Application['secretsEnv'] {
  const storage = sharedStorageOf(application, cluster);
  const ofStorage = storage?.kind === 's3' && {
    FAMS_OPS_S3_ACCESS_KEY: storage.accessKeyEnv,
    FAMS_OPS_S3_SECRET_KEY: storage.secretKeyEnv,
  };
  return { ...application.secretsEnv, ...ofStorage };
}
