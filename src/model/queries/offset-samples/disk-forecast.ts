// Forecasts when each file system of a broker fills up at the current rate.
import type { HostName } from '../../cluster.js';
import type { FactsByHost } from '../../facts.js';
import type { OffsetSamples } from '../../offset-samples.js';
import type { ClusterMetadata } from '../../observed.js';
import { partitionName, type PartitionId } from '../../plan/replicas.js';
import type { PlacedInstance } from '../../resolved.js';
import { HOUR_MS } from '../../../util/units.js';
import { retentionOf, effectiveTopicSetting, type Retention } from '../topic-settings.js';
import { writeRateOf, type WriteRate } from './rate.js';

export interface DiskForecast {
  readonly host: HostName;
  readonly mount: string;
  readonly freeBytes: number;
  /** Epoch ms. Null if the disk never fills up at this rate, or if there is no data (then `period` is null too). */
  readonly fullAt: number | null;
  /** The period over which the rates were measured; null if there are no samples yet. */
  readonly period: { readonly from: number; readonly to: number } | null;
  /** Number of replicas with unknown growth, which may fill the disk sooner. */
  readonly unknown: number;
}

/** Write rates are averaged over a full day, because most topics are quiet at night. */
const SPAN_MS = 24 * HOUR_MS;

/** Partition rates over the last day, cached because a partition has several replicas. */
export class DailyWriteRates {
  readonly until: number;
  private readonly samples: OffsetSamples;
  private readonly cache = new Map<string, WriteRate | null>();

  constructor(samples: OffsetSamples) {
    this.samples = samples;
    this.until = samples.until ?? 0;
  }

  /** Null if there are too few samples. */
  of(partition: PartitionId): WriteRate | null {
    const name = partitionName(partition);
    const cached = this.cache.get(name);
    if (cached !== undefined) return cached;
    const rate = writeRateOf(this.samples, partition, this.until - SPAN_MS, this.until);
    this.cache.set(name, rate);
    return rate;
  }
}

interface ForecastInput {
  readonly facts: FactsByHost;
  readonly rates: DailyWriteRates;
  readonly metadata: Pick<ClusterMetadata, 'topics'>;
}

/** @param bytes current replica sizes on this broker, by data directory and `topic/partition` */
export function forecastDiskUsage(
  { instance, layout }: PlacedInstance,
  bytes: ReadonlyMap<string, ReadonlyMap<string, number>>,
  input: ForecastInput,
): readonly DiskForecast[] {
  const host = instance.host.name;
  const dirs = input.facts.get(host)?.dirs ?? {};
  const mounts = new Map<string, { readonly freeBytes: number; readonly replicas: ReturnType<typeof replicasIn>[number][] }>();
  for (const { path } of layout.dataDirs) {
    const disk = dirs[path]?.disk ?? null;
    if (disk === null) continue;
    const mount = mounts.get(disk.mount) ?? { freeBytes: disk.freeKb * 1024, replicas: [] };
    mounts.set(disk.mount, mount);
    mount.replicas.push(...replicasIn(bytes.get(path) ?? new Map(), input));
  }
  return [...mounts].map(([mount, { freeBytes, replicas }]) => {
    const rates = replicas.flatMap(({ rate }) => rate ?? []);
    const growing = replicas.flatMap(({ replica }) => replica ?? []);
    const after = timeUntilDiskFull(freeBytes, growing);
    return {
      host,
      mount,
      freeBytes,
      fullAt: after === null ? null : input.rates.until + after,
      period: rates.length === 0 ? null : { from: Math.min(...rates.map(({ from }) => from)), to: Math.max(...rates.map(({ to }) => to)) },
      unknown: replicas.length - rates.length,
    };
  });
}

/** Ignores replicas of deleted topics, which Kafka removes within a minute. */
function replicasIn(sizes: ReadonlyMap<string, number>, { rates, metadata }: ForecastInput) {
  return metadata.topics.flatMap((topic) => {
    const setting = (key: string): number => Number(effectiveTopicSetting(topic, key));
    const rules = { retention: retentionOf(topic), segment: { ms: setting('segment.ms'), bytes: setting('segment.bytes') } };
    return topic.partitions.flatMap(
      ({ partition }): readonly { readonly rate: WriteRate | null; readonly replica: GrowingReplica | null }[] => {
        const bytes = sizes.get(`${topic.name}/${partition}`);
        if (bytes === undefined) return [];
        const rate = rates.of({ topic: topic.name, partition });
        return [{ rate, replica: rate && { ...rules, bytes, written: rate.written, growth: rate.growth } }];
      },
    );
  });
}

// Predicts when a disk fills up. A topic grows only until retention starts deleting, so growth is not extrapolated indefinitely.

export interface GrowingReplica {
  readonly bytes: number;
  /** Bytes written per hour. */
  readonly written: number;
  /** Net growth in bytes per hour, after deletion and compaction. The only usable rate for a compacted topic. */
  readonly growth: number;
  readonly retention: Retention;
  /** Age and size at which Kafka rolls a new segment. Retention deletes whole segments, and never the active one. */
  readonly segment: { readonly ms: number; readonly bytes: number };
}

/** `log.retention.check.interval.ms` */
const RETENTION_CHECK_MS = 300_000;
/** The forecast ends here, because current write rates say nothing about later years. */
const MAX_FORECAST_MS = 5 * 365 * 24 * HOUR_MS;

/** Size at which retention deletes as much as is written. */
function steadyStateBytes({ bytes, written, retention, segment }: GrowingReplica): number {
  if (retention.cleanup === 'compact') return Infinity;
  const segmentMs = Math.min(segment.ms, written === 0 ? Infinity : (segment.bytes / written) * HOUR_MS);
  const byTime = retention.ms === null ? Infinity : (written * (retention.ms + segmentMs + RETENTION_CHECK_MS)) / HOUR_MS;
  const bySize = retention.bytes === null ? Infinity : retention.bytes + segment.bytes;
  // Existing data above the retention limit expires eventually, but takes up space until then.
  return Math.max(bytes, Math.min(byTime, bySize));
}

/** @returns ms from now until the replicas have grown by `freeBytes`; null if they never do at the current rate */
export function timeUntilDiskFull(freeBytes: number, replicas: readonly GrowingReplica[]): number | null {
  const growing = replicas
    .map((replica) => {
      const rate = Math.max(0, replica.retention.cleanup === 'compact' ? replica.growth : replica.written) / HOUR_MS;
      return { rate, plateauMs: rate === 0 ? 0 : (steadyStateBytes(replica) - replica.bytes) / rate };
    })
    .filter(({ plateauMs }) => plateauMs > 0)
    .toSorted((a, b) => a.plateauMs - b.plateauMs);
  // Precompute the total rate of the replicas still growing at each step. Repeated subtraction could round to below zero.
  let sum = 0;
  const rates = growing.toReversed().map(({ rate }) => (sum += rate));
  let [after, free] = [0, freeBytes];
  for (const { plateauMs } of growing) {
    const rate = rates.pop() ?? 0;
    const needed = rate * (plateauMs - after);
    if (needed >= free) {
      const full = after + free / rate;
      return full <= MAX_FORECAST_MS ? full : null;
    }
    free -= needed;
    after = plateauMs;
  }
  return free > 0 ? null : after;
}
