// The growth rate of a topic, from the offset samples of its hosts.
import { expect, it } from 'vitest';
import { parseOffsetSamples } from '../../../../src/model/queries/offset-samples/ring-parser.js';
import { mergeOffsetSamples } from '../../../../src/model/queries/offset-samples/merge.js';
import { topicGrowthBytesPerHour } from '../../../../src/flows/topics/growth.js';

const SAMPLES = mergeOffsetSamples([
  parseOffsetSamples('n1', 'ring 300\nmarks 0 2\npages-0 0 0\npages-1 0 100\n@0 .\n@3600 1:1000:500 2:10:50 .\n'),
]);
const pages = (...replicas: readonly (readonly number[])[]) => ({
  name: 'pages',
  config: {},
  partitions: replicas.map((of, partition) => ({ partition, leader: 0, replicas: of, isr: of })),
});

it('sums the growth of all replicas of all partitions', () => {
  expect(topicGrowthBytesPerHour(pages([0, 1, 2], [0, 1]), SAMPLES)).toBe((3 * 500 - 2 * 50) * 1024);
});

it('is unknown, not zero, if a partition has no samples', () => {
  expect(topicGrowthBytesPerHour(pages([0], [0], [0]), SAMPLES)).toBeNull();
  expect(topicGrowthBytesPerHour(pages([0]), mergeOffsetSamples([]))).toBeNull();
});
