import type { Feature } from '../../../feature.js';
import { connectorRowOfFinding } from './dashboard.js';
import { connectMetricFamilies } from './metrics.js';

export const connectViews: Feature['views'] = { metricFamiliesOf: connectMetricFamilies, rowOfFinding: connectorRowOfFinding };
