// Hourly write rates from offset samples. Retention shrinks logs, so bytes written are not simply the difference of two sizes.
import type { OffsetSample, OffsetSamples } from '../../offset-samples.js';
import type { PartitionId } from '../../plan/replicas.js';
import { HOUR_MS, DAY_MS } from '../../../util/units.js';
import { sumOf } from '../../../util/collections.js';

/** A rate measured over a shorter period is useless for a forecast. */
const MIN_PERIOD_MS = 600_000;

export interface WriteRate {
  /** Records written per hour. */
  readonly records: number;
  /** Bytes written per hour and replica. */
  readonly written: number;
  /** Net growth in bytes per hour and replica; negative if more is deleted than written. */
  readonly growth: number;
  /** The measured period, in epoch ms. */
  readonly from: number;
  readonly to: number;
}

/** A drop in the end offset means that the topic was recreated, so the samples before it are left out. */
export function currentSeriesOf(
  samples: OffsetSamples,
  partition: PartitionId,
  from: number,
  to: number,
): ReturnType<OffsetSamples['series']> {
  const all = samples.series(partition, from, to);
  const recreatedAt = all.findLastIndex(({ end }, i) => end < (all[i - 1]?.end ?? 0));
  return all.slice(Math.max(0, recreatedAt));
}

/** @returns null if the samples in the range cover less than ten minutes */
export function writeRateOf(samples: OffsetSamples, partition: PartitionId, from: number, to: number): WriteRate | null {
  const series = currentSeriesOf(samples, partition, from, to);
  const [first, last] = [series[0], series.at(-1)];
  if (first === undefined || last === undefined || last.at - first.at < MIN_PERIOD_MS) return null;
  const hours = (last.at - first.at) / HOUR_MS;
  const records = (last.end - first.end) / hours;
  const growth = (last.bytes - first.bytes) / hours;
  return { records, written: records * bytesPerRecord(series), growth, from: first.at, to: last.at };
}

/** Average record size, measured only over intervals in which the log did not shrink. */
function bytesPerRecord(series: readonly OffsetSample[]): number {
  let [records, bytes] = [0, 0];
  for (const [i, sample] of series.entries()) {
    const before = series[i - 1];
    if (before === undefined || sample.bytes < before.bytes) continue;
    records += sample.end - before.end;
    bytes += sample.bytes - before.bytes;
  }
  return records === 0 ? 0 : bytes / records;
}

export interface TotalWriteRate extends WriteRate {
  /** Number of partitions that are left out of the sums for lack of samples. */
  readonly unknown: number;
}

/** @returns null if no partition has enough samples */
export function totalWriteRate(
  samples: OffsetSamples,
  partitions: readonly PartitionId[],
  from: number,
  to: number,
): TotalWriteRate | null {
  const rates = partitions.flatMap((partition) => writeRateOf(samples, partition, from, to) ?? []);
  if (rates.length === 0) return null;
  const total = (key: 'records' | 'written' | 'growth'): number => sumOf(rates, (rate) => rate[key]);
  return {
    records: total('records'),
    written: total('written'),
    growth: total('growth'),
    from: Math.min(...rates.map((rate) => rate.from)),
    to: Math.max(...rates.map((rate) => rate.to)),
    unknown: partitions.length - rates.length,
  };
}

export interface Throughput {
  /** Records per second in the last hour; null if there are too few samples. */
  readonly now: number | null;
  /** Records per second in the same hour yesterday. */
  readonly yesterday: number | null;
}

/** Write rates now and a day earlier. A rate is null if any partition lacks samples, so that the two stay comparable. */
export function throughputOf(samples: OffsetSamples, partitions: readonly PartitionId[], at: number): Throughput {
  const inHourBefore = (end: number): number | null => {
    const rate = totalWriteRate(samples, partitions, end - HOUR_MS, end);
    return rate === null || rate.unknown > 0 ? null : rate.records / 3600;
  };
  return { now: inHourBefore(at), yesterday: inHourBefore(at - DAY_MS) };
}
