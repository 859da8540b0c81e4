import type { VerifyOutcome } from '../../../flows/verify.js';
import type { MetricFamily } from '../../../views/exposition.js';
import { applicationHealthOf, type ApplicationSummary } from '../checks/summary.js';

export function applicationMetricFamilies(outcome: VerifyOutcome): readonly MetricFamily[] {
  const applications = applicationHealthOf(outcome).applications?.filter(({ state }) => state !== 'unknown');
  if (applications === undefined) return [];
  const gauge = (name: string, help: string, valueOf: (application: ApplicationSummary) => number | null): MetricFamily => ({
    name,
    type: 'gauge',
    help,
    samples: applications.flatMap((application) => {
      const value = valueOf(application);
      return value === null ? [] : [{ labels: { application: application.name }, value }];
    }),
  });
  return [
    gauge('fams_ops_application_running', '1 if the application is running or on schedule, otherwise 0.', ({ state, schedule }) =>
      Number(
        schedule === null ? state === 'running' : schedule.failure === undefined && ['waiting', 'starting', 'running'].includes(state),
      ),
    ),
    gauge('fams_ops_application_records_per_second', 'Input rate of its structured queries.', ({ recordsPerSecond }) => recordsPerSecond),
    gauge('fams_ops_application_batch_seconds', 'Duration of its last batch.', ({ batchMs }) => batchMs && batchMs / 1000),
    gauge('fams_ops_application_lag_records', 'Records that no committed batch has covered.', ({ lag }) => lag),
  ];
}
