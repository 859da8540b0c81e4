// Writes and reads the records of a simulated topic as plain values.
import { assert } from 'vitest';
import { encodeContent } from '../../src/wire/kafka-4/batch-builder.js';
import type { MemoryCluster, MemoryTopic } from './memory-cluster.js';
import { readableOf } from './records.js';

export const topicOf = (cluster: MemoryCluster, name: string): MemoryTopic =>
  cluster.topics.get(name) ?? assert.fail(`${name} does not exist`);
export const valuesOf = (cluster: MemoryCluster, name: string): readonly (string | null)[] =>
  readableOf(topicOf(cluster, name)).map(({ id }) => id);

export function write(
  cluster: MemoryCluster,
  name: string,
  values: readonly string[],
  time = cluster.now,
  headers: readonly string[] = [],
): void {
  const { partitions } = cluster.topics.get(name) ?? cluster.createTopic(name, 1, {});
  for (const text of values) {
    const value = Buffer.from(text);
    partitions[0]?.append(
      [{ time, content: encodeContent({ key: value, value, headers: headers.map((key) => ({ key, value })) }) }],
      'plain',
    );
  }
}
