// A second machine checks the cluster with a copy of the inventory, while the first one goes on changing it.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { PROGRAMS_INVENTORY, PROGRAMS_USER } from '../support/applications/programs.js';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { Fams } from '../support/bed/fams.js';

const POLL = { timeout: 120_000, interval: 2000 };
const LOOP = '#!/bin/sh\nwhile [ ! -e "/tmp/fail-$FAMS_OPS_APPLICATION" ]; do sleep 1; done\nexit 1\n';
const first = { name: 'first', type: 'command' as const, file: 'loop.sh', user: 'etl' };
const OLD = 'host.inventory old';

describeCluster(
  'verify with an old inventory',
  { hosts: 1, generation: KAFKA_4, inventory: PROGRAMS_INVENTORY, timeout: 600_000 },
  ({ bed, fams, faults }) => {
    async function problems(): Promise<readonly string[]> {
      const { result } = await new Fams(bed, 'copy/fams').run('verify', '--fast');
      return result.checks.filter(({ status }) => !['ok', 'skip'].includes(status)).map(({ id, value }) => `${id} ${String(value)}`);
    }

    it('accepts a copy without code, and warns once of older code', async () => {
      writeBesideInventory(fams, first.file, LOOP);
      await fams.writeInventory({ applications: [first] });
      await fams.succeed('launch');
      writeBesideInventory(fams, 'copy/fams.yaml', readFileSync(fams.inventory, 'utf8'));
      expect(await problems()).toEqual([]);
      writeBesideInventory(fams, `copy/${first.file}`, LOOP);
      writeBesideInventory(fams, first.file, `${LOOP}# newer\n`);
      await fams.succeed('launch');
      expect(await problems()).toEqual([OLD]);
    });

    it('warns once after users, topics and applications have changed', async () => {
      writeBesideInventory(fams, 'once.sh', '#!/bin/sh\n');
      await fams.writeInventory({
        topics: [
          { name: 'orders', partitions: 1, config: { 'retention.ms': -1 } },
          { name: 'copies', partitions: 1 },
          { name: 'invoices', partitions: 1 },
        ],
        users: [
          { ...PROGRAMS_USER, write: ['copies', 'invoices'] },
          { name: 'billing', read: ['invoices'] },
        ],
        applications: [
          { ...first, name: 'second', user: 'billing' },
          { ...first, name: 'hourly', file: 'once.sh', every: '1h' },
        ],
      });
      await fams.succeed('provision');
      await fams.succeed('launch', '--yes');
      expect(await problems()).toEqual([OLD]);
    });

    it('reports the crash loop of an application that the copy lacks', async () => {
      await faults.run(1, ['touch', '/tmp/fail-second']);
      await expect.poll(problems, POLL).toContain('application.state crashing');
    });
  },
);
