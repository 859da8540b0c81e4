// The Kafka admin client, implemented per Kafka generation and by the simulated cluster. test/support/contracts/admin-contract.ts tests them all.
import type { HostName, Topic } from './cluster.js';
import type { ReplicaReader } from './corruption.js';
import type { FactsByHost, HostFacts } from './facts.js';
import type { NodeConfig, TopicDeletionPolicy } from './kafka-config.js';
import type { LiveCluster } from './live.js';
import type { LogDirAdmin } from './log-dirs.js';
import type {
  BrokerMetadata,
  ClusterMetadata,
  ConsumerGroupList,
  FeatureLevels,
  GroupWithOffsets,
  LogDirectory,
  OffsetToCommit,
  RegisteredNode,
  TopicPartitionOffset,
  TopicState,
  ReadResult,
} from './observed.js';
import type { PartitionId, Reassignment, UncleanElection } from './plan/replicas.js';
import type { RecordLog, RecordReader } from './record-log.js';
import type { PlacedInstance, ResolvedCluster } from './resolved.js';
import type { Acl, AclChange, ClientQuota, CredentialsAndAcls, ClientLogin } from './acls.js';
import type { TransactionAdmin } from './transactions.js';
import type { ListenerCertificate, ListenerEndpoint } from './pki.js';
import type { ReplicaComparison } from './incomplete-replicas.js';

/** Every call finishes within the timeout that the client was created with, and throws if there is no response. */
/** On Kafka 0.8, `registered` is fastest, but omits the groups that only commit. `recent` adds those in the newest commits. */
export type GroupSelection = 'all' | 'recent' | 'registered';

export interface KafkaAdmin {
  /** Reads the brokers, the topics and the controller's pending operations. */
  metadata(): Promise<ClusterMetadata>;
  /** Sends a Metadata request to one broker, to get the view that its clients have. */
  brokerMetadata(host: HostName, port: number): Promise<BrokerMetadata>;
  /** Spreads the partitions over the brokers registered in `current`. @returns one error per topic, in order; null on success */
  createTopics(topics: readonly Topic[], current: ClusterMetadata): Promise<readonly (Error | null)[]>;
  /** @returns one error per change, in order; null on success */
  alterTopics(changes: readonly TopicAlteration[], current: ClusterMetadata): Promise<readonly (Error | null)[]>;
  /** The effective config of a broker or KRaft controller. For a stopped node, the config that it will start with, from `facts`. */
  nodeConfig(node: PlacedInstance, facts: HostFacts): Promise<NodeConfig>;
  /** The log directories of a running broker; empty on Kafka versions that cannot take a log directory offline. */
  logDirs(broker: PlacedInstance): Promise<readonly LogDirectory[]>;
  topicDeletion(facts: FactsByHost): TopicDeletionPolicy;
  setClusterConfig(key: string, value: string): Promise<void>;
  /**
   * Marks topics for deletion. `topicDeletion` tells whether completing it requires all their brokers to be up.
   * @returns one error per name, in order; null on success
   */
  deleteTopics(names: readonly string[]): Promise<readonly (Error | null)[]>;
  /** Reads each partition's log start offset (`first`) or high watermark (`end`), keyed by `partitionName`. One request per leader. */
  listOffsets(partitions: readonly PartitionId[], at: 'first' | 'end'): Promise<ReadonlyMap<string, ReadResult<number>>>;
  /** Finds each partition's first offset written at or after `time` (epoch ms, by the brokers' clocks), keyed by `partitionName`. */
  offsetsForTime(partitions: readonly PartitionId[], time: number): Promise<ReadonlyMap<string, ReadResult<OffsetBounds>>>;
  /**
   * Fetches and decompresses records from an offset on, as a read_committed consumer sees them.
   * @param maxBytes response size limit; a larger record is fetched on its own
   * @param containing records without these bytes may be left out, which is much faster than decoding them
   * @throws AppError if the offset is out of range, among other failures
   */
  fetch(partition: PartitionId, from: number, maxBytes: number, containing?: Buffer): Promise<FetchedRecords>;
  /** @returns false if another reassignment is in progress; only one request runs at a time */
  reassignPartitions(reassignments: readonly Reassignment[]): Promise<boolean>;
  /** @returns false if another election is in progress */
  electPreferred(partitions: readonly PartitionId[]): Promise<boolean>;
  /**
   * Elects out-of-sync replicas as leaders. Records that only the lost brokers had are lost.
   * @returns false if the elections are no longer needed because other replicas are in sync
   */
  electUnclean(elections: readonly UncleanElection[]): Promise<boolean>;
  /** Asks the fams-ops run that is reassigning partitions to stop before its next batch. */
  requestReassignmentStop(): Promise<void>;
  /** Clears a pending stop request, and returns whether there was one. */
  consumeStopRequest(): Promise<boolean>;
  /** Lists consumer groups with their members and offsets. */
  groups(which?: GroupSelection): Promise<ConsumerGroupList>;
  /** Commits to the group's offset storage; a running consumer would overwrite the offsets. Returns an error or null per offset. */
  commitOffsets(group: GroupWithOffsets, offsets: readonly OffsetToCommit[]): Promise<readonly (Error | null)[]>;
  /**
   * @param topic delete only the group's offsets for this topic; null deletes the whole group
   * @throws AppError RISK_REFUSED if a consumer has just joined; nothing is deleted then
   */
  deleteGroup(group: GroupWithOffsets, topic: string | null): Promise<void>;
  /** Lists registered brokers and controllers; empty on Kafka versions that unregister stopped nodes automatically. */
  registeredNodes(): Promise<readonly RegisteredNode[]>;
  /** Unregisters a permanently stopped node, and removes it from the quorum if it is a voter. */
  unregister(node: RegisteredNode): Promise<void>;
  /** Measures the current latency of a write with acks=all; null if no record was acknowledged. */
  produceLatencyMs(): Promise<number | null>;
  /**
   * Deletes the records below each offset. Absent on Kafka versions without DeleteRecords.
   * @returns the lowest log start offset of each partition's live replicas, keyed by `partitionName`
   */
  readonly deleteRecords?: (offsets: readonly TopicPartitionOffset[]) => Promise<ReadonlyMap<string, ReadResult<number>>>;
  /** For topic changes while no broker runs. Absent on Kafka versions where they never need one. */
  readonly viaControllers?: Pick<KafkaAdmin, 'alterTopics' | 'deleteTopics'>;
  readonly log: RecordLog;
  /** Compares the files of the replicas on the reachable hosts. Absent for a cluster without hosts that fams-ops can read. */
  readonly compareReplicas?: (metadata: ClusterMetadata) => Promise<ReplicaComparison>;
  /** For when no broker answers. Absent on Kafka versions where a later start of a replica means nothing. */
  readonly compareReplicaFiles?: () => Promise<ReplicaComparison>;
  /** Absent on Kafka versions whose followers serve no consumers. */
  readonly replica?: (broker: number, partition: PartitionId) => ReplicaReader;
  /** Null on Kafka versions without feature levels. */
  readonly features: FeatureAdmin | null;
  /** Null on Kafka versions without replication throttles. */
  readonly throttle: ThrottleAdmin | null;
  /** Null on Kafka versions without SASL and ACLs. */
  readonly users: UserAdmin | null;
  /** Null on Kafka versions without transactions. */
  readonly transactions: (TransactionAdmin & { readonly fetchUncommitted: KafkaAdmin['fetch'] }) | null;
  /** Absent on Kafka versions without ACLs. */
  readonly writeBlock?: WriteBlockAdmin;
  /** Absent on Kafka versions that cannot move a replica to another log directory. */
  readonly logDirMoves?: LogDirAdmin;
}

