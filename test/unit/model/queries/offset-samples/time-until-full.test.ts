// Time until a disk is full, given that a new topic grows only until retention starts deleting.
import { expect, it } from 'vitest';
import { timeUntilDiskFull, type GrowingReplica } from '../../../../../src/model/queries/offset-samples/disk-forecast.js';

const HOUR = 3_600_000;
const GB = 1e9;
const NO_LIMIT = Number.MAX_SAFE_INTEGER;

/** A replica that grows by 1 GB per hour, with one-hour segments and a retention of `hours`. */
const replica = (bytes: number, hours: number, change: Partial<GrowingReplica> = {}): GrowingReplica => ({
  bytes: bytes * GB,
  written: GB,
  growth: GB,
  retention: { cleanup: 'delete', ms: hours * HOUR, bytes: null },
  segment: { ms: HOUR, bytes: 100 * GB },
  ...change,
});
const compacted = { cleanup: 'compact', ms: null, bytes: null } as const;

it.each<[string, number, readonly GrowingReplica[], number | null]>([
  ['no growing replica', 1, [], null],
  ['a replica that retention caps in time', 24, [replica(2, 23)], null],
  ['a replica that retention would cap too late', 10, [replica(2, 23)], 10],
  ['a replica that has reached its retention limit', 1, [replica(24.2, 23)], null],
  ['a replica with unlimited retention', 10, [replica(500, NO_LIMIT / HOUR)], 10],
  ['a compacted replica that grows linearly', 10, [replica(1, 0, { retention: compacted, growth: GB / 2 })], 20],
  ['a compacted replica that shrinks', 1, [replica(1, 0, { retention: compacted, growth: -GB })], null],
  [
    'a replica with retention.bytes',
    10,
    [replica(1, 999, { retention: { cleanup: 'delete', ms: 999 * HOUR, bytes: 4 * GB }, segment: { ms: HOUR, bytes: GB } })],
    null,
  ],
  ['two replicas, one of which levels off first', 15, [replica(0, 3), replica(0, NO_LIMIT / HOUR)], 15 - (4 + 1 / 12)],
  ['no free space', 0, [replica(1, 23)], 0],
  ['enough space for a hundred years', 1e6, [replica(1, NO_LIMIT / HOUR)], null],
])('forecasts a disk with %s', (_, free, replicas, hours) => {
  const after = timeUntilDiskFull(free * GB, replicas);
  if (hours === null) expect(after).toBeNull();
  else expect((after ?? NaN) / HOUR).toBeCloseTo(hours, 6);
});

it('never forecasts a time in the past because of rounding errors in the summed rates', () => {
  for (let i = 1; i <= 200; i++) {
    const replicas = Array.from({ length: 7 }, (_, k) => replica(0, 1 + k, { written: (GB * ((i * 37 + k * 101) % 97)) / 1000 }));
    expect([i, timeUntilDiskFull(1e6 * GB, replicas)]).toEqual([i, null]);
  }
});
