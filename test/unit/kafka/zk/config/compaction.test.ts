// Sizing the log cleaner's dedupe buffer, and compacted segments that fit in it.
import { describe, expect, it } from 'vitest';
import { serverProperties } from '../../../../../src/kafka/zk/config/properties.js';
import { logCleanerConfig, maxCompactedSegmentBytes } from '../../../../../src/kafka/zk/config/compaction.js';
import type { ComponentSettings } from '../../../../../src/model/cluster.js';
import { resolvedFor } from '../../../../support/fixtures/cluster.js';

const broker = (heap: string, config: Readonly<Record<string, string>> = {}): ComponentSettings => ({ heap, ports: {}, dirs: {}, config });
const MIB = 1024 * 1024;

it.each([
  ['64m', 32],
  ['512m', 128],
  ['8g', 256],
])('a heap of %s gets a dedupe buffer of %i MiB', (heap, mib) => {
  expect(logCleanerConfig(heap)['log.cleaner.dedupe.buffer.size']).toBe(String(mib * MIB));
});

it('a segment fits in the usable part of the smallest buffer, but is never smaller than the largest record', () => {
  expect(maxCompactedSegmentBytes([broker('512m')])).toBe(64 * MIB);
  expect(maxCompactedSegmentBytes([broker('512m'), broker('256m')])).toBe(32 * MIB);
  expect(maxCompactedSegmentBytes([broker('512m', { 'log.cleaner.threads': '2' })])).toBe(32 * MIB);
  const small = { 'log.cleaner.dedupe.buffer.size': '2000000', 'log.cleaner.io.buffer.load.factor': '0.9' };
  expect(maxCompactedSegmentBytes([broker('512m', { ...small, 'message.max.bytes': '5000000' })])).toBe(5_000_000);
});

describe('server.properties of a cluster with a compacted topic', () => {
  const cleanerLines = (config: Readonly<Record<string, string>>): readonly string[] => {
    const resolved = resolvedFor({ hosts: ['h1'], settings: { kafka: { heap: '512m', config } } });
    const topic = { name: 'latest', partitions: 1, replicationFactor: 1, internal: false, config: { 'cleanup.policy': 'compact' } };
    const [broker] = resolved.instances.filter(({ component }) => component === 'kafka');
    if (broker === undefined) throw new Error('no broker');
    const text = serverProperties(broker, { ...resolved, cluster: { ...resolved.cluster, topics: [topic] } });
    return text.split('\n').filter((line) => /cleaner.*=|inventory/i.test(line));
  };

  it('sizes the buffer automatically, outside the inventory section', () => {
    expect(cleanerLines({})).toEqual([
      'log.cleaner.enable=true',
      'log.cleaner.dedupe.buffer.size=134217728',
      'log.cleaner.io.buffer.load.factor=0.5',
    ]);
  });

  it('uses the buffer size from the inventory', () => {
    expect(cleanerLines({ 'log.cleaner.dedupe.buffer.size': '1000000' })).toEqual([
      'log.cleaner.enable=true',
      '# log.cleaner.dedupe.buffer.size=134217728 (overridden by the inventory, below)',
      'log.cleaner.io.buffer.load.factor=0.5',
      '# --- From the inventory',
      'log.cleaner.dedupe.buffer.size=1000000',
    ]);
  });
});
