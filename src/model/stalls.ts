// Partitions in which a consumer group does not advance. `verify`, `groups` and the dashboard all report these.
import type { PartitionId } from './plan/replicas.js';

export type StallCause =
  /** The consumer is running, and commits no new offset. */
  | { readonly kind: 'consumer' }
  /** `pollIntervalMs` is the members' max.poll.interval.ms, if known. */
  | { readonly kind: 'rebalancing'; readonly rejoins: number; readonly pollIntervalMs: number | null }
  /** The group has read up to the last stable offset. `reportedAs` is the target in kafka.transactions; null within its limit. */
  | { readonly kind: 'transaction'; readonly name: string; readonly reportedAs: string | null }
  /** The evidence that would prove or rule out a stall could not be read. */
  | { readonly kind: 'unknown'; readonly reason: string };

export interface PartitionStall extends PartitionId {
  /** The offset of the next record that the group has to read. */
  readonly offset: number;
  /** The stall began at this time or earlier, in epoch ms. */
  readonly since: number;
  readonly cause: StallCause;
}

/** What is known of a group's past in one partition. Each time is the latest possible one, in epoch ms by the hosts' clocks. */
export interface PartitionProgress {
  /** Since when the committed offset has had its value. */
  readonly unchangedSince: number;
  /** Since when the assigned consumer has been a member; null without one. */
  readonly ownerSince: number | null;
  /** The last commit of a client that does not join the group; null without one. */
  readonly standaloneCommitAt: number | null;
  /** The times at which a member joined after one had left, oldest first. */
  readonly rejoins: readonly number[];
  readonly pollIntervalMs: number | null;
}
