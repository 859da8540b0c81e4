// Finds the partitions whose leader has lost records that another replica has.
// Invariant: a backup does not advance past such records, so that a run after the repair still saves them.
import { errorReasonOf } from '../../../../errors/app-error.js';
import { describeIncomplete, type IncompleteReplica, type ReplicaComparison } from '../../../../model/incomplete-replicas.js';
import type { ClusterMetadata } from '../../../../model/observed.js';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import { activePartitions } from '../../../../model/queries/topics.js';

export interface HiddenRecords {
  /** By `partitionName`. */
  readonly leaders: ReadonlyMap<string, IncompleteReplica>;
  readonly notes: readonly string[];
}

export const NO_HIDDEN_RECORDS: HiddenRecords = { leaders: new Map(), notes: [] };

/** Replicas that cannot be compared are backed up anyway, because an incident is when a backup matters most. */
export async function findHiddenRecords(comparing: Promise<ReplicaComparison>, metadata: ClusterMetadata): Promise<HiddenRecords> {
  const unchecked = (what: string, reason: string): string => `Could not check that ${what} are complete: ${reason}.`;
  try {
    const { incomplete, unread } = await comparing;
    const leaderOf = new Map(activePartitions(metadata).map((state) => [partitionName(state), state.leader]));
    const hiding = incomplete.filter((replica) => leaderOf.get(partitionName(replica)) === replica.broker && replica.sources.length > 0);
    return {
      leaders: new Map(hiding.map((replica) => [partitionName(replica), replica])),
      notes: [...unread].map(([host, reason]) => unchecked(`the replicas on ${host}`, reason)),
    };
  } catch (error) {
    return { leaders: new Map(), notes: [unchecked('the replicas', errorReasonOf(error))] };
  }
}

/**
 * @param partition with the leader's first offset. A running leader serves its deleted segments, until Kafka 0.8 takes them for expired.
 * @param position up to where the partition is saved
 * @throws Error if the leader would skip records after that
 */
export function requireNoHiddenRecords(
  { leaders }: HiddenRecords,
  partition: PartitionId & { readonly first: number },
  position: number,
): void {
  const leader = leaders.get(partitionName(partition));
  if (leader === undefined || (leader.isOpen === true && partition.first <= leader.from)) return;
  if (position < (leader.to ?? Infinity)) throw new Error(`its leader ${describeIncomplete(leader)}, which another replica still has`);
}