export interface WriteBlockAdmin {
  /** For ACL changes while no broker runs. */
  readonly viaControllers: Pick<UserAdmin, 'listAcls' | 'createAcls'>;
  /** Deletes exact matches only. A missing ACL is not an error. */
  deleteAcls(acls: readonly Acl[]): Promise<void>;
  /** By the id of each unfenced broker. Throws if one does not respond. A fenced broker catches up before it serves clients. */
  aclsByBroker(): Promise<ReadonlyMap<number, readonly Acl[]>>;
  /** The leaders' log end offsets, which include records that are not replicated yet. Keyed by `partitionName`. */
  logEndOffsets(partitions: readonly PartitionId[]): Promise<ReadonlyMap<string, ReadResult<number>>>;
  /** The size of the leaders' logs, which retention.bytes limits. Keyed by `partitionName`. */
  logBytes(partitions: readonly PartitionId[]): Promise<ReadonlyMap<string, ReadResult<number>>>;
}

export interface FeatureAdmin {
  /** The levels that a new cluster of the inventory's release would have. */
  releaseDefaults(): Promise<FeatureLevels>;
  /** Asks the controller whether it would accept these levels. @returns its reason for refusing, or null */
  validate(levels: FeatureLevels): Promise<string | null>;
  /** Raises the levels and waits until all brokers have applied them. This cannot be undone. */
  finalize(levels: FeatureLevels): Promise<void>;
}

/** The replication throttle that fams-ops sets for its own reassignments. */
export interface ThrottleAdmin {
  /** Throttles replication to the new replicas of these partitions. Replaces any throttle that fams-ops set earlier. */
  set(reassignments: readonly Pick<Reassignment, 'topic' | 'partition' | 'to'>[], bytesPerSecond: number): Promise<void>;
  /** Restores the configs that `set` changed, except those that someone else has changed since. */
  remove(): Promise<void>;
}

