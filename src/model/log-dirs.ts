// The log directories of a running broker, and moves of replicas between them (KIP-113).
import type { PartitionId } from './plan/replicas.js';

export interface LogDirReplica extends PartitionId {
  readonly bytes: number;
  /** True for the copy that a move is still filling. The broker swaps it in once it has caught up. */
  readonly isFuture: boolean;
}

export interface LogDirContents {
  readonly path: string;
  readonly isOnline: boolean;
  /** Listed in `cordoned.log.dirs`, so the broker accepts no replica there. */
  readonly isCordoned: boolean;
  /** Empty for an offline directory, whatever it holds. */
  readonly replicas: readonly LogDirReplica[];
}

export interface LogDirSpace {
  /** Equal for the directories of one file system. */
  readonly device: string;
  readonly sizeBytes: number;
  readonly freeBytes: number;
  /** The size of the replicas that have left this directory. The broker deletes them after `file.delete.delay.ms`. */
  readonly deletingBytes: number;
}

export interface LogDirUsage extends LogDirContents, LogDirSpace {}

/** A move to the directory that already has the replica cancels the running move. */
export interface LogDirMove extends PartitionId {
  readonly broker: number;
  readonly from: string;
  readonly to: string;
  readonly bytes: number;
}

/** `broker` is the id of a running broker. */
export interface LogDirAdmin {
  contents(broker: number): Promise<readonly LogDirContents[]>;
  /** @throws AppError NOT_READY if a directory is offline */
  usage(broker: number): Promise<readonly LogDirUsage[]>;
  /** Starts the moves, which the broker completes by itself. */
  move(broker: number, moves: readonly LogDirMove[]): Promise<void>;
  /** Limits the moves on this broker, including running ones; null lifts the limit. `ThrottleAdmin.remove` lifts it once none is running. */
  throttle(broker: number, bytesPerSecond: number | null): Promise<void>;
}
