// The dashboard's table of connectors.
import { sanitizeDisplayText, sanitizeDisplayName, toSection, worstStatus } from '../../../views/web/sections.js';
import type { FindingView, ConnectorsView, DashboardSectionData } from '../../../views/web/events.js';
import type { CheckReport } from '../../../model/check.js';
import type { ConnectHealth } from '../checks/overview.js';
import type { ConnectorSummary } from '../checks/health/summary.js';
import type { DashboardSectionState } from '../../../flows/web/overview.js';
import { sum } from '../../../util/collections.js';

const CONNECTOR_TARGET = 'connector ';

export const connectorRowOfFinding = ({ id, target }: CheckReport): NonNullable<FindingView['place']> | null =>
  id.startsWith('connect.') && target.startsWith(CONNECTOR_TARGET)
    ? { section: 'connectors', name: target.slice(CONNECTOR_TARGET.length) }
    : null;

export function toConnectorsSection({ seen, at, failure }: DashboardSectionState<ConnectHealth>): DashboardSectionData<ConnectorsView> {
  const read = seen?.connectors;
  if (read === undefined) return {};
  return toSection({ seen: read.ok ? read.value : null, at, failure: read.ok ? failure : read.reason }, toConnectorsView);
}

export function toConnectorsView(connectors: readonly ConnectorSummary[]): ConnectorsView {
  const rows = connectors.map(({ name, status, message, tasks, lag, dropped, deadLettered }) => {
    const counts = tasks.flatMap(({ records }) => records ?? []);
    const row = {
      status: worstStatus([{ status }], 'ok'),
      message: sanitizeDisplayText(message),
      tasks: tasks.length,
      running: tasks.filter(({ state }) => state === 'running').length,
      ...(counts.length > 0 && { records: sum(counts) }),
      ...(lag !== null && { lag }),
      dropped,
      deadLettered,
      workers: [...new Set(tasks.flatMap(({ worker }) => worker ?? []))].map(sanitizeDisplayName),
    };
    return [sanitizeDisplayName(name), row] as const;
  });
  return { rows: Object.fromEntries(rows) };
}
