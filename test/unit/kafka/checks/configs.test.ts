// The checks for latent data loss risks: too few replicas, unsafe configs and pending operations.
import { describe, expect, it } from 'vitest';
import { kafkaCleanStop } from '../../../../src/kafka/checks/clean-stop.js';
import { kafkaPending } from '../../../../src/kafka/checks/pending.js';
import { kafkaPreferred } from '../../../../src/kafka/checks/preferred.js';
import { kafkaReplication } from '../../../../src/kafka/checks/replication.js';
import { kafkaSettings } from '../../../../src/kafka/checks/settings.js';
import { kafkaTopicSettings } from '../../../../src/kafka/checks/topic-settings.js';
import type { Check, CheckReport } from '../../../../src/model/check.js';
import type { DirFacts, HostFacts, ServiceFacts } from '../../../../src/model/facts.js';
import type { ClusterMetadata, TopicState } from '../../../../src/model/observed.js';
import {
  brief,
  healthy,
  hostFacts,
  read,
  metadata,
  reportsOf,
  resolvedCluster,
  topic,
  withCluster,
  withHost,
  withPartition,
} from '../../../support/fixtures/evidence.js';
import { service } from '../../../support/fixtures/service-facts.js';

const resolved = resolvedCluster();
const clusterMetadata = metadata(resolved);
const judge = (check: Check, change: Partial<ClusterMetadata>, inventory = resolved): readonly CheckReport[] =>
  reportsOf(check, withCluster(healthy(inventory), 'metadata', read({ ...metadata(inventory), ...change })), inventory);
const onN2 = (check: Check, change: Partial<HostFacts>, inventory = resolved): CheckReport | undefined =>
  reportsOf(check, withHost(healthy(inventory), 'facts', 'n2', read({ ...hostFacts(inventory, 'n2'), ...change })), inventory).find(
    ({ target }) => target === 'n2/kafka',
  );

const unmanagedTopic = (name: string, replicationFactor: number, config: Record<string, string> = {}): TopicState => ({
  name,
  partitions: [{ partition: 0, leader: 0, replicas: [0, 1, 2].slice(0, replicationFactor), isr: [0, 1, 2].slice(0, replicationFactor) }],
  config,
});

describe('kafka.replication', () => {
  const withTopics = (...topics: readonly TopicState[]) => judge(kafkaReplication, { topics: [...clusterMetadata.topics, ...topics] });

  it('warns of undeclared topics with one replica, and of too few replicas for __consumer_offsets', () => {
    const reports = withTopics(unmanagedTopic('x', 1), unmanagedTopic('y', 2), unmanagedTopic('__consumer_offsets', 2));
    expect(brief(reports)).toEqual(['warn x', 'warn __consumer_offsets']);
    expect(reports[0]?.fix).toContain('replicationFactor: 3');
    expect(reports[1]?.message).toBe('has only 2 replicas; a broker failure can lose committed offsets');
  });

  it("advises provision for Kafka's internal topics, which cannot be declared", () => {
    const reports = withTopics(unmanagedTopic('__consumer_offsets', 1), unmanagedTopic('__transaction_state', 2));
    expect(reports.map(({ fix }) => fix)).toEqual(Array(2).fill('Run "fams-ops provision" to add the missing replicas.'));
  });

  it('is ok with enough replicas, with declared single-replica topics, and with one broker', () => {
    expect(brief(withTopics(unmanagedTopic('x', 2), unmanagedTopic('__consumer_offsets', 3)))).toEqual(['ok cluster']);
    expect(brief(judge(kafkaReplication, {}, resolvedCluster({ topics: [topic('t', 3, 1)] })))).toEqual(['ok cluster']);
    const single = resolvedCluster({ hosts: 1, topics: [] });
    expect(brief(judge(kafkaReplication, { topics: [unmanagedTopic('__consumer_offsets', 1)] }, single))).toEqual(['ok cluster']);
  });
});

