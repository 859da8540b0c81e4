// The checks from a client's point of view: round trip, consumer lag, advertised listeners and stability.
import { describe, expect, it } from 'vitest';
import { kafkaAdvertised } from '../../../../src/kafka/checks/advertised.js';
import { kafkaLag } from '../../../../src/kafka/checks/lag.js';
import { kafkaRoundTrip } from '../../../../src/kafka/checks/round-trip.js';
import { kafkaSteady } from '../../../../src/kafka/checks/steady.js';
import type { CheckReport } from '../../../../src/model/check.js';
import type {
  ConsumerGroup,
  GroupPartitionOffsets,
  ProbedPartition,
  TopicProbeResult,
  ClusterMetadata,
} from '../../../../src/model/observed.js';
import {
  brief,
  healthy,
  read,
  metadata,
  reportsOf,
  resolvedCluster,
  failedRead,
  withCluster,
  withoutHost,
  withPartition,
} from '../../../support/fixtures/evidence.js';
import { consumer, group, probe } from '../../../support/fixtures/evidence-parts.js';
import { connectorNamed, resolvedWith } from '../../../support/connect/connect-model.js';

const resolved = resolvedCluster();
const clusterMetadata = metadata(resolved);

describe('kafka.round-trip', () => {
  const judge = (result: TopicProbeResult, inventory = resolved) =>
    reportsOf(kafkaRoundTrip, withCluster(healthy(inventory), 'probe', read(result)), inventory);
  const fast: ProbedPartition = { partition: 0, leader: 0, ok: true, ackMs: 3, ms: 7 };
  const failed: ProbedPartition = { partition: 1, leader: 1, ok: false, reason: 'not acknowledged' };

  it('reports latency percentiles', () => {
    const many = Array.from({ length: 100 }, (_, i): ProbedPartition => ({ ...fast, partition: i, ms: i + 1 }));
    expect(judge(probe(resolved, many))).toMatchObject([
      {
        status: 'ok',
        target: 'cluster',
        value: 100,
        message: '100 records produced to and fetched from fams-ops-probe: p50 50 ms, p99 99 ms, max 100 ms',
      },
    ]);
  });

  it('is critical for each failed partition and names its leader', () => {
    const reports = judge(probe(resolved, [fast, failed, { ...failed, partition: 2, leader: -1 }]));
    expect(brief(reports)).toEqual(['crit fams-ops-probe/1', 'crit fams-ops-probe/2', 'ok cluster']);
    expect(reports[0]).toMatchObject({ value: 1, message: 'round trip failed; its leader is broker 1: not acknowledged' });
    expect(reports[1]?.message).toBe('round trip failed; the partition has no leader');
    expect(brief(judge(probe(resolved, [failed])))).toEqual(['crit fams-ops-probe/1']);
  });

  it('is unknown for a partition whose leader is on an unreachable host', () => {
    const partial = withoutHost(withCluster(healthy(resolved), 'probe', read(probe(resolved, [fast, failed]))), 'n2');
    const reports = reportsOf(kafkaRoundTrip, partial, resolved);
    expect(brief(reports)).toEqual(['unknown fams-ops-probe/1', 'ok cluster', 'unknown n2/kafka']);
    expect(reports[0]?.message).toBe('could not test its leader, broker 1 on n2 (caused by host.ssh: n2 cannot be reached)');
  });

  it('points to the unreachable host instead of advising a restart of the leader', () => {
    const partial = withoutHost(withCluster(healthy(resolved), 'probe', read(probe(resolved, [fast, failed]))), 'n3');
    const [report] = reportsOf(kafkaRoundTrip, partial, resolved);
    expect(report).toMatchObject({ status: 'crit', target: 'fams-ops-probe/1' });
    expect(report?.fix).toContain('Check that n3 is up');
  });

  it('warns of a slow round trip, with a configurable threshold', () => {
    expect(brief(judge(probe(resolved, [fast, { ...fast, ms: 2001 }])))).toEqual(['warn cluster']);
    const strict = resolvedCluster({ thresholds: { 'kafka.round-trip': { warnMs: 5 } } });
    expect(brief(judge(probe(strict, [fast]), strict))).toEqual(['warn cluster']);
  });

  it('is unknown without the probe topic or a responding broker', () => {
    const [report] = judge({ topic: 'fams-ops-probe', partitions: null });
    expect(report).toMatchObject({ status: 'unknown', fix: expect.stringContaining('fams-ops provision') as string });
    const unreadable = withCluster(healthy(resolved), 'probe', failedRead('no broker is responding'));
    expect(brief(reportsOf(kafkaRoundTrip, unreadable, resolved))).toEqual(['unknown cluster']);
  });
});

