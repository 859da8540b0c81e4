// A service on two hosts, through the events of an ordinary week. A client that polls both hosts judges, and kcat counts its output.
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { askService, SERVICE, watchService, writeService } from '../support/applications/service.js';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestHost } from '../support/bed/inventory.js';
import { KAFKA_4, type StreamingGeneration } from '../support/bed/streaming-generations.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { BASE } from '../support/faults/faults.js';

const POLL = { timeout: 120_000, interval: 1000 };
const HOSTS = [2, 3];
/** See ZnodeAssignment.java. */
const LEASE_MS = 15_000;
/** A consumer group has lag, or rebalances, while its members restart. */
const DURING_UPDATES = ['kafka.lag'];

const hostsOf = ({ voter }: StreamingGeneration): readonly TestHost[] => hostsWith([], [[voter, 'kafka'], [], []]);

const optionsFor = (generation: StreamingGeneration): ClusterOptions => ({
  hosts: 3,
  rootfs: 'python',
  disk: '1200m',
  deploy: 'nothing',
  timeout: 600_000,
  inventory: {
    streaming: false,
    hosts: hostsOf(generation),
    topics: [
      { name: 'orders', partitions: 2 },
      { name: 'copies', partitions: 1 },
    ],
    ...(generation === KAFKA_4 && { access: 'closed', users: [{ name: 'shop', read: ['orders'], write: ['copies'] }] }),
  },
});

