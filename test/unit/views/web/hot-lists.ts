// Hot list fixtures for the dashboard tests.
import type { HotListResult } from '../../../../src/features/streaming/flows/hot/reader.js';

export const BEGIN = Date.parse('2026-11-23T10:00:00Z');

/**
 * Ranks the pages in the given order.
 * @param second seconds since BEGIN
 */
export const listAt = (second: number, pages: Readonly<Record<string, number>>, change: Partial<HotListResult> = {}): HotListResult => ({
  epoch: 3,
  batchTime: new Date(BEGIN + second * 1000).toISOString(),
  day: '2026-11-23',
  offsets: {},
  records: 100,
  malformed: 1,
  top: Object.entries(pages).map(([page, popularity], i) => ({ rank: i + 1, page, popularity, records: 5, clicks: 4, stay: 3, likes: 2 })),
  ageMs: 400,
  stale: false,
  foreign: 0,
  ...change,
});