/** Manages client access: SASL/SCRAM credentials, ACLs, quotas and the listener certificate. */
export interface UserAdmin {
  read(): Promise<CredentialsAndAcls>;
  /** What this one broker knows, which is what it enforces. Has no quotas. */
  readFrom(broker: number): Promise<CredentialsAndAcls>;
  /** Replaces any password of these users. */
  setPlaceholders(users: readonly string[]): Promise<void>;
  alterAcls(changes: readonly AclChange[]): Promise<void>;
  /** All ACLs, except the markers of fams-ops. */
  listAcls(): Promise<readonly Acl[]>;
  createAcls(acls: readonly Acl[]): Promise<void>;
  /** Applies the changes in order, and returns when all brokers have them. */
  alterQuotas(changes: readonly ClientQuota[]): Promise<void>;
  /** The group need not exist. */
  setGroupConfig(group: string, key: string, value: string): Promise<void>;
  /** Throws unless the broker on this host responds to admin requests and reaches the active controller. */
  checkCanReload(host: HostName): Promise<void>;
  /**
   * Makes the broker load its keystore file. Ctrl-C does not interrupt it.
   * @throws AppError unless the listener then presents `chain`, and a client that trusts any one root of `ca` accepts it
   */
  reloadListenerCertificate(listener: ListenerEndpoint, certificate: ListenerCertificate): Promise<void>;
  /** Deletes the user's credentials, then its ACLs. Open connections lose their permissions immediately. */
  remove(user: string): Promise<void>;
  /** Creates the user or changes its password. Existing connections are not affected. */
  setPassword(user: string, password: string): Promise<void>;
  /** Tests the credentials against the host's client listener. Throws on failure. */
  authenticate(host: HostName, login: ClientLogin): Promise<void>;
  /** False only if the broker rejects the password. Throws on any other failure. */
  acceptsPassword(host: HostName, user: string, password: string): Promise<boolean>;
}

/** An inclusive range that contains an offset. The bounds are equal if the offset is known exactly. */
export interface OffsetBounds {
  readonly earliest: number;
  readonly latest: number;
}

export interface RecordHeader {
  readonly key: string;
  readonly value: Buffer | null;
}

export interface FetchedRecord {
  readonly offset: number;
  readonly key: Buffer | null;
  /** Null: a tombstone. */
  readonly value: Buffer | null;
  /** Record headers in order; keys may repeat. Absent on Kafka versions without headers. */
  readonly headers?: readonly RecordHeader[];
  /** Record timestamp in epoch ms; null on Kafka versions without record timestamps. */
  readonly time: number | null;
  /** Set only with a schema registry. Null for a part that names no schema. */
  readonly decoded?: Readonly<Record<'key' | 'value', DecodedData | null>>;
}

/** A key or value as JSON text, or the reason why its schema does not decode it. */
export type DecodedData = { readonly schemaId: number | string } & ({ readonly json: string } | { readonly reason: string });

/** The offset of an unreadable record, or of the last record of an unreadable compressed batch. */
export interface UnreadableRecord {
  readonly offset: number;
  /** Why the record is unreadable, such as a checksum mismatch, worded for use in a message. */
  readonly reason: string;
  /** Set only on Kafka 4. */
  readonly hasInvalidCrc?: boolean;
}

export interface FetchedRecords {
  readonly records: readonly FetchedRecord[];
  readonly unreadable: readonly UnreadableRecord[];
  readonly next: number;
  /** End of the readable records: the last stable offset. */
  readonly end: number;
}

/** `deadlineMs` is the timeout per request, 6 s by default. Pass `recent` metadata to avoid looking up the partition leaders again. */
export type KafkaAdminFactory = (resolved: ResolvedCluster, live: LiveCluster, deadlineMs?: number, recent?: ClusterMetadata) => KafkaAdmin;

/** `inherited` has every broker default that the cluster reports. */
export type TopicConfigs = Pick<TopicState, 'config' | 'inherited'>;

/** The read-only operations that a backup needs. They are also available for clusters that fams-ops does not manage. */
export interface ReadOnlyCluster extends Pick<KafkaAdmin, 'metadata' | 'listOffsets' | 'groups'> {
  readonly log: RecordReader;
  /** One result per topic, by name. The topics in `metadata` need not have their configs. */
  readonly topicConfigs: (topics: readonly TopicState[]) => Promise<ReadonlyMap<string, ReadResult<TopicConfigs>>>;
  /** Null on Kafka versions without ACLs and quotas. */
  readonly readAccess: (() => Promise<{ readonly acls: readonly Acl[]; readonly quotas: readonly ClientQuota[] }>) | null;
}

/** The parts of `readAccess`, each of which needs its own permission. */
export interface SecurityReader {
  readonly acls: () => Promise<readonly Acl[]>;
  /** Null before Kafka 2.6, which has no request for them. */
  readonly quotas: () => Promise<readonly ClientQuota[] | null>;
  /** Those of the names that the login may not describe, whether or not such a topic exists. */
  readonly hiddenTopics: (names: readonly string[]) => Promise<readonly string[]>;
}

export interface TopicChange {
  /** The new, larger partition count; null leaves it unchanged. */
  readonly partitions: number | null;
  readonly set: Readonly<Record<string, string>>;
  readonly unset: readonly string[];
}

export interface TopicAlteration {
  readonly name: string;
  readonly change: TopicChange;
}

export interface TopicDeletionBlocker {
  /** Why the topic cannot be deleted, such as `the producer writes to it`. */
  readonly why: string;
  readonly todo: string;
}
