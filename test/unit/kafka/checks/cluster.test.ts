import { describe, expect, it } from 'vitest';
import { kafkaConsole } from '../../../../src/kafka/checks/console.js';
import { kafkaController } from '../../../../src/kafka/zk/checks/controller.js';
import { kafkaIsr } from '../../../../src/kafka/checks/isr.js';
import { kafkaLeader } from '../../../../src/kafka/checks/leader.js';
import { kafkaMetadata } from '../../../../src/kafka/checks/metadata.js';
import { kafkaRegistered } from '../../../../src/kafka/checks/registered.js';
import { stagingConfigsOf } from '../../../../src/model/queries/topics.js';
import { kafkaTopics } from '../../../../src/kafka/checks/topics.js';
import { impactOfFinding } from '../../../../src/model/checks/check.js';
import type { Check, CheckReport } from '../../../../src/model/check.js';
import type { BrokerMetadata, PartitionState, ClusterMetadata, ProduceConsumeResult } from '../../../../src/model/observed.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import {
  type Answers,
  brief,
  healthy,
  metadataOf,
  read,
  metadata,
  reportsOf,
  resolvedCluster,
  topic,
  failedRead,
  withCluster,
  withHost,
  withoutHost,
  withPartition,
} from '../../../support/fixtures/evidence.js';
import { roundTrip } from '../../../support/fixtures/evidence-parts.js';

const resolved = resolvedCluster();
const clusterMetadata = metadata(resolved);

const judge = (check: Check, change: Partial<ClusterMetadata>, inventory: ResolvedCluster = resolved): readonly CheckReport[] =>
  reportsOf(check, withCluster(healthy(inventory), 'metadata', read({ ...metadata(inventory), ...change })), inventory);

describe('kafka.registered', () => {
  const [b0, b1, b2] = clusterMetadata.brokers;
  if (!b0 || !b1 || !b2) throw new Error('three brokers are needed');

  it('warns of an unregistered broker', () => {
    const reports = judge(kafkaRegistered, { brokers: [b0, b2] });
    expect(brief(reports)).toEqual(['ok n1/kafka', 'warn n2/kafka', 'ok n3/kafka']);
    expect(reports[1]).toMatchObject({ message: 'broker 1 is not registered' });
    expect(reports[1]?.fix).toContain('fams-ops restart kafka --limit n2');
  });

  it('is critical for a broker at the wrong address or outside the inventory', () => {
    expect(brief(judge(kafkaRegistered, { brokers: [b0, { ...b1, host: '10.9.9.9' }, b2] }))[1]).toBe('crit n2/kafka');
    expect(brief(judge(kafkaRegistered, { brokers: [b0, { ...b1, port: 1 }, b2] }))[1]).toBe('crit n2/kafka');
    const foreign = judge(kafkaRegistered, { brokers: [...clusterMetadata.brokers, { id: 7, host: 'x', port: 9092 }] });
    expect(brief(foreign)[0]).toBe('crit cluster');
    expect(foreign[0]?.message).toContain('broker 7 at x:9092');
  });

  it('is critical when no broker is registered', () => {
    expect(brief(judge(kafkaRegistered, { brokers: [] }))[0]).toBe('crit cluster');
  });
});

describe('kafka.controller', () => {
  it.each<[Partial<ClusterMetadata>, string]>([
    [{}, 'ok cluster'],
    [{ controller: null }, 'crit cluster'],
    [{ controller: 9 }, 'crit cluster'],
  ])('for %j', (change, report) => {
    expect(brief(judge(kafkaController, change))).toEqual([report]);
  });
});

describe('kafka.leader', () => {
  const partition = (change: Partial<PartitionState>) => judge(kafkaLeader, withPartition(clusterMetadata, 1, change));

  it('is critical for each partition without a leader', () => {
    const reports = partition({ leader: -1, isr: [2] });
    expect(brief(reports)).toEqual(['crit t/1']);
    expect(reports[0]?.fix).toContain('one of its brokers (2)');
    expect(brief(partition({ leader: 9 }))).toEqual(['crit t/1']);
  });

  it('offers an election if Kafka waits for a broker that is gone, or for none', () => {
    const [waiting] = partition({ leader: -1, replicas: [0, 9], isr: [9] });
    expect([waiting?.message, waiting?.fix]).toEqual([
      expect.stringContaining('waits for broker 9'),
      expect.stringContaining('--elect-leaders'),
    ]);
    expect(partition({ leader: -1, isr: [] })[0]?.fix).toMatch(/^If this lasts.*--elect-leaders/);
  });

  it('summarizes healthy partitions in one line', () => {
    expect(judge(kafkaLeader, {}).map(({ message }) => message)).toEqual(['3 partitions of 1 topic, each with a leader']);
    expect(brief(judge(kafkaLeader, { topics: [] }))).toEqual(['ok cluster']);
  });
});

