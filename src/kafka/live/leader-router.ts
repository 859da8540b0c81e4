// Routes requests to partition leaders: one request per broker, with one retry for partitions whose leader has changed.
import { errorMessageOf } from '../../errors/reason.js';
import type { ClusterMetadata } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import type { ReadResult } from '../../model/read-result.js';

/** Queries one broker. Results are keyed by partition name; a missing key means that the broker returned no result. */
export type PartitionLeaderRequest<T> = (
  broker: number,
  partitions: readonly PartitionId[],
  metadata: ClusterMetadata,
) => Promise<ReadonlyMap<string, ReadResult<T>>>;

/** A failed request does not trigger a refresh of metadata that is newer than this. */
const MIN_REFRESH_INTERVAL_MS = 1000;

export class LeaderRouter {
  private readonly readMetadata: () => Promise<ClusterMetadata>;
  private cached: { readonly metadata: ClusterMetadata; readonly at: number } | undefined;

  /** @param initial recently read metadata, to seed the cache */
  constructor(read: () => Promise<ClusterMetadata>, initial?: ClusterMetadata) {
    this.readMetadata = read;
    if (initial !== undefined) this.cached = { metadata: initial, at: performance.now() };
  }

  async metadata(): Promise<ClusterMetadata> {
    return this.cached?.metadata ?? (await this.refresh());
  }

  async refresh(): Promise<ClusterMetadata> {
    const metadata = await this.readMetadata();
    this.cached = { metadata, at: performance.now() };
    return metadata;
  }

  /** The leader according to the cached metadata. Throws if there is none. */
  async leaderOf(partition: PartitionId): Promise<number> {
    const leader = leadersIn(await this.metadata()).get(partitionName(partition));
    if (leader === undefined || leader < 0)
      throw new Error(leader === undefined ? 'the partition does not exist' : 'the partition has no leader');
    return leader;
  }

  /** @throws AppError if the metadata cannot be read. A broker that does not respond yields a failed result for each of its partitions. */
  async request<T>(partitions: readonly PartitionId[], send: PartitionLeaderRequest<T>): Promise<ReadonlyMap<string, ReadResult<T>>> {
    const before = await this.metadata();
    const results = await requestFromLeaders(partitions, before, send);
    const failed = partitions.filter((partition) => results.get(partitionName(partition))?.ok !== true);
    if (failed.length === 0 || performance.now() - (this.cached?.at ?? 0) < MIN_REFRESH_INTERVAL_MS) return results;
    const [old, now] = [leadersIn(before), await this.refresh()];
    const moved = failed.filter((partition) => leadersIn(now).get(partitionName(partition)) !== old.get(partitionName(partition)));
    return new Map([...results, ...(await requestFromLeaders(moved, now, send))]);
  }
}

async function requestFromLeaders<T>(
  partitions: readonly PartitionId[],
  metadata: ClusterMetadata,
  send: PartitionLeaderRequest<T>,
): Promise<ReadonlyMap<string, ReadResult<T>>> {
  const leaders = leadersIn(metadata);
  const byBroker = new Map<number | undefined, PartitionId[]>();
  for (const partition of partitions) {
    const leader = leaders.get(partitionName(partition));
    const led = byBroker.get(leader);
    if (led === undefined) byBroker.set(leader, [partition]);
    else led.push(partition);
  }
  const results = await Promise.all(
    [...byBroker].map(async ([broker, led]) => {
      const failAll = (reason: string): ReadonlyMap<string, ReadResult<T>> =>
        new Map(led.map((partition) => [partitionName(partition), { ok: false, reason }]));
      if (broker === undefined) return failAll('the partition does not exist');
      if (broker < 0) return failAll('the partition has no leader');
      const received = await send(broker, led, metadata).catch((error: unknown) => failAll(errorMessageOf(error)));
      return new Map([...failAll('its leader returned no result'), ...received]);
    }),
  );
  const received = new Map(results.flatMap((result) => [...result]));
  // Return the results in request order, not grouped by broker.
  return new Map(partitions.flatMap((partition) => entryOf(received, partitionName(partition))));
}

function entryOf<T>(results: ReadonlyMap<string, T>, name: string): readonly (readonly [string, T])[] {
  const result = results.get(name);
  return result === undefined ? [] : [[name, result]];
}

const leadersByMetadata = new WeakMap<ClusterMetadata, ReadonlyMap<string, number>>();

/** Cached, because a backup sends thousands of requests with the same metadata. */
function leadersIn(metadata: ClusterMetadata): ReadonlyMap<string, number> {
  const leaders =
    leadersByMetadata.get(metadata) ??
    new Map(
      metadata.topics.flatMap(({ name, partitions }) =>
        partitions.map(({ partition, leader }) => [partitionName({ topic: name, partition }), leader]),
      ),
    );
  leadersByMetadata.set(metadata, leaders);
  return leaders;
}
