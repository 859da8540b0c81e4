import type { VerifyOutcome } from '../../../flows/verify.js';
import type { MetricFamily } from '../../../views/exposition.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { findApplication } from '../model/settings.js';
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
      const { name, host } = application;
      const isOneOfSeveral = findApplication(outcome.resolved.cluster, applicationComponentOf(name))?.hosts !== undefined;
      return value === null ? [] : [{ labels: { application: name, ...(isOneOfSeveral && { host }) }, value }];
    }),
  });
  return [
    gauge('fams_ops_application_running', '1 if the application is running or on schedule, otherwise 0.', ({ state, schedule, isReady }) =>
      Number(schedule === null ? isReady : schedule.failure === undefined && ['waiting', 'starting', 'running'].includes(state)),
    ),
    gauge('fams_ops_application_records_per_second', 'Input rate of its structured queries.', ({ recordsPerSecond }) => recordsPerSecond),
    gauge('fams_ops_application_batch_seconds', 'Duration of its last batch.', ({ batchMs }) => batchMs && batchMs / 1000),
    gauge('fams_ops_application_cpu_cores', 'CPU use of all its processes.', ({ resources }) => resources?.cpu ?? null),
    gauge('fams_ops_application_memory_bytes', 'Memory of all its processes.', ({ resources }) => resources?.memoryBytes ?? null),
    gauge('fams_ops_application_disk_bytes', 'Size of the files that it has written.', ({ resources }) => resources?.diskBytes ?? null),
    gauge('fams_ops_application_lag_records', 'Records that no committed batch has covered.', ({ lag }) => lag),
  ];
}
