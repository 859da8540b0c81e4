// Evaluates every alert that monitor writes with promtool: it fires, it resolves, and it is not silently lost when its series disappear.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { CliSandbox } from './cli-process.js';

/** Minutes per phase; longer than any alert takes to fire or resolve. */
const PHASE = 40;

/** A series' values as a function of the minute. A number stands for a constant. */
type Values = number | ((minute: number) => number);

interface Scenario {
  /** Values by series, while healthy and during the fault. */
  readonly series: Readonly<Record<string, readonly [healthy: Values, faulty: Values | 'absent']>>;
  /** The alert that must be firing after the series disappear during the fault. */
  readonly whenGone: string;
}

const VERIFY = 'cluster="fams"';
const node = (host = 'a', component = 'kafka'): string => `cluster="fams",job="fams-ops-fams",host="${host}",component="${component}"`;
const now = (minute: number): number => 60 * minute;
/** A counter that grows by this much per second during the fault, and is flat otherwise. */
const growing = (rate: number): readonly [Values, Values] => {
  const value = (minute: number): number => 60 * rate * Math.min(Math.max(0, minute - PHASE), PHASE);
  return [value, value];
};

const fromVerify = (series: Scenario['series']): Scenario => ({ series, whenGone: 'FamsOpsMetricsAreGone' });
const fromExporter = (series: Scenario['series']): Scenario => ({ series, whenGone: 'KafkaExporterDown' });

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  FamsOpsCannotLook: fromVerify({ [`fams_ops_up{${VERIFY}}`]: [1, 0] }),
  FamsOpsDoesNotRun: fromVerify({ [`fams_ops_verify_last_run_timestamp_seconds{${VERIFY}}`]: [now, now(PHASE)] }),
  FamsOpsMetricsAreGone: fromVerify({ [`fams_ops_up{${VERIFY}}`]: [1, 'absent'] }),
  FamsOpsCritical: fromVerify({ [`fams_ops_cause_status{${VERIFY},check="kafka.isr",target="t"}`]: [1, 2] }),
  FamsOpsWarning: fromVerify({ [`fams_ops_cause_status{${VERIFY},check="kafka.isr",target="t"}`]: [0, (minute) => 1 + 2 * (minute % 2)] }),
  KafkaPartitionsOffline: {
    series: { [`kafka_controller_kafkacontroller_offlinepartitionscount{${VERIFY}}`]: [0, 2] },
    whenGone: 'KafkaPartitionsOffline',
  },
  KafkaUnderReplicated: fromVerify({ [`kafka_topic_partition_under_replicated_partition{${VERIFY},topic="t",partition="0"}`]: [0, 1] }),
  KafkaConsumerFallsBehind: fromVerify({
    [`kafka_consumergroup_lag{${VERIFY},consumergroup="g",topic="t",partition="0"}`]: [20_000, (minute) => 1000 * minute],
  }),
  KafkaLogDirectoryOffline: fromVerify({
    [`fams_ops_check_status{${VERIFY},check="kafka.log-dirs",target="a/kafka"}`]: [0, 2],
    [`fams_ops_check_status{${VERIFY},check="kafka.isr",target="t"}`]: [2, 2],
  }),
  ConnectWorkerDown: fromVerify({ [`fams_ops_check_status{${VERIFY},check="connect.workers",target="a/connect"}`]: [0, 1] }),
  ConnectorNotProgressing: fromVerify({
    [`fams_ops_check_status{${VERIFY},check="connect.tasks",target="connector orders"}`]: [0, (minute) => (minute % 8 < 4 ? 1 : 2)],
  }),
  ConnectorSkipsRecords: fromVerify({ [`fams_ops_check_status{${VERIFY},check="connect.records",target="connector orders"}`]: [0, 1] }),
  MirrorRolesWrong: fromVerify({ [`fams_ops_check_status{${VERIFY},check="mirror.roles",target="cluster"}`]: [0, 2] }),
  MirrorBehind: fromVerify({
    [`fams_ops_check_status{${VERIFY},check="mirror.lag",target="topic orders"}`]: [0, (minute) => (minute % 8 < 4 ? 1 : 2)],
  }),
  ZooKeeperMemberIsOff: fromVerify({ [`zk_up{${VERIFY},zk_host="a:2181"}`]: [1, 0] }),
  FamsOpsBackupTooOld: {
    series: { [`fams_ops_backup_last_success_timestamp_seconds{${VERIFY}}`]: [now, -4 * 3600] },
    whenGone: 'FamsOpsBackupTooOld',
  },
  KafkaExporterDown: { series: { [`up{${node()}}`]: [1, 0] }, whenGone: 'KafkaNoActiveController' },
  KafkaNoActiveController: {
    series: { [`kafka_controller_active{${node()}}`]: [1, 0], [`kafka_controller_active{${node('b')}}`]: [0, 0] },
    whenGone: 'KafkaNoActiveController',
  },
  KafkaOfflinePartitions: {
    series: {
      [`kafka_controller_offline_partitions{${node()}}`]: [0, 3],
      [`kafka_controller_offline_partitions{${node('b')}}`]: [5, 5],
      [`kafka_controller_active{${node('b')}}`]: [0, 0],
    },
    whenGone: 'KafkaNoActiveController',
  },
  KafkaBrokerUnderReplicated: fromExporter({ [`kafka_server_under_replicated_partitions{${node()}}`]: [0, 1] }),
  KafkaUnderMinIsr: fromExporter({ [`kafka_server_under_min_isr_partitions{${node()}}`]: [0, 1] }),
  // An idle broker keeps reporting the latency of its last requests.
  KafkaProduceLatencyHigh: fromExporter({
    [`kafka_network_request_duration_seconds{${node()},request="Produce",quantile="0.99"}`]: [2, 2],
    [`kafka_network_requests_total{${node()},request="Produce"}`]: growing(10),
  }),
  KafkaRequestHandlersBusy: fromExporter({ [`kafka_server_request_handler_idle_ratio{${node()}}`]: [0.9, 0.1] }),
  KafkaHeapNearlyFull: fromExporter({
    [`jvm_memory_used_bytes{${node()},area="heap"}`]: [(minute) => (minute % 5 === 0 ? 30 : 95), 90],
    [`jvm_memory_max_bytes{${node()},area="heap"}`]: [100, 100],
  }),
  KafkaGcTimeHigh: fromExporter({
    [`jvm_gc_collection_seconds_sum{${node()},gc="G1 Young Generation"}`]: growing(0.2),
    [`jvm_gc_collection_seconds_sum{${node()},gc="ZGC Cycles"}`]: [now, now],
  }),
  KafkaMetadataLagHigh: fromExporter({ [`kafka_metadata_lag_seconds{${node()}}`]: [0.5, 60] }),
  ZooKeeperServerLagging: fromExporter({
    [`zookeeper_last_zxid{${node('a', 'zookeeper')}}`]: [(minute) => 2 ** 32 + minute, 2 ** 32 + PHASE],
    [`zookeeper_last_zxid{${node('b', 'zookeeper')}}`]: [(minute) => 2 ** 32 + minute, (minute) => 2 ** 32 + minute],
  }),
};

