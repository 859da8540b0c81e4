// The checks on a used Kafka 4 cluster: dynamic configs, throttles, offline log directories and min.insync.replicas.
import { describe, expect, it } from 'vitest';
import { predictUnavailablePartitions } from '../../../../../src/model/queries/partition-losses.js';
import { kafkaDynamicConfig } from '../../../../../src/kafka/kraft/checks/dynamic-config.js';
import { kafkaThrottle } from '../../../../../src/kafka/kraft/checks/throttle.js';
import { nodeConfigOf, staticNodeConfig } from '../../../../../src/kafka/kraft/config/node-config.js';
import { kafkaIsr } from '../../../../../src/kafka/checks/isr.js';
import { kafkaLogDirs } from '../../../../../src/kafka/kraft/checks/log-dirs.js';
import { kafkaSettings } from '../../../../../src/kafka/checks/settings.js';
import { kafkaTopicSettings } from '../../../../../src/kafka/checks/topic-settings.js';
import { brokerConfigSource, controllerConfigSource, logDirs } from '../../../../../src/kafka/live/node-sources.js';
import { metadata as metadataSource } from '../../../../../src/kafka/live/sources.js';
import { clusterEvidenceEntry, buildCheckEvidence, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { impactOfFinding } from '../../../../../src/model/checks/check.js';
import type { Check, CheckReport } from '../../../../../src/model/check.js';
import type { ConfigValue, NodeConfig } from '../../../../../src/model/kafka-config.js';
import type { ClusterMetadata, LogDirectory, PartitionState, TopicState } from '../../../../../src/model/observed.js';
import { evaluateChecks } from '../../../../../src/verify/judge.js';
import { metadata, read } from '../../../../support/fixtures/evidence.js';
import { clusterFor } from '../../../../support/fixtures/facts.js';

type Entries = Readonly<Record<string, string>>;

interface Given {
  readonly inventory?: Entries;
  readonly state?: Partial<ClusterMetadata>;
  /** Dynamic configs of broker 1, on host b. */
  readonly dynamic?: Entries;
  readonly controller?: string;
  readonly dirs?: readonly LogDirectory[];
}

const HOSTS = ['a', 'b', 'c'];

/** The findings that have a remedy. */
function findings(check: Check, { inventory = {}, state = {}, dynamic = {}, controller = '', dirs = [] }: Given): readonly CheckReport[] {
  const resolved = clusterFor({ kafka: '4.4.0', hosts: HOSTS, settings: { kafka: { config: inventory } } });
  const { settings } = staticNodeConfig('auto.create.topics.enable=false');
  const overrides = Object.entries(dynamic).map(([key, value]) => [key, { value, source: 'DYNAMIC_BROKER_CONFIG' }] as const);
  const configOn = (host: string): NodeConfig =>
    nodeConfigOf(new Map<string, ConfigValue>([...settings, ...(host === 'b' ? overrides : [])]));
  const each = <T>(of: (host: string) => T) => new Map(HOSTS.map((host) => [host, read(of(host))]));
  const evidence = buildCheckEvidence([
    clusterEvidenceEntry(metadataSource, read(metadata(resolved, state))),
    perHostEvidenceEntry(brokerConfigSource, each(configOn)),
    perHostEvidenceEntry(
      controllerConfigSource,
      each((host) => staticNodeConfig(host === 'b' ? controller : '')),
    ),
    perHostEvidenceEntry(
      logDirs,
      each((host) => (host === 'b' ? dirs : [])),
    ),
  ]);
  return evaluateChecks([check], { evidence, ms: {} }, resolved).filter(({ fix }) => fix !== '');
}

const topic = (partition: Partial<PartitionState>, config: Entries = {}): TopicState => ({
  name: 'other',
  config,
  inherited: { 'min.insync.replicas': '2' },
  partitions: [{ partition: 0, leader: 0, replicas: [0, 1, 2], isr: [0, 1, 2], minIsr: 2, ...partition }],
});

describe('kafka.dynamic-config', () => {
  it('warns of a cluster-wide override of a topic default, with the command that removes it', () => {
    const [finding] = findings(kafkaDynamicConfig, { state: { settings: { 'log.retention.ms': '60000' } } });
    expect(finding).toMatchObject({ status: 'warn', target: 'cluster' });
    expect(finding?.message).toContain('log.retention.ms is 60000, not 604800000');
    expect(finding?.fix).toContain('--entity-type brokers --entity-default --delete-config log.retention.ms');
  });

  it.each([
    ['log.retention.ms', '-1', true],
    ['log.retention.ms', '60000', false],
    ['log.cleanup.policy', 'compact', true],
  ])('says whether removing %s=%s deletes records', (key, value, deletes) => {
    const [finding] = findings(kafkaDynamicConfig, { state: { settings: { [key]: value } } });
    expect(finding?.fix.includes('Removing it deletes the records')).toBe(deletes);
  });

  it('warns of an override of the inventory on one broker, and only lists the override of another key', () => {
    const dynamic = { 'num.io.threads': '4' };
    const [finding] = findings(kafkaDynamicConfig, { inventory: { 'num.io.threads': '12' }, dynamic });
    expect(finding).toMatchObject({ status: 'warn', target: 'b/kafka' });
    expect(finding?.fix).toContain('--entity-name 1 --delete-config num.io.threads');
    expect(findings(kafkaDynamicConfig, { dynamic })).toMatchObject([{ status: 'ok', target: 'b/kafka' }]);
  });

  it.each([
    ['500', 'writes-may-fail'],
    ['5000000', null],
  ])('tells what message.max.bytes=%s means for clients', (value, impact) => {
    const found = findings(kafkaDynamicConfig, { state: { settings: { 'message.max.bytes': value } } });
    expect(found.map((one) => impactOfFinding(kafkaDynamicConfig, one))).toEqual([impact]);
  });

  it('accepts an override that equals the inventory in another unit', () => {
    const given = { inventory: { 'log.retention.hours': '1' }, state: { settings: { 'log.retention.ms': '3600000' } } };
    expect(findings(kafkaDynamicConfig, given)).toEqual([]);
  });

  it('leaves the cluster-wide min.insync.replicas to provision, because Kafka refuses to delete it', () => {
    const of = (value: string) => findings(kafkaDynamicConfig, { state: { settings: { 'min.insync.replicas': value } } });
    expect(of('2')).toEqual([]);
    expect(of('1')[0]?.fix).toContain('"fams-ops provision"');
  });
});

describe('kafka.settings', () => {
  const UNCLEAN = 'unclean.leader.election.enable';
  const unclean = (given: Given) => findings(kafkaSettings, given).filter(({ message }) => message.includes(UNCLEAN));

  it("detects unclean leader election in a dynamic config and in a controller's file", () => {
    expect(unclean({})).toEqual([]);
    expect(unclean({ dynamic: { [UNCLEAN]: 'true' } })).toMatchObject([{ status: 'warn', target: 'b/kafka' }]);
    expect(unclean({ dynamic: { [UNCLEAN]: 'true' } })[0]?.fix).toContain('kafka.dynamic-config');
    expect(unclean({ controller: `${UNCLEAN}=true` })).toMatchObject([{ status: 'warn', target: 'b/controller' }]);
  });
});

describe('kafka.throttle', () => {
  it('warns of a managed throttle once its reassignment has finished', () => {
    expect(findings(kafkaThrottle, { state: { throttle: 5e7 } })).toMatchObject([{ status: 'warn', value: 5e7 }]);
    expect(findings(kafkaThrottle, { state: { throttle: 5e7, reassigning: ['t/0'] } })).toMatchObject([{ status: 'ok', value: 5e7 }]);
  });

  it('lists a manual throttle with the commands that remove it', () => {
    const state = { topics: [topic({}, { 'leader.replication.throttled.replicas': '0:1' })] };
    const found = findings(kafkaThrottle, { state, dynamic: { 'leader.replication.throttled.rate': '1000' } });
    expect(found.map(({ status, target }) => `${status} ${target}`)).toEqual(['ok b/kafka', 'ok other']);
    expect(found[1]?.fix).toContain('--entity-name other --delete-config leader.replication.throttled.replicas');
  });
});

it('names an offline log directory, and does not promise that its replicas catch up', () => {
  const dirs = [
    { path: '/d1', error: null },
    { path: '/d2', error: 'KAFKA_STORAGE_ERROR' },
  ];
  expect(findings(kafkaLogDirs, { dirs })).toMatchObject([
    { status: 'crit', target: 'b/kafka', message: 'log directory /d2 is offline (KAFKA_STORAGE_ERROR)' },
  ]);
  const [isr] = findings(kafkaIsr, { state: { topics: [topic({ isr: [0, 2], offline: [1] })] } });
  expect(isr?.fix).toContain('kafka.log-dirs');
});

describe('min.insync.replicas', () => {
  it('is capped at the replication factor', () => {
    const state = { topics: [topic({ replicas: [0], isr: [0], minIsr: 1 })] };
    expect(findings(kafkaIsr, { state })).toEqual([]);
    const cluster = metadata(clusterFor({ kafka: '4.4.0', hosts: HOSTS }), state);
    expect(predictUnavailablePartitions(new Set([1]), cluster, null)).toEqual({ offline: [], belowMinIsr: [] });
  });

  it('counts when it is inherited', () => {
    expect(findings(kafkaTopicSettings, { state: { topics: [topic({})] } })).toEqual([]);
    expect(findings(kafkaTopicSettings, { state: { topics: [topic({ minIsr: 1 })] } })).toMatchObject([{ status: 'warn' }]);
  });
});
