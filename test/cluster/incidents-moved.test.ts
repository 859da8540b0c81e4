// A Kafka 4 cluster that comes back with new addresses or expired certificates, repaired only with what fams-ops prints.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import type { Bed } from '../support/bed/bed.js';
import { describeCluster, type TestCluster } from '../support/bed/cluster-fixture.js';
import type { TestHost, TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { adminFlags, clientCertificate } from '../support/clients/kafka-4-client.js';
import { followRemedies } from '../support/faults/follow-remedies.js';
import { changeAddress, expireCertificates, startAtBoot, stdoutOf } from '../support/faults/moved.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const BASE = '/home/fams/.fams-ops/fams';
const PASSWORD = 'a-password-from-before-the-move';
const SMALL: TestInventory = {
  streaming: false,
  kafka: { config: { 'offsets.topic.num.partitions': 1 } },
  // A snapshot, as every cluster has after an hour.
  controller: { config: { 'metadata.log.max.snapshot.interval.ms': 20_000 } },
  topics: [{ name: 'orders', partitions: 3 }],
};
const ACCEPT = { accept: /^fams-ops (provision|stop)/ };
const OPTIONS = { generation: KAFKA_4, inventory: SMALL, timeout: 900_000 };

const onAll = (act: (host: number) => Promise<unknown>): Promise<unknown> => Promise.all(HOSTS.map(act));

/** Cuts the power, and boots hosts 1, 2 and 3 at these addresses, without their services. */
async function moveTo(bed: Bed, addresses: readonly number[]): Promise<void> {
  await onAll(bed.kill);
  await onAll((host) => bed.boot(host));
  for (const [i, address] of addresses.entries()) await changeAddress(bed, i + 1, address);
}

function printLogsOnFailure({ bed }: TestCluster): void {
  beforeEach(({ onTestFailed }) => {
    onTestFailed(async () => {
      for (const host of HOSTS)
        console.log((await bed.user(host, ['tail', '-n', '20', `${BASE}/log/controller.log`, `${BASE}/log/kafka.log`])).stdout);
    });
  });
}

const named = (addresses: readonly number[]): TestInventory => ({ hosts: addresses.map((address, i) => ({ name: `n${i + 1}`, address })) });

describeCluster('three hosts', { ...OPTIONS, hosts: 3, deploy: 'nothing', inventory: { ...SMALL, access: 'closed' } }, (cluster) => {
  const { bed, fams, faults, kcatOn } = cluster;
  const hostsFile = join(bed.dir, 'hosts');
  const acknowledged: string[] = [];
  printLogsOnFailure(cluster);

  /** The bed has no DNS server, so the names are in hosts files, and SSH gets the IP addresses. */
  async function pointNamesAt(addresses: readonly number[]): Promise<void> {
    const input = ['127.0.0.1 localhost', ...addresses.map((address, i) => `${bed.address(address)} h${i + 1}`), ''].join('\n');
    await writeFile(hostsFile, input);
    await onAll((host) => stdoutOf(bed.exec(host, ['tee', '/etc/hosts'], { input })));
    const hosts = addresses.map((address, i): TestHost => ({ address: `h${i + 1}`, ssh: { host: bed.address(address) } }));
    await fams.writeInventory({ hosts });
  }

  function kcatByName(input: string, ...args: readonly string[]): Promise<string> {
    const script = 'mount --bind "$0" /etc/hosts && exec kcat -b h2:9094,h3:9094 -t orders "$@"';
    return stdoutOf(
      bed.operator(['unshare', '--mount', 'sh', '-c', script, hostsFile, ...adminFlags(bed), ...args], { input, timeoutMs: 120_000 }),
    );
  }

  async function produceByName(record: string): Promise<true> {
    await kcatByName(`${record}\n`, '-P', '-X', 'acks=all');
    acknowledged.push(record);
    return true;
  }

  async function expectRecovered(addresses: readonly number[]): Promise<void> {
    const record = `after-${acknowledged.length}`;
    await kcatOn(...addresses).produce('orders', [record]);
    acknowledged.push(record);
    expect(await kcatOn(...addresses).consume('orders')).toEqual(expect.arrayContaining(acknowledged));
  }

  /** Uses Kafka's tool, because Kafka 4 rejects the SCRAM login of older versions of kcat. */
  async function offsetsSeenByShop(address: number): Promise<string> {
    const input = [
      'security.protocol=SASL_SSL',
      'ssl.truststore.type=PEM',
      `ssl.truststore.location=${BASE}/conf/ca.crt`,
      'sasl.mechanism=SCRAM-SHA-512',
      `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="shop" password="${PASSWORD}";`,
    ].join('\n');
    await stdoutOf(bed.user(1, ['tee', '/tmp/shop.properties'], { input }));
    return faults.tool(
      1,
      'kafka-get-offsets.sh',
      '--bootstrap-server',
      `${bed.address(address)}:9093`,
      '--command-config',
      '/tmp/shop.properties',
    );
  }

  beforeAll(async () => {
    await pointNamesAt(HOSTS);
    await fams.succeedDespite(['kafka.advertised'], 'provision');
    // The user is not in the inventory, so provision could not create it again.
    const admin = ['--bootstrap-server', 'h1:9094', '--command-config', `${BASE}/conf/tools.properties`];
    await Promise.all([
      faults.tool(1, 'kafka-configs.sh', ...admin, '--alter', '--user', 'shop', '--add-config', `SCRAM-SHA-512=[password=${PASSWORD}]`),
      faults.tool(2, 'kafka-acls.sh', ...admin, '--add', '--allow-principal', 'User:shop', '--operation', 'All', '--topic', 'orders'),
    ]);
    await clientCertificate(bed);
    await waitUntil('a first write', 60_000, () => produceByName('first'));
  }, OPTIONS.timeout);

  it('with DNS names return at new IP addresses without any command', async () => {
    await moveTo(bed, [31, 32, 33]);
    await pointNamesAt([31, 32, 33]);
    await onAll((host) => startAtBoot(bed, host));
    await waitUntil('a write after the move', 240_000, () => produceByName('second'));
    expect((await kcatByName('', '-C', '-e', '-q')).split('\n')).toEqual(expect.arrayContaining(acknowledged));
    const checks = 'host.config,kafka.addresses,controller.quorum,kafka.isr';
    await waitUntil('a full quorum and ISR', 120_000, () => fams.succeed('verify', '--fast', '--only', checks).then(() => true));
  });

  it('return at new addresses after a power cut that left torn logs of different length', async () => {
    await bed.kill(1);
    await waitUntil('a write without the first host', 120_000, () => produceByName('third'));
    await moveTo(bed, [11, 12, 13]);
    await onAll((host) => bed.user(host, ['sh', '-c', 'for log in kafka-controller/*/*.log; do head -c 99 /dev/zero >>"$log"; done']));
    await fams.writeInventory({ hosts: [11, 12, 13] });
    const { cause, commands } = await followRemedies(fams, ACCEPT);
    expect([cause.id, commands[0]]).toEqual(['kafka.addresses', 'fams-ops provision --allow quorum']);
    await expectRecovered([11, 12, 13]);
    expect((await offsetsSeenByShop(11)).match(/^[\w-]+:\d+/gm)).toEqual(['orders:0', 'orders:1', 'orders:2']);
  });

  it.each(['started at boot', 'stopped'])('renew expired certificates of services that are %s', async (state) => {
    await moveTo(bed, [11, 12, 13]);
    await onAll((host) => expireCertificates(bed, host, bed.address(10 + host)));
    if (state !== 'stopped') await onAll((host) => startAtBoot(bed, host));
    const { cause, commands } = await followRemedies(fams, ACCEPT);
    expect([cause.id, commands[0]]).toEqual(['kafka.certificates', 'fams-ops provision --allow downtime']);
    await expectRecovered([11, 12, 13]);
  });

  it('return with swapped addresses under a producer, although the repair is killed twice', async () => {
    const producer = kcatOn(11, 12, 13).write('orders', 'swap');
    await waitUntil('acknowledged writes', 60_000, () => Promise.resolve(producer.acknowledged.length > 0 || 'none'));
    await moveTo(bed, [12, 13, 11]);
    await onAll((host) => startAtBoot(bed, host));
    await fams.writeInventory(named([12, 13, 11]));
    await fams.fail(5, 'RISK_REFUSED', 'provision');
    await fams.killAt(/Write the new addresses/, 'provision', '--allow', 'quorum', '--yes');
    await fams.killAt(/Prepare the hosts/, 'provision', '--allow', 'quorum', '--yes');
    await followRemedies(fams, ACCEPT);
    await producer.stop();
    acknowledged.push(...producer.acknowledged);
    await expectRecovered([11, 12, 13]);
    expect((await fams.succeed('provision')).result.changes).toBe(0);
  });

  it('return without an unreachable host, which follows later', async () => {
    // After a power cut, Kafka would wait for this broker if it had been in sync.
    await faults.service(3, 'stop', 'kafka', '60');
    await moveTo(bed, [21, 22, 23]);
    await bed.cut(3);
    await fams.writeInventory(named([21, 22, 23]));
    await fams.exitWith(4, 'provision', '--allow', 'quorum');
    expect((await fams.run('provision', '--allow', 'quorum', '--without', 'n3', '--yes')).error).toBeUndefined();
    expect(await kcatOn(21, 22).consume('orders')).toEqual(expect.arrayContaining(acknowledged));
    await bed.heal(3);
    const { cause, commands } = await followRemedies(fams, ACCEPT);
    expect([cause.id, commands[0]]).toEqual(['kafka.addresses', 'fams-ops provision']);
    await expectRecovered([21, 22, 23]);
  });
});

describeCluster('a copy of the only host', { ...OPTIONS, hosts: 2, inventory: { ...SMALL, hosts: [1] } }, (cluster) => {
  const { bed, fams, kcatOn } = cluster;
  printLogsOnFailure(cluster);

  it('is refused while the original runs, and then takes over without --allow', async () => {
    await kcatOn(1).produce('orders', ['kept']);
    const archive = join(bed.dir, 'home.tar');
    const script = '"$0" exec 1 tar -C /home -c --format=posix fams >"$1" && "$0" exec 2 tar -C /home -x <"$1"';
    await bed.pause(1);
    await stdoutOf(bed.operator(['sh', '-c', script, join(import.meta.dirname, '../testbed/bed'), archive]));
    await bed.resume(1);
    await fams.writeInventory({ hosts: [2] });
    expect((await fams.fail(5, 'IDENTITY_REFUSED', 'provision', '--allow', 'quorum')).what).toContain(`still running at ${bed.address(1)}`);
    await bed.kill(1);
    await startAtBoot(bed, 2);
    const { cause, commands } = await followRemedies(fams, ACCEPT);
    expect([cause.id, commands[0]]).toEqual(['kafka.addresses', 'fams-ops provision']);
    expect(await kcatOn(2).consume('orders')).toEqual(['kept']);
  });
});