/** What a healthy cluster reports besides a scenario's series. */
const BACKGROUND: Scenario['series'] = {
  [`fams_ops_up{${VERIFY}}`]: [1, 1],
  [`kafka_controller_active{${node()}}`]: [1, 1],
};

/** The series of a healthy phase, a faulty one, and one in which they are healthy again or gone. */
function inputSeries({ series }: Scenario, end: 'healthy' | 'gone'): readonly object[] {
  const phase = (values: Values | 'absent', index: number): string =>
    values === 'absent'
      ? `stale _x${PHASE - 1}`
      : Array.from({ length: PHASE }, (_, i) => (typeof values === 'number' ? values : values(index * PHASE + i))).join(' ');
  const format = (name: string, phases: readonly (Values | 'absent')[]) => ({ series: name, values: phases.map(phase).join(' ') });
  const up = `up{${node()}}`;
  return [
    ...Object.entries({ ...BACKGROUND, ...series }).map(([name, [healthy, faulty]]) =>
      format(name, [healthy, faulty, end === 'gone' ? 'absent' : healthy]),
    ),
    // Prometheus itself reports a failed scrape. The metrics of another cluster must not hide that those of this one are gone.
    ...(up in series ? [] : [format(up, [1, 1, end === 'gone' ? 0 : 1])]),
    format('fams_ops_up{cluster="other"}', [1, 1, 1]),
  ];
}

const expectFiring = (alert: string, minute: number, isFiring: boolean): object => ({
  expr: `group(ALERTS{alertname="${alert}",alertstate="firing"})`,
  eval_time: `${minute}m`,
  exp_samples: isFiring ? [{ value: 1 }] : [],
});

function promtoolTests(alert: string, scenario: Scenario): readonly object[] {
  const endOf = (phase: number): number => phase * PHASE - 1;
  // An alert that outlasts its series must not resolve for a moment and start over.
  const gone = scenario.whenGone === alert ? [endOf(2) + 1, endOf(3)] : [endOf(3)];
  return [
    {
      interval: '1m',
      input_series: inputSeries(scenario, 'healthy'),
      promql_expr_test: [false, true, false].map((isFiring, i) => expectFiring(alert, endOf(i + 1), isFiring)),
    },
    {
      interval: '1m',
      input_series: inputSeries(scenario, 'gone'),
      promql_expr_test: gone.map((minute) => expectFiring(scenario.whenGone, minute, true)),
    },
  ];
}

