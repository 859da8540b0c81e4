// A primary and its standby: what the hosts record, and the steps that change either cluster.
import type { Acl } from './acls.js';
import type { HostName, Topic } from './cluster.js';
import type { ConnectorConfig } from './connect-settings.js';
import type { TopicPartitionOffset } from './observed.js';
import type { TopicAlteration } from './topic-change.js';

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
  readonly topics: readonly { readonly name: string; readonly link: TopicLink | null }[];
  /** The DENY Write ACLs that fams-ops owns. Each is recorded before it is created, and until it is deleted. */
  readonly denied: readonly { readonly topic: string; readonly principals: readonly string[] }[];
  /** On a primary that took over with --source-lost: where the mirror had stopped. */
  readonly takeover: readonly TopicTakeover[];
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
}

/** One change to one cluster of the pair. Every step can be repeated. */
export type MirrorStep =
  | { readonly kind: 'record'; readonly record: MirrorRecord }
  | { readonly kind: 'acls'; readonly create: readonly Acl[]; readonly remove: readonly Acl[] }
  | { readonly kind: 'topics'; readonly create: readonly Topic[]; readonly alter: readonly TopicAlteration[] }
  /** Gives the workers their certificate, and a password for the peer. */
  | { readonly kind: 'credentials' }
  /** Sets the offsets from which the mirror copies these topics, and records their links. Leaves the connectors stopped. */
  | { readonly kind: 'link'; readonly topics: readonly TopicStart[]; readonly configs: readonly ConnectorConfig[] }
  | { readonly kind: 'run'; readonly configs: readonly ConnectorConfig[] }
  | { readonly kind: 'stop' }
  | { readonly kind: 'commit'; readonly group: string; readonly offsets: readonly TopicPartitionOffset[] }
  /** Removes the mirror's user, ACLs, credentials and internal topics. */
  | { readonly kind: 'clean' };

export interface TopicStart {
  readonly name: string;
  readonly peerId: string;
  /** The primary's offset by partition; null copies everything into an empty topic. */
  readonly from: readonly number[] | null;
}
