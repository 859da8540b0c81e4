// Follows docs/backup.md on both Kafka generations. kcat writes the source data and compares it with what was restored.
import { randomBytes } from 'node:crypto';
import { truncate, cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { added, dataFiles, expectSame, killWhen } from '../support/fixtures/backup.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { fromManual } from '../support/manual/manual-page.js';
import { KAFKA_4, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const TOPICS = ['bulk', 'orders', 'prices'];
const BULK_RECORDS = 400_000;
const WAIT_MS = 240_000;
const numbered = (count: number, line: (i: number) => string): readonly string[] => Array.from({ length: count }, (_, i) => line(i));

const options = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: HOSTS.length,
  inventory: {
    kafka: {
      config: {
        'log.cleaner.backoff.ms': 500,
        'log.cleaner.dedupe.buffer.size': 8_000_000,
        ...(generation !== KAFKA_4 && { 'log.cleaner.enable': true }),
      },
    },
    streaming: false,
    topics: [
      { name: 'bulk' },
      { name: 'orders' },
      { name: 'prices', partitions: 1, config: { 'cleanup.policy': 'compact', 'segment.ms': 100, 'min.cleanable.dirty.ratio': 0.01 } },
    ],
  },
});

describeGenerations('backup and restore', options, ({ bed, generation, fams, faults, kcat }) => {
  const isKafka4 = generation === KAFKA_4;
  const dir = join(bed.home, 'backup');
  /** The value that the group `billing` reads next. */
  let nextValue: string | undefined;

  const manual = <Command extends string>(command: Command) => {
    const [name, ...args] = fromManual('backup.md', command);
    return [name, ...args.map((arg) => (arg === '/backups/shop' ? dir : arg))] as const;
  };
  const count = async (topic: string): Promise<number> => (await kcat.ends(topic, 3)).reduce((sum, end) => sum + end, 0);

  beforeAll(async () => {
    await kcat.produce(
      'bulk',
      numbered(BULK_RECORDS, (i) => `${i} ${'x'.repeat(200)}`),
    );
    for (const codec of ['none', 'gzip', 'snappy', ...(isKafka4 ? ['lz4', 'zstd'] : [])])
      await kcat.produceKeyed(
        'orders',
        [...numbered(300, (i) => `${codec}-${i}:ü ${i}`), ':no key', 'no value:'],
        '-z',
        codec,
        ...(isKafka4 ? ['-H', `codec=${codec}`, '-H', 'codec'] : []),
      );
  });

  it.runIf(isKafka4)('has a source with committed and aborted transactions', async () => {
    await kcat.awaitCoordinator('orders', 'tx');
    await kcat.produce(
      'orders',
      numbered(30, (i) => `committed ${i}`),
      'gzip',
      'tx',
    );
    const before = await count('orders');
    const child = bed.spawnOperator(['kcat', '-b', `${bed.address(1)}:9092`, '-P', '-t', 'orders', '-X', 'transactional.id=tx']);
    child.stdin.write(numbered(5000, (i) => `aborted ${i}\n`).join(''));
    await waitUntil('the open transaction', WAIT_MS, async () => {
      const { stdout } = await bed.operator([
        'kcat',
        '-b',
        `${bed.address(1)}:9092`,
        '-C',
        '-t',
        'orders',
        '-e',
        '-q',
        '-X',
        'isolation.level=read_uncommitted',
      ]);
      return stdout.includes('aborted 1') || `still ${before} records`;
    });
    child.kill('SIGKILL');
    await kcat.produce('orders', ['after the abort'], 'none', 'tx');
    expect((await kcat.consume('orders')).filter((line) => line.startsWith('aborted'))).toEqual([]);
  });

  it('has a compacted source with a group offset in a gap', async () => {
    await kcat.produceKeyed(
      'prices',
      numbered(2000, (i) => `${i % 10 === 0 ? `unique${i}` : 'same'}:${i}`),
    );
    let round = 0;
    await waitUntil('compaction', WAIT_MS, async () => {
      await kcat.produceKeyed('prices', [`roll${round++}:0`]);
      const { length } = await kcat.records('prices');
      return length < 1000 || `${length} records`;
    });
    if (isKafka4)
      await faults.tool(
        1,
        'kafka-consumer-groups.sh',
        ...generation.entry(bed.address(1)),
        '--group',
        'billing',
        '--topic',
        'prices',
        '--reset-offsets',
        '--to-offset',
        '1005',
        '--execute',
        '--timeout',
        '50000',
      );
    else await faults.importOffsets(1, 'billing', 'prices', [1005]);
    nextValue = (await kcat.records('prices')).find(({ offset }) => offset >= 1005)?.payload ?? undefined;
    expect(nextValue).toBe('1010');
  });

  it('continues a killed backup, and then adds only what is new', async () => {
    await killWhen(fams, 'the first file', async () => (await dataFiles(dir)).length > 0, ...manual('backup /backups/shop'));
    const { topics } = (await fams.succeed(...manual('backup /backups/shop'))).result;
    expect(topics.map(({ name, records }) => [name, records])).toEqual(
      await Promise.all(TOPICS.map(async (name) => [name, (await kcat.dump(name)).length])),
    );
    const files = await dataFiles(dir);
    await kcat.produce('orders', ['one more']);
    expect(added(await fams.succeed(...manual('backup /backups/shop --keep 30d')))).toBe(1);
    expect((await dataFiles(dir)).filter((name) => !files.includes(name))).toHaveLength(1);
    await fams.succeed(...manual('backup /backups/shop --check'));
  });

  it('refuses a topic that has other records, and a damaged backup', async () => {
    expect((await fams.run('restore', dir, '--yes')).error).toMatchObject({ code: 'DATA_REFUSED', exitCode: 5 });
    const damaged = join(bed.home, 'damaged');
    await cp(dir, damaged, { recursive: true });
    await truncate(join(damaged, (await dataFiles(damaged)).find((name) => name.includes('/orders/')) ?? ''), 100);
    expect((await fams.run('backup', damaged, '--check')).error.code).toBe('BACKUP_INVALID');
    expect((await fams.run('restore', damaged, '--topics', 'orders', '--as', 'broken', '--yes')).error.code).toBe('BACKUP_INVALID');
  });

  it('restores to a point in time, and later adds the rest', async () => {
    const [before, until] = [await kcat.dump('orders'), new Date().toISOString()];
    await kcat.produce('orders', ['bad deployment']);
    await fams.succeed('backup', dir);
    const [restore, ...flags] = manual("restore /backups/shop --topics orders --as orders-restored --until '2026-12-24 09:00'");
    const args = [restore, ...flags.slice(0, -2)] as const;
    await fams.succeed(...args, '--until', until, '--yes');
    expectSame(await kcat.dump('orders-restored'), before);
    expect(added(await fams.succeed(...args, '--yes'))).toBe(1);
    expectSame(await kcat.dump('orders-restored'), await kcat.dump('orders'));
    await kcat.produce('orders-restored', ['foreign']);
    expect((await fams.run(...args, '--yes')).error.code).toBe('DATA_REFUSED');
    expect(JSON.stringify((await fams.succeed('history')).result.events)).toContain('restored 1 record from a backup');
  });

  it('keeps both copies of a topic that was deleted and created again', async () => {
    await fams.succeed('backup', dir, '--topics', 'orders-restored');
    await fams.succeed('topics', 'delete', 'orders-restored', '--confirm', 'orders-restored');
    await fams.succeed('restore', dir, '--topics', 'orders', '--as', 'orders-restored', '--yes');
    await kcat.produce('orders-restored', numbered(300, String));
    const { topics } = (await fams.succeed('backup', dir)).result;
    expect(topics.filter(({ name }) => name === 'orders-restored').map(({ current }) => current)).toEqual([false, true]);
  });

  it('reads the cluster without an inventory', async () => {
    const source = ['--bootstrap-server', `${bed.address(1)}:9092`, '--topics', 'orders,prices'];
    const external = join(bed.home, 'external');
    if (!isKafka4)
      expect(await fams.run('backup', external, ...source)).toMatchObject({
        code: 3,
        result: { missing: [expect.stringMatching(/group.*--zookeeper/), expect.stringMatching(/config.*--zookeeper/)] },
      });
    const { topics } = (await fams.succeed('backup', external, ...source, ...(isKafka4 ? [] : generation.entry(bed.address(1))))).result;
    expect(topics).toMatchObject([{ records: (await kcat.dump('orders')).length }, { groups: ['billing'] }]);
  });

  it('rebuilds a destroyed cluster, although the restore is killed twice and a broker crashes', async () => {
    const wanted = await Promise.all(TOPICS.map((topic) => kcat.dump(topic)));
    await fams.succeed('destroy', '--data', '--confirm', 'fams');
    await fams.succeed(...manual('provision'));
    expect((await fams.run('backup', dir)).error).toMatchObject({
      code: 'DATA_REFUSED',
      what: expect.stringContaining('another cluster') as unknown,
    });
    await fams.succeed(...manual('restore /backups/shop --plan'));
    const restore = [...manual('restore /backups/shop'), '--yes'];
    // A slow link keeps the restore running long enough to interrupt it.
    for (const host of HOSTS) await bed.slow(host, 1, '40mbit');
    for (const share of [0.1, 0.3])
      await killWhen(fams, 'restored records', async () => (await count('bulk')) > share * BULK_RECORDS, ...restore);
    const { result: unfinished } = await fams.run('verify', '--only', 'kafka.topics');
    expect(unfinished.checks.find(({ target }) => target === 'bulk')).toMatchObject({ id: 'kafka.topics', status: 'warn' });
    const [killedAt, running] = [await count('bulk'), fams.succeed(...restore)];
    await waitUntil('more restored records', WAIT_MS, async () => (await count('bulk')) > killedAt + 30_000 || 'not yet');
    await faults.signal(2, 'kafka', 'KILL');
    for (const host of HOSTS) await bed.fast(host);
    await running;
    for (const [i, topic] of TOPICS.entries()) expectSame(await kcat.dump(topic), wanted[i] ?? []);
    await waitUntil(
      'the crashed broker',
      WAIT_MS,
      async () => (await fams.run('verify', '--only', 'kafka.isr')).code === 0 || 'not in sync',
    );
    expect((await fams.succeed('plan')).result.actions.filter(({ kind }) => kind.startsWith('topic'))).toEqual([]);
  });

  it('lets the consumer group continue at the same record', async () => {
    const group = isKafka4 ? ['--group', 'billing'] : ['--consumer.config', '/tmp/billing.properties'];
    await faults.run(1, ['sh', '-c', 'echo group.id=billing >/tmp/billing.properties']);
    const read = await faults.tool(
      1,
      'kafka-console-consumer.sh',
      ...generation.entry(bed.address(1)),
      ...group,
      '--topic',
      'prices',
      '--max-messages',
      '1',
    );
    expect(read.trim().split('\n').at(-1)).toBe(nextValue);
  });

  it('says which record exceeds the limit of the target, and continues once it is raised', async () => {
    const [file, large] = [join(bed.home, 'record'), join(bed.home, 'large')];
    await writeFile(file, randomBytes(300_000));
    await kcat.produceFile('prices', 'large', file);
    await fams.succeed('backup', large, '--topics', 'prices');
    await faults.topics(
      1,
      '--create',
      '--topic',
      'small',
      '--partitions',
      '1',
      '--replication-factor',
      '3',
      '--config',
      'max.message.bytes=100000',
    );
    const restore = ['restore', large, '--as', 'small', '--yes'];
    expect((await fams.run(...restore)).error).toMatchObject({
      code: 'TOPIC_FAILED',
      what: expect.stringMatching(/has 3000\d\d bytes/) as unknown,
    });
    await faults.configure(1, 'small', { 'max.message.bytes': '1000000' });
    await fams.succeed(...restore);
    expect((await kcat.ends('small', 1))[0]).toBe((await fams.succeed('backup', large, '--check')).result.topics[0]?.records);
  });

  it('does not call a backup complete while a partition is offline', async () => {
    await faults.topics(
      1,
      '--create',
      '--topic',
      'lonely',
      '--replica-assignment',
      String((await kcat.metadata()).brokers.find(({ name }) => name.startsWith(bed.address(3)))?.id),
    );
    await kcat.produce('lonely', ['record']);
    await faults.service(3, 'stop', 'kafka', '60');
    const partial = join(bed.home, 'partial');
    expect((await fams.run('backup', partial, '--topics', 'lonely,prices')).error).toMatchObject({
      code: 'NOT_READY',
      what: expect.stringContaining('lonely/0') as unknown,
    });
    expect((await fams.run('backup', partial, '--check')).code).toBe(3);
    await fams.run('start');
    expect(added(await fams.succeed('backup', partial, '--topics', 'lonely,prices'))).toBe(1);
  });
});
