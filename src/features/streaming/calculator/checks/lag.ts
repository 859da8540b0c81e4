// calculator.lag: checks the calculator's consumer lag.
import { check, facts, CLUSTER_FINDING_TARGET, ok, unknown, warn } from '../../../../model/checks/check.js';
import type { Finding } from '../../../../model/check.js';
import type { PageRankingJobSettings } from '../../../../model/cluster.js';
import type { StreamingJobState } from '../../../../model/streaming.js';
import { pluralize } from '../../../../util/text.js';
import { activeCalculators, NO_ACTIVE_CALCULATOR, totalCalculatorLag } from '../active-calculators.js';
import { HOT_LIST_JOB } from '../../../../model/queries/jobs.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../spark/paths.js';

export const calculatorLag = check({
  id: 'calculator.lag',
  impact: { warn: 'hot-list-late' },
  title: 'The calculator keeps up with the topic',
  needs: { facts },
  of: HOT_LIST_JOB,
  subject: 'applications',
  dependsOn: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  limits: { warnBatches: 5 },
  explain:
    "Checks the calculator's consumer lag. Log end offsets are polled every 5 seconds, so some lag is normal. A batch reads at most " +
    'streaming.calculator.maxRatePerPartition records per second from each partition. Warns if any partition needs more than ' +
    'warnBatches full batches to catch up. After downtime, the lag should shrink between checks. If it grows, the input rate exceeds ' +
    'that limit, even if every batch finishes on time.',
  judge: ({ facts }, resolved, placed, limits) => {
    const jobs = activeCalculators(placed, facts);
    if (jobs.length === 0) return [ok(CLUSTER_FINDING_TARGET, null, NO_ACTIVE_CALCULATOR)];
    return jobs.map(({ target, state }) => judgeLag(target, state, resolved.cluster.streaming.calculator, limits.warnBatches));
  },
});

function judgeLag(target: string, state: StreamingJobState, settings: PageRankingJobSettings, warnBatches: number): Finding {
  const totalLag = totalCalculatorLag(state);
  if (totalLag === null || state.lag === undefined)
    return unknown(
      target,
      'did not report its consumer lag',
      'Check that the partition leaders of its topic respond (see the kafka.leader check).',
    );
  const perBatch = (settings.maxRatePerPartition * settings.intervalMs) / 1000;
  const [partition, maxLag] = Object.entries(state.lag).reduce((a, b) => (b[1] > a[1] ? b : a), ['', 0]);
  const batches = Math.ceil(maxLag / perBatch);
  const message = `lag is ${pluralize(totalLag, 'record')}`;
  if (batches <= warnBatches) return ok(target, totalLag, message);
  const fix =
    'If the lag keeps growing, raise streaming.calculator.maxRatePerPartition. Add cores if batches then exceed the batch interval.';
  return warn(target, totalLag, `${message}; partition ${partition} needs ${batches} batches of ${perBatch} records to catch up`, fix);
}
