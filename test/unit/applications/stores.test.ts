// Which changelogs application.stores takes for unused.
import { expect, it } from 'vitest';
import { unusedChangelogsOf } from '../../../src/features/applications/checks/stores.js';

it('names those of its own group that have no store', () => {
  const groups = ['job', 'job-eu', 'other'].map((name) => ({ name, members: [], partitions: [] }));
  const topics = ['job-sums-changelog', 'job-old-changelog', 'job-old-repartition', 'job-eu-sums-changelog', 'other-old-changelog'];
  expect(unusedChangelogsOf([{ id: 'job', stores: ['sums'] }], topics, groups)).toEqual(['job-old-changelog']);
});
