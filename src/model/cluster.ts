// The desired state: the inventory with all defaults filled in. Immutable, and never contains observed values.
import type { FileSelection } from '../util/file-pattern.js';
import type { StreamingAppSettings } from './streaming-settings.js';

export type * from './streaming-settings.js';

/** A host's name in the inventory; unique within a cluster. */
export type HostName = string;

/** The components that shared code refers to. Any other one adds its name from its own folder, with `declare module`. */
export interface ComponentNames {
  readonly core: 'zookeeper' | 'controller' | 'kafka' | 'spark-master' | 'spark-worker' | 'producer' | 'calculator';
  /** See queries/applications.ts. */
  readonly application: `app-${string}`;
}

/** Also the name of the host role. */
export type ComponentName = ComponentNames[keyof ComponentNames];

/** Unlike `Partial`, this keeps `undefined` out of the values of the applications. */
export type ByComponent<T> = Readonly<
  Partial<Record<Exclude<ComponentName, ComponentNames['application']>, T>> & Record<ComponentNames['application'], T>
>;

export interface Cluster {
  /** `[a-z][a-z0-9-]{0,30}` */
  readonly name: string;
  /** Path of the inventory's top file. */
  readonly file: string;
  /** Its other files, and the patterns that may select more. Absent if it includes none. */
  readonly includes?: FileSelection;
  readonly envFile?: EnvFile;
  readonly hosts: readonly Host[];
  /** Networks and addresses of client applications, for firewall rules; null if the inventory does not list them. */
  readonly clients: readonly string[] | null;
  readonly software: SoftwareVersions;
  /** Always `open` on releases without authentication. */
  readonly access: ClientAccessMode;
  /** The applications and their permissions. */
  readonly users: readonly KafkaUser[];
  /** Local path of the PEM file with the CAs of the client certificates that others issue. */
  readonly clientCa?: string;
  readonly oauth?: OAuthProvider;
  readonly schemaRegistry?: SchemaRegistrySettings;
  /** ZooKeeper chroot of the Kafka metadata: empty or `/name`. */
  readonly chroot: string;
  /** Size of the reserve on each data file system; 0 for none, and absent for the default. */
  readonly diskReserveBytes?: number;
  /** Absent for the default, with which each replica flushes a batch before it is acknowledged. */
  readonly durability?: 'replicate';
  /** Declared topics first, then the internal topics of fams-ops. */
  readonly topics: readonly Topic[];
  readonly spark: SparkSettings;
  readonly streaming: StreamingAppSettings;
  /** Threshold overrides by check id. */
  readonly thresholds: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly hooks: RollingRestartHooks;
  /** Absent unless the inventory enables the Prometheus exporters. Has only the ports that it sets; see metricsPortOf. */
  readonly metrics?: Readonly<Record<string, number | undefined>>;
}

export type Variables = Readonly<Record<string, string | undefined>>;

export interface EnvFile {
  readonly path: string;
  /** Null if the file does not exist. A function, so that no dump of the cluster has the secrets. */
  readonly variables: (() => Variables) | null;
}

/** The identity provider whose tokens the brokers accept. */
export interface OAuthProvider {
  readonly issuer: string;
  readonly audience: string;
  /** Local path of a PEM file. */
  readonly ca?: string;
  /** This and `tokenEndpoint` go only into client configs. */
  readonly scope?: string;
  readonly tokenEndpoint?: string;
}

export interface SchemaRegistrySettings {
  readonly url: string;
  readonly user?: string | undefined;
  readonly passwordEnv?: string | undefined;
  /** Local paths of PEM files. */
  readonly ca?: string | undefined;
  readonly certificate?: string | undefined;
}

/** `closed`: TLS and SASL/SCRAM only. `open`: plaintext without authentication. `both`: one listener of each kind. */
export type ClientAccessMode = 'closed' | 'both' | 'open';

/** A client application and the resources that it may use. A name that ends in `*` is a prefix. */
export interface KafkaUser {
  readonly name: string;
  /** Absent for a generated password, and for a component, whose name is its principal. Read it with `credentialOf`. */
  readonly credential?: UserCredential;
  /** The topics that the user may read. */
  readonly read: readonly string[];
  readonly write: readonly string[];
  /** The consumer groups that the user may use. */
  readonly groups: readonly string[];
  /** The consumer groups that the user may also delete. The inventory cannot set this. */
  readonly ownedGroups?: readonly string[];
  /** The groups whose configs the user may read and change. The inventory cannot set this. */
  readonly configuredGroups?: readonly string[];
  /** The transactional ids that the user may use. */
  readonly transactions: readonly string[];
  /** The topics that the user may read, write, create, configure, purge and delete. */
  readonly manage?: readonly string[];
  /** The topics and groups whose metadata, offsets and configs the user may see, without access to their records. */
  readonly describedTopics?: readonly string[];
  readonly describedGroups?: readonly string[];
  readonly describesCluster?: true;
  readonly quota?: UserQuota;
  /** Set if `read` is not to include DescribeConfigs. */
  readonly readsNoConfigs?: true;
}

/** The one way in which a user authenticates. */
export type UserCredential =
  | { readonly kind: 'generated-password' }
  | { readonly kind: 'supplied-password'; readonly source: PasswordSource }
  | { readonly kind: 'issued-certificate'; readonly revision: number }
  /** From a CA in `tls.clientCa`. The subject is spelled as Java does it. */
  | { readonly kind: 'own-certificate'; readonly subject: string }
  /** From the provider in `oauth`. The subject is the `sub` claim. */
  | { readonly kind: 'token'; readonly subject: string };