describe('kafka.lag', () => {
  const judge = (groups: readonly ConsumerGroup[], inventory = resolved, missing: readonly string[] = []): readonly CheckReport[] =>
    reportsOf(kafkaLag, withCluster(healthy(inventory), 'groups', read({ groups, missing, now: 1_000_000 })), inventory);
  const [partition] = group(clusterMetadata).partitions;
  if (partition === undefined) throw new Error('a partition is needed');
  const one = (change: Partial<GroupPartitionOffsets>, members = [consumer('c')]): readonly CheckReport[] =>
    judge([group(clusterMetadata, { members, partitions: [{ ...partition, ...change }] })]);

  it('sums the lag of a group per topic', () => {
    expect(judge([group(clusterMetadata)])).toMatchObject([
      { status: 'ok', target: 'readers/t', value: 3, message: 'consumer lag is 3 records' },
    ]);
    expect(one({ committed: 100 })).toMatchObject([{ status: 'ok', value: 0 }]);
    // The committed offset is past the log end because the topic was recreated.
    expect(one({ committed: 5000 })).toMatchObject([{ status: 'ok', value: 0 }]);
  });

  it('warns of an inactive group past the log end, as groups does', () => {
    const [report] = one({ owner: null, committed: 5000 }, []);
    expect(report?.status).toBe('warn');
    expect(report?.fix).toContain('"fams-ops groups reset --topic t --partition 0 --to earliest readers"');
  });

  it('warns above the threshold', () => {
    expect(brief(one({ latest: 100_100 }))).toEqual(['warn readers/t']);
    const lenient = resolvedCluster({ thresholds: { 'kafka.lag': { warnRecords: 200_000 } } });
    expect(brief(judge([group(clusterMetadata, { partitions: [{ ...partition, latest: 100_100 }] })], lenient))).toEqual(['ok readers/t']);
  });

  it("leaves it to connect.tasks to say that a sink's tasks do not run", () => {
    const inventory = resolvedWith([connectorNamed('copy', { config: { 'connector.class': 'example.SinkConnector', topics: 't' } })]);
    const idle = group(clusterMetadata, { name: 'connect-copy', members: [], partitions: [{ ...partition, owner: null }] });
    expect(brief(judge([idle], inventory))).toEqual(['ok connect-copy/t']);
  });

  it('warns of a partition without a consumer only if it has lag', () => {
    const [report] = one({ owner: null }, []);
    expect(report).toMatchObject({ status: 'warn', message: 'no active consumer for 1 partition (0); the lag is 1 record' });
    expect(report?.fix).toContain('"fams-ops groups delete readers"');
    expect(one({ owner: null })[0]?.message).toContain('no consumer is assigned to 1 partition');
    expect(brief(one({ owner: null, committed: 100 }, []))).toEqual(['ok readers/t']);
  });

  it('is critical when retention has deleted records that an active consumer has not read', () => {
    const [report] = one({ committed: 9 });
    expect(report).toMatchObject({ status: 'crit', message: 'records were deleted before the group read them in 1 partition (0)' });
    expect(report?.fix).toContain('retention.ms');
    expect(brief(one({ committed: 9, owner: null }, []))).toEqual(['warn readers/t']);
  });

  it('is unknown while the group coordinator is unavailable, and ok without a committed offset', () => {
    const [report] = one({ committed: null, storage: null, reason: 'the group coordinator is not available' });
    expect(report).toMatchObject({
      status: 'unknown',
      target: 'readers/t',
      message: 'the committed offset for t/0 is unknown: the group coordinator is not available',
    });
    expect(brief(one({ committed: null, storage: null }))).toEqual(['ok cluster']);
  });

  it('is unknown without the end offset', () => {
    const [report] = one({ latest: null, earliest: null, reason: 'the partition has no leader' });
    expect(report).toMatchObject({
      status: 'unknown',
      target: 'readers/t',
      message: 'the end offset of t/0 is unknown: the partition has no leader',
    });
  });

  it('reports lag that consists of transaction markers without a warning', () => {
    expect(one({ owner: null, onlyMarkersLeft: true }, [])).toMatchObject([{ status: 'ok', value: 1 }]);
  });

  it('judges a group without members by its commits', () => {
    const standalone = (committedAt: number, latest = 100): readonly string[] => {
      const partitions = [{ ...partition, owner: null, committedAt, latest }];
      return brief(judge([group(clusterMetadata, { members: null, standalone: { times: [committedAt], searchedFrom: 0 }, partitions })]));
    };
    expect([standalone(990_000), standalone(990_000, 200_000), standalone(1000)]).toEqual([
      ['ok readers/t'],
      ['warn readers/t'],
      ['warn readers/t'],
    ]);
  });

  it('warns of a Kafka 0.8 group that only commits, once it has lag and no longer does', () => {
    const unregistered = (committedAt: number, committed: number): readonly string[] =>
      brief(judge([group(clusterMetadata, { members: null, partitions: [{ ...partition, owner: null, committedAt, committed }] })]));
    expect([unregistered(990_000, 99), unregistered(1000, 100), unregistered(1000, 99)]).toEqual([
      ['ok readers/t'],
      ['ok readers/t'],
      ['warn readers/t'],
    ]);
  });

  it('is unknown while groups may be missing', () => {
    expect(judge([], resolved, ['Groups may be missing.'])).toMatchObject([{ status: 'unknown', message: 'Groups may be missing.' }]);
  });

  it('quotes any group name in the remedy', () => {
    const [report] = judge([group(clusterMetadata, { name: '-a b\0', members: [], partitions: [{ ...partition, owner: null }] })]);
    expect(report?.fix).toContain(String.raw`"fams-ops groups delete -- '-a b\x00'"`);
  });

  it('ignores console consumer groups, and is ok without groups', () => {
    expect(judge([group(clusterMetadata, { name: 'console-consumer-12345', members: [] })])).toMatchObject([
      { status: 'ok', target: 'cluster' },
    ]);
    expect(brief(judge([group(clusterMetadata, { partitions: [] })]))).toEqual(['ok cluster']);
    expect(brief(judge([]))).toEqual(['ok cluster']);
  });
});

