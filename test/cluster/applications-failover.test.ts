// A stateful application with RocksDB through a failover, a failback and a lost primary. Its old input has expired.
// @module-tag mvn
import { beforeAll, expect, it } from 'vitest';
import { EXPIRE_ORDERS, expectInLake, installPyarrow, LAKE_SCRIPT, Orders, readLake, ROCKSDB } from '../support/applications/orders.js';
import { TOTALS, writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { installLibrdkafka, Site } from '../support/connect/mirror-pair.js';
import { waitUntil } from '../support/runner/wait-until.js';

const options = { hosts: 3, rootfs: 'python', generation: KAFKA_4, deploy: 'nothing', timeout: 900_000 } as const;

describeCluster('an application of a pair', options, ({ bed }) => {
  const both = {
    connect: { heap: '300m' },
    topics: [
      { name: 'orders', partitions: 3 },
      { name: 'orders-totals', partitions: 1 },
    ],
    applications: [{ ...TOTALS, args: ['orders', 'orders-totals'], user: 'shop', cores: 1, config: ROCKSDB }],
  };
  const east = new Site(bed, 'east', 1, both);
  const west = new Site(bed, 'west', 2, { ...both, topics: [], mirror: { from: 'east.yaml', topics: ['orders*'] } });
  const orders = new Orders();
  const send = (site: Site): Promise<unknown> =>
    site.kcat(['-P', '-t', 'orders', '-K', ':', '-X', 'transactional.id=shop-1'], `${orders.next(30).join('\n')}\n`);
  const lakeOf = ({ host, name }: Site): Promise<readonly string[]> =>
    readLake(bed, host, `/home/fams/.fams-ops/${name}/spark/applications/totals/lake`);

  async function expectExactTotals(site: Site): Promise<void> {
    await send(site);
    await orders.expectTotals(() => site.kcat(['-C', '-t', 'orders-totals', '-e', '-q', '-f', '%k=%s\n']));
  }

  beforeAll(async () => {
    await Promise.all([installLibrdkafka(bed), installPyarrow(bed), east.fams.writeInventory(), west.fams.writeInventory()]);
    writeBesideInventory(east.fams, TOTALS.file, LAKE_SCRIPT);
    await east.downloadSoftware();
    await east.fams.succeed('provision');
    await east.issuePassword();
    await east.fams.succeed('launch');
    await expectExactTotals(east);
    await waitUntil(
      'both queries to catch up',
      120_000,
      async () => (await east.fams.succeed('applications')).result.applications[0]?.lag === 0 || 'lag',
    );
    await bed.user(1, ['tee', '/tmp/expire.json'], { input: EXPIRE_ORDERS });
    await east.tool('delete-records', ['--offset-json-file', '/tmp/expire.json']);
    await west.fams.succeed('provision');
    await west.issuePassword();
    await expectExactTotals(east);
  }, 1_800_000);

  it('takes its state and its unread records along, also if the failover is killed', async () => {
    expect(JSON.stringify(await west.fams.fail(5, 'RISK_REFUSED', 'failover', '--plan'))).toContain('fams-ops stop totals -i');
    await east.fams.succeed('stop', 'totals');
    await send(east);
    await west.fams.killAt(/Starting the mirror on east/, 'failover', '--yes');
    expect((await west.fams.succeed('failover', '--yes')).result.applications).toMatchObject([{ name: 'totals', isCarried: true }]);
    await west.fams.exitWith(3, 'verify', '--only', 'application');
    await west.fams.succeed('launch');
    await expectExactTotals(west);
  });

  it('is reported if only the old primary declares it', async () => {
    const left = { name: 'left', type: 'command', file: 'left.sh', user: 'shop' } as const;
    writeBesideInventory(east.fams, left.file, '#!/bin/sh\n');
    await east.fams.writeInventory({ applications: [...both.applications, left] });
    expect((await west.fams.run('verify')).result.impact.headline).toContain('application left is not launched');
    await east.fams.writeInventory();
    await west.fams.succeed('verify', '--only', 'mirror.users');
  });

  it('comes back with the newer state, and has written each order once', async () => {
    await west.fams.succeed('stop', 'totals');
    await send(west);
    await east.fams.succeed('failover', '--yes');
    await east.fams.succeed('launch');
    await expectExactTotals(east);
    const bothLakes = async (): Promise<readonly string[]> => [...(await lakeOf(east)), ...(await lakeOf(west))];
    await expectInLake(orders, 0, bothLakes);
    expect(await bothLakes()).toHaveLength(orders.count);
  });

  it('is refused until a scheduled application is known to have stopped', async () => {
    const hourly = { name: 'hourly', type: 'command', file: 'hourly.sh', every: '1h', user: 'shop', host: bed.address(3) } as const;
    const refusal = async (): Promise<string> => JSON.stringify(await west.fams.fail(5, 'RISK_REFUSED', 'failover', '--plan'));
    writeBesideInventory(east.fams, hourly.file, '#!/bin/sh\n');
    const hosts = [
      { address: 1, roles: ['controller', 'kafka', 'connect'] },
      { address: 3, roles: [] },
    ];
    await east.fams.writeInventory({ hosts, applications: [...both.applications, hourly] });
    await east.downloadSoftware();
    await east.fams.succeed('launch');
    await east.fams.succeed('stop', 'totals');
    await bed.cut(3);
    expect(await refusal()).toContain(`hourly may go on running on ${hourly.host}`);
    await bed.heal(3);
    expect(await refusal()).toContain('fams-ops stop hourly -i');
    await east.fams.succeed('stop', 'hourly');
    await west.fams.succeed('failover', '--plan');
  });

  it('uses the copy left behind only if the operator says so', async () => {
    await expect.poll(() => west.dump('orders'), { timeout: 120_000 }).toEqual(await east.dump('orders'));
    await Promise.all([bed.kill(1), bed.kill(3)]);
    const { applications } = (await west.fams.succeed('failover', '--source-lost', '--allow', 'data-loss', '--yes')).result;
    expect(applications[0]?.warnings.join()).toContain('"fams-ops groups reset totals --to +0"');
    expect((await west.fams.fail(1, 'NOT_READY', 'start', 'totals')).what).toContain('is outdated');
    await west.fams.succeed('groups', 'reset', 'totals', '--to', '+0', '--yes');
    await expectExactTotals(west);
  });
});
