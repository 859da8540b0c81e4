// Which files a copy of a query's checkpoint needs.
import { expect, it } from 'vitest';
import { missingFileOf } from '../../../src/features/applications/model/query-files.js';

const offsetsWith = (partitions: number): string =>
  `v1\n{"batchWatermarkMs":0,"conf":{"spark.sql.shuffle.partitions":"${partitions}"}}\n{}`;

it('does not miss the latest version of a state partition that Spark has dropped', () => {
  const paths = ['metadata', 'offsets/1', 'state/0/0/1.delta', 'state/0/0/2.delta', 'state/0/1/1.delta'];
  expect(missingFileOf(paths, 1, offsetsWith(1))).toBeNull();
  for (const offsets of [offsetsWith(2), '']) expect(missingFileOf(paths, 1, offsets)).toBe('version 2 of state/0/1');
});
