// Effective topic configs: inheritance from brokers that differ, and every form of cleanup.policy.
import { expect, it } from 'vitest';
import { retentionOf, topicDefaults } from '../../../../src/model/queries/topic-settings.js';
import type { ConfigSource, NodeConfig } from '../../../../src/model/kafka-config.js';

const retention = (value: string, source: ConfigSource): NodeConfig => ({
  settings: new Map(),
  topicDefaults: new Map([['retention.ms', { value, source }]]),
});

it('shows an override on one broker for the topics that have a replica there', () => {
  const configs = new Map([
    [0, retention('604800000', 'DEFAULT_CONFIG')],
    [1, retention('60000', 'DYNAMIC_BROKER_CONFIG')],
  ]);
  const on = (...replicas: readonly number[]) =>
    topicDefaults({ partitions: [{ partition: 0, leader: 0, replicas, isr: replicas }] }, configs).get('retention.ms');
  expect(on(0, 1)).toEqual({ value: '60000', source: 'DYNAMIC_BROKER_CONFIG' });
  expect(on(0)).toEqual({ value: '604800000', source: 'DEFAULT_CONFIG' });
});

it.each([
  ['delete', { cleanup: 'delete', ms: 1000, bytes: null }],
  ['compact', { cleanup: 'compact', ms: null, bytes: null }],
  ['delete, compact', { cleanup: 'delete', compacted: true, ms: 1000, bytes: null }],
  ['', { cleanup: 'delete', ms: null, bytes: null }],
])('derives the retention for cleanup.policy "%s"', (policy, expected) => {
  const inherited = { 'cleanup.policy': policy, 'retention.ms': '5', 'retention.bytes': '-1' };
  expect(retentionOf({ config: { 'retention.ms': '1000' }, inherited })).toEqual(expected);
});
