// The observed state of a running cluster, as plain values. Protocol clients produce them; checks and gates judge them.
import type { ComponentName, HostName } from './cluster.js';
import type { ConsumerGroupType, GroupApplicationState, StandaloneConsumerCommits } from './groups.js';
import type { PartitionId } from './plan/replicas.js';
import type { PartitionStall } from './stalls.js';

export type ReadResult<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false;
      readonly reason: string;
      /** True if fams-ops itself caused the failure, which therefore says nothing about the cluster's health. */
      readonly inconclusive?: boolean;
      /** The thrown error, for callers that cannot continue without the value. */
      readonly cause?: unknown;
    };

/** A ZooKeeper server's responses to four-letter commands. While not serving requests, it returns a message instead of statistics. */
export interface ZooKeeperStatus {
  readonly ruok: boolean;
  /** Null while the ZooKeeper server is not serving requests. */
  readonly mode: 'leader' | 'follower' | 'observer' | 'standalone' | null;
  /** First line of `srvr`. */
  readonly version: string | null;
  readonly zxid: string | null;
  /** The output of `mntr`, by key. */
  readonly mntr: Readonly<Record<string, string>>;
  /** The output of `conf`, by key. */
  readonly conf: Readonly<Record<string, string>>;
  /** Whether the ZooKeeper server accepts writes; null if not reported, as when it is not serving requests. */
  readonly writable: boolean | null;
  /** The message that ZooKeeper returns instead of data when it is not serving requests or rejects a command. */
  readonly sentence: string | null;
  /** Commands that are disabled by `4lw.commands.whitelist` (ZooKeeper 3.4.10 and later). */
  readonly refused: readonly string[];
}

export interface ZooKeeperWriteResult {
  /** Time to create and delete a znode. */
  readonly ms: number;
}

export interface RegisteredBroker {
  readonly id: number;
  readonly host: string;
  readonly port: number;
}

/** A broker or controller in the cluster metadata. A node that is gone stays there until it is unregistered. */
export interface RegisteredNode {
  readonly component: ComponentName;
  readonly id: number;
  /** Null if the cluster metadata has no address for the node. */
  readonly address: string | null;
  /** Whether the broker is unfenced, or the controller is responsive. */
  readonly alive: boolean;
  /** The directory ids under which this node is a voter in the KRaft quorum. */
  readonly voterDirectoryIds: readonly string[];
}

export interface PartitionState {
  readonly partition: number;
  /** The leader's broker id; -1 if the partition has no leader. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** If the ISR is empty: the brokers that had every record when the last in-sync replica was lost. One of them must come back. */
  readonly eligibleLeaders?: readonly number[];
  /** The target replicas of an ongoing reassignment. `replicas` then includes both the old and the new ones. */
  readonly target?: readonly number[];
  /** The effective min.insync.replicas, on Kafka versions that cap the topic's value at the number of replicas. */
  readonly minIsr?: number;
  /** Replicas on a running broker whose log directory is offline. */
  readonly offline?: readonly number[];
}

export interface TopicState {
  readonly name: string;
  /** Absent on Kafka versions without topic ids. */
  readonly id?: string;
  readonly partitions: readonly PartitionState[];
  readonly config: Readonly<Record<string, string>>;
  /** Configs inherited from the brokers. Limited to those that safety checks need, unless `withTopicDefaults` has added the rest. */
  readonly inherited?: Readonly<Record<string, string>>;
}

