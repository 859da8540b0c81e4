import type { Feature } from '../../../feature.js';
import { formatMirrorSummary } from './summary.js';

export const mirrorViews: Feature['views'] = { statusLinesOf: ({ mirror }) => (mirror === null ? [] : [formatMirrorSummary(mirror)]) };
