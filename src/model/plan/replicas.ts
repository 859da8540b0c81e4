import { groupBy } from '../../util/collections.js';

export interface PartitionId {
  readonly topic: string;
  readonly partition: number;
}

/** A partition and the brokers that hold its replicas, preferred leader first. */
export interface ReplicaAssignment extends PartitionId {
  readonly replicas: readonly number[];
  /** Size of one replica. */
  readonly bytes: number;
}

export interface Reassignment extends PartitionId {
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** Bytes to copy; 0 if only the replica order changes. */
  readonly bytes: number;
}

/** The election of an out-of-sync replica after all in-sync replicas were lost with their disks. */
export interface UncleanElection extends PartitionId {
  readonly lost: readonly number[];
  readonly leader: number;
  /** The new leader's log end offset. Records from this offset on are lost. */
  readonly end: number;
  /** The replicas that were compared, best first. `epoch` is the leader epoch of the last record, or -1. */
  readonly candidates: readonly { readonly broker: number; readonly end: number; readonly epoch: number; readonly start?: number }[];
}

export const partitionName = ({ topic, partition }: PartitionId): string => `${topic}/${partition}`;

export const groupByTopic = <T extends PartitionId>(partitions: readonly T[]): ReadonlyMap<string, readonly T[]> =>
  groupBy(partitions, ({ topic }) => topic);
