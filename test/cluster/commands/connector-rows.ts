// Rows for `connectors` and `failover`. The shared cluster has no worker, which would slow down every other row; connect.test.ts has two.
import { expect } from 'vitest';
import type { Row } from './row.js';

export const CONNECTOR_ROWS: readonly Row[] = [[], ['show', 'db'], ['restart', 'db'], ['reset', 'db']].map((args) => ({
  command: ['connectors', ...args.slice(0, 1)].join(' '),
  title: 'says that the cluster needs the connect role',
  test: async ({ fams }) => {
    expect((await fams.fail(2, 'USAGE', 'connectors', ...args)).what).toBe('No host has the connect role.');
  },
}));

/** failover.test.ts has two clusters. */
export const FAILOVER_ROW: Row = {
  command: 'failover',
  title: 'says that the cluster is in no pair',
  test: async ({ fams }) => {
    expect((await fams.fail(2, 'USAGE', 'failover')).what).toBe('This cluster is neither a primary nor a standby.');
  },
};
