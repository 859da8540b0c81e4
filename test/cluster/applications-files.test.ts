// What an application writes at a relative path or beside its script survives everything but `destroy --data`.
import { expect, it } from 'vitest';
import {
  expectExactTotals,
  sendOrders,
  TOTALS,
  TOTALS_INVENTORY,
  TOTALS_SCRIPT,
  writeBesideInventory,
} from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';

const BASE = '/home/fams/.fams-ops/fams';
const WORK = `${BASE}/spark/applications/totals`;
const CODE = `${BASE}/run/app-totals.current/code`;

const scriptOf = (version: string): string => `import os
for directory in (".", os.path.dirname(__file__)):
    with open(directory + "/starts", "a") as file:
        file.write("${version}\\n")
${TOTALS_SCRIPT.replace('os.environ["FAMS_OPS_CHECKPOINT"]', 'os.path.dirname(__file__) + "/checkpoint"')}`;

describeCluster(
  'the files that an application writes',
  { hosts: 1, rootfs: 'python', generation: KAFKA_4, inventory: TOTALS_INVENTORY, timeout: 900_000 },
  ({ bed, fams, kcat, faults }) => {
    const queryIds = new Set<string>();

    async function launchAndExpect(version: string, starts: readonly string[]): Promise<void> {
      writeBesideInventory(fams, TOTALS.file, scriptOf(version));
      await fams.bundle();
      await fams.succeed('launch');
      await expectExactTotals(kcat);
      for (const dir of [WORK, CODE]) expect((await faults.run(1, ['uniq', `${dir}/starts`])).trim().split('\n')).toEqual(starts);
      expect((await faults.run(1, ['stat', '-c', '%Y', `${CODE}/totals.py`])).trim(), 'see written-files.sh').toBe('1426032000');
      expect(queryIds.add(await faults.run(1, ['cat', `${CODE}/checkpoint/metadata`])).size).toBe(1);
    }

    it('follow an update', async () => {
      await launchAndExpect('a', ['a']);
      await launchAndExpect('b', ['a', 'b']);
    });

    it('are named by destroy, and are back after provision and launch', async () => {
      const { stdout } = await fams.run('destroy', '--confirm', 'fams');
      for (const path of [WORK, `${BASE}/run/app-totals.kept`]) expect(stdout).toContain(`${path} on `);
      await fams.succeed('provision');
      await clientCertificate(bed);
      await launchAndExpect('c', ['a', 'b', 'c']);
    });

    it('survive a removal, after which the group is no warning', async () => {
      await fams.writeInventory({ applications: [] });
      await fams.succeed('launch', '--yes');
      expect(await faults.run(1, ['ls', `${BASE}/run/app-totals.kept/current/code`])).toMatch(/^checkpoint\nstarts\s*$/);
      await sendOrders(kcat);
      expect((await fams.run('groups')).result.groups).toMatchObject([{ name: 'totals', status: 'ok', state: 'not-running' }]);
      await fams.succeed('verify', '--only', 'kafka.lag');
    });

    it('are deleted by destroy --data after an earlier destroy', async () => {
      await fams.succeed('destroy', '--confirm', 'fams');
      await fams.succeed('destroy', '--confirm', 'fams', '--data');
      expect(await faults.run(1, ['ls', '-A', '/home/fams'])).not.toContain('.fams-ops');
    });
  },
);
