// Topic defaults derived from a Kafka 0.8 server.properties.
import { expect, it } from 'vitest';
import { parseZkBrokerConfig, zkTopicDeletionSetting } from '../../../../../src/kafka/zk/config/node-config.js';
import { clusterFor, provisioned } from '../../../../support/fixtures/facts.js';
import { topicDefaultsOf } from '../../../../support/fixtures/node-config.js';

const defaults = (brokers: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  topicDefaultsOf(parseZkBrokerConfig, brokers);

it('defaults to a week of retention, no size limit and min.insync.replicas 1', () => {
  expect(defaults({})).toMatchObject({
    'retention.ms': '604800000',
    'retention.bytes': '-1',
    'segment.ms': '604800000',
    'segment.jitter.ms': '0',
    'min.insync.replicas': '1',
    'cleanup.policy': 'delete',
    'unclean.leader.election.enable': 'true',
  });
});

it('prefers the finest time unit, and ignores min.insync.replicas', () => {
  const brokers = { 'log.retention.hours': '1', 'log.retention.minutes': '2', 'log.roll.hours': '3', 'min.insync.replicas': '2' };
  expect(defaults(brokers)).toMatchObject({ 'retention.ms': '120000', 'segment.ms': '10800000', 'min.insync.replicas': '1' });
});

it('deletes topics only if server.properties enables it', () => {
  const deletion = (config: Readonly<Record<string, string>>) => {
    const cluster = clusterFor({ hosts: ['a'], settings: { kafka: { config } } });
    return zkTopicDeletionSetting(cluster, provisioned(cluster));
  };
  expect(deletion({})).toEqual({ enabled: true, needsAllReplicas: true });
  expect(deletion({ 'delete.topic.enable': 'false' }).enabled).toBe(false);
});
