// What happens around a mirror on two real clusters: the connector's contract, and how verify and failover treat each fault.
// @module-tag mvn
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { fromManual } from '../support/manual/manual-page.js';
import { CONTRACT_TOPICS, mirrorContract } from '../support/contracts/mirror-contract.js';
import { provisionPair, Site } from '../support/connect/mirror-pair.js';
import { EVENTUALLY_MS, realMirror } from '../support/connect/real-mirror.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const MIRROR = { topics: ['orders*'] };
const SHARE_GROUPS = 'org.apache.kafka.tools.consumer.group.ShareGroupCommand';
const ORDERS = { name: 'orders', partitions: 1 };
const KEYED = { name: 'orders-keyed', partitions: 1 };

/** Holds a transaction open until stdin ends. */
const OPEN_TRANSACTION = `{ seq 5000; cat; } | kcat -F "$1" -P -t orders -X transactional.id=shop-batch -X transaction.timeout.ms=900000`;

describeCluster('faults around a standby', { hosts: 2, generation: KAFKA_4, deploy: 'nothing', timeout: 900_000 }, ({ bed }) => {
  const common = {
    connect: { heap: '400m' },
    kafka: { config: { 'log.cleaner.backoff.ms': 1000, 'log.retention.check.interval.ms': 2000 } },
    users: [{ name: 'shop', manage: ['orders*'], groups: ['*'], transactions: ['shop-*'] }],
  };
  const topics = Object.entries(CONTRACT_TOPICS).map(([name, config]) => ({ name, partitions: 1, config }));
  const east = new Site(bed, 'east', 1, common, { topics: [ORDERS, ...topics] });
  const west = new Site(bed, 'west', 2, common, { mirror: { from: 'east.yaml', ...MIRROR } });
  const mirror = realMirror(bed, east, west);
  const expectProblems = (expected: RegExp, site = west): Promise<void> =>
    mirror.eventually(async () => expect(await site.problems()).toMatch(expected));
  const expectHealthy = (): Promise<void> => expectProblems(/^$/);
  const produce = (site: Site, count: number): Promise<unknown> =>
    site.kcat(['-P', '-t', 'orders'], Array.from({ length: count }, (_, i) => `${i}\n`).join(''));
  const refusal = async (...flags: readonly string[]): Promise<string> =>
    JSON.stringify((await west.fams.exitWith(5, 'failover', '--yes', ...flags)).error);

  beforeAll(async () => {
    await provisionPair(bed, east, west);
  }, 900_000);

  mirrorContract(mirror);

  it('reports a key that is deleted only on the primary and a gap, refuses a failover, and is repaired by a new copy', async () => {
    const problems = await west.problems();
    expect(problems).toMatch(/mirror.records crit topic orders-keyed: west has 1 key of orders-keyed\/0 that east has deleted/);
    expect(problems).toMatch(/mirror.lag warn topic orders-gap: the standby lacks about 3 records/);
    expect(problems).toMatch(/mirror.records warn topic orders-gap: west has 3 records of orders-gap\/0 that east has deleted/);
    expect(problems).toMatch(/mirror.topics crit topic orders-recreated: .*deleted and created again/);
    for (const topic of ['orders-shorter', 'orders-regrown', 'orders-recreated', 'orders-gap'])
      await west.fams.succeed('topics', 'delete', topic, '--confirm', topic);
    await west.fams.succeed('provision');
    await expectProblems(/^mirror.records crit topic orders-keyed[^\n]*$/);
    expect(await refusal()).toMatch(/Topic orders-keyed differs/);
    await west.fams.succeed('topics', 'delete', KEYED.name, '--confirm', KEYED.name);
    await west.fams.succeed('provision');
    await expectHealthy();
    const [, , , ...compare] = fromManual('failover.md', 'verify -i west.yaml --compare orders');
    expect(await west.problems(...compare)).toBe('');
  });

  it('goes on with the other topics if a copy is deleted while it gets records', async () => {
    await west.tool('topics', ['--delete', '--topic', 'orders-plain']);
    await mirror.produce(
      'orders-plain',
      Array.from({ length: 50 }, (_, value) => ({ value })),
    );
    await mirror.produce('orders-limited', [{ value: 4 }]);
    await mirror.eventually(async () => expect(await mirror.copies('orders-limited')).toEqual([1, 2, 3, 4]));
    await west.fams.succeed('provision');
    await expectHealthy();
  });

  it('goes on with the other topics at a corrupt batch, names it, and resumes after its repair', async () => {
    const overwrite = async (from: string, to: string): Promise<void> => {
      const script =
        'cd ~/kafka-logs/orders-plain-0 && printf "$2" | dd of="$(ls *.log)" bs=1 seek="$(grep -abo "$1" *.log | cut -d: -f1)" conv=notrunc';
      expect(await bed.user(east.host, ['sh', '-c', script, 'sh', from, to])).toMatchObject({ code: 0 });
    };
    const before = await mirror.copies('orders-plain');
    await mirror.setWorkers('stopped');
    for (const value of ['100', '101 intact']) await east.kcat(['-P', '-t', 'orders-plain', '-z', 'none'], `${value}\n`);
    await overwrite('intact', 'broken');
    await mirror.setWorkers('running');
    await mirror.eventually(async () => expect(await mirror.copies('orders-plain')).toEqual([...before, 100]));
    await mirror.produce('orders-limited', [{ value: 5 }]);
    await mirror.eventually(async () => expect(await mirror.copies('orders-limited')).toContain(5));
    const { checks } = (await west.fams.exitWith(1, 'verify', '--only', 'mirror')).result;
    expect(checks[0]?.fix).toContain(`replace ${bed.address(east.host)} --replica orders-plain-0`);
    await overwrite('broken', 'intact');
    await mirror.eventually(async () => expect(await mirror.copies('orders-plain')).toEqual([...before, 100, 101]));
    await expectHealthy();
  });

  it('copies a record that fits on the primary only because it compresses well', async () => {
    const random = Array.from({ length: 120_000 }, (_, i) => ((i * 2_654_435_761) % 1e9).toString(8).padEnd(12, '7')).join('');
    await east.kcat(['-P', '-t', 'orders', '-z', 'zstd', '-X', 'message.max.bytes=10000000'], `${random}\n`);
    await mirror.eventually(async () =>
      expect(await west.kcat(['-C', '-t', 'orders', '-e', '-q', '-f', '%S\n'])).toEqual([String(random.length)]),
    );
  });

  it('counts the records behind an open transaction, and refuses a failover before it blocks writes', async () => {
    const batch = bed.spawnOperator(['sh', '-c', OPEN_TRANSACTION, 'sh', east.clientConfig], { env: { LD_LIBRARY_PATH: bed.home } });
    await expectProblems(/mirror.lag warn topic orders: \d{4} records .* open transaction \(shop-batch\)/);
    expect(await refusal()).toMatch(/transaction stays open in orders\/0/);
    await produce(east, 100);
    batch.stdin.end();
    await expectHealthy();
  });

  it('moves a group back that was reset on the primary, and gives a share group its offsets', async () => {
    await east.consume('billing', 'orders', 0);
    await mirror.eventually(async () =>
      expect(await west.tool('consumer-groups', ['--describe', '--group', 'billing'])).toMatch(/orders +0 +\d{4}/),
    );
    await east.tool('consumer-groups', ['--reset-offsets', '--group', 'billing', '--topic', 'orders', '--to-offset', '10', '--execute']);
    await east.tool(SHARE_GROUPS, ['--reset-offsets', '--group', 'workers', '--topic', 'orders', '--to-earliest', '--execute']);
    await expectProblems(/group billing: would skip[^]*group workers: has no offsets/);
    await west.fams.succeed('provision');
    await expectHealthy();
    expect(await west.consume('billing', 'orders', 1)).toEqual(await east.consume('billing', 'orders', 1));
    expect(await west.tool(SHARE_GROUPS, ['--describe', '--group', 'workers'])).toMatch(/workers +orders +0/);
  });

  it('keeps the configs of a topic that the standby declares by name, also after a failover', async () => {
    await west.fams.writeInventory({ topics: [KEYED, { ...ORDERS, config: { 'retention.ms': 86_400_000 } }] });
    expect((await west.fams.succeed('plan')).result.notes.join()).toMatch(/Topic orders keeps less on west/);
    await west.fams.writeInventory({ topics: [KEYED] });
    await west.fams.succeed('provision');
    await west.fams.succeed('failover', '--yes');
    expect((await west.fams.succeed('plan')).result.actions).toEqual([]);
    const configs = await west.tool('configs', ['--describe', '--topic', KEYED.name]);
    expect([configs.includes(' cleanup.policy=compact '), configs.includes(' max.message.bytes=1048588 ')]).toEqual([true, true]);
    await east.fams.succeed('failover', '--yes');
  });

  it('tells Java consumers of a standby to read committed records', async () => {
    const file = join(bed.home, 'shop.properties');
    await west.fams.succeed('client-config', '--user', 'shop', '--format', 'java', '--new-password', '--yes', '--output', file);
    expect(await readFile(file, 'utf8')).toMatch(/^isolation.level=read_committed$/m);
    await west.fams.succeed(
      'client-config',
      '--user',
      'shop',
      '--format',
      'kcat',
      '--new-password',
      '--yes',
      '--output',
      west.clientConfig,
    );
  });

  it('resumes by itself if its worker starts while the primary is unreachable', async () => {
    await bed.part(east.host, west.host);
    await west.fams.run('restart', 'connect', '--yes');
    await produce(east, 7);
    await expectProblems(/mirror.lag crit topic orders: the mirror is stalled, 7 records/);
    await bed.join(east.host, west.host);
    await expectHealthy();
  });

  it('refuses --source-lost while the broker of the primary is frozen, or only SSH to it is down', async () => {
    const { pid } = (await east.fams.succeed('status')).result.services.find(({ component }) => component === 'kafka') ?? {};
    const signal = (name: string) => bed.exec(east.host, ['sh', '-c', `kill -${name} ${pid ?? ''}`]);
    await signal('STOP');
    expect(await refusal('--source-lost', '--allow', 'data-loss')).toMatch(/its broker still runs.*fams-ops stop kafka/);
    await bed.exec(east.host, ['sh', '-c', 'mv /usr/sbin/sshd /usr/sbin/sshd.away && kill "$(cat /run/sshd.pid)"']);
    expect(await refusal('--source-lost', '--allow', 'data-loss')).toMatch(/west reaches its brokers.*--allow split-brain/);
    await signal('CONT');
    expect(await refusal('--source-lost', '--allow', 'data-loss')).toMatch(/west reaches its brokers/);
    await bed.exec(east.host, ['mv', '/usr/sbin/sshd.away', '/usr/sbin/sshd']);
  });

  it('keeps the cluster that has taken over as the primary, although the key is removed and then moved', async () => {
    await bed.kill(east.host);
    const { result } = await west.fams.succeed('failover', '--source-lost', '--allow', 'data-loss', '--yes');
    expect(result.resumes?.map(({ name }) => name).toSorted()).toEqual(['billing', 'workers']);
    await produce(west, 10);
    await west.fams.writeInventory({ mirror: undefined });
    await west.fams.succeed('provision', '--allow', 'unblock-writes');
    await bed.boot(east.host);
    await east.fams.run('start');
    await east.fams.writeInventory({ mirror: { from: 'west.yaml', ...MIRROR } });
    await east.fams.succeed('provision');
    expect((await east.tryKcat(['-P', '-t', 'orders'], 'refused\n')).stderr).toMatch(/authorization failed/i);
    await waitUntil(
      'equal logs',
      EVENTUALLY_MS,
      async () => (await east.dump('orders')).join() === (await west.dump('orders')).join() || 'they differ',
    );
  });
});
