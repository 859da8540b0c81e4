// A plain program that counts in files, through restores and failovers. kcat judges the totals that it writes.
import { cp } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { installLibrdkafka, Site } from '../support/connect/mirror-pair.js';
import { BASE } from '../support/faults/faults.js';

const POLL = { timeout: 90_000, interval: 1000 };

/** Counts each order twice: in SQLite in FAMS_OPS_CHECKPOINT, and in a file in its working directory. Its group has another name. */
const COUNTER = `import json, os, signal, sqlite3
from confluent_kafka import Consumer, Producer

signal.signal(signal.SIGTERM, signal.default_int_handler)
kafka = json.load(open(os.environ["FAMS_OPS_KAFKA_CONFIG"]))
db = sqlite3.connect(os.environ["FAMS_OPS_CHECKPOINT"] + "/orders.db", isolation_level=None)
db.executescript("PRAGMA journal_mode=WAL; CREATE TABLE IF NOT EXISTS orders (value)")
consumer = Consumer({**kafka, "group.id": "shop-counts", "auto.offset.reset": "earliest", "enable.auto.commit": False})
producer = Producer(kafka)
consumer.subscribe(["orders"])
try:
    while True:
        record = consumer.poll(1)
        if record is None or record.error(): continue
        db.execute("INSERT INTO orders VALUES (?)", [record.value()])
        with open("seen", "a") as seen: seen.write(".")
        consumer.commit(record, asynchronous=False)
        producer.produce("orders-totals", "%d %d" % (db.execute("SELECT count(*) FROM orders").fetchone()[0], os.path.getsize("seen")))
        producer.flush()
finally:
    consumer.close()
`;

const options = { hosts: 3, rootfs: 'python', generation: KAFKA_4, deploy: 'nothing', timeout: 600_000 } as const;

