// The description of a component. Generic code relies on it and never refers to a specific component.
import type { Cluster, ComponentName, ComponentSettings, Host, SoftwareVersions, KafkaUser, Topic } from './cluster.js';
import type { DataDirIdentity, JavaFacts } from './facts.js';
import type { PlannedCertificate, ClusterMembershipFiles, PlannedSecret } from './membership.js';
import type { ClusterPki, ListenerCertificateFiles } from './pki.js';
import type { JavaPlatform } from './java.js';

/** The defaults of a component's inventory section, from which its schema and settings are derived. */
export interface InventorySectionDefaults {
  /** The section's key: `kafka`. */
  readonly key: string;
  readonly heap: string;
  /** The key that sets it, if that is not `heap`. */
  readonly heapKey?: string;
  readonly ports: Readonly<Record<string, number>>;
  /**
   * Default data directories; `<home>` is the host's `home`. Keys in `configDirs` are set under `config:`, others in the section itself.
   */
  readonly dirs: Readonly<Record<string, string>>;
  readonly configDirs: readonly string[];
  readonly config: Readonly<Record<string, string>>;
}

/** The key that sets this component's node id in a host's inventory entry (such as `brokerId`), and the range of valid ids. */
export interface NodeIdRange {
  readonly key: string;
  readonly first: number;
  readonly last: number;
  /** Whether a replacement host takes over the old host's id. Otherwise it joins as a new member. */
  readonly keptOnReplace: boolean;
}

export interface ConfigKey {
  readonly type: 'string' | 'int' | 'long' | 'double' | 'boolean' | 'list' | 'enum';
  readonly min?: number;
  readonly max?: number;
  /** Values between `min` and `max` that this version rejects anyway. */
  readonly except?: readonly number[];
  readonly values?: readonly string[];
  /** For a list: the format of each item. */
  readonly each?: { readonly form: string; readonly regex: RegExp };
  /** Set if this version accepts the key but ignores it; gives the reason. */
  readonly unused?: string;
}

/** `provision` deploys the Kafka tier (`storage`), which may include clients of the brokers. `launch` deploys the `streaming` tier. */
export type DeploymentTier = 'storage' | 'streaming';

export interface ConfigKeyTable {
  /** The software's name for messages, such as `Kafka 4.4.0`. */
  readonly of: string;
  readonly known: Readonly<Record<string, ConfigKey>>;
  /** Keys that fams-ops sets itself, each with the inventory setting that controls it. */
  readonly owned: Readonly<Record<string, string>>;
  /** Keys with variable names, such as `server.1`. If `owned` is set, fams-ops writes the key and the inventory must not set it. */
  readonly patterns: readonly { readonly regex: RegExp; readonly owned: string | null; readonly key: ConfigKey }[];
  /** Maps keys of earlier releases to their names in this version. */
  readonly renamed?: Readonly<Record<string, string>>;
  /** Keys of earlier releases that have no replacement in this version, with the reason. */
  readonly dropped?: readonly { readonly regex: RegExp; readonly why: string }[];
  /** Set if the release is newer than this table, so that an unknown key may still be valid. */
  readonly isIncomplete?: true;
}

/** An instance's id, endpoints, data directories and metadata quorum, as read from its configuration file on the host. */
export interface DeployedConfig {
  /** Null if the config file sets no node id. */
  readonly id: number | null;
  /** The bind address. */
  readonly address: string | null;
  /** Keyed by the port's name in the component's inventory section. */
  readonly ports: Readonly<Record<string, number>>;
  readonly dataDirs: readonly string[];
  /** Maps each quorum member's address to the ports on which this instance connects to it. */
  readonly quorumMembers: ReadonlyMap<string, string>;
  /** ZooKeeper chroot; null for a component that stores nothing in ZooKeeper. */
  readonly chroot: string | null;
  /** For a node with a TLS certificate: the name of the issuing CA and the expiry date. */
  readonly certificate?: { readonly authority: string; readonly until: string };
  /** Set if the node has a plaintext listener without authentication. */
  readonly open?: true;
  /** The advertised `host:port` by port name, if `advertised.listeners` is set. */
  readonly advertised?: Readonly<Record<string, string>>;
  /** Set if the client listener uses the certificate from `tls`. */
  readonly hasListenerKeystore?: true;
  /** IP addresses of replaced hosts, which this controller rejects. */
  readonly replaced?: readonly string[];
}

export interface DeployedConfigReader {
  /** The inventory key of the data directories, for messages. */
  readonly dirsKey: string;
  /** Whether the instance works as long as it can reach any one quorum member. */
  readonly anyMemberSuffices: boolean;
  read(text: string): DeployedConfig;
}

