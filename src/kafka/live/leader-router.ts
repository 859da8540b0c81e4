// Routes requests to partition leaders, one request per broker. Retries the partitions whose leader has changed or is not ready yet.
import { errorMessageOf } from '../../errors/app-error.js';
import type { ClusterMetadata, ReadResult } from '../../model/observed.js';
import { partitionName, type PartitionId } from '../../model/plan/replicas.js';
import { systemClock } from '../../util/clock.js';
import { groupBy } from '../../util/collections.js';
import { partitionStatesOf } from '../../model/queries/topics.js';

/** `retriable`: the broker has responded with an error that passes, as it does while it becomes the leader. */
export type LeaderResult<T> = ReadResult<T> & { readonly retriable?: true };

/** Queries one broker. Results are keyed by partition name; a missing key means that the broker returned no result. */
export type PartitionLeaderRequest<T> = (
  broker: number,
  partitions: readonly PartitionId[],
  metadata: ClusterMetadata,
) => Promise<ReadonlyMap<string, LeaderResult<T>>>;

/** A failed request does not trigger a refresh of metadata that is newer than this. */
const MIN_REFRESH_INTERVAL_MS = 1000;
const RETRY_PAUSE_MS = { first: 50, max: 1000 };

export interface LeaderRetry {
  /** Retriable errors are final once no partition has succeeded for this long. A broker opens new partitions one after the other. */
  readonly stallMs: number;
  readonly signal?: AbortSignal;
}

export class LeaderRouter {
  private readonly readMetadata: () => Promise<ClusterMetadata>;
  private readonly retry: LeaderRetry;
  private cached: { readonly metadata: ClusterMetadata; readonly at: number } | undefined;
  private sharedRefresh: Promise<ClusterMetadata> | undefined;

  /** @param initial recently read metadata, to seed the cache */
  constructor(read: () => Promise<ClusterMetadata>, initial?: ClusterMetadata, retry: LeaderRetry = { stallMs: 0 }) {
    this.readMetadata = read;
    this.retry = retry;
    if (initial !== undefined) this.cached = { metadata: initial, at: performance.now() };
  }

  metadata(): Promise<ClusterMetadata> {
    return this.metadataNewerThan(Infinity);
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
    const { stallMs, signal } = this.retry;
    let used = await this.metadata();
    const results = new Map(await requestFromLeaders(partitions, used, send));
    const hasFailed = (partition: PartitionId): boolean => results.get(partitionName(partition))?.ok !== true;
    let failed = partitions.filter(hasFailed);
    for (let [pauseMs, progressAt, isFirst] = [RETRY_PAUSE_MS.first, performance.now(), true]; failed.length > 0; isFirst = false) {
      const isRetriable = (partition: PartitionId): boolean => results.get(partitionName(partition))?.retriable === true;
      const waits = performance.now() - progressAt < stallMs && failed.some(isRetriable);
      if (!waits && !isFirst) break;
      // After Ctrl-C, the next request reports the interruption.
      if (waits) await systemClock.sleep(pauseMs, signal);
      const [old, now] = [leadersIn(used), await this.metadataNewerThan(MIN_REFRESH_INTERVAL_MS)];
      const hasMoved = (partition: PartitionId): boolean =>
        leadersIn(now).get(partitionName(partition)) !== old.get(partitionName(partition));
      const again = failed.filter((partition) => (waits && isRetriable(partition)) || hasMoved(partition));
      for (const [name, result] of await requestFromLeaders(again, now, send)) results.set(name, result);
      if (!again.every(hasFailed)) progressAt = performance.now();
      [used, failed, pauseMs] = [now, failed.filter(hasFailed), Math.min(2 * pauseMs, RETRY_PAUSE_MS.max)];
    }
    return results;
  }

  /** Concurrent requests share one refresh, because its cost grows with the number of partitions, and so can their number. */
  private async metadataNewerThan(maxAgeMs: number): Promise<ClusterMetadata> {
    if (this.cached !== undefined && performance.now() - this.cached.at < maxAgeMs) return this.cached.metadata;
    this.sharedRefresh ??= this.refresh().finally(() => (this.sharedRefresh = undefined));
    return this.sharedRefresh;
  }
}

async function requestFromLeaders<T>(
  partitions: readonly PartitionId[],
  metadata: ClusterMetadata,
  send: PartitionLeaderRequest<T>,
): Promise<ReadonlyMap<string, LeaderResult<T>>> {
  const leaders = leadersIn(metadata);
  const byBroker = groupBy(partitions, (partition) => leaders.get(partitionName(partition)));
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
    leadersByMetadata.get(metadata) ?? new Map(partitionStatesOf(metadata.topics).map((state) => [partitionName(state), state.leader]));
  leadersByMetadata.set(metadata, leaders);
  return leaders;
}
