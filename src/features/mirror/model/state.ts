// A primary and its standby: what the hosts record, and the steps that change either cluster.
import type { Acl } from '../../../model/acls.js';
import type { HostName, Topic } from '../../../model/cluster.js';
import type { ConsumerGroupType } from '../../../model/groups.js';
import type { TopicPartitionOffset } from '../../../model/observed.js';
import type { TopicAlteration } from '../../../model/kafka-admin.js';
import type { ConnectorConfig } from '../../connect/model/settings.js';

declare module '../../../model/cluster.js' {
  interface Cluster {
    readonly mirror?: MirrorSettings;
  }
}

declare module '../../../model/resolved.js' {
  interface ResolvedCluster {
    /** Absent unless a host has a mirror record. */
    readonly mirror?: RecordedMirror;
  }
}

declare module '../../../model/plan/action.js' {
  interface ActionFields {
    /** `onPeer`: the step changes the other cluster of the pair. */
    readonly mirror: { readonly step: MirrorStep | StartBlock; readonly onPeer: boolean };
  }
}

/** The `mirror` key. Only one inventory of a pair has it, whichever cluster is the primary. */
export interface MirrorSettings {
  /** Path of the other inventory. */
  readonly from: string;
  /** Topic names, or prefixes followed by `*`. */
  readonly topics: readonly string[];
}

export const FIRST_EPOCH = 1;

/** The content of conf/mirror.json, which every host of a cluster has. */
export interface MirrorRecord {
  /** `none`: the mirror was removed. The file stays, so that a host that was down cannot bring the old role back. */
  readonly role: 'primary' | 'standby' | 'none';
  /** Raised by each failover. Of two clusters, the one with the higher epoch is right. */
  readonly epoch: number;
  /**
   * Set during a failover. `handover`: a planned one that can still be aborted. `takeover`: --source-lost has not stopped the mirror yet.
   * `opening`: only the write block is left to remove.
   */
  readonly phase: 'handover' | 'takeover' | 'opening' | null;
  /** `inventory` is relative to the directory of this cluster's inventory. */
  readonly peer: { readonly name: string; readonly clusterId: string; readonly inventory: string };
  /** The mirrored topics. On the standby, a link says that the mirror's offsets are valid for these two topic ids. */
  readonly topics: readonly { readonly name: string; readonly link: MirrorLink | null }[];
  /** The DENY Write ACLs that fams-ops owns. Each is recorded before it is created, and until it is deleted. */
  readonly denied: readonly { readonly topic: string; readonly principals: readonly string[] }[];
  /** On a primary that took over with --source-lost: where the mirror had stopped. */
  readonly takeover: readonly TopicTakeover[];
  /** Absent in a record of 0.6.0. The entries outlast a failover and the mirror, so that `provision` does not reset these configs. */
  readonly copiedConfigs?: readonly CopiedConfig[];
  /** The topics that are mirrored for a group's sake, and not by `mirror.topics`. */
  readonly stateTopics?: readonly StateTopic[];
  /** The result of the planned failover that made this cluster the primary, for a run that repeats the command. */
  readonly groups?: readonly TranslatedGroup[];
  /** With role `none`: the last role. */
  readonly endedAs?: 'primary' | 'standby';
}

/** A changelog or repartition topic of a stream processor. */
export interface StateTopic {
  readonly name: string;
  readonly group: string;
  /** The topics of `mirror.topics` that the group reads. */
  readonly inputs: readonly string[];
}

export interface CopiedConfig {
  readonly topic: string;
  /** The topic's configs that came from the peer, and not from this cluster's inventory. */
  readonly config: Topic['config'];
  /**
   * Whether the topic may have the configs of a standby: raised limits on a record's size and timestamp, and a retention if it is a
   * repartition topic. Set before they are applied and cleared after they are reset, so that a killed run leaves none unrecorded.
   */
  readonly hasHeadroom: boolean;
}

