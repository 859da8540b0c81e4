// A consumer group that only reports a position which is kept elsewhere. `groups reset` then moves that position.
import type { FactsByHost } from '../../model/facts.js';
import type { KafkaAdmin } from '../../model/kafka-admin.js';
import type { LiveCluster } from '../../model/live.js';
import type { ClusterMetadata } from '../../model/observed.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { OffsetReset } from './reset-offsets.js';
import type { ObservedGroup } from './summary.js';

export interface OwnedReset {
  readonly warnings: readonly string[];
  /** The metadata to commit with the offsets. */
  readonly metadata: string;
  /** Runs under the cluster lock. @throws AppError if the position has changed since */
  readonly apply: () => Promise<void>;
}

export interface GroupOwner {
  readonly application: string;
  /** With the real position as its committed offsets. */
  readonly group: ObservedGroup;
  /** @throws AppError if the reset is refused */
  readonly plan: (topic: string, resets: readonly OffsetReset[], isPlanOnly: boolean) => OwnedReset;
}

export interface GroupOwnerContext {
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly live: LiveCluster;
  readonly admin: KafkaAdmin;
  readonly metadata: ClusterMetadata;
}

/** Null for an ordinary group. */
export type FindGroupOwner = (name: string, context: GroupOwnerContext) => Promise<GroupOwner | null>;

/** The host on which a removed application with the group's name has left state that depends on its offsets; null if there is none. */
export type FindKeptState = (name: string, context: GroupOwnerContext) => Promise<string | null>;
