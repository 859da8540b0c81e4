import { check, facts, CLUSTER_FINDING_TARGET, crit, ok, unknown, warn, remedy, ops } from '../../../../model/checks/check.js';
import type { Finding } from '../../../../model/check.js';
import type { HostFacts } from '../../../../model/facts.js';
import type { StreamingJobState } from '../../../../model/streaming.js';
import { formatList } from '../../../../util/text.js';
import { isFinding, recentJobStateOrFinding } from '../../checks/job-state.js';
import { msSinceLastBatch } from '../active-calculators.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../spark/paths.js';
import { flatMapWithFacts } from '../../../../model/queries/instances.js';

export const calculatorCounts = check({
  id: 'calculator.counts',
  title: 'A calculator is processing batches',
  needs: { facts },
  of: HOT_LIST_JOB,
  dependsOn: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  transient: true,
  limits: { silentSeconds: 60, batchSeconds: 60 },
  impact: ({ status, value }) => {
    // A calculator without cores is a warning, and not critical, if Spark was stopped on purpose.
    if (status === 'warn') return value === 'waiting-for-cores' ? 'hot-list-waits' : null;
    return status === 'crit' ? 'hot-list-stale' : 'hot-list-unknown';
  },
  explain:
    'One calculator is active and processes and commits each batch; any others are on standby. Critical if none is processing: the ' +
    'calculator is not running, has not reported its state for silentSeconds, is waiting for cores, has failed, or is active but has ' +
    'not completed a batch for batchSeconds plus two batch intervals. A batch retry is a warning and shows the reason. Not critical ' +
    'if the calculator or Spark was stopped on purpose. For throughput, see the calculator.batch and calculator.lag checks.',
  judge: ({ facts }, resolved, placed, limits) => {
    const { intervalMs } = resolved.cluster.streaming.calculator;
    const maxIdleMs = limits.batchSeconds * 1000 + 2 * intervalMs;
    const replies = flatMapWithFacts(placed, facts, (placement, host): readonly CalculatorReport[] => {
      const state = recentJobStateOrFinding(placement, host, limits.silentSeconds * 1000);
      const target = `${host.host}/${HOT_LIST_JOB}`;
      const report = isFinding(state) || state.state !== 'counting' ? state : judgeActiveCalculator(target, state, host, maxIdleMs);
      return [{ host: host.host, target, report }];
    });
    const active = replies.filter(({ report }) => isFinding(report) && ['ok', 'warn'].includes(report.status));
    const unreachable = placed.map(({ instance }) => instance.host.name).filter((name) => !facts.has(name));
    const findings = replies.map((reply) => unknownIfUnreachable(judgeCalculator(reply, active.length > 0), unreachable));
    if (active.length <= 1) return findings;
    // Two active calculators should be transient: the older one is fenced at its next commit.
    const fix = 'Check again in a minute. The older one should exit.';
    return [...findings, warn(CLUSTER_FINDING_TARGET, null, 'more than one calculator reports that it is active', fix)];
  },
});

/** Downgrades a critical finding to unknown if the active calculator could be on a host that was not inspected. */
const unknownIfUnreachable = (finding: Finding, unreachable: readonly string[]): Finding =>
  finding.status === 'crit' && unreachable.length > 0
    ? unknown(finding.target, `${finding.message}; could not check for an active calculator on ${formatList(unreachable)}`, finding)
    : finding;

interface CalculatorReport {
  readonly host: string;
  readonly target: string;
  /** A finding if the calculator is active or has no recent state. Otherwise its reported state, for `judgeCalculator` to assess. */
  readonly report: StreamingJobState | Finding;
}

function judgeActiveCalculator(target: string, state: StreamingJobState, host: HostFacts, maxIdleMs: number): Finding {
  const { records = 0, malformed = 0, batchTime, reason } = state;
  const idleMs = msSinceLastBatch(state, host);
  const logs = remedy`See ${ops.logs('calculator', host.host)}.`;
  if (idleMs === null) return unknown(target, 'is active, but did not report when its last batch finished', logs);
  const why = reason === undefined ? '' : `: ${reason}`;
  if (idleMs > maxIdleMs) return crit(target, idleMs, `has not completed a batch for ${Math.round(idleMs / 1000)} s${why}`, logs);
  if (reason !== undefined)
    return warn(target, 'tries again', reason, remedy`${logs} If this persists, see the kafka.* and spark.* checks.`);
  return ok(target, records, `processed batch ${batchTime ?? '?'}; ${records} records today, ${malformed} malformed`);
}

/** Returns the finding for one calculator. A critical finding is downgraded to a warning if another calculator is active. */
function judgeCalculator({ host, target, report }: CalculatorReport, anyActive: boolean): Finding {
  if (isFinding(report)) return anyActive && report.status === 'crit' ? { ...report, status: 'warn' } : report;
  if (report.state === 'standby' && anyActive) return ok(target, report.state, 'is on standby');
  const message = `is in state ${report.state}${report.reason === undefined ? '' : `: ${report.reason}`}`;
  const fix = remedy`See ${ops.status} and ${ops.logs('calculator', host)}.`;
  return anyActive ? warn(target, report.state, message, fix) : crit(target, report.state, message, fix);
}
