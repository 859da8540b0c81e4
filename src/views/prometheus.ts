// Prometheus output of `verify`: fams-ops metrics, then Kafka and ZooKeeper metrics under their conventional names.
import { CLUSTER_FINDING_TARGET, findingKey, sshLoginTimeSource } from '../model/checks/check.js';
import type { CheckReport, HealthVerdict } from '../model/check.js';
import type { VerifyOutcome } from '../flows/verify.js';
import { formatMetricFamilies, gauge, type MetricFamily, type MetricLabels } from './exposition.js';
import { kafkaMetricFamilies } from './prometheus-kafka.js';
import { FEATURES } from '../registry/views.js';
import { zookeeperStatus } from '../kafka/live.js';
import type { ReadResult, ZooKeeperStatus } from '../model/observed.js';
import { quorumMembersOf } from '../model/queries/instances.js';
import { groupBy } from '../util/collections.js';
import { problemsInVerdict } from '../verify/tier.js';
import { impactOfCauses, worseStatus } from '../verify/verdict.js';

/** Same values as the Nagios exit codes. Skipped checks have no sample. */
const STATUS_VALUES = { ok: 0, warn: 1, crit: 2, unknown: 3 } as const;
const EXIT_UNREACHABLE = 4;

export function prometheusText(outcome: VerifyOutcome, version: string): string {
  const labels = { cluster: outcome.cluster ?? '' };
  const famsOpsFamilies = [...runFamilies(outcome), ...hostFamilies(outcome), statusFamily(outcome.result), causeFamily(outcome.result)];
  const families = [
    buildInfo(version),
    ...famsOpsFamilies,
    ...zookeeperMetricFamilies(outcome),
    ...kafkaMetricFamilies(outcome),
    ...FEATURES.flatMap((feature) => feature.metricFamiliesOf?.(outcome) ?? []),
  ];
  return formatMetricFamilies(families.map((family) => labelled(family, labels)));
}

/** Metrics for a failed run, so that alerts on `fams_ops_up` and the last run time still work. */
export function formatFailedRunMetrics(cluster: string | null, at: Date, version: string): string {
  const families = [buildInfo(version), up(0), lastRun(at.getTime() / 1000)];
  return formatMetricFamilies(cluster === null ? families : families.map((family) => labelled(family, { cluster })));
}

const labelled = (family: MetricFamily, labels: MetricLabels): MetricFamily => ({
  ...family,
  samples: family.samples.map((sample) => ({ ...sample, labels: { ...labels, ...sample.labels } })),
});

const singleGauge = (name: string, help: string, value: number, labels: MetricLabels = {}): MetricFamily =>
  gauge(name, help, [{ labels, value }]);

const buildInfo = (version: string): MetricFamily => singleGauge('fams_ops_build_info', 'Version of fams-ops; always 1.', 1, { version });
const up = (value: number): MetricFamily => singleGauge('fams_ops_up', 'Whether the last run reached at least one host.', value);
const lastRun = (seconds: number): MetricFamily =>
  singleGauge('fams_ops_verify_last_run_timestamp_seconds', 'End time of the last run, in seconds since the epoch.', seconds);

function runFamilies({ exitCode, result }: VerifyOutcome): readonly MetricFamily[] {
  return [
    up(exitCode === EXIT_UNREACHABLE ? 0 : 1),
    lastRun((Date.parse(result.startedAt) + result.ms) / 1000),
    singleGauge('fams_ops_verify_duration_seconds', 'Duration of the last run, in seconds.', result.ms / 1000),
    singleGauge('fams_ops_verify_status', 'Overall status: 0 ok, 1 warning, 2 critical, 3 unknown.', STATUS_VALUES[result.status]),
  ];
}

function hostFamilies({ evidence }: VerifyOutcome): readonly MetricFamily[] {
  const hosts = [...evidence.hosts(sshLoginTimeSource)];
  return [
    gauge(
      'fams_ops_host_up',
      'Whether the SSH login to the host succeeded.',
      hosts.map(([host, read]) => ({ labels: { host }, value: read.ok ? 1 : 0 })),
    ),
    gauge(
      'fams_ops_host_login_seconds',
      'Time to connect and log in over SSH, in seconds.',
      hosts.flatMap(([host, read]) => (read.ok ? [{ labels: { host }, value: read.value.ms / 1000 }] : [])),
    ),
  ];
}

type StatusSeries = Pick<CheckReport, 'id' | 'target' | 'status'>;

