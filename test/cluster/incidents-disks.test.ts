// A topic fills the disks while its producer keeps writing. Kafka's retention check and deletion delay keep their defaults.
import { afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { RESERVE_FILE } from '../../src/model/queries/disks.js';
import { describeGenerations, type ClusterOptions, type TestCluster } from '../support/bed/cluster-fixture.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { awaitFullDisk, fillDisk, flood, freeKb } from '../support/faults/disks.js';
import { followRemedies } from '../support/faults/follow-remedies.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const SMALL_SEGMENTS = { 'segment.bytes': 2_000_000 };
const ORDERS = { name: 'orders', partitions: 1 };
/** More than all other partitions together, so that each of two log directories gets some. */
const PARTITIONS = 7;
const withClicks = (config: Record<string, number>): TestInventory => ({ topics: [ORDERS, { name: 'clicks', partitions: 1, config }] });

const OPTIONS: ClusterOptions = {
  hosts: 3,
  disk: 'loop:500m',
  inventory: {
    ...withClicks({}),
    streaming: false,
    kafka: { heap: '256m', config: { 'offsets.topic.num.partitions': 1 } },
    verify: { 'host.disk': { warnMegabytes: 20 } },
  },
};

/** Each test runs under a producer of orders, and must keep every record of it that was acknowledged. */
function keepsOrders({ kcat }: TestCluster): void {
  let orders: ReturnType<typeof kcat.write>;
  beforeEach(({ task }) => {
    orders = kcat.write('orders', task.id);
  });
  afterEach(async ({ task }) => {
    const stopped = orders.stop();
    if (task.result?.state === 'fail') return;
    await stopped;
    const kept = new Set(await kcat.consume('orders'));
    expect(orders.acknowledged).not.toEqual([]);
    expect(orders.acknowledged.filter((record) => !kept.has(record))).toEqual([]);
  });
}

async function duringFlood({ bed, generation }: TestCluster, work: () => Promise<unknown>): Promise<void> {
  const clicks = flood(bed, 'clicks', generation.kcat);
  await work().finally(() => clicks.stop());
}

const awaitFailure = ({ fams }: TestCluster, brokers: number): Promise<unknown> =>
  waitUntil('the brokers to fail', 240_000, async () => {
    const { services } = (await fams.run('status')).result;
    return services.filter(({ component, state }) => component === 'kafka' && state !== 'running').length >= brokers || 'running';
  });

describeGenerations('all disks full', OPTIONS, (cluster) => {
  const { bed, fams, generation, kcat } = cluster;
  keepsOrders(cluster);
  // All disks get the same room before the first write: what a broker misses must fit into the small reserve of these disks.
  const whileAllAreFull = async (work: () => Promise<void>): Promise<void> => {
    await Promise.all(HOSTS.map((host) => bed.fill(host, 50_000)));
    await duringFlood(cluster, () => awaitFailure(cluster, 2).then(work));
  };
  const reserves = (): Promise<readonly string[]> =>
    Promise.all(HOSTS.map(async (host) => (await bed.user(host, ['sh', '-c', `stat -c %s ~/*/${RESERVE_FILE}`])).stdout));

  it('applies a lower retention to a topic without a closed segment, drops no write, and restores the reserve', async () => {
    const before = await reserves();
    expect(Number(before[0])).toBeGreaterThan(0);
    await whileAllAreFull(async () => {
      // The last broker may survive and answer, because it accepts no write below min.insync.replicas.
      expect((await fams.run('topics', '--sort', 'size')).result.topics[0]?.name).toBe('clicks');
      const [cause] = (await fams.run('verify', '--fast')).result.checks;
      expect(`${cause?.id ?? ''} ${cause?.message ?? ''}`).toMatch(/^host\.disk .* is full.*topic clicks/);
      await fams.fail(5, 'DATA_REFUSED', 'topics', 'trim', 'clicks', '--allow', 'data-loss');
    });
    await fams.writeInventory(withClicks({ 'retention.ms': 1000, ...SMALL_SEGMENTS }));
    // kcat retries as long as Kafka's errors are retriable, and fails if it drops a record.
    const waiting = bed.operator(
      [
        'kcat',
        '-P',
        '-b',
        HOSTS.map((host) => `${bed.address(host)}:9092`).join(),
        ...generation.kcat,
        '-t',
        'clicks',
        '-E',
        '-X',
        'acks=all',
      ],
      { input: `${'x'.repeat(200)}\n`.repeat(10), timeoutMs: 300_000 },
    );
    await fams.killAt(/Remove the temporary topic configs/, 'provision', '--yes');
    expect((await waiting).stderr).not.toContain('Delivery failed');
    const [[begin = NaN], [end = NaN]] = [await kcat.begins('clicks', 1), await kcat.ends('clicks', 1)];
    expect([begin > 0, end - begin < 100]).toEqual([true, true]);
    for (const host of HOSTS) {
      expect(await freeKb(bed, host)).toBeGreaterThan(40_000);
      await bed.drain(host);
    }
    await fams.writeInventory(withClicks(SMALL_SEGMENTS));
    // A controller can crash on its full disk between the plan and the deletion, which stays a warning for half a minute.
    await fams.succeedDespite(['host.service'], 'provision', '--yes');
    expect(await reserves()).toEqual(before);
    await kcat.produce('clicks', ['again']);
    await fams.succeed('verify', '--only', 'kafka.corruption');
  });

  it('deletes the topic without a reserve, and resumes after a kill', async () => {
    await fams.writeInventory({ topics: [ORDERS], kafka: { diskReserve: 'off' } });
    await Promise.all(HOSTS.map((host) => bed.user(host, ['sh', '-c', `rm ~/*/${RESERVE_FILE}`])));
    await whileAllAreFull(async () => {
      await fams.killAt(/Delete the topic first/, 'topics', 'delete', 'clicks', '--confirm', 'clicks');
      await fams.succeed('topics', 'delete', 'clicks', '--confirm', 'clicks');
    });
    expect((await kcat.metadata()).topics.map(({ topic }) => topic)).not.toContain('clicks');
    for (const host of HOSTS) expect(await freeKb(bed, host)).toBeGreaterThan(30_000);
  });
});

describeGenerations('one disk full', { ...OPTIONS, disk: 'loop:2g', deploy: 'nothing' }, (cluster) => {
  const { bed, fams, kcat } = cluster;
  const dirs = ['/mnt/a', '/mnt/b'];
  const twoDisks: TestInventory = {
    hosts: [1, 2, { address: 3, kafka: { config: { 'log.dirs': dirs.map((dir) => `${dir}/kafka`).join() } } }],
  };
  const topics: TestInventory = { topics: [ORDERS, { name: 'clicks', partitions: PARTITIONS, config: SMALL_SEGMENTS }] };

  beforeAll(async () => {
    await bed.exec(3, ['sh', '-ec', 'mkdir -p /mnt/a /mnt/b; mount -t tmpfs -o size=300m tmpfs /mnt/b; chown fams /mnt/a /mnt/b']);
    await fams.writeInventory(twoDisks, topics);
    await fams.succeed('provision');
    await bed.exec(3, ['mount', '-o', 'remount,size=60m', '/mnt/b']);
  }, 600_000);
  keepsOrders(cluster);

  it('trims a topic on one log directory of two, once the loss is accepted', async () => {
    // A disk counts as full below 1%, which is about 600 KiB here.
    await duringFlood(cluster, () => awaitFullDisk(bed, 3, '/mnt/b', 512));
    const ends = await kcat.ends('clicks', PARTITIONS);
    expect((await fams.fail(5, 'RISK_REFUSED', 'topics', 'trim', 'clicks')).what).toMatch(/offsets 0 to \d+ of clicks-/);
    const { deleted } = (await fams.succeed('topics', 'trim', 'clicks', '--allow', 'data-loss')).result;
    const begins = await kcat.begins('clicks', PARTITIONS);
    for (const { partition, last } of deleted) expect(begins[partition]).toBeLessThanOrEqual(last + 1);
    for (const [i, end] of (await kcat.ends('clicks', PARTITIONS)).entries()) expect(end).toBeGreaterThanOrEqual(ends[i] ?? NaN);
    await fams.succeed('verify', '--only', 'kafka.isr');
    await bed.exec(3, ['mount', '-o', 'remount,size=1g', '/mnt/b']);
  });

  it('names other files on the disk of one host, which the printed remedies bring back', async () => {
    await duringFlood(cluster, async () => {
      await fillDisk(bed, 2, 10_000);
      await awaitFailure(cluster, 1);
    });
    const lower: TestInventory = {
      topics: [ORDERS, { name: 'clicks', partitions: PARTITIONS, config: { ...SMALL_SEGMENTS, 'retention.bytes': 1_000_000 } }],
      verify: { 'host.disk': { warnPercent: 3, critPercent: 1 } },
    };
    const { cause } = await followRemedies(fams, { prepare: () => fams.writeInventory(twoDisks, lower) });
    expect(cause).toMatchObject({ id: 'host.disk', target: bed.address(2) });
    expect(cause.message).toContain("; files other than Kafka's data take");
  });
});
