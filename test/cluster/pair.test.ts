// Connect and the mirror together: a source connector, a failover, a failback and an erasure on two one-host clusters.
// @module-tag mvn
// @module-tag restic
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { Restic } from '../../src/features/monitor/live/restic.js';
import { manualBlocks } from '../support/manual/manual-page.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { installLibrdkafka, Site } from '../support/connect/mirror-pair.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { buildFaultyPlugin, FAULTY_CLASS } from '../support/connect/faulty-plugin.js';

const [GROUP, LATE_GROUP] = ['shop-reader', 'shop-late'];

/** Writes 12,000 records, whose timestamps span 20 minutes. */
const PRODUCE_BACKLOG = `
import time
from confluent_kafka import Producer
producer, now = Producer(config), int(time.time() * 1000)
for i in range(12000): producer.produce('orders-backlog', str(i), timestamp=now - 100 * (12000 - i))
sys.exit(producer.flush(60))
`;

const SOURCE = {
  name: 'greeting',
  user: 'shop',
  config: {
    'connector.class': FAULTY_CLASS,
    'value.converter': 'org.apache.kafka.connect.storage.StringConverter',
    topic: 'local',
  },
};

describeCluster('a pair with a connector', { hosts: 2, generation: KAFKA_4, deploy: 'nothing', timeout: 900_000 }, ({ bed }) => {
  const small = { connect: { heap: '300m' } };
  const backlog = { name: 'orders-backlog', partitions: 1 };
  const east = new Site(bed, 'east', 1, small, { topics: [{ name: 'orders', partitions: 3 }, backlog] });
  const west = new Site(bed, 'west', 2, small, {
    topics: [{ name: 'local', partitions: 1 }],
    users: [{ name: 'shop', read: ['orders*', 'local'], write: ['orders*', 'local'], transactions: ['shop-*'] }],
    mirror: { from: 'east.yaml', topics: ['orders*'] },
  });
  const [written, read]: [string[], string[]] = [[], []];

  /** Writes 30 records, of which the group reads only 20, so that it has lag at the next failover, and no offset in partition 2. */
  async function use(primary: Site): Promise<void> {
    const values = Array.from({ length: 30 }, (_, i) => `${primary.name}-${written.length + i}`);
    await primary.kcat(['-P', '-t', 'orders', '-K', ':'], values.map((value) => `${value}:${value}\n`).join(''));
    written.push(...values);
    read.push(...(await primary.consume(GROUP, 'orders', 20, [0, 1])));
  }

  async function failOver(from: Site, to: Site): Promise<void> {
    await use(from);
    await to.fams.succeed('failover', '--yes');
    expect((await from.tryKcat(['-P', '-t', 'orders'], 'refused\n')).stderr).toMatch(/authorization failed/i);
    const [old, current] = await Promise.all([from.dump('orders'), to.dump('orders')]);
    expect([current, current.length]).toEqual([old, written.length]);
  }

  beforeAll(async () => {
    await east.fams.writeInventory();
    const [plugin] = await Promise.all([buildFaultyPlugin(east.fams, bed.home), installLibrdkafka(bed)]);
    await west.fams.writeInventory({ connect: { plugins: [plugin], connectors: [SOURCE] } });
    for (const site of [east, west]) {
      await site.fams.succeed('provision');
      await site.issuePassword();
    }
  }, 900_000);

  it('runs the connector', async () => {
    await waitUntil("the connector's record", 120_000, async () => {
      const lines = (await west.kcat(['-C', '-t', 'local', '-e', '-q'])).join();
      return lines === 'hello' || lines;
    });
    await west.fams.succeed('verify', '--only', 'connect');
  });

  it('fails over', () => failOver(east, west));

  it('fails back, and the group has read every record once', async () => {
    await west.python(PRODUCE_BACKLOG);
    await west.consume(LATE_GROUP, backlog.name, 1);
    await failOver(west, east);
    await east.fams.succeed('verify', '--only', 'mirror');
    read.push(...(await east.consume(GROUP, 'orders', 0)));
    expect(read.toSorted()).toEqual(written.toSorted());
  });

  it('gives the standby the offsets of groups that have read records from before the failback', async () => {
    expect(await east.consume(LATE_GROUP, backlog.name, 0)).toHaveLength(11_999);
    expect(await east.problems()).toMatch(/group shop-late: .* would read about 11,?999 records again/);
    expect(await east.problems()).toMatch(/group shop-reader: has no offsets on the standby for orders\/2/);
    await east.fams.succeed('provision');
    await east.fams.succeed('verify', '--only', 'mirror');
    const offsets = await west.tool('consumer-groups', ['--describe', '--all-groups']);
    // The columns are the partition, the offset, the log's end and the lag. The end may be a transaction marker.
    expect(offsets).toMatch(/shop-late +orders-backlog +0 +\d+ +\d+ +[01] /);
    expect(offsets).toMatch(/shop-reader +orders +2 +\d+ +\d+ +[01] /);
  });

  it('names what a wrong unit on the primary deletes on the standby too, before anything changes', async () => {
    await east.fams.writeInventory({ topics: [{ name: 'orders', partitions: 3, config: { 'retention.ms': '604800' } }, backlog] });
    const { what, warnings = [] } = await east.fams.fail(2, 'QUESTION_UNANSWERED', 'provision');
    expect(what).toContain('Nothing was changed');
    expect(warnings.filter(({ kind }) => kind === 'deletes-data').map(({ text }) => text)).toEqual([
      expect.stringMatching(/^orders: retention 7 d -> 10 min deletes/),
      expect.stringMatching(/^orders: retention 7 d -> 10 min \(on the standby west\) deletes/),
    ]);
  });

  it('erases a customer everywhere with the commands of the manual', async () => {
    const [topic, address] = ['orders-customers', 'ann@example.org'];
    const [backup, restored] = [join(bed.home, 'backup'), join(bed.home, 'restored')];
    const env = { RESTIC_REPOSITORY: join(bed.home, 'restic'), RESTIC_PASSWORD: 'secret', RESTIC_CACHE_DIR: join(bed.home, 'cache') };
    const [tombstone = '', search = '', forget = '', prune = ''] = manualBlocks('topics.md', 'sh', 'Erase a customer');
    const shell = async (block: string): Promise<string> => {
      const script = block.replaceAll(' customers', ` ${topic}`).replaceAll('/backups/shop', backup);
      const define = `fams_ops() { ${east.fams.textArgv().slice(0, 2).join(' ')} "$@"; }`;
      const { code, stdout, stderr } = await bed.operator(['sh', '-ec', `${define}\n${script.replaceAll('fams-ops ', 'fams_ops ')}`], {
        cwd: bed.home,
        env,
        timeoutMs: 120_000,
      });
      expect(code, stderr).toBe(0);
      return stdout;
    };
    const filesOnHosts = async (): Promise<readonly string[]> =>
      Promise.all([1, 2].map(async (host) => (await bed.user(host, ['sh', '-c', `grep -rlsF ${address} ~/kafka-* ~/.fams-ops`])).stdout));
    const seconds = { 'max.compaction.lag.ms': 2000, 'delete.retention.ms': 2000, 'file.delete.delay.ms': 1000 };
    const customers = { name: topic, partitions: 1, config: { 'cleanup.policy': 'compact', ...seconds } };
    await east.fams.writeInventory({ topics: [{ name: 'orders', partitions: 3 }, backlog, customers] });
    for (const site of [east, west]) await site.fams.succeed('provision', '--yes');
    await east.kcat(['-P', '-t', topic, '-K', ':'], `${address}:Ann\nbob@example.org:Bob\n`);
    await waitUntil(
      'the address on both clusters',
      120_000,
      async () => (await filesOnHosts()).every((files) => files !== '') || 'one lacks it',
    );
    await east.fams.succeed('backup', backup);
    // This is the copy that the monitor makes.
    const offSite = new Restic(backup, 'east', 'one', env);
    await offSite.open(true);
    await offSite.copy();
    expect(await shell(`grep -rlF ${address} ${backup}`)).toContain(topic);

    await shell(tombstone);
    await waitUntil('compaction', 240_000, async () => {
      await east.kcat(['-P', '-t', topic, '-K', ':', '-Z'], 'unused:\n');
      return (await shell(search)) || true;
    });
    await shell(forget.replace(/.*monitor install.*/, ''));
    await offSite.copy();
    await shell(prune);

    await waitUntil('the deletion of old segments', 30_000, async () => (await filesOnHosts()).join('') || true);
    await shell(
      `restic restore latest --target ${restored}; restic list blobs | while read -r _ id; do restic cat blob $id; done > ${restored}/blobs`,
    );
    expect(await shell(`grep -rlF ${address} ${backup} ${restored} || true`)).toBe('');
    expect(await shell(`grep -rlF bob@example.org ${restored}`)).toMatch(/blobs/);
    expect(await east.problems()).not.toContain(topic);
  }, 900_000);

  it('purges a mirrored topic on both clusters', async () => {
    await east.kcat(['-P', '-t', backlog.name], 'old\n');
    const before = new Date().toISOString();
    await east.kcat(['-P', '-t', backlog.name], 'new\n');
    await waitUntil('the copy', 60_000, async () => (await west.dump(backlog.name)).join().includes('new') || 'not yet');
    for (const { fams } of [east, west]) {
      const { notes } = (await fams.succeed('topics', 'purge', backlog.name, '--before', before, '--confirm', backlog.name)).result;
      expect(notes.join()).toContain(`--before ${before}" on both clusters`);
    }
    expect(await Promise.all([east.dump(backlog.name), west.dump(backlog.name)])).toEqual([
      [expect.stringContaining('new')],
      [expect.stringContaining('new')],
    ]);
    expect(await east.problems()).not.toContain('mirror.records');
    await east.fams.fail(5, 'DATA_REFUSED', 'topics', 'purge', 'orders-customers', '--confirm', 'orders-customers');
  });
});