/** A stopped broker in one cluster, and a full disk that has stopped all brokers in another. */
const ONE_ALERT_PER_CAUSE = {
  interval: '1m',
  input_series: Object.entries({
    'fams_ops_cause_status{cluster="a",check="host.service",target="n1/kafka"}': 1,
    'fams_ops_check_status{cluster="a",check="host.service",target="n1/kafka"}': 1,
    'fams_ops_check_status{cluster="a",check="kafka.isr",target="t/0"}': 1,
    'fams_ops_cause_status{cluster="b",check="host.disk",target="cluster"}': 2,
    'fams_ops_check_status{cluster="b",check="host.disk",target="n1"}': 2,
    'fams_ops_check_status{cluster="b",check="kafka.isr",target="cluster"}': 3,
  }).map(([series, value]) => ({ series, values: `${value}x${PHASE}` })),
  promql_expr_test: [
    {
      expr: 'count by (alertname, check) (ALERTS{alertname=~"FamsOps(Warning|Critical)"})',
      eval_time: `${PHASE}m`,
      exp_samples: [
        { labels: '{alertname="FamsOpsWarning",check="host.service"}', value: 1 },
        { labels: '{alertname="FamsOpsCritical",check="host.disk"}', value: 1 },
      ],
    },
  ],
};

const VERSIONS = ['0.8.2.1', '4.4.0'];
const rulesSchema = z.object({ groups: z.array(z.object({ rules: z.array(z.object({ alert: z.string() })) })) });

let sandbox: CliSandbox;
beforeAll(async () => {
  sandbox = new CliSandbox();
  for (const version of VERSIONS) {
    const host = version === '0.8.2.1' ? '127.0.0.1' : '{ address: 127.0.0.1, roles: [controller, kafka, connect] }';
    const mirror = version === '0.8.2.1' ? '' : 'mirror: { from: east.yaml, topics: [orders] }\n';
    sandbox.write('fams.yaml', `cluster: fams\nkafka: { version: ${version} }\nmetrics: true\nhosts: [${host}]\n${mirror}`);
    expect(await sandbox.run('monitor', '-o', version, '-i', 'fams.yaml', '--backup', 'backups')).toMatchObject({ code: 0 });
  }
});
afterAll(() => {
  sandbox.remove();
});

const ruleFilesOf = (version: string): readonly string[] =>
  readdirSync(join(sandbox.dir, version)).filter((name) => name.endsWith('rules.yaml'));

const alertsOf = (version: string): readonly string[] =>
  ruleFilesOf(version)
    .flatMap((name) => rulesSchema.parse(parse(readFileSync(join(sandbox.dir, version, name), 'utf8'))).groups)
    .flatMap(({ rules }) => rules.map(({ alert }) => alert));

describe('the alerts of monitor', () => {
  it('each have a scenario here and a row in the manual', () => {
    const alerts = [...new Set(VERSIONS.flatMap(alertsOf))].toSorted();
    expect(Object.keys(SCENARIOS).toSorted()).toEqual(alerts);
    const manual = readFileSync(new URL('../../docs/reference/monitoring.md', import.meta.url), 'utf8');
    expect(alerts.filter((alert) => !manual.includes(`\`${alert}\``))).toEqual([]);
  });

  it.each(VERSIONS)('fire, resolve and outlast their series on Kafka %s', { tags: ['promtool'], timeout: 120_000 }, (version) => {
    // The common alerts are the same in both generations, so they are evaluated once.
    const tested = VERSIONS.slice(0, VERSIONS.indexOf(version)).flatMap(alertsOf);
    const alerts = alertsOf(version).filter((alert) => !tested.includes(alert));
    const tests = Object.entries(SCENARIOS).flatMap(([alert, scenario]) => (alerts.includes(alert) ? promtoolTests(alert, scenario) : []));
    sandbox.write(
      `${version}/test.yaml`,
      stringify({ rule_files: ruleFilesOf(version), evaluation_interval: '4m', tests: [...tests, ONE_ALERT_PER_CAUSE] }, { lineWidth: 0 }),
    );
    const { stdout, stderr, status } = spawnSync('promtool', ['test', 'rules', `${version}/test.yaml`], {
      cwd: sandbox.dir,
      encoding: 'utf8',
    });
    expect(status, stdout + stderr).toBe(0);
  });
});
