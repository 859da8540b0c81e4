// Topic defaults derived from a Kafka 4 server.properties. test/cluster/kraft-settings.test.ts compares them with a real broker.
import { expect, it } from 'vitest';
import { staticNodeConfig, kraftTopicDeletionSetting } from '../../../../../src/kafka/kraft/config/node-config.js';
import { deployedProperties } from '../../../../../src/kafka/static-config.js';
import type { ClusterOptions } from '../../../../support/fixtures/cluster.js';
import { clusterFor, provisioned } from '../../../../support/fixtures/facts.js';
import { topicDefaultsOf } from '../../../../support/fixtures/node-config.js';

const defaults = (brokers: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  topicDefaultsOf(staticNodeConfig, brokers);

it('defaults to a week of retention, no size limit and no unclean leader election', () => {
  expect(defaults({})).toMatchObject({
    'retention.ms': '604800000',
    'retention.bytes': '-1',
    'segment.ms': '604800000',
    'max.message.bytes': '1048588',
    'min.insync.replicas': '1',
    'cleanup.policy': 'delete',
    'unclean.leader.election.enable': 'false',
  });
});

it('prefers the finest time unit, and keeps -1 (unlimited) in any unit', () => {
  const brokers = { 'log.retention.hours': '1', 'log.retention.minutes': '2', 'log.roll.hours': '3', 'min.insync.replicas': '2' };
  expect(defaults(brokers)).toMatchObject({ 'retention.ms': '120000', 'segment.ms': '10800000', 'min.insync.replicas': '2' });
  expect(defaults({ 'log.retention.hours': '-1' })).toMatchObject({ 'retention.ms': '-1' });
});

const deployed = (settings: NonNullable<ClusterOptions['settings']>) => {
  const cluster = clusterFor({ kafka: '4.4.0', hosts: ['a'], settings });
  return { cluster, facts: provisioned(cluster) };
};

it('deletes topics by default, without waiting for brokers that are down', () => {
  const deletion = (settings: NonNullable<ClusterOptions['settings']>) => {
    const { cluster, facts } = deployed(settings);
    return kraftTopicDeletionSetting(cluster, facts);
  };
  const off = { config: { 'delete.topic.enable': 'false' } };
  expect(deletion({})).toEqual({ enabled: true, needsAllReplicas: false });
  expect([deletion({ kafka: off }).enabled, deletion({ controller: off }).enabled]).toEqual([false, false]);
});

it('gives the controllers the keys of kafka.config that they read, unless controller.config sets them', () => {
  const controllerValues = (settings: NonNullable<ClusterOptions['settings']>, ...keys: readonly string[]) => {
    const { cluster, facts } = deployed(settings);
    const controller = cluster.placed.find(({ instance }) => instance.component === 'controller');
    const config = staticNodeConfig((controller && deployedProperties(controller, facts.get('a'))) ?? '').settings;
    return keys.map((key) => config.get(key)?.value);
  };
  const kafka = { config: { 'delete.topic.enable': 'false', 'num.partitions': '6', 'log.retention.hours': '1' } };
  expect(controllerValues({}, 'num.partitions')).toEqual(['3']);
  expect(controllerValues({ kafka }, 'delete.topic.enable', 'num.partitions', 'log.retention.hours')).toEqual(['false', '6', '168']);
  expect(controllerValues({ kafka, controller: { config: { 'num.partitions': '2' } } }, 'num.partitions')).toEqual(['2']);
});
