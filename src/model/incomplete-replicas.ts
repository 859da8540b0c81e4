// Replicas from which somebody has deleted segments. As the leader, such a replica hides those records, and on Kafka 4 its followers then
// delete their copies.
import type { HostName } from './cluster.js';
import { replicaName } from './corruption.js';
import type { PartitionId } from './plan/replicas.js';

export interface IncompleteReplica extends PartitionId {
  readonly broker: number;
  readonly host: HostName;
  /** The replica's directory. */
  readonly dir: string;
  /** The first offset that is missing on disk. */
  readonly from: number;
  /** The offset after the missing ones; null if only the start of a deleted segment is known. */
  readonly to: number | null;
  /** The in-sync brokers that have these records on disk. */
  readonly sources: readonly number[];
  /** True while the running broker still serves the deleted files. */
  readonly isOpen?: boolean;
  /** The host of the partition's leader, if that is another broker and no longer serves all records. */
  readonly incompleteLeader?: HostName;
}

export interface ReplicaComparison {
  readonly incomplete: readonly IncompleteReplica[];
  /** The replicas that lack records which the retention covers now, but may not always have. They may lead, but not be all that is left. */
  readonly shorter?: readonly IncompleteReplica[];
  /** The replicas that have lost a segment whose records no other replica has either. Nothing is left to protect. */
  readonly irrecoverable?: readonly IncompleteReplica[];
  /** One replica of each partition whose directories were all deleted, so that Kafka has begun it anew. */
  readonly emptied?: readonly IncompleteReplica[];
  /** The reachable hosts whose replicas could not be compared, with the reason. */
  readonly unread: ReadonlyMap<HostName, string>;
}

export const describeIncomplete = ({ from, to, host, ...id }: IncompleteReplica): string =>
  `${replicaName(id)} on ${host} has lost the files of ${to === null ? `a segment from offset ${from}` : `offsets ${from} to ${to - 1}`}`;
