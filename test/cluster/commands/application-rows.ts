// Rows for `applications`. The shared cluster has none; the applications*.test.ts suites do.
import { expect } from 'vitest';
import type { Row } from './row.js';

export const APPLICATION_ROWS: readonly Row[] = [
  {
    command: 'applications',
    title: 'lists none',
    test: async ({ fams }) => expect((await fams.succeed('applications')).result.applications).toEqual([]),
  },
  {
    command: 'applications reset',
    title: 'refuses an unknown name',
    test: async ({ fams }) =>
      expect((await fams.fail(2, 'USAGE', 'applications', 'reset', 'totals')).what).toContain('no application "totals"'),
  },
];
