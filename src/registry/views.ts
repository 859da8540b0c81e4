// Registry of what the features add to the output of other commands. See "Add a feature" in docs/development/extending.md.
import { applicationRowOfFinding, toApplicationsSection } from '../features/applications/views/dashboard.js';
import { applicationMetricFamilies } from '../features/applications/views/metrics.js';
import { applicationStatusLines } from '../features/applications/views/status.js';
import type { VerifyOutcome } from '../flows/verify.js';
import type { CheckReport } from '../model/check.js';
import type { MetricFamily } from '../views/exposition.js';
import { connectorRowOfFinding, toConnectorsSection } from '../features/connect/views/dashboard.js';
import { connectMetricFamilies } from '../features/connect/views/metrics.js';
import type { DashboardOverview } from '../flows/web/overview.js';
import { formatMirrorSummary, toMirrorSection } from '../features/mirror/views/summary.js';
import type { DashboardState, FindingView } from '../views/web/events.js';
import { memoizeLast } from '../views/web/sections.js';
import type { FeatureStatus } from './flows.js';

/** For the action kinds that a large plan may summarize. */
export const FEATURE_ACTION_LABELS = { 'connector-secret': 'secrets of connectors to write' };

/** The first lines of `status`. */
export const featureStatusLines = ({ mirror }: FeatureStatus): readonly string[] => (mirror === null ? [] : [formatMirrorSummary(mirror)]);

/** They follow the table of services in `status`. */
export const featureStatusTables = ({ applications }: FeatureStatus): readonly string[] => applicationStatusLines(applications);

export const featureMetricFamilies = (outcome: VerifyOutcome): readonly MetricFamily[] => [
  ...connectMetricFamilies(outcome),
  ...applicationMetricFamilies(outcome),
];

export function createFeatureSections(): (overview: DashboardOverview) => Omit<DashboardState, 'about'> {
  const [mirror, connectors] = [memoizeLast(toMirrorSection), memoizeLast(toConnectorsSection)];
  const applications = memoizeLast(toApplicationsSection);
  return ({ features, look }) => ({ mirror: mirror(features), connectors: connectors(look), applications: applications(look) });
}

/** The row in a feature's dashboard table that a finding refers to. */
export const featureRowOfFinding = (report: CheckReport): NonNullable<FindingView['place']> | null =>
  connectorRowOfFinding(report) ?? applicationRowOfFinding(report);