/** Parses a node id list, such as brokers.properties: a file on each host with the id and address of every instance of a component. */
export interface NodeIdListReader {
  /** File name within the configuration directory. */
  readonly file: string;
  /** Returns the node ids, keyed by address. */
  read(text: string): ReadonlyMap<string, number>;
}

export interface ComponentSpec {
  readonly name: ComponentName;
  /** Display name: `Kafka broker`. */
  readonly title: string;
  /** The remedy for an inventory that has its section, with a Kafka release that lacks the component. */
  readonly unsupportedHint?: string;
  readonly tier: DeploymentTier;
  /** Components that must be ready before this one starts. */
  readonly needs: readonly ComponentName[];
  /** The subset of `needs` that this component waits for by itself at startup, so fams-ops can start them in parallel with it. */
  readonly awaits?: readonly ComponentName[];
  /** Which of the hosts without `roles` run this component. `odd`: an odd number of them, at most five. `explicit`: none. */
  readonly placement: 'all' | 'odd' | 'first' | 'last' | 'explicit';
  readonly section: InventorySectionDefaults;
  readonly id: NodeIdRange | null;
  /** Null for a component without ids. */
  readonly roster: NodeIdListReader | null;
  /** Whether the instances form the metadata quorum. If so, an instance without data may join only while the quorum is available. */
  readonly formsQuorum: boolean;
  readonly keys: ConfigKeyTable;
  /** Names of the directories, under the host's `home` path, that the component's software is unpacked into. */
  softwareDirs(software: SoftwareVersions): readonly string[];
  /** Set if its log has a program's own output, whose lines do not form Log4j entries. */
  readonly hasPlainLog?: true;
  readonly minJava: number;
  /** Gives a version if the release is known to fail on later ones. */
  readonly maxJava?: (software: Cluster['software']) => number | undefined;
  /** Null for a component without data directories. */
  readonly deployedConfig: DeployedConfigReader | null;
  /** The port of its Prometheus exporter: the key under `metrics` in the inventory, the default, and who listens on it. */
  readonly metrics?: { readonly key: string; readonly port: number; readonly of: string };
  /** The ACLs of the principal `CN=NAME`, for a client of the brokers. Its certificate is part of the layout. */
  readonly acls?: (cluster: Cluster) => Omit<KafkaUser, 'name'>;
  /** Further principals whose certificates are part of the layout. */
  readonly principals?: (cluster: Cluster) => readonly KafkaUser[];
  /** The internal topics to create if a host has the role. @param cluster has only the declared topics */
  readonly topics?: (cluster: Cluster) => readonly Pick<Topic, 'name' | 'partitions' | 'config'>[];
  /** Computes the files, directories, ports and service that one instance needs on its host, without I/O. */
  layout(instance: Instance, resolved: ResolvedInstances): Layout;
}

export interface Instance {
  readonly component: ComponentName;
  readonly host: Host;
  readonly settings: ComponentSettings;
  /** 0 for a component without ids. */
  readonly id: number;
  readonly idSource: 'recorded' | 'inventory' | 'assumed';
  readonly java: JavaFacts;
  /** Set if fams-ops installs that Java, from `java.bundle`. */
  readonly javaBundle?: SoftwareInstallPaths;
}

export interface ResolvedInstances {
  readonly cluster: Cluster;
  readonly instances: readonly Instance[];
  readonly bundles: Readonly<Record<string, SoftwareArchiveIdentity>>;
  /** SHA-256 of the file with the shared secret that authenticates the cluster's processes; empty if the hosts were not read. */
  readonly secret: string;
  /** Null if the Kafka generation has no TLS, or if the hosts were not read. */
  readonly trust: ClusterPki | null;
}

/** Identifies a software archive (also called a bundle), which has a single top-level directory. */
export interface SoftwareArchiveIdentity {
  /** The software's name, such as `kafka`. */
  readonly name: string;
  readonly version: string;
  /** The top-level directory: `kafka_2.13-4.4.0`. */
  readonly directory: string;
  /** SHA-256 of the sorted (path, mode, sha256) list of the archive's files, or of the sources of a jar that fams-ops builds. */
  readonly digest: string;
  /** The archive's file paths, relative to the top-level directory; set only if they are known without reading the archive. */
  readonly files?: readonly string[];
  /** The size of the archive; absent until it is on the local machine. */
  readonly bytes?: number;
  /** The size of the jars, if a lock file lists them; for Java, of all files. */
  readonly unpackedBytes?: number;
  /** Bundled libraries with known vulnerabilities; absent until the archive is on the local machine. */
  readonly oldLibraries?: readonly string[];
  /** For Java; absent until the archive is on the local machine. */
  readonly platform?: JavaPlatform;
}

