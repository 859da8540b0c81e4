// The connectors as the metrics and the dashboard show them, from the evidence that the checks have read.
import type { ReadResult } from '../../../model/observed.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import type { CheckEvidence } from '../../../model/check.js';
import { connectorsSource } from '../live/sources.js';
import { summarizeConnectors, type ConnectorSummary } from './health/summary.js';

export interface ConnectHealth {
  /** Absent if the cluster has no Connect worker. */
  readonly connectors?: ReadResult<readonly ConnectorSummary[]>;
}

export function connectHealthOf({
  evidence,
  resolved,
}: {
  readonly evidence: CheckEvidence;
  readonly resolved: ResolvedCluster;
}): ConnectHealth {
  if (resolved.cluster.connect === undefined) return {};
  const read = evidence.cluster(connectorsSource);
  return { connectors: read.ok ? { ok: true, value: summarizeConnectors(read.value, read.value.groups, resolved) } : read };
}
