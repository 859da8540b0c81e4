// Chooses the leader in an unclean election: the replica with the newest leader epoch, then the longest log. A former leader can have a
// longer log whose tail was never acknowledged, and the others would truncate acknowledged records to follow it.
import { AppError } from '../../errors/app-error.js';
import type { LeaderlessPartition } from '../../model/queries/unclean-election.js';
import type { LiveCluster } from '../../model/live.js';
import { partitionName, type PartitionId, type UncleanElection } from '../../model/plan/replicas.js';
import type { ResolvedCluster } from '../../model/resolved.js';

export interface ReplicaLogEnd {
  readonly end: number;
  /** The leader epoch of the last record; -1 if unknown. */
  readonly epoch: number;
  /** The base offset of the oldest segment. It decides between logs that end alike, because followers delete what their leader lacks. */
  readonly start?: number;
}

/** Reads the log ends of a broker's replicas, keyed by `topic/partition`. Throws unless the broker reports all of them. */
export type ReplicaLogEndReader = (
  id: number,
  partitions: readonly PartitionId[],
  resolved: ResolvedCluster,
  live: LiveCluster,
) => Promise<ReadonlyMap<string, ReplicaLogEnd>>;

/** @throws AppError NOT_READY if a follower does not report its log end offset, because the best replica is then unknown */
export type UncleanLeaderChooser = (
  lost: readonly number[],
  leaderless: readonly LeaderlessPartition[],
  resolved: ResolvedCluster,
  live: LiveCluster,
) => Promise<readonly UncleanElection[]>;

export const createUncleanLeaderChooser =
  (readEnds: ReplicaLogEndReader): UncleanLeaderChooser =>
  async (lost, leaderless, resolved, live) => {
    const followers = [...new Set(leaderless.flatMap((partition) => partition.followers))];
    const readFollower = async (id: number): Promise<readonly [number, ReadonlyMap<string, ReplicaLogEnd>]> => {
      const followed = leaderless.filter((partition) => partition.followers.includes(id));
      return [id, await readEnds(id, followed, resolved, live)];
    };
    const ends = new Map(await Promise.all(followers.map(readFollower)));
    return leaderless.flatMap(({ topic, partition, followers: candidates }): readonly UncleanElection[] => {
      const name = partitionName({ topic, partition });
      const ranked = candidates
        .map((broker) => {
          const end = ends.get(broker)?.get(name);
          if (end === undefined) throw logEndUnavailableError(`broker ${broker}`, `it did not report the log end offset of ${name}`);
          return { broker, ...end };
        })
        .toSorted((a, b) => b.epoch - a.epoch || b.end - a.end || (a.start ?? 0) - (b.start ?? 0));
      const [best] = ranked;
      return best === undefined ? [] : [{ topic, partition, lost, leader: best.broker, end: best.end, candidates: ranked }];
    });
  };

export const logEndUnavailableError = (broker: string, reason: string): AppError =>
  new AppError('NOT_READY', `Could not determine how many records ${broker} has: ${reason}. Nothing was changed.`, {
    todo: ['Check "fams-ops status" and "fams-ops verify --only kafka", then run the same command again.'],
  });