describe('kafka.isr', () => {
  const partition = (isr: readonly number[], inventory = resolved, config: Record<string, string> = {}) => {
    const base = metadata(inventory);
    const changed = withPartition(base, 0, { isr });
    return judge(kafkaIsr, { topics: changed.topics.map((one) => ({ ...one, config })) }, inventory);
  };

  it('warns of an out-of-sync replica and names its broker', () => {
    const reports = partition([0, 1]);
    expect(brief(reports)).toEqual(['warn t/0']);
    expect(reports[0]?.message).toBe('2 of 3 replicas in sync; the ISR is missing broker 2');
  });

  it('advises restarting a running broker, whose fetcher a full disk may have stopped, and starting a stopped one', () => {
    expect(partition([0, 1])[0]?.fix).toContain('"fams-ops restart kafka --limit n3"');
    const { topics } = withPartition(clusterMetadata, 0, { isr: [0, 1] });
    const stopped = judge(kafkaIsr, { topics, brokers: clusterMetadata.brokers.filter(({ id }) => id !== 2) });
    expect(stopped[0]?.fix).toContain('Start broker 2 with "fams-ops start kafka"');
    expect(judge(kafkaIsr, withPartition(clusterMetadata, 0, { isr: [0, 1], target: [1, 2] }))[0]?.fix).toContain('being reassigned');
  });

  it("is critical below the topic's min.insync.replicas, and ignores the broker config as Kafka 0.8 does", () => {
    const with2 = { 'min.insync.replicas': '2' };
    expect(partition([0], resolved, with2)[0]).toMatchObject({
      status: 'crit',
      message: expect.stringMatching(/is 2: writes with acks=-1 are rejected/) as string,
    });
    expect(brief(partition([0, 1], resolved, with2))).toEqual(['warn t/0']);
    expect(brief(partition([], resolved, {}))).toEqual(['crit t/0']);
    expect(brief(partition([0, 1], resolved, { 'min.insync.replicas': '3' }))).toEqual(['crit t/0']);
    expect(brief(partition([0, 1], resolvedCluster({ brokerConfig: { 'min.insync.replicas': '3' } })))).toEqual(['warn t/0']);
  });

  it('is critical when only one of several replicas is in sync, but not with replication factor 1', () => {
    expect(partition([0], resolved, {})[0]).toMatchObject({
      status: 'crit',
      message: expect.stringMatching(/^1 of 3 .* no redundancy is left$/) as string,
    });
    const single = resolvedCluster({ topics: [topic('t', 3, 1)] });
    expect(judge(kafkaIsr, {}, single)[0]).toMatchObject({
      status: 'ok',
      message: '3 partitions, all replicas in sync; topics with a single replica (lost if its broker is lost): t',
    });
  });

  it('is critical when a topic can never reach its min.insync.replicas', () => {
    const [report] = judge(kafkaIsr, {}, resolvedCluster({ topics: [topic('t', 1, 1, { 'min.insync.replicas': '2' })] }));
    expect(report).toMatchObject({ status: 'crit', target: 't/0' });
    expect(report?.fix).toContain('min.insync.replicas to 1');
  });
});

