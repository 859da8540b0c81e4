import { pluralize } from '../util/text.js';

export const changeCountText = (count: number): string => pluralize(count, 'change');

export const formatChangesApplied = (changes: number): string =>
  changes === 0 ? 'No changes needed.' : `${changeCountText(changes)} applied.`;
