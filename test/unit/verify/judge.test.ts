// The check engine: unreadable sources, failing checks, limits and scope.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { check as declared } from '../../../src/model/checks/check.js';
import type { Check, Finding } from '../../../src/model/check.js';
import { hostChecks } from '../../../src/verify/checks/catalogue.js';
import { healthVerdictOf } from '../../../src/verify/verdict.js';
import { componentRuntimes } from '../../../src/registry/live.js';
import { isCheckForKafkaVersion } from '../../../src/kafka/index.js';
import { zookeeperRuntime } from '../../../src/kafka/zk/zookeeper/live.js';
import {
  type Answers,
  brief,
  CLUSTER_SOURCES,
  healthy,
  HOST_SOURCES,
  judge,
  reportsOf,
  resolvedCluster,
  SOURCES,
  failedRead,
  withCluster,
  withHost,
  withoutHost,
} from '../../support/fixtures/evidence.js';

const resolved = resolvedCluster();
const all: readonly Check[] = [...hostChecks, ...zookeeperRuntime.checks, ...componentRuntimes.kafka.checks].filter(({ id }) =>
  isCheckForKafkaVersion(id, resolved.cluster.software.kafka.version),
);

const { facts, member, reach, metadata } = SOURCES;
const HEAD = { id: 'test.check', title: 'A check', phase: 'running', limits: {}, explain: '' } as const;

const check = (change: Partial<Check>): Check => ({ ...declared({ ...HEAD, needs: { facts }, judge: () => [] }), ...change });
const finding = (target: string, status: Finding['status']): Finding => ({
  target,
  status,
  value: null,
  message: 'a message',
  fix: '',
  commands: [],
});

describe('a healthy cluster', () => {
  it('passes every check', () => {
    const reports = judge(all, { evidence: healthy(resolved), ms: {} }, resolved);
    expect(reports.filter(({ status }) => status !== 'ok')).toEqual([]);
    expect(new Set(reports.map(({ id }) => id)).size).toBe(all.length);
    expect(healthVerdictOf(reports).status).toBe('ok');
  });

  it('with one node also passes every check', () => {
    const single = resolvedCluster({ hosts: 1, topics: [{ name: 't', partitions: 3, replicationFactor: 1, config: {}, internal: false }] });
    const reports = judge(all, { evidence: healthy(single), ms: {} }, single);
    expect(reports.filter(({ status }) => status !== 'ok')).toEqual([]);
  });

  it('reports the duration of the slowest source of a check', () => {
    const [report] = judge(
      [check({ needs: [reach, facts] })],
      { evidence: healthy(resolved), ms: { reach: 5, facts: 30, metadata: 99 } },
      resolved,
    );
    expect(report?.ms).toBe(30);
  });
});

/** Any combination of unreadable sources. */
const losses = fc.uniqueArray(
  fc.oneof(
    fc.record({ source: fc.constantFrom(...HOST_SOURCES), host: fc.constantFrom('n1', 'n2', 'n3') }),
    fc.record({ source: fc.constantFrom(...CLUSTER_SOURCES), host: fc.constant(null) }),
  ),
  { minLength: 1, selector: ({ source, host }) => `${source}/${host ?? ''}` },
);

type Loss = typeof losses extends fc.Arbitrary<infer T> ? T : never;

const lose = (evidence: Answers, lost: Loss): Answers =>
  lost.reduce<Answers>(
    (left, { source, host }) =>
      host === null ? withCluster(left, source, failedRead('lost')) : withHost(left, source, host, failedRead('lost')),
    evidence,
  );

