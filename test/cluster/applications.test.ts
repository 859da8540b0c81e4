// The manual's Python application on one host. kcat counts what it must write.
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

const SECRET = "it's a $ecret";
const inventory = { ...TOTALS_INVENTORY, applications: [{ ...TOTALS, secretsEnv: { DB_PASSWORD: 'TOTALS_DB_PASSWORD' } }] };

describeCluster(
  'a Python application',
  { hosts: 1, rootfs: 'python', generation: KAFKA_4, inventory, timeout: 600_000 },
  ({ fams, kcat, faults }) => {
    it('runs after one launch, and its consumer group shows its progress', async () => {
      writeBesideInventory(fams, TOTALS.file, TOTALS_SCRIPT.replace('spark =', 'print("password:", os.environ["DB_PASSWORD"])\nspark ='));
      await fams.bundle();
      expect((await fams.fail(2, 'USAGE', 'launch')).what).toContain('TOTALS_DB_PASSWORD');
      fams.env = { TOTALS_DB_PASSWORD: SECRET };
      await sendOrders(kcat);
      await fams.succeed('launch');
      await expectExactTotals(kcat);
      const group = () => faults.adminTool(1, 'kafka-consumer-groups.sh', '--describe', '--group', 'totals');
      await expect
        .poll(async () => [...(await group()).matchAll(/^totals +orders +\d +\d+ +\d+ +(\d+)/gm)].map(([, lag]) => lag).join(), {
          timeout: 60_000,
        })
        .toMatch(/^0(,0)*$/);
      // The launcher writes its state after it has committed the offsets.
      await expect
        .poll(async () => (await fams.succeed('applications')).result.applications, { timeout: 60_000 })
        .toMatchObject([{ name: 'totals', state: 'running', lag: 0 }]);
    });

    it('keeps its secret out of the log and the argument lists, and launches again without it', async () => {
      fams.env = {};
      const log = (await fams.succeed('logs', 'totals')).result.lines.map(({ line }) => line).join('\n');
      expect(log).toContain('password:');
      expect([log, ...(await faults.commands(1))].filter((text) => text.includes('$ecret'))).toEqual([]);
      expect((await fams.succeed('launch')).result.changes).toBe(0);
    });

    it('counts exactly after kill -9', async () => {
      await sendOrders(kcat);
      await faults.signal(1, 'app-totals', 'KILL');
      await expectExactTotals(kcat);
    });

    it('runs the previous version again after a bad update, and fails the launch with the exception', async () => {
      writeBesideInventory(fams, TOTALS.file, TOTALS_SCRIPT.replace('totals = orders', 'totals = orderz'));
      const { what } = await fams.fail(1, 'SERVICE_FAILED', 'launch');
      expect(what).toMatch(/previous version.*NameError: name 'orderz'.*totals\.py", line \d+/s);
      await expectExactTotals(kcat);
      const { checks } = (await fams.exitWith(3, 'verify', '--only', 'application.state')).result;
      expect(checks.filter(({ status }) => status === 'warn')).toMatchObject([{ value: 'rolled-back' }]);
    });
  },
);
