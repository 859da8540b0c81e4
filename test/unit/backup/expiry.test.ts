// The log starts that --keep counts from.
import { expect, it } from 'vitest';
import { EMPTY_PARTITION, newCopy } from '../../../src/features/backup/model/copies.js';
import type { TopicCopy } from '../../../src/features/backup/model/manifest.js';
import { logStartBefore, withLogStarts } from '../../../src/features/backup/plan/expiry.js';
import { HOUR_MS } from '../../../src/util/units.js';

it('stay few over a year of hourly runs, and are never early and at most a tenth late', () => {
  const hours = 365 * 24;
  let copy: TopicCopy = { ...newCopy('orders', null, undefined, 0), partitions: [EMPTY_PARTITION] };
  for (let hour = 1; hour <= hours; hour += 1) copy = withLogStarts(copy, [{ first: hour, end: null, leadership: null }], hour * HOUR_MS);
  const [saved = EMPTY_PARTITION] = copy.partitions;
  expect(saved.logStarts?.length).toBeLessThan(150);
  for (const keep of [1, 24, 30 * 24, 300 * 24]) {
    const keptHours = hours - logStartBefore(saved, (hours - keep) * HOUR_MS);
    expect(keptHours).toBeGreaterThan(keep);
    expect(keptHours).toBeLessThanOrEqual(keep * 1.1 + 2);
  }
});
