// Rows for `hot reset`. hot-list-site.test.ts resets the totals of a running calculator.
import { expect } from 'vitest';
import type { Row } from './row.js';

export const HOT_LIST_ROWS: readonly Row[] = [
  {
    command: 'hot reset',
    title: 'asks first',
    test: async ({ fams }) => expect((await fams.fail(2, 'QUESTION_UNANSWERED', 'hot', 'reset')).what).toContain('Nothing was changed'),
  },
];
