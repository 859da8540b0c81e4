// Invariant: whatever happens to an application and its cluster, its totals end up equal to kcat's count. FAMS_OPS_SEED picks the order.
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
import { Random } from '../world/random.js';

const SEED = Number(process.env['FAMS_OPS_SEED'] ?? 1);
const ONE_BROKER = ['--allow', 'downtime', '--allow', 'quorum', '--allow', 'min-isr'];
/** The faults leave warnings of recent crashes. */
const CRASHES = ['host.service'];

describeCluster(
  `an application under faults (seed ${SEED})`,
  { hosts: 1, rootfs: 'python', generation: KAFKA_4, inventory: TOTALS_INVENTORY, timeout: 600_000 },
  ({ bed, fams, kcat, faults }) => {
    let version = 0;
    const edit = (script = TOTALS_SCRIPT): void => writeBesideInventory(fams, TOTALS.file, `${script}# version ${(version += 1)}\n`);

    const events: Readonly<Record<string, () => Promise<unknown>>> = {
      'its Python process is killed': () =>
        faults.run(1, ['sh', '-c', 'for p in /proc/[0-9]*; do ! grep -qs "driver[.]py" "$p/cmdline" || kill -KILL "${p#/proc/}"; done']),
      'the broker is killed': () =>
        faults.signal(1, 'kafka', 'KILL').then(() => expect.poll(() => kcat.ends('orders', 3), { timeout: 120_000 }).toHaveLength(3)),
      'the host loses power': async () => {
        await bed.kill(1);
        await bed.boot(1);
        await fams.succeed('start');
      },
      'exec --rolling': () => fams.succeedDespite(CRASHES, 'exec', '--rolling', ...ONE_BROKER, '--', 'true'),
      'the CA is rotated': async () => {
        await fams.run('provision', '--new-certificates', '--yes', ...ONE_BROKER);
        await clientCertificate(bed);
        await expectExactTotals(kcat);
        await fams.succeedDespite([...CRASHES, 'host.config'], 'launch');
        await fams.succeedDespite(CRASHES, 'provision', ...ONE_BROKER);
        await clientCertificate(bed);
        await fams.succeedDespite(CRASHES, 'launch');
      },
      'the launch of an update is killed': async () => {
        edit();
        await fams.killAt(/Start the applications/, 'launch');
        await fams.succeedDespite(CRASHES, 'launch');
      },
      'an update fails in its first batch': async () => {
        await fams.succeed('stop', 'totals');
        await sendOrders(kcat);
        edit(TOTALS_SCRIPT.replace('orders.groupBy("key")', 'orders.groupBy(F.udf(lambda key: key + 1, "binary")("key").alias("key"))'));
        expect((await fams.fail(1, 'SERVICE_FAILED', 'launch')).what).toContain('TypeError');
        await expectExactTotals(kcat);
        edit();
        await fams.succeedDespite(CRASHES, 'launch');
      },
    };

    it('starts', async () => {
      edit();
      await fams.bundle();
      await fams.succeed('launch');
      await expectExactTotals(kcat);
    });

    const random = new Random(SEED);
    const shuffled = Object.entries(events).map(([title, event]) => ({ title, event, place: random.fraction() }));
    for (const { title, event } of shuffled.toSorted((a, b) => a.place - b.place))
      it(`counts exactly after: ${title}`, async () => {
        await sendOrders(kcat);
        await event();
        await expectExactTotals(kcat);
      });
  },
);
