// The `views` parts of the features, and their sections of the dashboard.
import { toApplicationsSection } from '../features/applications/views/dashboard.js';
import { applicationsViews } from '../features/applications/views/hooks.js';
import { toConnectorsSection } from '../features/connect/views/dashboard.js';
import { connectViews } from '../features/connect/views/hooks.js';
import { mirrorViews } from '../features/mirror/views/hooks.js';
import { toMirrorSection } from '../features/mirror/views/summary.js';
import type { DashboardOverview } from '../flows/web/overview.js';
import type { DashboardState } from '../views/web/events.js';
import { memoizeLast } from '../views/web/sections.js';

export const FEATURES = [connectViews, mirrorViews, applicationsViews];

/** For the action kinds that a large plan may summarize. */
export const FEATURE_ACTION_LABELS = { 'connector-secret': 'secrets of connectors to write' };

export function createFeatureSections(): (overview: DashboardOverview) => Omit<DashboardState, 'about'> {
  const [mirror, connectors] = [memoizeLast(toMirrorSection), memoizeLast(toConnectorsSection)];
  const applications = memoizeLast(toApplicationsSection);
  return ({ features, look }) => ({ mirror: mirror(features), connectors: connectors(look), applications: applications(look) });
}