describe('kafka.topics', () => {
  const found = (change: Partial<ClusterMetadata['topics'][number]>) =>
    judge(kafkaTopics, { topics: clusterMetadata.topics.map((one) => ({ ...one, ...change })) });
  const partitions = clusterMetadata.topics[0]?.partitions ?? [];

  it('is critical for a missing topic or a different partition count', () => {
    expect(brief(judge(kafkaTopics, { topics: [] }))).toEqual(['crit t']);
    expect(brief(found({ partitions: partitions.slice(0, 2) }))).toEqual(['crit t']);
    const more = found({ partitions: [...partitions, { partition: 3, leader: 0, replicas: [0, 1, 2], isr: [0, 1, 2] }] });
    expect(brief(more)).toEqual(['crit t']);
    expect(more[0]?.fix).toContain('Update the inventory');
    expect(brief(judge(kafkaTopics, { deleting: ['t'] }))).toEqual(['crit t']);
  });

  it('warns of a different replication factor, and of a config that is extra or missing', () => {
    const config = found({ config: { ...clusterMetadata.topics[0]?.config, 'retention.ms': '5' } });
    expect(config.map(({ status, message }) => `${status} ${message}`)).toEqual([
      'warn differs from the inventory: retention.ms is 5, expected unset',
    ]);
    expect(brief(found({ partitions: partitions.map((one) => ({ ...one, replicas: one.replicas.slice(0, 2) })) }))).toEqual(['warn t']);
    const declared = resolvedCluster({ topics: [topic('t', 3, 3, { 'retention.ms': '7' })] });
    expect(judge(kafkaTopics, { topics: clusterMetadata.topics }, declared)[0]?.message).toContain('retention.ms is unset, expected 7');
  });

  it.each([
    [{ 'max.message.bytes': '10' }, 'writes-may-fail'],
    [{ 'cleanup.policy': 'compact' }, 'writes-may-fail'],
    [{ 'max.message.bytes': '5000000' }, null],
  ])('tells what the undeclared config %j means for clients', (config, impact) => {
    expect(found({ config }).map((report) => impactOfFinding(kafkaTopics, report))).toEqual([impact]);
  });

  it('only warns of a missing probe topic', () => {
    const probe = resolvedCluster({ topics: [{ ...topic('fams-ops-probe'), internal: true }] });
    expect(brief(judge(kafkaTopics, { topics: [] }, probe))).toEqual(['warn fams-ops-probe']);
  });

  it('tolerates an extra partition, left by a removed broker, only in the probe topic', () => {
    const [state] = clusterMetadata.topics;
    if (state === undefined) throw new Error('there is no topic');
    const judgeAs = (name: string) =>
      brief(
        judge(
          kafkaTopics,
          { topics: [{ ...state, name, config: {} }] },
          resolvedCluster({ topics: [{ name, partitions: 2, replicationFactor: 3, config: {}, internal: true }] }),
        ),
      );
    expect(judgeAs('fams-ops-probe')).toEqual(['ok cluster']);
    expect(judgeAs('another')).toEqual(['warn another']);
  });

  it('warns of an unfinished restore, unless it ran with --staging', () => {
    const staged = (isLastRound: boolean) => [
      ...clusterMetadata.topics,
      { name: 'other', partitions: [], config: stagingConfigsOf(isLastRound) },
    ];
    expect(brief(judge(kafkaTopics, { topics: staged(true) }))).toEqual(['warn other']);
    expect(brief(judge(kafkaTopics, { topics: staged(false) }))).toEqual(['ok other']);
  });

  it('ignores undeclared topics, and is ok when none are declared', () => {
    expect(brief(judge(kafkaTopics, { topics: [...clusterMetadata.topics, { name: 'other', partitions: [], config: {} }] }))).toEqual([
      'ok cluster',
    ]);
    expect(brief(judge(kafkaTopics, {}, resolvedCluster({ topics: [] })))).toEqual(['ok cluster']);
  });
});