describeCluster('the files of a plain program', options, ({ bed }) => {
  const counter = { name: 'counter', type: 'command' as const, file: 'counter', command: ['python3', 'count.py'], user: 'shop' };
  const topics = [
    { name: 'orders', partitions: 2 },
    { name: 'orders-totals', partitions: 1 },
  ];
  const east = new Site(bed, 'east', 1, { connect: { heap: '300m' }, topics, applications: [counter] });
  const west = new Site(bed, 'west', 2, {
    connect: { heap: '300m' },
    hosts: [
      { address: 2, roles: ['controller', 'kafka', 'connect'] },
      { address: 3, roles: [] },
    ],
    mirror: { from: 'east.yaml', topics: ['orders*'] },
    applications: [{ ...counter, host: bed.address(3) }],
  });
  const backup = join(bed.home, 'backup');
  const second = join(bed.home, 'second');
  let count = 0;

  /** Transaction markers take offsets that neither a restore nor the mirror keeps. */
  async function send(site: Site): Promise<void> {
    await site.kcat(['-P', '-t', 'orders', '-K', ':', '-X', 'transactional.id=shop-1'], 'a:1\nb:2\nc:3\nd:4\ne:5\n');
    count += 5;
  }

  async function expectExactTotal(site: Site): Promise<void> {
    await send(site);
    const totals = (): Promise<readonly string[]> => site.kcat(['-C', '-t', 'orders-totals', '-e', '-q']);
    await expect.poll(async () => (await totals()).at(-1), POLL).toBe(`${count} ${count}`);
    await expect
      .poll(async () => (await site.fams.run('groups')).result.groups, POLL)
      .toContainEqual(expect.objectContaining({ name: 'shop-counts', message: 'has no lag' }));
    expect((await totals()).at(-1)).toBe(`${count} ${count}`);
  }

  const launch = ({ fams }: Site): Promise<unknown> => fams.succeedDespite(['host.service', 'kafka.lag'], 'launch', '--yes');

  beforeAll(async () => {
    await Promise.all([installLibrdkafka(bed), east.fams.writeInventory(), west.fams.writeInventory()]);
    writeBesideInventory(east.fams, 'counter/count.py', COUNTER);
    const install = ['install', '--quiet', '--only-binary', ':all:', '--python-version', '3.11', '--target', 'counter'];
    await execa('python3', ['-m', 'pip', ...install, 'confluent-kafka==2.16.2'], { cwd: dirname(east.fams.inventory) });
    await east.downloadSoftware();
    await east.fams.succeed('provision');
    await east.issuePassword();
    await launch(east);
  }, 1_800_000);

  it('are saved while it runs, and come back with its offsets after they are lost', async () => {
    await expectExactTotal(east);
    expect((await east.fams.succeed('backup', backup)).result.applications).toMatchObject([{ name: 'counter', checkpoints: 1 }]);
    await expectExactTotal(east);
    await east.fams.fail(5, 'RISK_REFUSED', 'restore', backup, '--applications', 'counter', '--yes');
    await east.fams.succeed('stop', 'counter');
    await bed.user(1, ['rm', '-r', '/home/fams/.fams-ops/east/checkpoints/counter']);
    expect((await east.fams.exitWith(3, 'backup', backup)).result.missing.join()).toContain('is missing or outdated');
    expect((await east.fams.fail(1, 'NOT_READY', 'start', 'counter')).todo.join()).toContain('restore DIR --applications counter');
    await east.fams.succeed('restore', backup, '--applications', 'counter', '--yes');
    await launch(east);
    await expectExactTotal(east);
  });

  it('come back at the same record in a copy of their input that has other offsets, as after a takeover', async () => {
    const other = join(bed.home, 'earlier');
    await east.fams.succeed('backup', other);
    await expectExactTotal(east);
    await east.fams.succeed('stop', 'counter');
    const format = '{"time":%T,"key":"%k","value":"%s"}\\n';
    const logs = await Promise.all(
      ['0', '1'].map((partition) => east.kcat(['-C', '-t', 'orders', '-p', partition, '-e', '-q', '-f', format])),
    );
    await east.fams.succeed('topics', 'delete', 'orders', '--confirm', 'orders');
    await east.fams.succeed('provision');
    for (const [partition, records] of logs.entries()) {
      writeBesideInventory(east.fams, 'orders.jsonl', `${records.join('\n')}\n`);
      const file = join(dirname(east.fams.inventory), 'orders.jsonl');
      await east.fams.succeed('topics', 'produce', 'orders', file, '--input', 'json', '--partition', String(partition));
    }
    await east.fams.succeed('restore', other, '--applications', 'counter', '--yes');
    await launch(east);
    await expectExactTotal(east);
  });

  it('do not stay while a restore of their input sets the offsets back', async () => {
    const dir = join(bed.home, 'with-lag');
    await east.fams.succeed('stop', 'counter');
    await send(east);
    await east.fams.succeed('backup', dir);
    await launch(east);
    await expect.poll(async () => (await east.kcat(['-C', '-t', 'orders-totals', '-e', '-q'])).at(-1), POLL).toBe(`${count} ${count}`);
    await east.fams.succeed('stop', 'counter');
    await east.fams.succeed('topics', 'delete', 'orders', '--confirm', 'orders');
    const restore = ['restore', dir, '--topics', 'orders', '--yes'] as const;
    expect((await east.fams.fail(5, 'RISK_REFUSED', ...restore)).todo.join()).toContain('add --applications counter');
    await cp(dir, `${dir}-partial`, { recursive: true, filter: (path) => path !== join(dir, 'applications') });
    const partial = ['restore', `${dir}-partial`, '--topics', 'orders', '--plan'] as const;
    expect((await east.fams.fail(5, 'RISK_REFUSED', ...partial)).what).toContain('lacks the files of application counter');
    await east.fams.succeed(...partial, '--allow', 'data-loss');
    await east.fams.succeed(...restore, '--applications', 'counter');
    await launch(east);
    await expectExactTotal(east);
  });

  it('are rebuilt with the cluster', async () => {
    await east.fams.succeed('stop', 'counter');
    await send(east);
    await east.fams.succeed('backup', second);
    await east.fams.succeed('destroy', '--data', '--confirm', 'east');
    await east.fams.succeed('provision');
    expect((await east.fams.succeed('restore', second, '--yes')).result.applications).toMatchObject([{ checkpoint: 'restored' }]);
    await east.issuePassword();
    await launch(east);
    await expectExactTotal(east);
  });

  it('stay in a restore of the whole backup once the program has started, and the plan says so', async () => {
    const { applications } = (await east.fams.succeed('restore', second, '--plan')).result;
    expect(applications.flatMap(({ warnings }) => warnings).join()).toContain('its state in the backup is not restored');
  });

  it('follow a failover', async () => {
    await west.fams.succeed('provision');
    await west.issuePassword();
    expect(JSON.stringify(await west.fams.fail(5, 'RISK_REFUSED', 'failover', '--plan'))).toContain('fams-ops stop counter -i');
    await east.fams.succeed('stop', 'counter');
    await send(east);
    expect((await west.fams.succeed('failover', '--yes')).result.applications).toMatchObject([{ isCarried: true }]);
    await launch(west);
    await expectExactTotal(west);
  });

  it('are outdated on a host that has missed a failover and the failback', async () => {
    await west.fams.succeed('stop', 'counter');
    await bed.kill(3);
    expect((await east.fams.succeed('failover', '--yes')).result.applications).toMatchObject([{ isCarried: false }]);
    expect((await east.fams.fail(1, 'NOT_READY', 'launch')).what).toContain('is outdated');
    await east.fams.succeed('applications', 'reset', 'counter', '--yes');
    await east.fams.succeed('stop', 'counter');
    await bed.kill(1);
    await west.fams.succeed('failover', '--source-lost', '--allow', 'data-loss', '--yes');
    await bed.boot(3);
    expect((await west.fams.fail(1, 'NOT_READY', 'launch')).what).toContain('is outdated');
    await west.fams.succeed('applications', 'reset', 'counter', '--yes');
    // The other cluster is still lost.
    await west.fams.exitWith(3, 'launch', '--yes');
    await west.fams.succeed('verify', '--only', 'application');
  });
});