const statusFamily = ({ checks }: HealthVerdict): MetricFamily =>
  statusGauge('fams_ops_check_status', 'Status per check and target: 0 ok, 1 warning, 2 critical, 3 unknown.', checks);

/** Findings of one check that share a remedy are one cause, with the target `cluster`, which stays the same as they come and go. */
function causeFamily(verdict: HealthVerdict): MetricFamily {
  const impacts = impactOfCauses(verdict.checks);
  const roots = problemsInVerdict(verdict).filter(({ causedBy }) => causedBy === undefined);
  const series = [...groupBy(roots, ({ id, fix }) => `${id} ${fix}`).values()].flatMap((group) => {
    const hasOneTarget = new Set(group.map(({ target }) => target)).size === 1;
    return group.map((report): StatusSeries => ({
      id: report.id,
      target: hasOneTarget ? report.target : CLUSTER_FINDING_TARGET,
      status: worseStatus(report.status, impacts.get(findingKey(report)) ?? 'ok'),
    }));
  });
  return statusGauge(
    'fams_ops_cause_status',
    'Worst status of each root cause and its consequences: 1 warning, 2 critical, 3 unknown.',
    series,
  );
}

/** A check can report several findings for one target. The series takes the worst status. */
function statusGauge(name: string, help: string, findings: readonly StatusSeries[]): MetricFamily {
  const worst = new Map<string, StatusSeries>();
  for (const finding of findings) {
    const key = findingKey(finding);
    worst.set(key, { ...finding, status: worseStatus(finding.status, worst.get(key)?.status ?? 'skip') });
  }
  const samples = [...worst.values()].flatMap(({ id, target, status }) =>
    status === 'skip' ? [] : [{ labels: { check: id, target }, value: STATUS_VALUES[status] }],
  );
  return gauge(name, help, samples);
}

interface ZooKeeperServer {
  /** `address:port` of the client port. */
  readonly at: string;
  readonly read: ReadResult<ZooKeeperStatus>;
}

/** ZooKeeper metrics, named as in zookeeper-exporter: the mntr keys unchanged, with a zk_host label. */
function zookeeperMetricFamilies({ evidence, resolved }: VerifyOutcome): readonly MetricFamily[] {
  const answers = evidence.hosts(zookeeperStatus);
  const servers = quorumMembersOf(resolved).flatMap(({ instance: { host, settings } }): readonly ZooKeeperServer[] => {
    const read = answers.get(host.name);
    return read === undefined ? [] : [{ at: `${host.address}:${settings.ports['client'] ?? ''}`, read }];
  });
  const responding = servers.flatMap(({ at, read }) => (read.ok ? [{ at, answers: read.value }] : []));
  const serverGauge = (name: string, help: string, valueOf: (answers: ZooKeeperStatus) => number): MetricFamily => ({
    name,
    type: 'gauge',
    help,
    samples: responding.map(({ at, answers }) => ({ labels: { zk_host: at }, value: valueOf(answers) })),
  });
  return [
    gauge(
      'zk_up',
      'Whether the ZooKeeper server is serving requests.',
      servers.map(({ at, read }) => ({ labels: { zk_host: at }, value: read.ok && read.value.mode !== null ? 1 : 0 })),
    ),
    serverGauge('zk_ruok', 'Whether the ZooKeeper server responds to ruok with imok.', ({ ruok }) => (ruok ? 1 : 0)),
    serverGauge('zk_server_leader', 'Whether the ZooKeeper server is the leader.', ({ mode }) => (mode === 'leader' ? 1 : 0)),
    gauge(
      'zk_version',
      'ZooKeeper version; always 1.',
      responding.flatMap(({ at, answers: { version } }) => (version === null ? [] : [{ labels: { zk_host: at, version }, value: 1 }])),
    ),
    ...mntrFamilies(responding),
  ];
}

function mntrFamilies(responding: readonly { readonly at: string; readonly answers: ZooKeeperStatus }[]): readonly MetricFamily[] {
  const keys = new Set(responding.flatMap(({ answers: { mntr } }) => Object.keys(mntr)));
  const names = [...keys].filter((name) => /^zk_[a-z0-9_]+$/.test(name));
  return names.map((name) => ({
    name,
    type: name.startsWith('zk_packets_') ? 'counter' : 'gauge',
    help: `${name} as reported by mntr.`,
    samples: responding.flatMap(({ at, answers: { mntr } }) => {
      const text = mntr[name] ?? '';
      return /^-?\d+(\.\d+)?$/.test(text) ? [{ labels: { zk_host: at }, value: Number(text) }] : [];
    }),
  }));
}