describe('kafka.advertised', () => {
  const dialled = (failures: readonly (string | null)[]) =>
    reportsOf(
      kafkaAdvertised,
      withCluster(
        healthy(resolved),
        'operatorReach',
        read(clusterMetadata.brokers.map((broker, i) => ({ ...broker, failure: failures[i] ?? null }))),
      ),
      resolved,
    );

  it('warns of brokers that this machine cannot reach, and names the inventory key', () => {
    const [report] = dialled([null, 'connect ETIMEDOUT']);
    expect(report).toMatchObject({
      status: 'warn',
      value: 1,
      message: 'clients on this machine cannot reach broker 1 at 10.0.0.2:9092 (connect ETIMEDOUT)',
    });
    expect(report?.fix).toContain('"address:"');
  });

  it('is ok when all brokers are reachable, and warns when there are none', () => {
    expect(brief(dialled([]))).toEqual(['ok cluster']);
    expect(brief(reportsOf(kafkaAdvertised, withCluster(healthy(resolved), 'operatorReach', read([])), resolved))).toEqual([
      'warn cluster',
    ]);
  });
});

describe('kafka.steady', () => {
  const judgeLater = (later: ClusterMetadata) => reportsOf(kafkaSteady, withCluster(healthy(resolved), 'later', read(later)), resolved);

  it.each<[string, ClusterMetadata, RegExp]>([
    ['the controller changes', { ...clusterMetadata, controllerEpoch: 2 }, /the controller \(epoch 1 to 2\)/],
    ['a broker leaves', { ...clusterMetadata, brokers: clusterMetadata.brokers.slice(1) }, /broker 0 left/],
    ['a broker joins', { ...clusterMetadata, brokers: [...clusterMetadata.brokers, { id: 9, host: 'x', port: 1 }] }, /broker 9 joined/],
    ['an ISR changes', withPartition(clusterMetadata, 0, { isr: [0, 1] }), /t\/0 \(leader 0 with ISR 0,1,2, now 0 with ISR 0,1\)/],
    ['a leader changes', withPartition(clusterMetadata, 0, { leader: 1 }), /t\/0 \(leader 0 with ISR 0,1,2, now 1 with ISR 0,1,2\)/],
  ])('warns when %s during the run', (_what, later, message) => {
    expect(judgeLater(later)).toMatchObject([{ status: 'warn', target: 'cluster', message: expect.stringMatching(message) as string }]);
  });

  it.each([
    ['ok', { leader: 1 }],
    ['warn', { leader: 1, isr: [1, 2] }],
    ['warn', { leader: -1 }],
  ])('is %s if the preferred replica takes over from %j', (status, before) => {
    const earlier = withCluster(healthy(resolved), 'metadata', read(withPartition(clusterMetadata, 0, before)));
    expect(brief(reportsOf(kafkaSteady, withCluster(earlier, 'later', read(clusterMetadata)), resolved))).toEqual([`${status} cluster`]);
  });

  it('ignores the order of an ISR, and topics that are created or deleted', () => {
    expect(brief(judgeLater(withPartition(clusterMetadata, 0, { isr: [2, 1, 0] })))).toEqual(['ok cluster']);
    expect(
      brief(judgeLater({ ...clusterMetadata, topics: [...clusterMetadata.topics, { name: 'new', partitions: [], config: {} }] })),
    ).toEqual(['ok cluster']);
    expect(brief(judgeLater({ ...clusterMetadata, topics: [] }))).toEqual(['ok cluster']);
  });
});