describe('an unreadable source', () => {
  it('never leaves a check that needs it all ok', async () => {
    await fc.assert(
      fc.property(losses, fc.constantFrom(...all), (lost, one) => {
        fc.pre(lost.some(({ source }) => one.needs.includes(SOURCES[source])));
        const reports = judge([one], { evidence: lose(healthy(resolved), lost), ms: {} }, resolved);
        expect(reports.some(({ status }) => status !== 'ok')).toBe(true);
        expect(healthVerdictOf(reports).status).not.toBe('ok');
        return true;
      }),
      { numRuns: 400 },
    );
  });

  it('overrides a check that reports everything as ok', async () => {
    const alwaysOk = (source: keyof typeof SOURCES): Check =>
      check({
        needs: [SOURCES[source]],
        judge: () => ['n1', 'n2', 'n3', 'n1/kafka', 'n2/zookeeper', 'cluster', 't/0'].map((target) => finding(target, 'ok')),
      });
    await fc.assert(
      fc.property(losses, (lost) => {
        for (const { source, host } of lost) {
          const reports = judge([alwaysOk(source)], { evidence: lose(healthy(resolved), lost), ms: {} }, resolved);
          expect(reports.some(({ status }) => status === 'unknown')).toBe(true);
          const targets = reports.filter(({ status }) => status === 'ok').map(({ target }) => target);
          if (host !== null) expect(targets.filter((target) => target === host || target.startsWith(`${host}/`))).toEqual([]);
          else expect(targets).toEqual([]);
        }
      }),
    );
  });

  it('is reported as unknown for its host, with the reason and a remedy', () => {
    const evidence = withoutHost(healthy(resolved), 'n2');
    const reports = reportsOf(check({ judge: () => [finding('n1', 'ok'), finding('n3', 'ok')] }), evidence, resolved);
    expect(brief(reports)).toEqual(['ok n1', 'ok n3', 'unknown n2']);
    expect(reports[2]?.message).toContain('cannot be reached');
    expect(reports[2]?.fix).not.toBe('');
  });

  it("adds its reason to the check's own finding for that host", () => {
    const evidence = withHost(healthy(resolved), 'member', 'n3', failedRead('connect ECONNREFUSED'));
    const reports = reportsOf(
      check({ needs: [member], of: 'zookeeper', judge: () => [finding('n3/zookeeper', 'warn')] }),
      evidence,
      resolved,
    );
    expect(brief(reports)).toEqual(['warn n3/zookeeper']);
    expect(reports[0]?.message).toBe('a message: connect ECONNREFUSED');
  });

  it('prevents the check from running if it is cluster-wide', () => {
    const evidence = withCluster(healthy(resolved), 'metadata', failedRead('no quorum'));
    const reports = reportsOf(check({ needs: [metadata], of: 'kafka', judge: () => [finding('cluster', 'ok')] }), evidence, resolved);
    expect(brief(reports)).toEqual(['unknown cluster']);
    expect(reports[0]?.message).toContain('no quorum');
  });

  it('does not affect checks that do not need it', () => {
    const evidence = withCluster(healthy(resolved), 'metadata', failedRead('no quorum'));
    expect(brief(reportsOf(check({ needs: [member], judge: () => [finding('cluster', 'ok')] }), evidence, resolved))).toEqual([
      'ok cluster',
    ]);
  });
});

describe('a check', () => {
  it('that throws is unknown, with the error message', () => {
    const broken = check({
      judge: () => {
        throw new Error('unexpected failure');
      },
    });
    const reports = reportsOf(broken, healthy(resolved), resolved);
    expect(brief(reports)).toEqual(['unknown cluster']);
    expect(reports[0]?.message).toContain('unexpected failure');
  });

  it('without findings is unknown', () => {
    expect(brief(reportsOf(check({}), healthy(resolved), resolved))).toEqual(['unknown cluster']);
  });

  it('for a component that no host runs is skipped', () => {
    expect(brief(reportsOf(check({ of: 'spark-master' }), healthy(resolved), resolved))).toEqual(['skip cluster']);
  });

  it('receives its default limits, overridden by the inventory', () => {
    const limited = resolvedCluster({ thresholds: { 'test.check': { b: 20 } } });
    const seen: unknown[] = [];
    const asks = declared({
      ...HEAD,
      needs: { facts },
      limits: { a: 1, b: 2 },
      judge: (_seen, _resolved, _placed, limits) => {
        seen.push(limits);
        return [finding('cluster', 'ok')];
      },
    });
    reportsOf(asks, healthy(limited), limited);
    expect(seen).toEqual([{ a: 1, b: 20 }]);
  });

  it('receives only the instances and hosts of its component', () => {
    const seen: unknown[] = [];
    const asks = declared({
      ...HEAD,
      needs: { facts },
      of: 'kafka',
      judge: (evidence, _resolved, placed) => {
        seen.push(
          [...evidence.facts.keys()],
          placed.map(({ instance }) => instance.component),
        );
        return [finding('cluster', 'ok')];
      },
    });
    reportsOf(asks, healthy(resolved), resolved);
    expect(seen).toEqual([
      ['n1', 'n2', 'n3'],
      ['kafka', 'kafka', 'kafka'],
    ]);
  });
});