describe('kafka.topic-settings', () => {
  const of = (replicationFactor: number, config: Record<string, string>, name = 't') =>
    judge(kafkaTopicSettings, { topics: [unmanagedTopic(name, replicationFactor, config)] });

  it('warns when a topic with three replicas does not set min.insync.replicas', () => {
    const [report] = of(3, {});
    expect(report).toMatchObject({ status: 'warn', target: 't', fix: expect.stringContaining('min.insync.replicas: 2') as string });
    expect(of(3, {}, 'other')[0]?.fix).toContain('--alter --topic other --config min.insync.replicas=2');
    expect(brief(of(3, {}, '__consumer_offsets'))).toEqual(['ok cluster']);
    expect(brief(of(2, {}))).toEqual(['ok cluster']);
    expect(brief(of(3, { 'min.insync.replicas': '1' }))).toEqual(['ok cluster']);
  });

  it('warns when min.insync.replicas equals the replication factor', () => {
    expect(of(3, { 'min.insync.replicas': '3' })[0]?.message).toContain('writes with acks=-1 fail when any replica is down');
    expect(brief(of(2, { 'min.insync.replicas': '2' }))).toEqual(['warn t']);
    expect(brief(of(1, { 'min.insync.replicas': '1' }))).toEqual(['ok cluster']);
  });

  it('warns when a topic allows unclean leader election', () => {
    expect(brief(of(3, { 'min.insync.replicas': '2', 'unclean.leader.election.enable': 'true' }))).toEqual(['warn t']);
    expect(brief(of(3, { 'min.insync.replicas': '2', 'unclean.leader.election.enable': 'false' }))).toEqual(['ok cluster']);
  });
});

describe('kafka.settings', () => {
  const path = Object.keys(hostFacts(resolved, 'n2').files).find((one) => one.endsWith('/server.properties')) ?? '';
  const file = (text: string | null) =>
    onN2(kafkaSettings, {
      files: { ...hostFacts(resolved, 'n2').files, [path]: { kind: 'file', sha256: '', mode: 0o644, size: 1, text } },
    });
  const safe = 'unclean.leader.election.enable=false\nauto.create.topics.enable = false\nlog.dirs=/data/a,/data/b\n';

  it.each<[string, string, RegExp]>([
    ['unclean leader election is left at its default', safe.replace(/^unclean.*\n/, ''), /^unclean\.leader\.election\.enable is true$/],
    ['topics are created automatically', safe.replace('enable = false', 'enable=true'), /^auto\.create\.topics\.enable is true$/],
    [
      'a log directory is in a temporary location',
      `${safe}log.dirs=/data/a, /tmp/kafka-logs\n`,
      /^log directory \/tmp\/kafka-logs is in a temporary location$/,
    ],
    ['the file is empty', '# nothing\n', /^unclean.*, auto.*, log directory \/tmp\/kafka-logs is in a temporary location$/],
  ])('warns when %s', (_what, text, message) => {
    expect(file(text)).toMatchObject({ status: 'warn', message: expect.stringMatching(message) as string });
  });

  it('is ok otherwise, is unknown without the file, and allows a home directory under /tmp', () => {
    expect(file(safe)?.status).toBe('ok');
    expect(file(null)?.status).toBe('unknown');
    expect(onN2(kafkaSettings, { files: {} })?.status).toBe('unknown');
    const temporary = resolvedCluster({ home: () => '/tmp/demo' });
    expect(onN2(kafkaSettings, {}, temporary)?.status).toBe('ok');
  });
});

describe('kafka.pending', () => {
  it('warns of each kind of pending operation', () => {
    const reports = judge(kafkaPending, { reassigning: ['t/0', 't/1'], electing: ['t/2'], deleting: ['old'] });
    expect(reports.map(({ status, message }) => `${status} ${message}`)).toEqual([
      'warn reassignment in progress: t/0, t/1',
      'warn preferred leader election pending: t/2',
      'warn topic deletion pending: old',
    ]);
    expect(brief(judge(kafkaPending, {}))).toEqual(['ok cluster']);
  });
});