export interface ClusterMetadata {
  readonly brokers: readonly RegisteredBroker[];
  readonly controller: number | null;
  readonly controllerEpoch: number | null;
  readonly topics: readonly TopicState[];
  /** Cluster-wide dynamic broker configs; absent on Kafka versions without them. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Absent on Kafka versions without feature levels. */
  readonly features?: ClusterFeatures;
  /** The rate of a replication throttle that fams-ops has set and not yet removed, in bytes per second. */
  readonly throttle?: number;
  /** Set if a broker is moving replicas between its log directories under that throttle. */
  readonly isMovingLogDirs?: true;
  /** Set on Kafka versions whose high watermark does not advance while the ISR is below min.insync.replicas. */
  readonly strictMinIsr?: true;
  /** Topics marked for deletion. */
  readonly deleting: readonly string[];
  /** Partitions being reassigned, as `topic/partition`, or the raw request if it cannot be parsed. */
  readonly reassigning: readonly string[];
  /** Partitions with a pending preferred leader election, as `topic/partition`, or the raw request if it cannot be parsed. */
  readonly electing: readonly string[];
  /** Absent on Kafka versions that do not record when the metadata changed. */
  readonly times?: MetadataChangeTimes;
}

/** Levels by feature name, such as `metadata.version`. */
export type FeatureLevels = Readonly<Record<string, number>>;

export interface ClusterFeatures {
  /** The levels in use. Features at level 0 are omitted. */
  readonly finalized: FeatureLevels;
  /** The highest levels that the responding node supports. */
  readonly supported: FeatureLevels;
}

/** Modification times of the Kafka metadata, in epoch ms by ZooKeeper's clock. */
export interface MetadataChangeTimes {
  /** Election time of the current controller; null if there is none. */
  readonly controller: number | null;
  /** Registration time by broker id. A broker registers at each start and after losing its session. */
  readonly brokers: ReadonlyMap<number, number>;
  readonly topics: ReadonlyMap<string, TopicChangeTimes>;
}

export interface TopicChangeTimes {
  readonly created: number;
  /** Time of the last change to the replica assignment, including added partitions. */
  readonly assigned: number;
  /** Time of the last config change; null if there was none. */
  readonly configured: number | null;
}

/** One broker's response to a Metadata request for all topics. */
export interface BrokerMetadata {
  readonly brokers: readonly RegisteredBroker[];
  readonly topics: readonly {
    readonly name: string;
    readonly error: number;
    readonly partitions: readonly (PartitionState & { readonly error: number })[];
  }[];
}

/** The result of an end-to-end test: the console producer sends a token on one host, and the console consumer reads it on another. */
export interface ProduceConsumeResult {
  readonly topic: string;
  readonly from: string;
  readonly to: string;
  readonly token: string;
  /** `lost`: both tools finished or timed out, and the token did not arrive. `not-run`: a tool failed to run, which is inconclusive. */
  readonly outcome: 'seen' | 'lost' | 'not-run';
  readonly ms: number;
  /** The last output of the tool that failed, if the token did not arrive. */
  readonly toolOutput: string;
}

/** The result of producing and fetching one record in each partition of the probe topic. */
export interface TopicProbeResult {
  readonly topic: string;
  /** Null if the topic does not exist. */
  readonly partitions: readonly ProbedPartition[] | null;
}

export type ProbedPartition = {
  readonly partition: number;
  /** The leader's broker id, as reported by the brokers; -1 if the partition has no leader. */
  readonly leader: number;
} & (
  | {
      readonly ok: true;
      /** Time from sending until all replicas acknowledged. */
      readonly ackMs: number;
      /** Time from sending until the record was fetched. */
      readonly ms: number;
    }
  /** `inconclusive`: no connection could be attempted, so the partition's state is unknown. */
  | { readonly ok: false; readonly reason: string; readonly inconclusive?: boolean }
);

export interface PeerConnectionTest {
  readonly to: HostName;
  readonly component: ComponentName;
  /** Name of the port. */
  readonly name: string;
  readonly address: string;
  readonly port: number;
  /** `refused`: the host or a firewall rejected the connection. `unreachable`: a timeout, or no route. */
  readonly outcome: 'connected' | 'refused' | 'unreachable';
  /** Empty when connected. */
  readonly reason: string;
}

/** The result of a connection test from the local machine to a broker's advertised address. */
export interface AdvertisedAddressTest extends RegisteredBroker {
  /** Null when connected. */
  readonly failure: string | null;
}

