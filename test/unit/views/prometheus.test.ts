// Output of `verify` in the Prometheus text format.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatMetricFamilies } from '../../../src/views/exposition.js';
import { formatFailedRunMetrics, prometheusText } from '../../../src/views/prometheus.js';
import {
  allUnreachable,
  healthyOutcome,
  brokerOutOfSync,
  hostUnreachable,
  OUTCOMES,
  withServerNotServing,
  report,
} from './verify-outcomes.js';
import { parseExposition, type Series } from './parse-exposition.js';

const series = (text: string): readonly Series[] => parseExposition(text).flatMap((family) => family.series);
const values = (text: string, name: string): Record<string, number> =>
  Object.fromEntries(
    series(text)
      .filter((one) => one.name === name)
      .map(({ labels: { cluster, ...labels }, value }) => [Object.values(labels).join(' '), cluster === undefined ? NaN : value]),
  );

describe('Prometheus output', () => {
  it.each(Object.keys(OUTCOMES) as (keyof typeof OUTCOMES)[])('matches the expected file for %s', async (name) => {
    await expect(prometheusText(OUTCOMES[name](), '1.2.3')).toMatchFileSnapshot(`expected/${name}.prom`);
  });

  it.each(Object.values(OUTCOMES))('parses without duplicate families or series: %#', (outcome) => {
    const families = parseExposition(prometheusText(outcome(), '1.2.3'));
    expect(families.length).toBeGreaterThan(5);
    for (const { series: all } of families) expect(all.every(({ labels }) => labels['cluster'] === 'fams')).toBe(true);
  });

  it('uses the metric names of the common exporters', () => {
    const text = prometheusText(brokerOutOfSync(), '1');
    expect(values(text, 'zk_up')).toEqual({ '10.0.0.1:2181': 1, '10.0.0.2:2181': 1, '10.0.0.3:2181': 1 });
    expect(values(text, 'zk_server_leader')).toEqual({ '10.0.0.1:2181': 1, '10.0.0.2:2181': 0, '10.0.0.3:2181': 0 });
    expect(values(text, 'zk_synced_followers')).toEqual({ '10.0.0.1:2181': 2 });
    expect(values(text, 'kafka_brokers')).toEqual({ '': 3 });
    expect(values(text, 'kafka_topic_partitions')).toEqual({ 'user-behavior-topic': 2, 'fams-ops-probe': 3 });
    expect(values(text, 'kafka_topic_partition_in_sync_replica')['user-behavior-topic 1']).toBe(2);
    expect(values(text, 'kafka_topic_partition_under_replicated_partition')['user-behavior-topic 1']).toBe(1);
    expect(values(text, 'kafka_topic_partition_leader_is_preferred')['user-behavior-topic 1']).toBe(1);
    const healthy = prometheusText(healthyOutcome(), '1');
    expect(values(healthy, 'kafka_topic_partition_oldest_offset')).toEqual({ 'user-behavior-topic 0': 10 });
  });

  it('reports a ZooKeeper server that is not serving as down, and omits values that could not be read', () => {
    const notServing = prometheusText(withServerNotServing(healthyOutcome()), '1');
    expect(values(notServing, 'zk_up')['10.0.0.3:2181']).toBe(0);
    const unreachable = prometheusText(hostUnreachable(), '1');
    expect(values(unreachable, 'zk_up')['10.0.0.2:2181']).toBe(0);
    expect(values(unreachable, 'zk_ruok')).not.toHaveProperty('10.0.0.2:2181');
    expect(values(unreachable, 'fams_ops_host_up')).toEqual({ n1: 1, n2: 0, n3: 1 });
    expect(values(prometheusText(allUnreachable(), '1'), 'kafka_brokers')).toEqual({});
  });

  it('reports the worst status per check and target, and omits skipped checks', () => {
    const outcome = healthyOutcome();
    const checks = [report('ok', 'a.b', 'n1', 'x'), report('crit', 'a.b', 'n1', 'y'), report('warn', 'a.b', 'n1', 'z')];
    const skipped = report('skip', 'a.c', 'cluster', 'left out');
    const text = prometheusText({ ...outcome, result: { ...outcome.result, checks: [...checks, skipped] } }, '1');
    expect(values(text, 'fams_ops_check_status')).toEqual({ 'a.b n1': 2 });
  });

  it('sets fams_ops_up to 0 if nothing could be checked, and reports the time of the attempt', () => {
    expect(values(prometheusText(healthyOutcome(), '1'), 'fams_ops_up')).toEqual({ '': 1 });
    expect(values(prometheusText(allUnreachable(), '1'), 'fams_ops_up')).toEqual({ '': 0 });
    const at = new Date('2026-01-01T00:00:00.500Z');
    const failed = series(formatFailedRunMetrics(null, at, '1'));
    expect(failed.map(({ name, labels, value }) => [name, labels, value])).toEqual([
      ['fams_ops_build_info', { version: '1' }, 1],
      ['fams_ops_up', {}, 0],
      ['fams_ops_verify_last_run_timestamp_seconds', {}, at.getTime() / 1000],
    ]);
  });
});

/** Excludes -0, which prints as 0. */
const NUMBERS = fc.double({ noNaN: true, noDefaultInfinity: true }).map((one) => one + 0);

describe('the text format', () => {
  it('round-trips any label value', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), NUMBERS, (text, value) => {
        const family = { name: 'a_b', type: 'gauge', help: text, samples: [{ labels: { one: text, two: 'x' }, value }] } as const;
        const [read] = parseExposition(formatMetricFamilies([family]));
        expect(read?.help).toBe(text);
        expect(read?.series).toEqual([{ name: 'a_b', labels: { one: text, two: 'x' }, value }]);
      }),
      { numRuns: 50 },
    );
  });

  it('omits a family without samples', () => {
    expect(formatMetricFamilies([{ name: 'a', type: 'gauge', help: '', samples: [] }])).toBe('');
  });
});