/** An environment variable or a file on the local machine. */
export type PasswordSource = { readonly variable: string } | { readonly path: string };

/** In bytes per second and broker; absent means unlimited. */
export interface UserQuota {
  readonly produce?: number;
  readonly consume?: number;
}

/** Local commands, as argument lists, that run before and after each host of a rolling restart; empty if unset. */
export interface RollingRestartHooks {
  readonly beforeHost: readonly string[];
  readonly afterHost: readonly string[];
  /** The files of those that are not in the top file. A hook runs in its file's directory. */
  readonly declaredIn?: Readonly<Partial<Record<'beforeHost' | 'afterHost', string>>>;
}

export interface Host {
  readonly name: HostName;
  /** The address that other nodes connect to, and clients too unless `advertise` is set. */
  readonly address: string;
  /** The address that this host's broker gives to clients. `port` is null if it is the listener's own. */
  readonly advertise?: { readonly host: string; readonly port: number | null };
  /** The host's failure domain, from `rack` or from the broker config `broker.rack`. */
  readonly rack?: string;
  /** The certificate for the client listener of this host's broker, if it is not from the cluster CA. */
  readonly tls?: TlsFiles;
  readonly connection: 'ssh' | 'openssh' | 'local';
  readonly ssh: SshAccess;
  /** Absolute path under which fams-ops installs everything, unless the inventory overrides a directory. */
  readonly home: string;
  readonly java: JavaSetting;
  readonly roles: readonly ComponentName[];
  /** Set if the inventory lists no roles for the host, so that it has the default roles. */
  readonly byDefault?: true;
  /** Node ids set in the inventory, by component. Without one, the id already deployed on the host is kept, or a new one is derived. */
  readonly ids: ByComponent<number>;
  /** Settings for each of the host's roles: the component's inventory section with this host's overrides applied. */
  readonly settings: ByComponent<ComponentSettings>;
}

/** Paths of PEM files on the local machine. */
export interface TlsFiles {
  readonly certificate: string;
  readonly key: string;
  readonly ca: string;
  /** Name of the environment variable with the key's passphrase. */
  readonly passphraseEnv: string | null;
}

export interface SshAccess {
  /** The name or address to connect to; defaults to the host's address. */
  readonly host: string;
  readonly port: number;
  readonly user: string;
  /** The service account that runs everything through sudo, if that is not the user who logs in. */
  readonly runAs?: string;
  readonly identityFile: string | null;
  /** Names of the environment variables with the SSH password and key passphrase, never the secrets themselves. */
  readonly passwordEnv: string | null;
  readonly passphraseEnv: string | null;
  readonly knownHosts: 'strict' | 'accept-new';
  readonly knownHostsFile: string;
  /** Jump host: `[user@]host[:port]`. */
  readonly jump: string | null;
  /** The SSH settings that the inventory sets; only the others may come from `~/.ssh/config`. */
  readonly given: readonly ('host' | 'port' | 'user' | 'identityFile' | 'jump' | 'knownHosts' | 'knownHostsFile')[];
}

export interface JavaSetting {
  /** JAVA_HOME on the host; null to detect it, or if there is a bundle. */
  readonly home: string | null;
  readonly bundle?: ArchiveSource;
}

export interface ArchiveSource {
  /** A local path or a URL. For Kafka and Spark, also `auto`. */
  readonly bundle: string;
  readonly sha256: string | null;
  readonly sha512?: string;
}

/** A component's inventory section. All components share this shape, so that generic code can handle any of them. */
export interface ComponentSettings {
  /** In JVM notation: `512m`, `2g`. */
  readonly heap: string;
  /** The section's options, then the host's. */
  readonly jvmOptions?: readonly string[];
  readonly ports: Readonly<Record<string, number>>;
  /** Absolute paths of the data directories, by inventory key. */
  readonly dirs: Readonly<Record<string, readonly string[]>>;
  /** Entries for the component's own configuration file. */
  readonly config: Readonly<Record<string, string>>;
}

export interface SoftwareVersions {
  readonly kafka: KafkaSoftware;
  readonly spark: SparkSoftware;
}

export interface SparkSoftware extends ArchiveSource {
  readonly version: string;
}

/** Resources that every Spark worker offers to applications. */
export interface SparkSettings {
  /** Null: all cores of the host. */
  readonly workerCores: number | null;
  readonly workerMemory: string;
  /** Networks, addresses and names of the clients that may open the web UIs, in addition to the cluster's hosts. */
  readonly visitors: readonly string[];
  /** Set if the inventory lists the visitors. Those of the default may open only the master's overview. */
  readonly visitorsSeeAll?: boolean;
  /** First port of the range that drivers and executors use. */
  readonly programPorts: number;
}

export interface KafkaSoftware {
  readonly version: string;
  readonly scala: string;
  /** Source of the Kafka archive: `auto`, a local path or a URL. */
  readonly bundle: string;
  readonly sha256: string | null;
  readonly sha512?: string;
}

export interface Topic {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly config: Readonly<Record<string, string>>;
  /** Created by fams-ops for its own use, such as the probe topic, rather than declared in the inventory. */
  readonly internal: boolean;
  /** Set if a connector needs the topic and the inventory does not declare it. It may have further partitions and configs. */
  readonly derived?: true;
}

export interface TextPosition {
  /** Absent in the inventory's top file. */
  readonly file?: string;
  readonly line: number;
  readonly column: number;
}