describeCluster(
  'the files of a scheduled command on Kafka 0.8.2.1',
  { hosts: 1, inventory: { streaming: false }, timeout: 600_000 },
  (cluster) => {
    it('are rebuilt with the cluster', async () => {
      const { bed, fams, faults } = cluster;
      const backup = join(bed.home, 'backup');
      writeBesideInventory(fams, 'job.sh', '#!/bin/sh\necho run >>"$FAMS_OPS_CHECKPOINT/runs"\n');
      await fams.writeInventory({ applications: [{ name: 'job', type: 'command', file: 'job.sh', every: '1h' }] });
      await fams.bundle();
      await fams.succeed('launch');
      await fams.succeed('backup', backup);
      await fams.succeed('destroy', '--data', '--confirm', 'fams');
      await fams.succeed('provision');
      await fams.succeed('restore', backup, '--yes');
      await fams.succeed('launch');
      expect(await faults.run(1, ['cat', `${BASE}/checkpoints/job/runs`])).toMatch(/^run\nrun\n?$/);
    });

    it('are missed after a restore if they were beside its code', async () => {
      const { bed, fams } = cluster;
      const backup = join(bed.home, 'partial');
      writeBesideInventory(fams, 'tally/run.sh', 'while :; do echo . >>"$(dirname "$(readlink -f "$0")")/tally.db"; sleep 1; done\n');
      await fams.writeInventory({ applications: [{ name: 'tally', type: 'command', file: 'tally', command: ['sh', 'run.sh'] }] });
      await fams.succeed('launch', '--yes');
      await expect.poll(async () => (await fams.run('backup', backup)).result.missing.join(), POLL).toContain('tally.db');
      await fams.succeed('destroy', '--data', '--confirm', 'fams');
      await fams.succeed('provision');
      await fams.exitWith(3, 'restore', backup, '--yes');
      expect((await fams.fail(1, 'NOT_READY', 'launch')).todo.join()).toContain('restore DIR --applications tally');
      expect((await fams.run('verify', '--only', 'application')).code).not.toBe(0);
      const restore = ['restore', backup, '--applications', 'tally', '--yes'] as const;
      expect((await fams.fail(5, 'RISK_REFUSED', ...restore)).what).toContain('lacks tally.db from beside its code');
      await fams.succeed(...restore, '--allow', 'data-loss');
      await fams.succeed('launch');
      await fams.succeed('verify', '--only', 'application');
    });
  },
);