export interface TranslatedGroup {
  readonly name: string;
  /** The records that the group had not read on the old primary. */
  readonly unread: number;
  /** The records that it gets beyond those, at most. 0 if the translation is exact. */
  readonly reread: number;
  /** Unread records that the new primary lacks. */
  readonly missing: number;
}

export interface MirrorLink extends TopicLink {
  /** The log start offsets of a compacted topic when it was linked. Absent if the workers were those of 0.6.0, which note no incidents. */
  readonly logStarts?: string;
  /** Set on a changelog of Quix Streams. Up to 0.10.0, its copies kept the headers with the primary's offsets. */
  readonly dropsOffsetHeaders?: true;
}

/** The last comparison of a whole topic, in conf/mirror-comparisons.json on the standby. */
export interface SavedComparison extends TopicLink {
  /** Epoch ms. */
  readonly at: number;
  /** The keys of the doubts that it has settled. */
  readonly settled: readonly string[];
  /** As a clause; null if the topics were equal. */
  readonly difference: string | null;
}

export interface TopicLink {
  readonly id: string;
  readonly peerId: string;
}

export interface TopicTakeover extends TopicLink {
  readonly name: string;
  /** The timestamp of the last copied record, in epoch ms; null if the topic was empty. */
  readonly lastTime: number | null;
  /** `copied`: the old primary's next offset to copy. `end`: the new primary's end offset. `digest`: of the last record before it. */
  readonly partitions: readonly { readonly copied: number; readonly end: number; readonly digest: number | null }[];
}

/** The latest record on the hosts that were read. */
export interface RecordedMirror {
  /** Null if no host has a record that this release can read. */
  readonly record: MirrorRecord | null;
  /** Orders the records of one cluster. */
  readonly revision: number;
  /** Hosts with an older or damaged record, or none. */
  readonly outdated: readonly HostName[];
  /** Hosts with a damaged record. They do not count towards the majority of a read. */
  readonly damaged?: readonly HostName[];
}

/** One change to one cluster of the pair. Every step can be repeated. */
export type MirrorStep =
  | { readonly kind: 'record'; readonly record: MirrorRecord }
  | { readonly kind: 'acls'; readonly create: readonly Acl[]; readonly remove: readonly Acl[] }
  | { readonly kind: 'topics'; readonly create: readonly Topic[]; readonly alter: readonly TopicAlteration[] }
  /** Resets the limits that were raised for the mirror. */
  | { readonly kind: 'reset-headroom'; readonly topics: readonly string[] }
  /** Stops the mirror and discards its checkpoints, which would move a group forward again. */
  | { readonly kind: 'reset-checkpoints'; readonly brokers: number }
  /** Gives the workers their certificate, and a password for the peer. `isRotation`: a new password, even if they have one. */
  | { readonly kind: 'credentials'; readonly isRotation?: true }
  /** Sets the offsets from which the mirror copies these topics, and records their links. Leaves the connectors stopped. */
  | { readonly kind: 'link'; readonly topics: readonly TopicStart[]; readonly configs: readonly ConnectorConfig[] }
  | { readonly kind: 'run'; readonly configs: readonly ConnectorConfig[] }
  | { readonly kind: 'stop' }
  | {
      readonly kind: 'commit';
      readonly group: string;
      readonly type?: ConsumerGroupType;
      readonly offsets: readonly TopicPartitionOffset[];
    }
  /** Removes the mirror's user, ACLs, credentials and internal topics. */
  | { readonly kind: 'clean' };

/** Saves the record, and denies writes through the controllers: to its topics, and to those on the disks that match `patterns`. */
export interface StartBlock {
  readonly kind: 'block-before-start';
  readonly record: MirrorRecord;
  readonly patterns: readonly string[];
}

export interface TopicStart {
  readonly name: string;
  readonly peerId: string;
  /** The primary's offset by partition. */
  readonly from: readonly number[];
  /** Whether the standby's topic must be empty. */
  readonly isFresh: boolean;
  readonly logStarts?: string;
}
