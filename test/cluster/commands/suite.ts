// Runs the command table of one generation on a new test bed.
import { expect, it } from 'vitest';
import { describeCluster } from '../../support/bed/cluster-fixture.js';
import { HOSTS, type Generation } from './generations.js';
import { TEARDOWN_ROWS } from './host-rows.js';
import type { Row } from './row.js';
import { SharedCluster } from './shared-cluster.js';
import { rowsOf } from './table.js';

/** @param beforeTeardown declares additional tests that run after all rows except the teardown rows */
export function describeCommands(generation: Generation, beforeTeardown?: (cluster: () => SharedCluster) => void): void {
  describeCluster(generation.software.name, { hosts: HOSTS.length, generation: generation.software, deploy: 'nothing' }, ({ bed }) => {
    const cluster = new SharedCluster(bed, generation);
    let failedRow: Row | undefined;

    function usable(): SharedCluster {
      if (failedRow !== undefined) throw new Error(`The cluster is unusable because "${failedRow.command} ${failedRow.title}" failed.`);
      return cluster;
    }

    function declare(row: Row): void {
      it(`${row.command} ${row.title}`, async ({ onTestFailed }) => {
        const shared = usable();
        onTestFailed(() => {
          if (row.essential) failedRow = row;
        });
        shared.fams.commandLines.length = 0;
        await row.test(shared);
        const commandArgs = row.command.split(' ');
        expect(
          shared.fams.commandLines.map((args) => args.slice(0, commandArgs.length)),
          'a row must run its command',
        ).toContainEqual(commandArgs);
      });
    }

    const rows = rowsOf(generation);
    rows.filter((row) => !TEARDOWN_ROWS.includes(row)).forEach(declare);
    beforeTeardown?.(usable);
    rows.filter((row) => TEARDOWN_ROWS.includes(row)).forEach(declare);
  });
}
