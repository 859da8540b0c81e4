// A streaming service that the user stopped is a warning, reported once. A crash, and a stopped Kafka, stay critical.
import { describe, expect, it } from 'vitest';
import { kafkaLeader } from '../../../src/kafka/checks/leader.js';
import { componentRuntimes } from '../../../src/registry/live.js';
import { componentSpecs } from '../../../src/registry/specs.js';
import type { Check, HealthVerdict } from '../../../src/model/check.js';
import { hostService } from '../../../src/verify/checks/service.js';
import { problemsInVerdict } from '../../../src/verify/tier.js';
import { healthVerdictOf } from '../../../src/verify/verdict.js';
import { COUNTING, hostOf, masterStatus, streamingCluster, type Changes } from '../../support/fixtures/evidence-streaming.js';
import { healthy, judge, metadata, read, resolvedCluster, failedRead, withPartition } from '../../support/fixtures/evidence.js';

const STREAMING = Object.values(componentRuntimes)
  .filter(({ name }) => componentSpecs.some((spec) => spec.name === name && spec.tier === 'streaming'))
  .flatMap(({ checks }) => checks);
const KILLED = { state: 'stopped', pid: null } as const;
const STOPPED = { ...KILLED, stoppedOnPurpose: true } as const;
const NO_MASTER = failedRead('connection refused');
const NO_WORKERS = read(masterStatus({ workers: [] }));

function verdictAfter(changes: Changes, checks: readonly Check[] = [hostService, ...STREAMING]): HealthVerdict {
  const facts = new Map(streamingCluster.cluster.hosts.map(({ name }) => [name, read(hostOf(name, changes))]));
  const leaderless = read(withPartition(metadata(resolvedCluster()), 0, { leader: -1 }));
  const evidence = {
    ...healthy(resolvedCluster()),
    metadata: leaderless,
    facts,
    master: new Map([['a', changes.master ?? read(masterStatus())]]),
  };
  return healthVerdictOf(judge(checks, { evidence, ms: {} }, streamingCluster));
}

const all = (how: typeof KILLED): Changes => ({
  services: {
    a: { 'spark-master': how, 'spark-worker': how, calculator: how },
    b: { 'spark-worker': how, calculator: how },
    c: { producer: how },
  },
  master: NO_MASTER,
});
const critical = (found: HealthVerdict): readonly string[] =>
  found.checks.flatMap(({ status, id, target }) => (status === 'crit' ? [`${id} ${target}`] : []));

describe('intentionally stopped services', () => {
  it('get one warning each and a common remedy after launch --stop', () => {
    const found = verdictAfter(all(STOPPED));
    expect(found.status).toBe('warn');
    expect(problemsInVerdict(found).map(({ id }) => id)).toEqual(Array.from({ length: 6 }, () => 'host.service'));
    expect(new Set(problemsInVerdict(found).map(({ fix }) => fix)).size).toBe(1);
  });

  it.each<[string, Changes]>([
    ['the master', { services: { a: { 'spark-master': STOPPED } }, master: NO_MASTER }],
    ['the calculators', { services: { a: { calculator: STOPPED }, b: { calculator: STOPPED } } }],
    [
      'the workers',
      {
        services: { a: { 'spark-worker': STOPPED }, b: { 'spark-worker': STOPPED } },
        jobs: { a: { ...COUNTING, state: 'waiting-for-cores' } },
        master: NO_WORKERS,
      },
    ],
  ])('leave the verdict at a warning: %s', (_, changes) => {
    expect(verdictAfter(changes).status).toBe('warn');
  });

  it('are also a warning if host.service is not selected', () => {
    expect(verdictAfter(all(STOPPED), STREAMING).status).toBe('warn');
  });
});

describe('the verdict stays critical', () => {
  it('if the same services were killed', () => {
    expect(critical(verdictAfter(all(KILLED)))).toContain('calculator.counts a/calculator');
  });

  it('for a crashed worker next to a stopped one', () => {
    const found = verdictAfter({ services: { a: { 'spark-worker': STOPPED }, b: { 'spark-worker': KILLED } }, master: NO_WORKERS });
    expect(critical(found)).toEqual(['spark.cores cluster', 'spark.workers b/spark-worker']);
  });

  it('for a calculator that crashed while the workers are stopped', () => {
    const off = { 'spark-worker': STOPPED, calculator: { state: 'failed', pid: null } } as const;
    expect(critical(verdictAfter({ services: { a: off, b: off }, master: NO_WORKERS }))).toContain('calculator.counts a/calculator');
  });

  it('for a process without the secret, which no stop explains', () => {
    const services = { a: { 'spark-worker': STOPPED, 'spark-master': { javaOptions: '' } }, b: { 'spark-worker': STOPPED } };
    expect(critical(verdictAfter({ services, master: NO_WORKERS }))).toContain('spark.secret a/spark-master');
  });

  it('for a partition without a leader, even if the brokers were stopped intentionally', () => {
    const services = { a: { kafka: STOPPED }, b: { kafka: STOPPED } };
    expect(critical(verdictAfter({ services }, [hostService, kafkaLeader]))).toEqual(['kafka.leader t/0']);
  });

  it('if all brokers are stopped, even without metadata', () => {
    const services = { a: { kafka: STOPPED }, b: { kafka: STOPPED }, c: { kafka: STOPPED } };
    expect(critical(verdictAfter({ services }, [hostService]))).toEqual(['host.service cluster']);
  });
});
