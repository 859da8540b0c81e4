// Runs the commands of docs/failover.md on two clusters: mirror, killed failover, abort, failback, and a primary that is lost and returns.
// @module-tag mvn
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { expectDocumented } from '../cli/documented.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { fromManual } from '../support/manual/manual-page.js';
import { installLibrdkafka, Site } from '../support/connect/mirror-pair.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const PAGE = 'failover.md';
const MIRROR = { from: 'east.yaml', topics: ['orders*'] };
const REPARTITION = 'orders-by-user-repartition';
const GROUPS = { 'shop-all': 0, 'shop-half': 150, 'shop-few': 7 };

/** The fixture adds -i. */
function manual<Command extends string>(command: Command): ReturnType<typeof fromManual<Command>> {
  const [name, ...args] = fromManual(PAGE, command);
  return [name, ...args.filter((arg, i) => arg !== '-i' && args[i - 1] !== '-i')];
}

describeCluster('a standby cluster', { hosts: 2, generation: KAFKA_4, deploy: 'nothing', timeout: 900_000 }, ({ bed }) => {
  const small = { connect: { heap: '300m' } };
  const east = new Site(bed, 'east', 1, small, { topics: [{ name: 'orders', partitions: 3, config: { 'retention.ms': 86_400_000 } }] });
  const west = new Site(bed, 'west', 2, small, { topics: [{ name: 'local' }], mirror: MIRROR });
  const acknowledged: string[] = [];
  const read = new Map<string, readonly string[]>();

  async function produce(site: Site, count: number, ...flags: readonly string[]): Promise<void> {
    const values = Array.from({ length: count }, (_, i) => `${site.name}-${acknowledged.length + i}`);
    await site.kcat(['-P', '-t', 'orders', '-K', ':', '-H', 'trace=1', ...flags], values.map((value) => `${value}:${value}\n`).join(''));
    acknowledged.push(...values);
  }
  /** @param count 0 reads to the end */
  async function consume(site: Site, group: string, count: number): Promise<void> {
    const values = await site.consume(group, 'orders', count);
    read.set(group, [...(read.get(group) ?? []), ...values]);
  }
  const isBlocked = async (site: Site): Promise<boolean> =>
    /authorization failed/i.test((await site.tryKcat(['-P', '-t', 'orders'], 'refused\n')).stderr);
  const expectEqualLogs = (): Promise<void> =>
    waitUntil('equal logs', 180_000, async () => {
      const [a, b] = await Promise.all([east.dump('orders'), west.dump('orders')]);
      return (
        (a.length === acknowledged.length && a.join('\n') === b.join('\n')) ||
        `${a.length} and ${b.length} of ${acknowledged.length} records`
      );
    });
  const findings = async (site: Site): Promise<string> =>
    (await site.fams.run('verify', '--only', 'mirror')).result.checks
      .map(({ id, status, message }) => `${id} ${status} ${message}`)
      .join('\n');

  beforeAll(async () => {
    await Promise.all([installLibrdkafka(bed), east.fams.writeInventory(), west.fams.writeInventory()]);
    await east.downloadSoftware();
    await east.fams.succeed('provision');
    await east.issuePassword();
  }, 900_000);

  it('copies the committed records, and blocks only the mirrored topics', async () => {
    await produce(east, 200);
    await produce(east, 200, '-X', 'transactional.id=shop-1');
    await west.fams.succeed(...manual('provision -i west.yaml'));
    expect((await west.fams.fail(5, 'RISK_REFUSED', 'failover', '--yes')).what).toMatch(/User:shop lacks a password on west/);
    await west.fams.succeed(
      ...manual('client-config -i west.yaml --user shop --format kcat --output west.kcat').slice(0, -1),
      west.clientConfig,
    );
    await expectEqualLogs();
    expect(await isBlocked(west)).toBe(true);
    await west.kcat(['-P', '-t', 'local'], 'allowed\n');
    await west.fams.succeed(...manual('verify -i west.yaml --only mirror'));
    for (const { fams } of [east, west]) expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it("replaces the mirror's password, and goes on copying", async () => {
    const password = async ({ host, name }: Site): Promise<string> =>
      (await bed.user(host, ['cat', `.fams-ops/${name}/conf/connect-secrets/fams-ops-mirror@password@1`])).stdout;
    const logIn = (site: Site, secret: string) =>
      site.tryKcat(['-L', '-X', 'sasl.username=fams-ops-mirror', '-X', `sasl.password=${secret}`]);
    const [ofWest, ofEast] = await Promise.all([password(west), password(east)]);
    expect([(await logIn(east, ofWest)).code, (await logIn(west, ofEast)).code]).toEqual([0, 0]);
    await west.fams.succeed(...manual('provision -i west.yaml --new-mirror-password'));
    for (const { stderr } of await Promise.all([logIn(east, ofWest), logIn(west, ofEast)])) expect(stderr).toMatch(/invalid credentials/i);
    await produce(east, 20);
    await expectEqualLogs();
    await west.fams.succeed('verify', '--only', 'mirror,kafka.users');
  });

  it('returns to the old primary with --abort', async () => {
    for (const [group, count] of Object.entries(GROUPS)) await consume(east, group, count);
    await west.fams.killAt(/Stopping the mirror/, 'failover', '--yes');
    expect([await isBlocked(east), await isBlocked(west)]).toEqual([true, true]);
    await west.fams.succeed(...manual('failover -i west.yaml --abort'), '--yes');
    await produce(east, 50);
    await expectEqualLogs();
  });

  it('finishes a failover that was killed', async () => {
    expect((await west.fams.succeed(...manual('failover -i west.yaml --plan'))).result.outcome).toBe('planned');
    await west.fams.killAt(/Starting the mirror/, 'failover', '--yes');
    const { result } = await west.fams.succeed(...manual('failover -i west.yaml'), '--yes');
    expectDocumented('failover', result);
    expect(result).toMatchObject({ primary: 'west', epoch: 2, groups: Object.keys(GROUPS).map(() => ({ reread: 0, missing: 0 })) });
    expect(await isBlocked(east)).toBe(true);
    await produce(west, 100, '-X', 'transactional.id=shop-1');
    await consume(west, 'shop-half', 100);
    await expectEqualLogs();
    expect((await west.fams.succeed('provision')).result.changes).toBe(0);
  });

  it('restores a mirrored topic from the backup of the new primary', async () => {
    const dir = join(bed.home, 'pair');
    await east.fams.succeed('backup', dir);
    await produce(west, 10);
    await west.fams.succeed('backup', join(dir, 'cluster-west'));
    const restore = ['restore', dir, '--topics', 'orders', '--as', 'copy'] as const;
    expect((await west.fams.succeed(...restore, '--plan')).result.topics).toMatchObject([{ records: acknowledged.length }]);
    // The monitor goes on backing up the standby, whose backup is then the later one.
    await expectEqualLogs();
    await east.fams.succeed('backup', dir);
    const { result } = await west.fams.succeed(...restore, '--yes');
    expect(result).toMatchObject({ source: 'west', topics: [{ newRecords: acknowledged.length }] });
    await west.fams.succeed('topics', 'delete', 'copy', '--confirm', 'copy');
  });

  it('fails back, and every group has read each record once', async () => {
    await east.fams.succeed(...manual('failover -i east.yaml'), '--yes');
    await produce(east, 30);
    await expectEqualLogs();
    for (const group of Object.keys(GROUPS)) {
      await consume(east, group, 0);
      expect(read.get(group)?.toSorted(), group).toEqual(acknowledged.toSorted());
    }
  });

  it('recovers a deleted topic from the standby, and does not append an older backup to that copy', async () => {
    const older = join(bed.home, 'older');
    await east.fams.succeed('backup', older, '--topics', 'orders');
    await produce(east, 20);
    await expectEqualLogs();
    const before = await east.dump('orders');
    await east.fams.succeed('topics', 'delete', 'orders', '--confirm', 'orders');
    const { what } = await east.fams.fail(5, 'DATA_REFUSED', 'restore', older, '--yes');
    expect(what).toContain('the standby west still has the records');
    await rename(west.fams.inventory, `${west.fams.inventory}.lost`);
    const unread = await east.fams.run('restore', older, '--plan');
    await rename(`${west.fams.inventory}.lost`, west.fams.inventory);
    expect(unread.result.notes.join()).toMatch(/The standby west could not be read .* may have later records of orders/);

    const [backup, dir = '', ...flags] = manual('backup west-orders -i west.yaml --topics orders');
    await west.fams.succeed(backup, join(bed.home, dir), ...flags);
    await west.fams.succeed(...manual('topics delete orders -i west.yaml --confirm orders'));
    await east.fams.succeed(manual('restore west-orders -i east.yaml --topics orders')[0], join(bed.home, dir), ...flags, '--yes');
    await west.fams.succeed(...manual('provision -i west.yaml'));
    await expectEqualLogs();
    expect(await east.dump('orders')).toEqual(before);
    for (const group of Object.keys(GROUPS)) {
      await consume(east, group, 0);
      expect(new Set(read.get(group)), group).toEqual(new Set(acknowledged));
    }
    expect((await east.fams.succeed('provision')).result.changes).toBe(0);
  });

  it('takes over from a lost primary, and keeps the records that only the old one has', async () => {
    // On a busy machine, the lag may not be read within the deadline of `status`.
    await expect
      .poll(async () => (await west.fams.succeed('status')).result.mirror, { timeout: 120_000 })
      .toEqual({ role: 'standby', peer: 'east', epoch: 3, lag: { records: 0, seconds: 0 }, reason: null });
    await bed.kill(east.host);
    expect((await west.fams.succeed('status')).result.mirror).toMatchObject({ role: 'standby', lag: null });
    await west.fams.fail(5, 'RISK_REFUSED', 'failover', '--source-lost', '--yes');
    const takeover = manual('failover -i west.yaml --source-lost --allow data-loss');
    const [roles] = (await west.fams.run('verify', '--only', 'mirror.roles')).result.checks.filter(({ id }) => id === 'mirror.roles');
    expect((await west.fams.run('verify')).result.impact.headline).toMatch(/^the primary cannot be read, so its clients may be affected/);
    expect(roles?.fix).toContain(`"fams-ops ${takeover.join(' ')} -i ${west.fams.inventory}"`);
    const { result } = await west.fams.succeed(...takeover, '--yes');
    expect(result.topics).toEqual([{ name: 'orders', lastCopied: expect.stringMatching(/^\d{4}-/) as string }]);
    await produce(west, 20);
    await bed.boot(east.host);
    // Without the other inventory and without a link, east cannot know of the takeover.
    await bed.part(east.host, west.host);
    await rename(west.fams.inventory, `${west.fams.inventory}.lost`);
    const { stderr } = await east.fams.run('start');
    await rename(`${west.fams.inventory}.lost`, west.fams.inventory);
    expect(stderr).toContain('so east starts as the primary');
    await east.kcat(['-P', '-t', 'orders', '-p', '0'], 'only on east\n');
    expect(await findings(west)).toMatch(/mirror.roles crit both clusters accept writes/);
    // Its broker goes on asking.
    await bed.join(east.host, west.host);
    await expect.poll(() => findings(west), { timeout: 90_000 }).toMatch(/mirror.roles crit east denies writes/);
    await west.fams.exitWith(1, 'provision');
    expect(await isBlocked(east)).toBe(true);
    expect(await findings(west)).toMatch(/mirror.topics crit .*only east has the records of orders\/0 at offsets/);
    expect((await east.dump('orders')).join()).toContain('only on east');

    const [, offset = ''] = /orders\/0 at offsets (\d+)/.exec(await findings(west)) ?? [];
    const tail = manual('topics tail orders -i east.yaml --partition 0 --from 106 --json >orders-0.json').slice(0, -3);
    expect((await bed.operator(east.fams.argv(...tail, offset))).stdout).toMatch(/^[^\n]*only on east[^\n]*\n?$/);
    const [backup, dir = '', ...flags] = manual('backup east-only -i east.yaml --topics orders');
    await east.fams.succeed(backup, join(bed.home, dir), ...flags);
    await east.fams.succeed(...manual('topics delete orders -i east.yaml --confirm orders'));
    await east.fams.succeed(...manual('provision -i east.yaml'));
    await expectEqualLogs();
  });

  /** Powers the primary off, takes over, and boots its host, on which no service starts by itself. */
  async function losePrimary(lost: Site, standby: Site): Promise<void> {
    await bed.kill(lost.host);
    await standby.fams.succeed('failover', '--source-lost', '--allow', 'data-loss', '--yes');
    await produce(standby, 20);
    await bed.boot(lost.host);
  }
  async function expectOnlyDenials(outcomes: ReadonlySet<string>, topic: string): Promise<void> {
    await waitUntil('a denied write', 120_000, () =>
      Promise.resolve(outcomes.has(`${topic} TOPIC_AUTHORIZATION_FAILED`) || [...outcomes].join()),
    );
    expect([...outcomes]).not.toContain(`${topic} accepted`);
  }

  it('lets no write into an old primary that provision starts, although the run is killed', async () => {
    await west.tool('topics', ['--create', '--topic', 'orders-new']);
    await losePrimary(west, east);
    const outcomes = west.keepProducing('orders', 'orders-new', 'local');
    await west.fams.killAt(/Block writes before the brokers start/, 'provision');
    await west.fams.killAt(/changed +start kafka/, 'provision');
    // No run is left that could block the broker now.
    await waitUntil('a write to a topic that is not mirrored', 180_000, () =>
      Promise.resolve(outcomes.has('local accepted') || [...outcomes].join()),
    );
    await expectOnlyDenials(outcomes, 'orders-new');
    await west.fams.succeed('topics', 'delete', 'orders-new', '--confirm', 'orders-new');
    expect(JSON.stringify((await west.fams.succeed('provision')).result.warnings)).toMatch(/orders-new .* write block is lifted/);
    await expectOnlyDenials(outcomes, 'orders');
    await expectEqualLogs();
  });

  const retentionOn = async (site: Site): Promise<string | undefined> =>
    /[ ,]retention\.ms=(-?\d+)/.exec(await site.tool('topics', ['--describe', '--topic', REPARTITION]))?.[1];

  it('gives the copy of a repartition topic a retention', async () => {
    await east.tool('topics', ['--create', '--topic', REPARTITION, '--config', 'retention.ms=-1']);
    await east.fams.succeed('provision');
    expect(await retentionOn(west)).toBe('604800000');
  });

  it('lets no write into an old primary that start starts', async () => {
    await losePrimary(east, west);
    const outcomes = east.keepProducing('orders');
    await east.fams.succeed('start');
    await expectOnlyDenials(outcomes, 'orders');
    await east.fams.succeed('provision');
    await expectEqualLogs();
    expect((await east.fams.succeed('provision')).result.changes).toBe(0);
  });

  it('has moved that retention to the new standby', async () => {
    expect([await retentionOn(west), await retentionOn(east)]).toEqual(['-1', '604800000']);
  });

  it('lifts the write block only with the risk accepted', async () => {
    await west.fams.writeInventory({ mirror: undefined });
    await west.fams.fail(5, 'RISK_REFUSED', 'provision');
    await west.fams.succeed(...manual('provision -i west.yaml --allow unblock-writes'));
    expect(await isBlocked(east)).toBe(false);
    expect((await east.fams.succeed('provision')).result).toMatchObject({ changes: 0, notes: [] });
  });
});