describe('kafka.metadata', () => {
  const metadata = (answer: BrokerMetadata, evidence: Answers = healthy(resolved)) =>
    reportsOf(kafkaMetadata, withHost(evidence, 'brokerAnswers', 'n2', read(answer)), resolved);
  const brokerView = metadataOf(clusterMetadata);

  it('is critical for a broker that returns a wrong address', () => {
    const brokers = brokerView.brokers.map((one) => (one.id === 2 ? { ...one, host: '10.9.9.9' } : one));
    const reports = metadata({ ...brokerView, brokers });
    expect(brief(reports)).toEqual(['ok n1/kafka', 'crit n2/kafka', 'ok n3/kafka']);
    expect(reports[1]?.message).toContain('broker 2 at 10.9.9.9:9092');
  });

  it.each<[string, BrokerMetadata, RegExp]>([
    ['lists no brokers yet', { brokers: [], topics: [] }, /does not list broker 0, 1, 2 in/],
    ['omits a broker', { ...brokerView, brokers: brokerView.brokers.slice(0, 2) }, /does not list broker 2 in/],
    ['omits a topic', { ...brokerView, topics: [] }, /reports stale leaders for t\/0, t\/1, t\/2/],
    ['has a stale leader', metadataOf(withPartition(clusterMetadata, 1, { leader: 0 })), /for t\/1$/],
  ])('warns of a broker that %s', (_name, answer, message) => {
    const reports = metadata(answer);
    expect(brief(reports)).toEqual(['ok n1/kafka', 'warn n2/kafka', 'ok n3/kafka']);
    expect(reports[1]?.message).toMatch(message);
  });

  it('accepts an empty broker list before the first topic exists', () => {
    const fresh = withCluster(healthy(resolved), 'metadata', read({ ...clusterMetadata, topics: [] }));
    expect(brief(metadata({ brokers: [], topics: [] }, fresh))[1]).toBe('ok n2/kafka');
  });

  it('warns of a broker that still lists an unregistered one', () => {
    const gone = read({ ...clusterMetadata, brokers: clusterMetadata.brokers.slice(0, 2) });
    const without = withCluster(withCluster(healthy(resolved), 'metadata', gone), 'later', gone);
    expect(brief(metadata(brokerView, without))).toContain('warn n2/kafka');
  });

  it('accepts a broker that still lists a removed one without replicas', () => {
    const reports = metadata({ ...brokerView, brokers: [...brokerView.brokers, { id: 9, host: '10.9.9.9', port: 9092 }] });
    expect(brief(reports)[1]).toBe('ok n2/kafka');
    expect(reports[1]?.message).toBe('still lists broker 9, which has left the cluster and leads no partitions');
  });

  it('accepts the old or the new leader while leadership moves', () => {
    const moved = withPartition(clusterMetadata, 1, { leader: 0 });
    const moving = withCluster(healthy(resolved), 'later', read(moved));
    for (const answer of [brokerView, metadataOf(moved)]) expect(brief(metadata(answer, moving))[1]).toBe('ok n2/kafka');
    expect(brief(metadata(metadataOf(withPartition(clusterMetadata, 1, { leader: 2 })), moving))[1]).toBe('warn n2/kafka');
  });

  it('is critical for an unresponsive broker that leads partitions, and warns if it leads none', () => {
    const unresponsive = withHost(healthy(resolved), 'brokerAnswers', 'n2', failedRead('timed out after 8 s'));
    const reports = reportsOf(kafkaMetadata, unresponsive, resolved);
    expect(brief(reports)[1]).toBe('crit n2/kafka');
    expect(reports[1]?.message).toBe('leads t/1 but is not responding: timed out after 8 s');
    const idle = withCluster(unresponsive, 'metadata', read(withPartition(clusterMetadata, 1, { leader: 0 })));
    expect(brief(reportsOf(kafkaMetadata, idle, resolved))).toContain('warn n2/kafka');
  });

  it('is unknown when the host is unreachable', () => {
    expect(brief(reportsOf(kafkaMetadata, withoutHost(healthy(resolved), 'n2'), resolved))).toContain('unknown n2/kafka');
  });
});

describe('kafka.console', () => {
  const console = (change: Partial<ProduceConsumeResult>) =>
    reportsOf(kafkaConsole, withCluster(healthy(resolved), 'console', read({ ...roundTrip, ...change })), resolved)[0];

  it('is ok when the record arrives, and critical when it does not', () => {
    expect(console({})).toMatchObject({ status: 'ok', value: 4000 });
    expect(console({ to: 'n1' })?.message).toContain('on n1 (the only host)');
    expect(console({ outcome: 'lost', toolOutput: 'not enough replicas' })).toMatchObject({
      status: 'crit',
      message: 'a record sent from n1 to n2 through fams-ops-probe was not received: not enough replicas',
    });
  });

  it('is unknown, with the reason, when a tool could not run', () => {
    const finding = console({ outcome: 'not-run', toolOutput: 'console consumer on n2: lost: connection reset' });
    expect(finding).toMatchObject({
      status: 'unknown',
      message: 'could not send a record from n1 to n2 through fams-ops-probe: console consumer on n2: lost: connection reset',
    });
    expect(finding?.fix).not.toBe('');
  });
});
