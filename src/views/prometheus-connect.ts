// The records that connectors did not deliver. Unlike the workers' own counters, these survive the restart of a task or a worker.
import { summarizeConnectors } from '../connect/index.js';
import { connectorsSource } from '../connect/live.js';
import type { VerifyOutcome } from '../flows/verify.js';
import type { MetricFamily } from './exposition.js';

export function connectMetricFamilies({ evidence, resolved }: VerifyOutcome): readonly MetricFamily[] {
  const state = evidence.cluster(connectorsSource);
  if (!state.ok || state.value.connectors.length === 0) return [];
  const connectors = summarizeConnectors(state.value, state.value.groups, resolved);
  // A gauge, because the sum lacks the share of a worker that is down.
  const gauge = (name: string, help: string, key: 'dropped' | 'deadLettered'): MetricFamily => ({
    name,
    type: 'gauge',
    help,
    samples: connectors.flatMap(({ name: connector, [key]: value }) => (value === null ? [] : [{ labels: { connector }, value }])),
  });
  return [
    gauge('fams_ops_connector_skipped_records', 'Records that reached neither their destination nor a dead letter topic.', 'dropped'),
    gauge('fams_ops_connector_dead_lettered_records', 'Records that the connector has written to its dead letter topic.', 'deadLettered'),
  ];
}
