// Inventories that point away from the existing data, a disk that is not mounted after a reboot, and the supported ways to move data.
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun, type CliRun } from '../support/bed/fams.js';
import { BASE } from '../support/faults/faults.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { Kcat } from '../support/clients/kcat.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const TOPIC = 'lonely';
const [FIRST, SECOND] = ['/home/fams/kafka-logs', '/home/fams/disk2/kafka'];
const RECORDS = Array.from({ length: 600 }, (_, i) => `page${i}|1|0.5|1`);

const logDirs = (...dirs: readonly string[]) => ({ kafka: { config: { 'log.dirs': dirs.join() } } });
const inventory: TestInventory = {
  zookeeper: { heap: '128m' },
  kafka: { ...logDirs(FIRST, SECOND).kafka, heap: '256m' },
  // The replication factor is 1, so any data that is left behind shows up as missing records.
  topics: [{ name: TOPIC, partitions: 12, replicationFactor: 1 }],
};
const MOVED = '/home/fams/disk1/kafka';
const THIRD_MOVED: TestInventory = { hosts: [1, 2, { address: 3, ...logDirs(MOVED, SECOND) }] };

describeCluster('moved data directories', { hosts: 3, inventory, deploy: 'nothing' }, ({ bed, fams, faults, kcat }) => {
  let client = kcat;
  const refusalOf = (run: CliRun): readonly [number, string, string] => {
    expect(run.error, describeRun(run)).toBeDefined();
    const { code, what, causes = [{ what }] } = run.error;
    return [run.code, code, causes.map((cause) => cause.what).join('\n')];
  };
  const mount = (): Promise<string> => faults.root(2, ['mount', '--bind', '/var/disk2', '/home/fams/disk2']);
  /** Expects every record exactly once, and unchanged broker ids. */
  const expectAllRecords = async (): Promise<void> => {
    expect((await client.consume(TOPIC)).toSorted()).toEqual(RECORDS.toSorted());
    expect((await client.metadata()).brokers.map(({ id }) => id).toSorted()).toEqual([0, 1, 2]);
  };

  beforeAll(async () => {
    await faults.root(2, ['install', '-d', '-o', 'fams', '-g', 'fams', '/var/disk2', '/home/fams/disk2']);
    await mount();
    await fams.succeed('provision');
    await client.produce(TOPIC, RECORDS);
  });

  it('plan and provision refuse changed data directories, a changed chroot or a changed home, and restart nothing', async () => {
    const before = await fams.processes();
    const changes: readonly (readonly [TestInventory, string, RegExp])[] = [
      [logDirs(MOVED), 'DATA_REFUSED', /broker 0 on 192\.168\.1\.1 is running with its data in/],
      [logDirs(FIRST), 'DATA_REFUSED', /is running with its data in \/home\/fams\/disk2\/kafka/],
      [{ kafka: { chroot: '/other' } }, 'DATA_REFUSED', /stores its topics under \/ in ZooKeeper/],
      [{ paths: { home: '/home/fams/new' } }, 'IDENTITY_REFUSED', /"fams" is installed in \/home\/fams on 192\.168\.1\.1/],
    ];
    for (const [change, code, what] of changes) {
      await fams.writeInventory(change);
      const [plan, provision] = [refusalOf(await fams.run('plan')), refusalOf(await fams.run('provision'))];
      expect(provision).toEqual([5, code, expect.stringMatching(what)]);
      expect(plan).toEqual(provision);
    }
    await fams.writeInventory();
    expect(await fams.processes()).toEqual(before);
    await fams.succeed('provision');
    expect(await fams.processes()).toEqual(before);
  });

  it('the broker does not start on an unmounted disk after a reboot, and verify reports it as critical', async () => {
    await bed.kill(2);
    await bed.boot(2);
    const boot = (component: string) => bed.user(2, ['sh', `${BASE}/bin/service.sh`, 'boot', BASE, component]);
    expect((await boot('zookeeper')).code).toBe(0);
    await boot('kafka');
    await waitUntil('the supervisor to wait for the disk', 60_000, async () => {
      const { stdout } = await bed.user(2, ['cat', `${BASE}/run/kafka.failing`]);
      return stdout.includes('waiting for the data directory /home/fams/disk2/kafka') || stdout;
    });
    const missingIdentity =
      /^Data directory \/home\/fams\/disk2\/kafka of Kafka broker 1 on 192\.168\.1\.2 has lost its identity file fams-ops\.json/;
    for (const command of ['start', 'plan', 'provision'])
      expect(refusalOf(await fams.run(command)), command).toEqual([5, 'DATA_REFUSED', expect.stringMatching(missingIdentity)]);
    const verify = await fams.run('verify', '--fast');
    expect(
      verify.result.checks.filter(({ id, status }) => id === 'host.identity' && status === 'crit').map(({ target }) => target),
    ).toEqual(['192.168.1.2/kafka']);
    await mount();
    await fams.succeed('start');
    await fams.healthy();
    await expectAllRecords();
  });

  it('no records are lost when a broker is stopped, its directory is moved with the identity file, and provision runs', async () => {
    await fams.writeInventory(THIRD_MOVED);
    const [, , what] = refusalOf(await fams.run('provision'));
    expect(what).toContain('is running with its data in /home/fams/kafka-logs');
    await fams.succeed('stop', 'kafka', '--limit', '192.168.1.3', '--yes');
    expect(refusalOf(await fams.run('provision'))[2]).toContain('has its data in /home/fams/kafka-logs');
    await bed.user(3, ['sh', '-c', `mkdir -p /home/fams/disk1 && mv ${FIRST} ${MOVED}`]);
    await fams.succeed('provision');
    await expectAllRecords();
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it('broker ports change with a rolling restart, ZooKeeper ports only while the brokers are stopped', async () => {
    const kafka = { ports: { broker: 19092 } };
    await fams.writeInventory(THIRD_MOVED, { kafka });
    await fams.succeed('provision', '--allow', 'downtime');
    client = new Kcat(bed, HOSTS, 19092);
    await expectAllRecords();
    await fams.writeInventory(THIRD_MOVED, { kafka, zookeeper: { ports: { client: 12181 } } });
    expect(refusalOf(await fams.run('provision'))[2]).toMatch(/connects to ZooKeeper at 192\.168\.1\.1 on port 2181/);
    await fams.succeed('stop', 'kafka');
    await fams.succeed('provision');
    await expectAllRecords();
  });

  it('an empty directory replaces a lost one only after the user runs the suggested command', async () => {
    await fams.succeed('stop', 'kafka', '--limit', '192.168.1.3', '--yes');
    await bed.user(3, ['mv', SECOND, `${SECOND}.away`]);
    const run = await fams.run('provision');
    expect(refusalOf(run)[1]).toBe('DATA_REFUSED');
    const remedy = /To allow that, run on 192\.168\.1\.3: (.*)$/.exec(run.error.todo.join('\n'))?.[1];
    expect((await bed.user(3, ['sh', '-c', remedy ?? 'false'])).code).toBe(0);
    await fams.succeed('provision');
    expect((await client.metadata()).brokers.map(({ id }) => id).toSorted()).toEqual([0, 1, 2]);
  });
});
