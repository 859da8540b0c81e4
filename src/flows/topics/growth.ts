// Pure: estimates topic growth, and when the disks will be full, from the offset samples.
import { placedInstancesOf, KAFKA_COMPONENT } from '../../model/queries/instances.js';
import { writeRateOf } from '../../model/queries/offset-samples/rate.js';
import { DailyWriteRates, forecastDiskUsage, type DiskForecast } from '../../model/queries/offset-samples/disk-forecast.js';
import type { FactsByHost } from '../../model/facts.js';
import type { OffsetSamples } from '../../model/offset-samples.js';
import type { ClusterMetadata, TopicState } from '../../model/observed.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { HOUR_MS } from '../../util/units.js';
import type { BrokerLogDirUsage } from './sizes.js';
import { sum } from '../../util/collections.js';

/** Growth of all replicas in the last hour, in bytes; negative if the topic shrank. Null if a partition has no samples. */
export function topicGrowthBytesPerHour({ name, partitions }: TopicState, samples: OffsetSamples): number | null {
  const to = samples.until ?? 0;
  const rates = partitions.flatMap(({ partition, replicas }) => {
    const rate = writeRateOf(samples, { topic: name, partition }, to - HOUR_MS, to);
    return rate === null ? [] : [rate.growth * replicas.length];
  });
  return rates.length === partitions.length ? Math.round(sum(rates)) : null;
}

interface ForecastInput {
  readonly resolved: ResolvedCluster;
  readonly facts: FactsByHost;
  readonly metadata: ClusterMetadata;
  readonly samples: OffsetSamples;
}

/** Returns a forecast for each file system with broker data. Skips hosts whose replica sizes could not be read. */
export function forecastFullDisks(
  disks: readonly BrokerLogDirUsage[],
  { resolved, samples, ...input }: ForecastInput,
): readonly DiskForecast[] {
  const rates = new DailyWriteRates(samples);
  return placedInstancesOf(resolved, KAFKA_COMPONENT).flatMap((broker) => {
    const brokerDisks = disks.find(({ host, bytes }) => host === broker.instance.host.name && bytes.ok);
    return brokerDisks === undefined ? [] : forecastDiskUsage(broker, brokerDisks.dirs, { ...input, rates });
  });
}