describe('kafka.preferred', () => {
  const notPreferred = withPartition(clusterMetadata, 0, { leader: 1 });

  it('warns when too many partitions are not led by their in-sync preferred replica', () => {
    const [report] = judge(kafkaPreferred, notPreferred);
    expect(report).toMatchObject({
      status: 'warn',
      value: 33,
      message: '1 of 3 partitions not led by the preferred replica: t/0',
    });
    expect(report?.fix).toContain('kafka-preferred-replica-election.sh');
    const lenient = resolvedCluster({ thresholds: { 'kafka.preferred': { warnPercent: 50 } } });
    expect(brief(judge(kafkaPreferred, notPreferred, lenient))).toEqual(['ok cluster']);
    expect(brief(judge(kafkaPreferred, withPartition(clusterMetadata, 0, { leader: 1, isr: [1, 2] })))).toEqual(['ok cluster']);
  });

  it('allows a grace period after a broker starts', () => {
    const started = (startedAt: string | null) => {
      const host = hostFacts(resolved, 'n3');
      const facts = { ...host, services: { ...host.services, kafka: service({ startedAt }) } };
      return reportsOf(
        kafkaPreferred,
        withHost(withCluster(healthy(resolved), 'metadata', read(notPreferred)), 'facts', 'n3', read(facts)),
        resolved,
      )[0];
    };
    expect(started('2026-01-01T23:50:00Z')?.message).toContain('leadership rebalances automatically within 300 s');
    expect(started(null)?.status).toBe('ok');
    expect(started('2026-01-01T23:40:00Z')?.status).toBe('warn');
  });
});

describe('kafka.clean-stop', () => {
  const dir = (entries: readonly string[]): DirFacts => ({
    kind: 'dir',
    mode: 0o755,
    owner: 'fams',
    writable: true,
    identity: null,
    disk: null,
    entries,
  });
  const stopped = (entries: readonly string[], change: Partial<ServiceFacts> = {}) =>
    onN2(kafkaCleanStop, {
      services: { kafka: service({ state: 'stopped', pid: null, ...change }) },
      dirs: { '/home/fams/kafka-logs': dir(entries) },
    });

  it('warns of a stopped broker that did not shut down cleanly', () => {
    const report = stopped(['t-0', 'fams-ops.json']);
    expect(report).toMatchObject({
      status: 'warn',
      message: 'did not shut down cleanly: no .kafka_cleanshutdown in /home/fams/kafka-logs',
    });
    expect(report?.fix).toContain('fams-ops start kafka --limit n2');
  });

  it('is ok after a clean shutdown, while the broker is running, and without data', () => {
    expect(stopped(['t-0', '.kafka_cleanshutdown'])?.value).toBe('clean');
    expect(stopped(['t-0'], { state: 'running' })?.message).toBe('is running');
    expect(stopped(['t-0'], { state: 'starting' })?.message).toBe('is about to be restarted: see the host.service check');
    expect(stopped(['fams-ops.json'])?.message).toBe('has no data yet');
  });

  it('does not advise "fams-ops start" for an unmanaged broker', () => {
    const absent = service({ state: 'absent', pid: null });
    const running = onN2(kafkaCleanStop, { services: { kafka: absent }, dirs: { '/home/fams/kafka-logs': dir(['t-0']) } });
    expect(running).toMatchObject({ status: 'ok', message: expect.stringContaining('is not managed by fams-ops: process') as string });
    const down = onN2(kafkaCleanStop, { services: { kafka: absent }, listeners: [], dirs: { '/home/fams/kafka-logs': dir(['t-0']) } });
    expect(down?.status).toBe('warn');
    expect(down?.fix).not.toContain('fams-ops start');
  });

  it('is unknown when the directory has too many entries', () => {
    expect(stopped(Array.from({ length: 2000 }, (_, i) => `t-${i}`))?.status).toBe('unknown');
  });
});
