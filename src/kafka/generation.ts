// The interface that each Kafka generation implements. For operations on a running cluster, see KafkaAdmin.
import type { Remedy } from '../model/check.js';
import type { NoQuorumOutagePredictor } from '../model/queries/partition-losses.js';
import type { AppError } from '../errors/app-error.js';
import type { ClientAccessMode, Cluster, ComponentSettings, Host, Topic } from '../model/cluster.js';
import type { ComponentSpec, ConfigKeyTable } from '../model/component.js';
import type { FactsByHost } from '../model/facts.js';
import type { ClusterMetadata, ReadResult } from '../model/observed.js';
import type { PlacedInstance, ResolvedCluster } from '../model/resolved.js';
import type { NodeConfig } from '../model/kafka-config.js';

export interface KafkaGeneration {
  /** The version prefix used in messages: `0.8` or `4`. */
  readonly name: string;
  /** The releases that this fams-ops was tested with, oldest first. */
  readonly versions: readonly string[];
  /** All supported releases, for messages. */
  readonly supported: string;
  /** Undefined if the version is not a supported release of this generation. */
  readonly releaseOf: (version: string) => KafkaRelease | undefined;
  readonly supports: KafkaCapabilities;
  readonly config: KafkaConfigRules;
  /** Ids of the checks that run only for this Kafka generation. A check that requires a role unique to it need not be listed. */
  readonly checks: readonly string[];
  readonly clients: ClientConnectionSpec;
  readonly toolCommands: KafkaCliCommands;
  /** Returns the errors that block provisioning for this Kafka generation only; the common ones are checked elsewhere. */
  readonly refusals: (resolved: ResolvedCluster, facts: FactsByHost, metadata: ReadResult<ClusterMetadata>) => readonly AppError[];
  readonly lossWithoutQuorum: NoQuorumOutagePredictor;
  /** Whether this server.properties belongs to a broker of this generation. */
  readonly ownsProperties: (serverProperties: string) => boolean;
}

/** Shared code asks for the capability that it needs, and never takes one as a sign of the generation. */
interface KafkaCapabilities {
  /** The controller records the log directory of each replica, and elects only replicas whose directory it knows (KIP-858). */
  readonly directoryIds: boolean;
  /** Followers serve consumers (KIP-392), so each replica can be checked for corruption. */
  readonly followerFetching: boolean;
  /** A follower truncates its log by leader epoch (KIP-101), and not to its checkpointed high watermark. */
  readonly epochTruncation: boolean;
  /** A running broker can move a replica to another of its log directories (KIP-113). */
  readonly logDirMoves: boolean;
  /** SASL/SCRAM users, with their ACLs and quotas. */
  readonly acls: boolean;
  /** A cluster CA, and client listeners with their own certificate and advertised address. */
  readonly tls: boolean;
  readonly featureLevels: boolean;
  /** Message format v2. */
  readonly headersAndTimestamps: boolean;
  /** Whether the quorum can reject the address of a replaced host. */
  readonly blockingHosts: boolean;
  /** Whether Kafka rejects a topic whose name differs from another only in "." and "_". */
  readonly collidingTopicNames: boolean;
  /** A ZooKeeper path prefix. */
  readonly chroot: boolean;
}

export interface KafkaRelease {
  readonly version: string;
  /** Scala versions of this Kafka release. The first is the default. */
  readonly scalaVersions: readonly string[];
  /** The default Spark version. The other releases of its generation can be selected. */
  readonly sparkVersion: string;
  /** Matches `uname -m` of the architectures for which the bundled snappy-java has native code. */
  readonly snappyArchitectures: RegExp;
  /** The compression codecs that need a native library. lz4 falls back to Java code. */
  readonly nativeCodecs: readonly string[];
  /** The component specs of the metadata quorum (ZooKeeper or KRaft controllers) and of the brokers. */
  readonly specs: readonly ComponentSpec[];
  readonly topicKeys: ConfigKeyTable;
  /** False for a minor version that is newer than this fams-ops. */
  readonly isTested: boolean;
}

export interface KafkaConfigRules {
  /** Cluster-wide dynamic configs derived from the inventory. Empty for a generation that has only server.properties. */
  readonly clusterSettings: (hosts: readonly Host[]) => Readonly<Record<string, string>>;
  /** Default configs for a compacted topic, chosen so that the log cleaners of `brokers` can handle its segments. */
  readonly compactedTopicDefaults: (brokers: readonly ComponentSettings[]) => Topic['config'];
  /** The number of in-sync replicas that a write with acks=all needs, given min.insync.replicas and the replication factor. */
  readonly effectiveMinIsr: (configured: number, replicas: number) => number;
  /** A sentence for error messages: what happens when records without keys are sent to a compacted topic. */
  readonly keylessRecordEffect: string;
  /** The config that a broker gets from this server.properties, without dynamic configs. */
  readonly parseNodeConfig: (properties: string, version: string) => NodeConfig;
  /** Finds configs that are valid on their own but conflict with other configs or with this generation's behaviour. */
  readonly validate: (cluster: Cluster) => readonly ConfigProblem[];
}

export interface ConfigProblem {
  readonly severity: 'error' | 'warning';
  /** Candidate locations in the inventory. The problem is reported at the first one that exists, or else at the last one. */
  readonly paths: readonly (readonly (string | number)[])[];
  readonly message: string;
  readonly hint: string;
}

export interface ClientConnectionSpec {
  /** The `host:port` at which applications reach the broker on this host. */
  readonly endpoint: (host: Host, access: ClientAccessMode) => string;
  /** Lines of a client properties file, without credentials. `ensemble` is the ZooKeeper connect string, if there is one. */
  readonly settings: (entry: { readonly release: string; readonly brokers: string; readonly ensemble: string | null }) => readonly string[];
}

/** Builds command lines for Kafka's own CLI tools, to suggest as fixes in messages. Format: `on HOST: "COMMAND"`. */
export interface KafkaCliCommands {
  /** @param setting a topic config as `key=value`, such as `cleanup.policy=delete` */
  readonly setTopic: (resolved: ResolvedCluster, brokers: readonly PlacedInstance[], topic: string, setting: string) => Remedy;
  readonly electPreferred: (resolved: ResolvedCluster, brokers: readonly PlacedInstance[]) => Remedy;
}
