// Inventories that point away from the existing data, a disk that is not mounted after a reboot, and the supported ways to move data.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bedAvailable, startBed, type Bed } from '../support/bed.js';
import { describeRun, Fams, type CliRun } from '../support/fams.js';
import { BASE, Faults } from '../support/faults.js';
import { Kcat } from '../support/kcat.js';
import { waitUntil } from '../support/wait-until.js';

const available = bedAvailable();
const HOSTS = [1, 2, 3];
const TOPIC = 'lonely';
const [FIRST, SECOND] = ['/home/fams/kafka-logs', '/home/fams/disk2/kafka'];
const RECORDS = Array.from({ length: 600 }, (_, i) => `page${i}|1|0.5|1`);

describe.skipIf(!available.ok)(`moved data directories${available.ok ? '' : `: ${available.reason}`}`, () => {
  let bed: Bed;
  let fams: Fams;
  let faults: Faults;
  let kcat: Kcat;

  interface Change {
    readonly kafka?: string;
    readonly zookeeper?: string;
    readonly third?: string;
    readonly more?: string;
  }
  /** The replication factor is 1, so any data that is left behind shows up as missing records. */
  const write = ({
    kafka = `config: { log.dirs: "${FIRST},${SECOND}" }`,
    zookeeper = '',
    third = '',
    more = '',
  }: Change = {}): Promise<void> =>
    fams.writeText(
      `cluster: fams\nssh: { identityFile: ${bed.keyFile} }\n` +
        `hosts: [192.168.1.1, 192.168.1.2, { address: 192.168.1.3${third} }]\n` +
        `zookeeper: { heap: 128m${zookeeper} }\nkafka: { heap: 256m, ${kafka} }\n` +
        `topics: [{ name: ${TOPIC}, partitions: 12, replicationFactor: 1 }]\n${more}`,
    );
  const succeeds = async (...args: readonly string[]): Promise<void> => {
    const run = await fams.run(...args);
    expect(run.code, describeRun(run)).toBe(0);
  };
  const refusalOf = (run: CliRun): readonly [number, string, string] => {
    expect(run.error, describeRun(run)).toBeDefined();
    const { code, what, causes = [{ what }] } = run.error;
    return [run.code, code, causes.map((cause) => cause.what).join('\n')];
  };
  const processes = async (): Promise<readonly string[]> => {
    const { result } = await fams.run('status');
    return result.services.map(({ host, component, pid, startedAt }) => `${host} ${component} ${String(pid)} ${String(startedAt)}`);
  };
  const mount = (): Promise<string> => faults.root(2, ['mount', '--bind', '/var/disk2', '/home/fams/disk2']);
  /** Expects every record exactly once, and unchanged broker ids. */
  const expectAllRecords = async (): Promise<void> => {
    expect((await kcat.consume(TOPIC)).toSorted()).toEqual(RECORDS.toSorted());
    expect((await kcat.metadata()).brokers.map(({ id }) => id).toSorted()).toEqual([0, 1, 2]);
  };

  beforeAll(async () => {
    bed = await startBed({ hosts: 3, rootfs: 'java' });
    fams = new Fams(bed);
    faults = new Faults(bed);
    kcat = new Kcat(bed, HOSTS);
    await faults.root(2, ['install', '-d', '-o', 'fams', '-g', 'fams', '/var/disk2', '/home/fams/disk2']);
    await mount();
    await write();
    await succeeds('provision');
    await kcat.produce(TOPIC, RECORDS);
  });
  afterAll(async () => {
    await bed.stop();
  });

  it('plan and provision refuse changed data directories, a changed chroot or a changed home, and restart nothing', async () => {
    const before = await processes();
    const changes: readonly (readonly [Change, string, RegExp])[] = [
      [{ kafka: 'config: { log.dirs: /home/fams/disk1/kafka }' }, 'DATA_REFUSED', /broker 0 on 192\.168\.1\.1 is running with its data in/],
      [{ kafka: `config: { log.dirs: ${FIRST} }` }, 'DATA_REFUSED', /is running with its data in \/home\/fams\/disk2\/kafka/],
      [{ kafka: `chroot: /other, config: { log.dirs: "${FIRST},${SECOND}" }` }, 'DATA_REFUSED', /stores its topics under \/ in ZooKeeper/],
      [{ more: 'paths: { home: /home/fams/new }\n' }, 'IDENTITY_REFUSED', /"fams" is installed in \/home\/fams on 192\.168\.1\.1/],
    ];
    for (const [change, code, what] of changes) {
      await write(change);
      const [plan, provision] = [refusalOf(await fams.run('plan')), refusalOf(await fams.run('provision'))];
      expect(provision).toEqual([5, code, expect.stringMatching(what)]);
      expect(plan).toEqual(provision);
    }
    await write();
    expect(await processes()).toEqual(before);
    await succeeds('provision');
    expect(await processes()).toEqual(before);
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
    await succeeds('start');
    await fams.healthy();
    await expectAllRecords();
  });

  it('no records are lost when a broker is stopped, its directory is moved with the identity file, and provision runs', async () => {
    const moved = '/home/fams/disk1/kafka';
    await write({ third: `, kafka: { config: { log.dirs: "${moved},${SECOND}" } }` });
    const [, , what] = refusalOf(await fams.run('provision'));
    expect(what).toContain('is running with its data in /home/fams/kafka-logs');
    await succeeds('stop', 'kafka', '--limit', '192.168.1.3');
    expect(refusalOf(await fams.run('provision'))[2]).toContain('has its data in /home/fams/kafka-logs');
    await bed.user(3, ['sh', '-c', `mkdir -p /home/fams/disk1 && mv ${FIRST} ${moved}`]);
    await succeeds('provision');
    await expectAllRecords();
    const again = await fams.run('provision');
    expect([again.code, again.result.changes], describeRun(again)).toEqual([0, 0]);
  });

  it('broker ports change with a rolling restart, ZooKeeper ports only while the brokers are stopped', async () => {
    const third = `, kafka: { config: { log.dirs: "/home/fams/disk1/kafka,${SECOND}" } }`;
    const ports = `ports: { broker: 19092 }, config: { log.dirs: "${FIRST},${SECOND}" }`;
    await write({ third, kafka: ports });
    await succeeds('provision', '--allow', 'downtime');
    kcat = new Kcat(bed, HOSTS, 19092);
    await expectAllRecords();
    await write({ third, kafka: ports, zookeeper: ', ports: { client: 12181 }' });
    expect(refusalOf(await fams.run('provision'))[2]).toMatch(/connects to ZooKeeper at 192\.168\.1\.1 on port 2181/);
    await succeeds('stop', 'kafka');
    await succeeds('provision');
    await expectAllRecords();
  });

  it('an empty directory replaces a lost one only after the user runs the suggested command', async () => {
    await succeeds('stop', 'kafka', '--limit', '192.168.1.3');
    await bed.user(3, ['mv', SECOND, `${SECOND}.away`]);
    const run = await fams.run('provision');
    expect(refusalOf(run)[1]).toBe('DATA_REFUSED');
    const remedy = /empty directory, run on 192\.168\.1\.3: (.*)$/.exec(run.error.todo.join('\n'))?.[1];
    expect((await bed.user(3, ['sh', '-c', remedy ?? 'false'])).code).toBe(0);
    await succeeds('provision');
    expect((await kcat.metadata()).brokers.map(({ id }) => id).toSorted()).toEqual([0, 1, 2]);
  });
});