describeGenerations('a service with two instances', optionsFor, ({ bed, fams, faults, generation, kcatOn }) => {
  const consumes = generation === KAFKA_4;
  const user = consumes ? { user: 'shop' } : {};
  const api = { ...SERVICE, ...user, hosts: HOSTS.map((host) => bed.address(host)), before: ['sh', 'migrate.sh'] };
  /** A host without a role needs an application. */
  const idle = { name: 'idle', type: 'command' as const, file: 'idle', command: ['true'], host: bed.address(2), ...user };
  const onlyOnHost3 = [{ ...api, hosts: [bed.address(3)] }, idle];
  const sent: string[] = [];

  const launch = (...args: readonly string[]): Promise<unknown> => fams.succeedDespite(DURING_UPDATES, 'launch', '--yes', ...args);
  const versions = async (): Promise<readonly string[]> => (await askService(bed, HOSTS)).map((answer) => answer.replace(/ .*/, ''));
  const migrations = async (): Promise<string> =>
    (await Promise.all(HOSTS.map((host) => bed.user(host, ['cat', '/tmp/migrations'])))).map(({ stdout }) => stdout).join('');

  function write(version: string, prelude = '', migration = ''): void {
    writeService(fams, version, prelude);
    writeBesideInventory(fams, 'api/migrate.sh', `${migration}\necho ${version} >>/tmp/migrations\n`);
  }

  async function withoutOutage(work: () => Promise<unknown>): Promise<void> {
    const orders = Array.from({ length: 20 }, (_, i) => String(sent.length + i));
    sent.push(...orders);
    const produce = (): Promise<void> =>
      kcatOn(1).produceKeyed(
        'orders',
        orders.map((order) => `${order}:${order}`),
      );
    expect((await watchService(bed, HOSTS, () => Promise.all([work(), produce()]))).outages).toBe(0);
  }

  it('keeps the running instance and its state when host becomes hosts', async () => {
    write('v1');
    const install = ['install', '--quiet', '--only-binary', ':all:', '--python-version', '3.11', '--target', 'api'];
    if (consumes) await execa('python3', ['-m', 'pip', ...install, 'confluent-kafka==2.16.2'], { cwd: dirname(fams.inventory) });
    await fams.writeInventory(
      { applications: [{ ...SERVICE, ...user, host: bed.address(2) }] },
      { hosts: hostsOf(generation).slice(0, 2) },
    );
    await fams.succeed('provision');
    if (consumes) await clientCertificate(bed);
    await launch();
    expect(await askService(bed, HOSTS)).toEqual(['v1 1', 'down']);
    await fams.writeInventory({ applications: [api] });
    await fams.succeed('provision');
    await withoutOutage(launch);
    expect(await askService(bed, HOSTS)).toEqual(['v1 1', 'v1 1']);
    expect((await fams.succeed('launch', '--plan')).stdout).not.toContain('service-restart');
  });

  it('rolls an update, after one run of before', async () => {
    write('v2');
    await withoutOutage(() => launch('api'));
    expect([await versions(), await migrations()]).toEqual([['v2', 'v2'], 'v2\n']);
  });

  it('deploys nothing if before fails, also not at the next start', async () => {
    write('v3', '', 'echo "no such table"; exit 7');
    await withoutOutage(async () => {
      expect((await fams.fail(1, 'SERVICE_FAILED', 'launch', 'api')).what).toMatch(/status 7[^]*no such table/);
      await fams.succeedDespite([...DURING_UPDATES, 'application.state'], 'restart', 'api');
    });
    expect(await versions()).toEqual(['v2', 'v2']);
  });

  it('names the command that stops the hung before of a killed launch', async () => {
    write('v3b', '', 'sleep 900');
    await fams.killAt(/waiting for "before"/, 'launch', 'api', '--yes');
    write('v3c', '', 'echo corrected; exit 7');
    const child = fams.spawn('launch', 'api', '--yes');
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    const remedy = (): readonly string[] =>
      /interrupted launch is running; "fams-ops exec --limit (\S+) -- sh -c '(kill \d+)'"/.exec(output)?.slice(1) ?? [];
    await expect.poll(remedy, POLL).toHaveLength(2);
    const [host = '', script = ''] = remedy();
    await fams.succeed('exec', '--limit', host, '--', 'sh', '-c', script);
    await expect.poll(() => child.exitCode, POLL).toBe(1);
    expect(output).toContain('corrected');
  });

  it('ends with the previous version on both hosts if the second one fails', async () => {
    await faults.run(3, ['touch', '/tmp/odd']);
    write('v4', 'assert not os.path.exists("/tmp/odd"), "odd host"');
    await withoutOutage(async () => expect((await fams.fail(1, 'SERVICE_FAILED', 'launch', 'api')).what).toContain('odd host'));
    expect(await versions()).toEqual(['v2', 'v2']);
    expect((await fams.exitWith(3, 'verify', '--fast')).stdout).toContain('runs an earlier version');
  });

  it('converges after a killed launch, and replaces a damaged file', async () => {
    writeBesideInventory(fams, 'api/data.txt', 'intact');
    write('v5');
    await withoutOutage(async () => {
      await fams.killAt(/restart app-api/, 'launch', 'api', '--yes');
      const file = `${BASE}/bundles/app-api.code/data.txt`;
      await faults.run(3, ['sh', '-c', 'cp -p "$1" /tmp/was && printf broken >"$1" && touch -r /tmp/was "$1"', 'sh', file]);
      write('v6');
      await launch('api');
    });
    expect(await versions()).toEqual(['v6', 'v6']);
    expect(await faults.run(3, ['cat', `${BASE}/spark/applications/api/data.txt`])).toBe('intact');
  });

  it('fails the launch if the first instance crashes while the second is updated', async () => {
    write('v6b', 'threading.Timer(2.5, os._exit, [3]).start() if not os.path.exists("/tmp/odd") else time.sleep(4)');
    await fams.fail(1, 'SERVICE_FAILED', 'launch', 'api');
    expect(await versions()).toEqual(['v6', 'v6']);
    write('v6', 'import socketserver');
    await withoutOutage(() => launch('api'));
  });

  it('takes an exit with 0 for a failure', async () => {
    write('v6c', 'os._exit(0)');
    await withoutOutage(() => fams.fail(1, 'SERVICE_FAILED', 'launch', 'api'));
    expect(await versions()).toEqual(['v6', 'v6']);
    write('v6', 'import select');
    await launch('api');
  });

  it('refuses an update that listens only on localhost, unless the inventory says so', async () => {
    write('v6d', 'address = "127.0.0.1"');
    await withoutOutage(async () => expect((await fams.fail(1, 'SERVICE_FAILED', 'launch', 'api')).what).toContain('localhost only'));
    expect(await versions()).toEqual(['v6', 'v6']);
    await fams.writeInventory({ applications: [{ ...api, ready: { ...api.ready, host: 'localhost' } }] });
    await launch('api');
    await fams.writeInventory({ applications: [api] });
    await fams.run('launch', 'api', '--yes');
    const { impact, checks } = (await fams.exitWith(3, 'verify', '--fast')).result;
    expect(impact.headline).toContain('application api cannot be reached from other hosts');
    expect(checks.find(({ id }) => id === 'application.reach')?.message).toContain('localhost only');
    write('v6', 'import errno');
    await launch('api');
    expect(await versions()).toEqual(['v6', 'v6']);
  });

  it('is not renamed without consent to the downtime', async () => {
    await fams.writeInventory({ applications: [{ ...api, name: 'shop' }] });
    await fams.fail(5, 'RISK_REFUSED', 'launch', '--yes');
    await fams.writeInventory({ applications: [api] });
    expect(await versions()).toEqual(['v6', 'v6']);
  });

  it('keeps its version through a start at which its port is taken', async () => {
    const squat = 'python3 -m http.server 3000 >/dev/null 2>&1 & echo $! >/tmp/squatter';
    const onHost3 = ['api', '--limit', bed.address(3)] as const;
    await fams.succeed('stop', ...onHost3);
    await faults.run(3, ['sh', '-c', squat]);
    await expect.poll(async () => (await bed.user(3, ['bash', '-c', ': </dev/tcp/127.0.0.1/3000'])).code, POLL).toBe(0);
    expect((await fams.fail(1, 'SERVICE_FAILED', 'start', ...onHost3)).what).toContain('another process listens');
    await faults.run(3, ['sh', '-c', 'kill $(cat /tmp/squatter)']);
    await fams.succeed('restart', ...onHost3);
    expect((await fams.succeed('applications')).result.applications.map(({ failedUpdate }) => failedUpdate)).toEqual([null, null]);
  });

  it('gets the files of one instance back from a backup while the other serves', async () => {
    const backup = join(bed.home, 'backup');
    const startsOn = async (host: number): Promise<number> => Number((await askService(bed, [host])).join().split(' ')[1]);
    const [own, other] = [await startsOn(3), await startsOn(2)];
    await fams.succeed('backup', backup);
    await withoutOutage(async () => {
      await fams.succeed('restart', 'api');
      await fams.succeed('stop', 'api', '--limit', bed.address(3));
      await fams.fail(5, 'RISK_REFUSED', 'restore', backup, '--applications', 'api', '--yes');
      await fams.succeed('restore', backup, '--applications', 'api', '--limit', bed.address(3), '--yes');
      await launch();
    });
    expect([await startsOn(3), await startsOn(2)]).toEqual([own + 1, other + 1]);
  });

  it('stops no last ready instance', async () => {
    await faults.run(3, ['touch', '/tmp/sick']);
    await expect.poll(async () => (await fams.run('verify', '--fast')).stdout, POLL).toMatch(/1 of 2[^]*status 503|status 503[^]*1 of 2/);
    await withoutOutage(async () => {
      await fams.fail(5, 'RISK_REFUSED', 'restart', 'api', '--limit', bed.address(2));
      await fams.fail(5, 'RISK_REFUSED', 'stop', 'api', '--limit', bed.address(2));
      await fams.fail(5, 'RISK_REFUSED', 'exec', '--rolling', '--yes', '--limit', bed.address(2), '--', 'true');
      await faults.run(3, ['rm', '/tmp/sick']);
      await fams.healthy();
      await fams.succeed('exec', '--rolling', '--yes', ...api.hosts.flatMap((host) => ['--limit', host]), '--', 'true');
    });
  });

  it.runIf(consumes)('has copied each order, on both hosts', async () => {
    await expect.poll(async () => new Set(await kcatOn(1).consume('copies')), POLL).toEqual(new Set(sent));
    expect(new Set((await kcatOn(1).records('copies')).map(({ key }) => key)).size).toBe(2);
  });

  it.runIf(!consumes)('serves without ZooKeeper, which an application with one host must not', async () => {
    writeBesideInventory(fams, 'idle/README', '');
    await fams.writeInventory({ applications: [api, { ...idle, command: ['sleep', '86400'] }] });
    await launch('idle');
    const before = await askService(bed, HOSTS);
    await fams.succeed('stop', 'zookeeper', '--allow', 'quorum', '--allow', 'downtime', '--yes');
    const logOf = (name: string): Promise<string> => faults.run(2, ['cat', `${BASE}/log/app-${name}.log`]);
    await expect.poll(() => logOf('idle'), POLL).toContain('stopping the application: ZooKeeper does not respond');
    const [, lostAt = ''] = /^(\S+) fams-ops: ZooKeeper does not respond/m.exec(await logOf('api')) ?? [];
    expect(Date.parse(lostAt)).not.toBeNaN();
    while (Date.now() < Date.parse(lostAt) + 2 * LEASE_MS) expect(await askService(bed, HOSTS)).toEqual(before);
    expect(before).not.toContain('down');
    await fams.writeInventory({ applications: [api] });
    await fams.succeed('start', 'zookeeper');
    await launch('idle');
    await fams.healthy();
  });

  it('is updated while a host is lost, which catches up later', async () => {
    await bed.kill(3);
    expect((await fams.run('verify', '--fast')).stdout).toContain('1 of 2');
    write('v7');
    await fams.fail(5, 'RISK_REFUSED', 'launch', '--without', bed.address(3), '--yes');
    await bed.boot(3);
    await withoutOutage(launch);
    expect(await versions()).toEqual(['v7', 'v7']);
  });

  it('loses an instance to the inventory without a restart of the other', async () => {
    writeBesideInventory(fams, 'idle/README', '');
    const [, last] = await askService(bed, HOSTS);
    await fams.writeInventory({ applications: onlyOnHost3 });
    await withoutOutage(launch);
    expect(await askService(bed, HOSTS)).toEqual(['down', last]);
  });

  it('lets before see the files that it had before its removal', async () => {
    const counter = { ...idle, name: 'counter', file: 'counter', before: ['sh', 'count.sh'] };
    writeBesideInventory(
      fams,
      'counter/count.sh',
      'echo run >>"$(dirname "$(readlink count.sh)")/db"; cat "$(dirname "$(readlink count.sh)")/db" >/tmp/db',
    );
    for (const applications of [[...onlyOnHost3, counter], onlyOnHost3, [...onlyOnHost3, counter], onlyOnHost3]) {
      await fams.writeInventory({ applications });
      await launch('counter');
    }
    expect(await faults.run(2, ['cat', '/tmp/db'])).toBe('run\nrun\n');
  });

  it('stops a neighbour that exceeds its memory or fills the disk of the broker', async () => {
    const broker = await faults.pidOf(1, 'kafka');
    const hog = { name: 'hog', type: 'command' as const, file: 'hog.sh', host: bed.address(1), memory: '64m', ...user };
    const workers = 'for i in 1 2 3 4 5 6; do python3 -c "import time; a = b\'x\' * (20 << 20); time.sleep(600)" & done; wait';
    writeBesideInventory(fams, 'hog.sh', `#!/bin/sh\n${workers}\n`);
    await fams.writeInventory({ applications: [...onlyOnHost3, hog] });
    expect((await fams.fail(1, 'SERVICE_FAILED', 'launch', '--yes')).what).toContain('"memory" allows 64 MiB');
    writeBesideInventory(fams, 'hog.sh', '#!/bin/sh\nwhile :; do head -c 10000000 /dev/zero >>big; sleep 0.1; done\n');
    await fams.run('launch', 'hog', '--yes');
    await expect.poll(async () => (await fams.run('verify', '--fast')).stdout, POLL).toContain('it has filled the disk');
    await fams.run('stop', 'hog');
    await faults.run(1, ['cp', '/dev/null', `${BASE}/spark/applications/hog/big`]);
    const uploads = 'for i in $(seq 9999); do head -c 2000000 /dev/zero >/tmp/upload$i; sleep 0.05; done';
    writeBesideInventory(fams, 'hog.sh', `#!/bin/sh\n${uploads}\n`);
    await fams.run('launch', 'hog', '--yes');
    await expect.poll(async () => (await fams.run('verify', '--fast')).stdout, POLL).toContain('it has filled the disk');
    expect(await faults.run(1, ['ls', '/tmp'])).toContain('upload1');
    await kcatOn(1).produce('orders', ['still writable']);
    expect(await faults.pidOf(1, 'kafka')).toBe(broker);
  });
});
