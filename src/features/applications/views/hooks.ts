import type { Feature } from '../../../feature.js';
import { applicationRowOfFinding } from './dashboard.js';
import { applicationMetricFamilies } from './metrics.js';
import { applicationStatusLines } from './status.js';

export const applicationsViews: Feature['views'] = {
  statusTablesOf: ({ applications }) => applicationStatusLines(applications),
  metricFamiliesOf: applicationMetricFamilies,
  rowOfFinding: applicationRowOfFinding,
};
