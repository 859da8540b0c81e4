// Predicts when a disk fills up. A topic grows only until retention starts deleting, so growth is not extrapolated indefinitely.
import { HOUR_MS } from '../../../util/units.js';
import type { Retention } from '../topic-settings.js';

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
