import { check, facts, CLUSTER_FINDING_TARGET, ok, unknown, warn, remedy, ops } from '../../../../model/checks/check.js';
import type { Finding } from '../../../../model/check.js';
import type { StreamingJobState } from '../../../../model/streaming.js';
import { activeCalculators, NO_ACTIVE_CALCULATOR } from '../active-calculators.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../spark/paths.js';

const LIMITS = { slowBatches: 3, slowIntervals: 3, behindIntervals: 30 };

export const calculatorBatch = check({
  id: 'calculator.batch',
  impact: { warn: 'hot-list-late' },
  title: 'Batches finish within the batch interval',
  needs: { facts },
  of: HOT_LIST_JOB,
  dependsOn: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  transient: true,
  limits: LIMITS,
  explain:
    'Checks the processing time of the last batch and its total delay (from batch time to completion). A single slow batch, such as ' +
    'the first after a start, is harmless. Warns if slowBatches consecutive batches exceeded the batch interval and the delay is over ' +
    'slowIntervals intervals. Also warns if the delay is over behindIntervals intervals, regardless of processing time, because the ' +
    'hot list is then stale. After downtime, the warning clears once the calculator catches up; fams-ops waits for this when it ' +
    'starts the calculator.',
  judge: ({ facts }, resolved, placed, limits) => {
    const jobs = activeCalculators(placed, facts);
    const { intervalMs } = resolved.cluster.streaming.calculator;
    if (jobs.length === 0) return [ok(CLUSTER_FINDING_TARGET, null, NO_ACTIVE_CALCULATOR)];
    return jobs.map(({ target, host, state }) => judgeBatchTime(target, host.host, state, intervalMs, limits));
  },
});

function judgeBatchTime(target: string, host: string, state: StreamingJobState, intervalMs: number, limits: typeof LIMITS): Finding {
  const { batchMs, delayMs, slowBatches = 0 } = state;
  if (batchMs === undefined || delayMs === undefined)
    return unknown(target, 'did not report the processing time of its last batch', remedy`See ${ops.logs('calculator', host)}.`);
  const message = `the last batch took ${batchMs} ms (interval ${intervalMs} ms, total delay ${delayMs} ms)`;
  const fix = 'If the delay keeps growing, raise streaming.calculator.cores or the batch interval. See also spark.executors.';
  if (delayMs > limits.behindIntervals * intervalMs)
    return warn(target, delayMs, `is ${Math.round(delayMs / 1000)} s behind: ${message}`, fix);
  if (slowBatches >= limits.slowBatches && delayMs > limits.slowIntervals * intervalMs)
    return warn(target, batchMs, `batches take longer than the batch interval: ${message}`, fix);
  return ok(target, batchMs, message);
}
