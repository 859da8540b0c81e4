// The records that connectors did not deliver. Unlike the workers' own counters, these survive the restart of a task or a worker.
import type { VerifyOutcome } from '../../../flows/verify.js';
import type { MetricFamily } from '../../../views/exposition.js';
import { connectHealthOf } from '../checks/overview.js';

export function connectMetricFamilies(outcome: VerifyOutcome): readonly MetricFamily[] {
  const read = connectHealthOf(outcome).connectors;
  if (read?.ok !== true || read.value.length === 0) return [];
  const connectors = read.value;
  // A gauge, because the sum lacks the share of a worker that is down.
  const gauge = (name: string, help: string, key: 'dropped' | 'deadLettered'): MetricFamily => ({
    name,
    type: 'gauge',
    help,
    samples: connectors.map(({ name: connector, [key]: value }) => ({ labels: { connector }, value })),
  });
  return [
    gauge('fams_ops_connector_skipped_records', 'Records that reached neither their destination nor a dead letter topic.', 'dropped'),
    gauge('fams_ops_connector_dead_lettered_records', 'Records that the connector has written to its dead letter topic.', 'deadLettered'),
  ];
}
