// Adds advertise, tls, jvmOptions, quota and manage to a running Kafka 4 cluster under an acks=all producer, and removes them again.
import { X509Certificate } from 'node:crypto';
import { readFile, rename, writeFile, appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import type { DeployResult } from '../../src/flows/provision/result.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';
import { describeRun, type CliRun } from '../support/bed/fams.js';
import { BASE } from '../support/faults/faults.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { KAFKA_4_SOFTWARE, softwareJars, streamsJar } from '../support/clients/kafka-jars.js';
import { fromManual, manualBlocks } from '../support/manual/manual-page.js';
import { SMALL_JVM, startSteadyProducer, steadyRecords } from '../support/clients/steady-producer.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
/** The operator's own address in the test bed. */
const GATEWAY = '192.168.1.250';
/** Forwards port 1909N to port 9093 of host N. */
const NAT = `const net = require('net');
for (const host of [1, 2, 3]) net.createServer((client) => {
  const broker = net.connect(9093, '192.168.1.' + host);
  require('stream').pipeline(client, broker, client, () => { client.destroy(); broker.destroy(); });
}).listen(19090 + host, '${GATEWAY}');`;
const STREAMS_USER =
  manualBlocks('access.md', 'yaml')
    .join('')
    .split('\n')
    .find((line) => line.includes('name: counter')) ?? '';

interface Settings {
  readonly advertise?: string;
  /** Files in the PKI directory. */
  readonly tls?: readonly [certificate: string, key: string] | undefined;
  readonly jvmOption?: string;
  readonly quota?: { produce: string; consume: string };
}

const options: ClusterOptions = {
  hosts: HOSTS.length,
  generation: KAFKA_4,
  inventory: {
    access: 'closed',
    streaming: false,
    kafka: { config: { 'offsets.topic.num.partitions': 3, 'transaction.state.log.num.partitions': 3 } },
    topics: [{ name: 'orders' }, { name: 'order-counts' }, { name: 'steady' }],
  },
  deploy: 'nothing',
  timeout: 1_200_000,
};

describeCluster('production settings', options, ({ bed, fams, faults, kcat }) => {
  let pki: CompanyCa;
  let producer: Awaited<ReturnType<typeof startSteadyProducer>>;
  const acknowledged: string[] = [];
  const ALL: Settings = {
    advertise: GATEWAY,
    tls: ['kafka.crt', 'kafka.key'],
    jvmOption: '-XX:MaxGCPauseMillis=25',
    quota: { produce: '5MB', consume: '20MB' },
  };

  const write = async ({ advertise, tls, jvmOption, quota }: Settings): Promise<void> => {
    await fams.writeInventory({
      hosts: HOSTS.map((host) => ({ address: host, advertise: advertise && `${advertise}:1909${host}` })),
      kafka: { jvmOptions: jvmOption === undefined ? [] : [jvmOption] },
      tls: tls && { certificate: `pki/${tls[0]}`, key: `pki/${tls[1]}`, ca: 'pki/root.crt' },
      users: [{ name: 'shop', read: ['*'], write: ['steady'], quota }],
    });
    // `users` is the last key of the file.
    await appendFile(fams.inventory, `${STREAMS_USER}\n`);
  };
  const restarted = ({ result }: CliRun<DeployResult>): string =>
    result.actions
      .filter(({ kind }) => kind === 'service-restart')
      .map(({ component }) => component)
      .join();
  const configFile = (user: string): string => join(bed.home, `${user}.properties`);
  const configs = (...args: readonly string[]): Promise<string> =>
    faults.tool(
      1,
      'kafka-configs.sh',
      '--bootstrap-server',
      `${bed.address(1)}:9094`,
      '--command-config',
      `${BASE}/conf/tools.properties`,
      '--entity-type',
      'users',
      '--entity-name',
      'shop',
      ...args,
    );
  const startProducer = async (): Promise<void> => {
    producer = await startSteadyProducer(bed, await readFile(configFile('shop'), 'utf8'), 'steady');
  };
  const stopProducer = async (): Promise<void> => {
    const report = await producer.stop();
    expect(report.failed, report.stderr).toBe(0);
    acknowledged.push(...steadyRecords(report));
  };
  /** The subject of the certificate behind the NAT, which openssl verifies against the company's root. */
  const presented = async (host: number): Promise<string | undefined> => {
    const verify = ['-CAfile', join(pki.dir, 'root.crt'), '-verify_ip', GATEWAY, '-verify_return_error'];
    const { code, stdout } = await bed.operator(['openssl', 's_client', '-connect', `${GATEWAY}:1909${host}`, ...verify], {
      timeoutMs: 60_000,
    });
    return code === 0 ? /^subject=CN ?= ?(.*)/m.exec(stdout)?.[1] : undefined;
  };

  beforeAll(async () => {
    pki = new CompanyCa(join(bed.home, 'pki'));
    pki.issue('kafka', `IP:${GATEWAY}`, 90, 'rsa');
    pki.issue('renewed', `IP:${GATEWAY}`);
    pki.issue('expired', `IP:${GATEWAY}`, -1);
    pki.issue('other', 'DNS:other.example.com');
    bed.spawnOperator([process.execPath, '-e', NAT]);
    await write({});
    await fams.succeed('provision');
    await clientCertificate(bed);
    await fams.succeed('client-config', '--user', 'shop', '--output', configFile('shop'));
  }, 1_200_000);

  it.for([
    ['a wrong key', { tls: ['kafka.crt', 'renewed.key'] }, /does not match/],
    ['an expired certificate', { tls: ['expired.crt', 'expired.key'] }, /expired at/],
    ['a missing intermediate', { tls: ['kafka-alone.crt', 'kafka.key'] }, /CN=intermediate.*is in neither/],
    ['a wrong name', { tls: ['other.crt', 'other.key'] }, /not valid for 192.168.1.250/],
    ['a bad JVM option', { jvmOption: '-XX:+NoSuchOption' }, /Unrecognized VM option 'NoSuchOption'/],
    ['a JMX port without a password file', { jvmOption: '-Dcom.sun.management.jmxremote.port=9999' }, /Password file not found/],
  ] as const)('refuses %s before any restart', async ([, settings, cause]) => {
    await write({ ...ALL, ...settings });
    const run = await fams.run('provision');
    expect(JSON.stringify(run.error), describeRun(run)).toMatch(cause);
    await write({});
    expect((await fams.succeed('plan')).result.changes).toBe(0);
  });

  it('adds advertise, jvmOptions and quota with one rolling restart of the brokers', async () => {
    await startProducer();
    await write({ ...ALL, tls: undefined });
    expect(restarted(await fams.succeed('provision'))).toBe('kafka,kafka,kafka');
    expect((await fams.succeed('provision')).result.changes).toBe(0);
    expect((await faults.commands(1)).find((line) => line.includes(' kafka.Kafka '))).toContain('-XX:MaxGCPauseMillis=25');
    expect(await configs('--describe')).toMatch(/consumer_byte_rate=2\.0E7, producer_byte_rate=5000000\.0/);
    await stopProducer();
  });

  it('keeps the previous name in the certificate when advertise changes', async () => {
    await write({ ...ALL, tls: undefined, advertise: 'other.example.com' });
    await fams.run('provision', '--limit', bed.address(1));
    const { subjectAltName } = new X509Certificate(await faults.run(1, ['cat', `${BASE}/conf/node.crt`]));
    expect(subjectAltName).toBe(`IP Address:${bed.address(1)}, DNS:other.example.com, IP Address:${GATEWAY}`);
    await write({ ...ALL, tls: undefined });
    await fams.succeed('provision');
  });

  it('warns in client-config if it cannot add the CA from tls', async () => {
    await write({ ...ALL, tls: ['kafka.crt', 'renewed.key'] });
    const { stdout, stderr } = await bed.operator(fams.textArgv('client-config'));
    expect(stdout + stderr).toMatch(/only the CAs that the brokers use now.*does not match/s);
  });

  it('adds tls once the client has both CAs', async () => {
    await write(ALL);
    expect((await fams.succeed('plan')).result.notes.join()).toContain('--keep-password');
    await fams.succeed(...fromManual('security.md', 'client-config --user shop --keep-password'), '--output', configFile('shop'));
    await startProducer();
    expect(restarted(await fams.succeed('provision'))).toBe('kafka,kafka,kafka');
    expect((await fams.succeed('provision')).result.changes).toBe(0);
    expect(await Promise.all(HOSTS.map(presented))).toEqual(['kafka', 'kafka', 'kafka']);
  });

  it('loads a renewed certificate with another subject and key type without a restart', async () => {
    await write({ ...ALL, tls: ['renewed.crt', 'renewed.key'] });
    expect(restarted(await fams.succeed('provision'))).toBe('');
    expect(await Promise.all(HOSTS.map(presented))).toEqual(['renewed', 'renewed', 'renewed']);
    await rename(pki.dir, `${pki.dir}.away`);
    expect((await fams.succeed('provision')).result.changes).toBe(0);
    await rename(`${pki.dir}.away`, pki.dir);
  });

  it('reloads a renewed certificate even if a restart is planned', async () => {
    await write({ ...ALL, jvmOption: '-XX:MaxGCPauseMillis=30' });
    expect(JSON.stringify((await fams.succeed('plan')).result)).toContain(', without a restart');
  });

  it('refuses a new advertised name on a machine without the key', async () => {
    await write({ ...ALL, advertise: 'other.example.com', tls: ['other.crt', 'absent.key'] });
    expect((await fams.run('provision')).error.what).toContain('current certificate does not cover other.example.com');
    await write({ ...ALL, tls: ['renewed.crt', 'renewed.key'] });
  });

  it('reports and repairs a quota that was changed by hand', async () => {
    await configs('--alter', '--add-config', 'producer_byte_rate=9000000');
    expect((await fams.run('verify', '--only', 'kafka.users')).result.status).toBe('warn');
    expect((await fams.succeed('provision')).result.changes).toBe(1);
  });

  it("runs the manual's Streams application with exactly-once processing", async () => {
    await fams.succeed(...fromManual('access.md', 'client-config --user counter'), '--output', configFile('counter'));
    expect(await readFile(configFile('counter'), 'utf8')).toContain(`${GATEWAY}:19091`);
    await writeFile(join(bed.home, 'Counter.java'), manualBlocks('access.md', 'java').join(''));
    await writeFile(join(bed.home, 'orders.txt'), 'tea\nmilk\ntea\n');
    await fams.succeed('topics', 'produce', 'orders', join(bed.home, 'orders.txt'), '--header', 'source=test');
    expect((await kcat.records('orders'))[0]?.headers).toEqual(['source', 'test']);
    const classPath = `${join(await softwareJars(KAFKA_4_SOFTWARE), '*')}:${await streamsJar(bed.home)}`;
    const app = bed.spawnOperator(['java', ...SMALL_JVM, `-Djava.io.tmpdir=${bed.home}`, '-cp', classPath, 'Counter.java'], {
      cwd: bed.home,
    });
    let output = '';
    for (const stream of [app.stdout, app.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    await waitUntil('the counts', 240_000, async () => {
      const counts = Object.fromEntries((await kcat.records('order-counts')).map(({ key, payload }) => [key ?? '', payload]));
      return (counts['tea'] === '2' && counts['milk'] === '1') || JSON.stringify(counts) + output.slice(-2000);
    });
    const repartition = (await kcat.metadata()).topics.find(({ topic }) => topic.endsWith('-repartition'))?.topic ?? '';
    await waitUntil(
      'the purge of the repartition topic',
      240_000,
      async () => (await kcat.consume(repartition)).length === 0 || output.slice(-2000),
    );
    const changelog = (await kcat.metadata()).topics.find(({ topic }) => topic.endsWith('-changelog'))?.topic ?? '';
    expect((await fams.fail(5, 'RISK_REFUSED', 'topics', 'delete', changelog, '--confirm', changelog)).what).toContain('keeps its state');
    await fams.fail(5, 'RISK_REFUSED', 'topics', 'purge', repartition, '--confirm', repartition);
    app.kill('SIGKILL');
    expect((await fams.succeed('plan')).result.notes).toEqual([]);
  });

  it('lets backup read through the NAT with a client config, and says what that user cannot read', async () => {
    const source = ['--bootstrap-server', `${GATEWAY}:19092`, '--command-config', configFile('shop')];
    const run = await fams.run('backup', join(bed.home, 'backup'), ...source, '--topics', 'orders');
    expect(run, describeRun(run)).toMatchObject({ code: 3, result: { topics: [{ records: 3 }] } });
    expect(run.result.missing.join()).toContain('ACLs');
  });

  it('removes all keys, and the private key from the hosts', async () => {
    await write({});
    expect(restarted(await fams.succeed('provision'))).toBe('kafka,kafka,kafka');
    expect((await fams.succeed('provision')).result.changes).toBe(0);
    expect(await faults.run(1, ['cat', `${BASE}/conf/listener.pem`])).toBe('');
    expect(await configs('--describe')).not.toContain('byte_rate');
  });

  it('has failed no write', async () => {
    await stopProducer();
    expect((await kcat.consume('steady')).toSorted()).toEqual(acknowledged.toSorted());
  });
});
