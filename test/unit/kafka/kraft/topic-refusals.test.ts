// Topics that a KRaft controller would reject are refused when planning.
import { describe, expect, it } from 'vitest';
import { metadataOf } from '../../../../src/model/queries/topics.js';
import { kafkaGenerationOf } from '../../../../src/kafka/index.js';
import type { Topic } from '../../../../src/model/cluster.js';
import { clusterFor, fresh } from '../../../support/fixtures/facts.js';

const topic = (name: string, more: Partial<Topic> = {}): Topic => ({
  name,
  partitions: 1,
  replicationFactor: 1,
  config: {},
  internal: false,
  ...more,
});

/** @param existing names of the topics in the cluster, with one partition each; null if the metadata is unreadable */
function refused(topics: readonly Topic[], existing: readonly string[] | null = [], kafka = '4.4.0'): readonly string[] {
  const base = clusterFor({ kafka, hosts: ['a'] });
  const states = existing?.map((name) => ({ name, config: {}, partitions: [{ partition: 0, leader: 0, replicas: [0], isr: [0] }] }));
  const metadata = states === undefined ? ({ ok: false, reason: 'down' } as const) : ({ ok: true, value: metadataOf([], states) } as const);
  return kafkaGenerationOf(kafka)
    .refusals({ ...base, cluster: { ...base.cluster, topics } }, fresh(base), metadata)
    .map(({ exitCode, message }) => `${exitCode} ${message}`);
}

describe('names that differ only in "." and "_"', () => {
  const both = [topic('shop_orders'), topic('shop.orders')];

  it('refuses the new topic, whether or not the existing one is in the inventory', () => {
    const expected = ['2 Kafka would reject topic shop_orders: its name differs from the existing topic shop.orders only in "." and "_".'];
    expect(refused(both, ['shop.orders'])).toEqual(expected);
    expect(refused([topic('shop_orders')], ['shop.orders'])).toEqual(expected);
  });

  it('refuses the second of two new topics, even if the metadata is unreadable', () => {
    for (const existing of [[], null]) expect(refused(both, existing)).toEqual([expect.stringContaining('topic shop.orders: its name')]);
  });

  it('refuses a name that would keep Kafka from creating an internal topic', () => {
    expect(refused([topic('__consumer.offsets')])).toEqual([expect.stringContaining('differs from __consumer_offsets')]);
  });

  it('allows an existing topic, and both names on Kafka 0.8', () => {
    expect(refused([topic('shop.orders'), topic('shop-orders')], ['shop.orders'])).toEqual([]);
    expect(refused(both, ['shop.orders'], '0.8.2.1')).toEqual([]);
  });
});

describe('other topics that the controller rejects', () => {
  it.each<[string, Topic]>([
    ['reserved for the metadata log', topic('__cluster_metadata')],
    ['10001 new partitions', topic('t', { partitions: 10_001 })],
    ['(2000) exceeds', topic('t', { config: { 'min.compaction.lag.ms': '2000', 'max.compaction.lag.ms': '1000' } })],
    ['remote.log.storage.system.enable', topic('t', { config: { 'remote.storage.enable': 'true' } })],
  ])('%s', (why, declared) => {
    expect(refused([declared])).toEqual([expect.stringContaining(why)]);
  });

  it('counts only the partitions to add, and allows equal compaction lags', () => {
    const config = { 'min.compaction.lag.ms': '1000', 'max.compaction.lag.ms': '1000' };
    expect(refused([topic('t', { partitions: 10_001, config })], ['t'])).toEqual([]);
  });
});