export interface Layout {
  readonly ports: readonly PortSpec[];
  /** Inclusive ranges in which its processes take the first free port. Only cluster hosts connect to them. */
  readonly portRanges?: readonly (readonly [number, number])[];
  /** The components that this instance's processes connect to. */
  readonly connectsTo: readonly ComponentName[];
  /** Set if submitted Spark applications run here. They connect to Kafka like any other client. */
  readonly runsApplications?: true;
  /** Patterns of the consumer groups that it uses only at intervals. */
  readonly scheduledGroups?: readonly string[];
  /** In creation order. */
  readonly dirs: readonly { readonly path: string; readonly mode: number }[];
  readonly dataDirs: readonly DataDir[];
  readonly bundles: readonly SoftwareInstallPaths[];
  readonly files: readonly PlannedFile[];
  /** Absent if the component does not use the shared secret. */
  readonly secret?: PlannedSecret;
  /** The cluster id, certificate and storage format files of a KRaft node; absent for all other components. */
  readonly membership?: ClusterMembershipFiles;
  /** The certificates with which this instance's processes authenticate to Kafka nodes, if any. */
  readonly certificates?: readonly PlannedCertificate[];
  /** Where a Kafka 4 broker keeps the certificate from `tls`. Set even without that key, so that its removal is noticed. */
  readonly listenerCertificate?: ListenerCertificateFiles;
  readonly service: ServiceDefinition;
  /** The file in which the process reports its status; null if it is queried over the network. */
  readonly stateFile: string | null;
  /** Paths of the config file that lists the data directories, and of its copy from the last start; null without data directories. */
  readonly config: { readonly path: string; readonly started: string } | null;
  /** The heap size of each JVM that the instance runs, in JVM notation. */
  readonly heaps: readonly string[];
}

export interface PortSpec {
  readonly name: string;
  /** The bind address. */
  readonly address: string;
  readonly port: number;
  /** The key that sets the port, if that is not `COMPONENT.ports.NAME`. */
  readonly inventoryKey?: string;
  /** Set for a web UI port, to which no service connects. */
  readonly webUi?: true;
  /** Set if only other instances of the same component connect to this port. */
  readonly peersOnly?: true;
  /** Set if cluster services connect to this port, but applications do not. */
  readonly internal?: true;
  /** Set if fams-ops connects to this port. */
  readonly admin?: true;
  /** Set if applications connect to this port, but cluster services and fams-ops do not. */
  readonly clients?: true;
  /** Set if clients need no credential here, although the Kafka generation has authentication. */
  readonly isUnauthenticated?: true;
  /** Set for the port of the Prometheus exporter. It opens before the service itself starts, and only Prometheus connects to it. */
  readonly metrics?: true;
  /** Set if only the quorum leader listens on this port. */
  readonly leaderOnly?: true;
  /** Text to send before closing a test connection; otherwise the service logs an error. */
  readonly closingText?: string;
}

export interface DataDir {
  readonly path: string;
  readonly record: DataDirIdentity;
  /** Files allowed in the directory before fams-ops.json is written. Any other file means that the directory belongs to someone else. */
  readonly allowedEntries: readonly string[];
  /** Matches the file names that the component creates. An extended regular expression that is valid for both grep and JavaScript. */
  readonly entryPattern: string;
  /** File or directory names whose presence prevents the software from starting. */
  readonly fatal?: readonly string[];
  /** Path prefix of files that accumulate unless they are purged: `version-2/snapshot.` */
  readonly counted?: string;
  /** Relative path of the file with the epoch below which a quorum member follows no leader. */
  readonly epochFile?: string;
  holdsData(entries: readonly string[]): boolean;
  /** Minimum free space for a new installation. */
  readonly minFreeKb: number;
}

export interface SoftwareInstallPaths {
  readonly bundle: SoftwareArchiveIdentity;
  /** Absolute path to which the archive's top-level directory is unpacked. */
  readonly dir: string;
  /** Path of the file that identifies the installed archive: its digest, then the hash of its file listing. */
  readonly record: string;
  /** Path of a file that contains only the archive's digest. If the file changes, the services that use the software need a restart. */
  readonly digestFile: string;
}

export interface PlannedFile {
  readonly path: string;
  readonly text: string;
  readonly mode: number;
}

export interface ServiceDefinition {
  readonly component: ComponentName;
  /** `<home>/.fams-ops/<cluster>` */
  readonly base: string;
  /** Script that starts the JVM in the foreground. */
  readonly run: string;
  /** Files whose change requires a restart. The fingerprint is the SHA-256 of their `sha256sum` lines, in this order. */
  readonly watched: readonly string[];
  /** The desired hash of the `watched` files. A service that was started with another hash needs a restart. */
  readonly fingerprint: string;
  /** Log files, main log first. */
  readonly logs: readonly string[];
  /** Time after which a stop counts as stuck. */
  readonly stopMs: number;
}