export interface LogDirectory {
  readonly path: string;
  /** The error that the broker reports for the log directory, such as `KAFKA_STORAGE_ERROR`; null while it is online. */
  readonly error: string | null;
}

export interface LogCleanerStatus {
  /** `unknown`: the JVM does not expose thread names, and the cleaner's log is unreadable. */
  readonly state: 'alive' | 'dead' | 'unknown';
  /** Directory of the partition that crashed the cleaner, such as `t-0`, if the log names it. */
  readonly partition: string | null;
  /** The exception that crashed the cleaner; empty if the log has none. */
  readonly reason: string;
}

export interface GroupMember {
  readonly id: string;
  /** Null if the member id does not reveal it. */
  readonly host: string | null;
  /** Null for a pattern subscription. */
  readonly topics: readonly string[] | null;
  /** `client.id`; absent on Kafka 0.8. */
  readonly clientId?: string;
  /** `group.instance.id` of a static member, else null; absent on Kafka 0.8. */
  readonly instanceId?: string | null;
  /** When the member registered in ZooKeeper, in epoch ms; absent on Kafka 4. */
  readonly joinedAt?: number;
}

/** A consumer group and its committed offsets, wherever they are stored. */
export interface GroupWithOffsets {
  readonly name: string;
  /** Null if the group's consumers do not register as members. Only commit times then show whether any is running. */
  readonly members: readonly GroupMember[] | null;
  /** Partitions that are assigned or have a committed offset, including those of deleted topics. */
  readonly partitions: readonly CommittedPartitionOffset[];
  /** Absent on Kafka 0.8. */
  readonly type?: ConsumerGroupType;
  /** Protocol of a classic group whose members are not consumers, such as `connect`. */
  readonly protocol?: string;
  /** Only for a group without members, on Kafka versions that record joins and leaves. Null if the commits could not be read. */
  readonly standalone?: StandaloneConsumerCommits | null;
  /** Set by `withApplicationState` on the group of an application that is known not to work. */
  readonly application?: GroupApplicationState;
  /** Set by `withApplicationState`: the members of an application's group that are on none of its hosts. */
  readonly outsiders?: readonly GroupMember[];
}

export interface CommittedPartitionOffset extends PartitionId {
  /** The consumer that the partition is assigned to. */
  readonly owner: string | null;
  /** Share groups only: all members that the partition is assigned to. */
  readonly owners?: readonly string[];
  /** Share groups only: the lag as the broker reports it, which excludes acknowledged records after the start offset. */
  readonly lag?: number;
  /** The committed offset; null if there is none or it could not be read. */
  readonly committed: number | null;
  /** The metadata that the consumer committed with the offset; absent if it is empty. */
  readonly metadata?: string;
  /** Commit time in epoch ms, by the hosts' clocks; null if unknown. An offset in ZooKeeper is rewritten only when it changes. */
  readonly committedAt: number | null;
  /** The component that stores the offset; null if there is no offset. */
  readonly storage: ComponentName | null;
  /** The error that prevented reading the offset; empty on success. */
  readonly reason: string;
}

export interface ConsumerGroupList {
  readonly groups: readonly GroupWithOffsets[];
  /** Reasons why groups may be missing. */
  readonly missing: readonly string[];
}

export interface TopicPartitionOffset extends PartitionId {
  readonly offset: number;
}

export interface OffsetToCommit extends TopicPartitionOffset {
  /** Share groups and offsets in ZooKeeper cannot store it. */
  readonly metadata?: string;
}

/** A consumer group with the start and end offsets of the partitions that it reads. */
export interface ConsumerGroup extends GroupWithOffsets {
  readonly partitions: readonly GroupPartitionOffsets[];
  readonly stalls?: readonly PartitionStall[];
}

export interface GroupPartitionOffsets extends CommittedPartitionOffset {
  /** The leader's log start and end offsets. Null if they could not be read; see `reason`. */
  readonly earliest: number | null;
  readonly latest: number | null;
  /** True if only transaction markers and aborted records follow the committed offset. */
  readonly onlyMarkersLeft?: boolean;
}
