// What a power cut of all hosts leaves of acknowledged records and committed offsets, if it drops every write that was not synced.
import { expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOSTS = [1, 2, 3];
const TIMEOUT_MS = 300_000;
const topics = [{ name: 'orders' }, { name: 'clicks', config: { 'flush.ms': 3_600_000 } }];
const options: ClusterOptions = {
  hosts: HOSTS.length,
  rootfs: 'systemd',
  disk: 'loop:2g',
  inventory: { streaming: false, topics, verify: { 'host.disk': { warnMegabytes: 100 } } },
  deploy: 'nothing',
};
const numbered = (name: string, count: number): readonly string[] => Array.from({ length: count }, (_, i) => `${name}-${i}`);

describeGenerations('durability', options, ({ bed, generation, fams, kcat }) => {
  const warnings = async (): Promise<readonly string[]> => ((await fams.run('plan')).result.warnings ?? []).map(({ text }) => text);
  const readAsGroup = async (): Promise<number> => {
    const group = ['-G', 'shop', '-X', 'auto.offset.reset=earliest', '-X', 'session.timeout.ms=6000', '-e', '-q', 'orders'];
    const { stdout } = await bed.operator(['kcat', '-b', `${bed.address(1)}:9092`, ...generation.kcat, ...group], {
      timeoutMs: TIMEOUT_MS,
    });
    return stdout.split('\n').length - 1;
  };

  it('check times the disks before anything is installed, and leaves no file', async () => {
    const found = (await fams.run('check')).result.checks.filter(({ id }) => id === 'host.fsync');
    expect(found.map(({ target, status }) => [target, status])).toEqual(HOSTS.map((host) => [bed.address(host), 'ok']));
    expect((await bed.user(1, ['find', '/home/fams', '-name', '*fsync*'])).stdout).toBe('');
  });

  it('the plan names the cost when the brokers begin to flush, and the risk when they cease to', async () => {
    for (const host of HOSTS) await bed.exec(host, ['loginctl', 'enable-linger', 'fams']);
    await fams.writeInventory({ kafka: { durability: 'replicate' } });
    await fams.succeed('provision');
    await fams.writeInventory();
    expect(await warnings()).toEqual([expect.stringMatching(/flush each batch.*halves.*kafka\.durability: replicate/)]);
    await fams.succeed('provision');
    await fams.writeInventory({ kafka: { durability: 'replicate' } });
    expect(await warnings()).toEqual([expect.stringMatching(/^orders: .*a power cut of all replicas loses acknowledged records/)]);
    await fams.writeInventory();
  });

  it('the cluster returns by itself with every acknowledged record and offset, except where a topic has its own flush.ms', async () => {
    await kcat.produce('orders', numbered('first', 100));
    // Kafka 0.8 has no group protocol that kcat can use.
    if (generation === KAFKA_4) expect(await readAsGroup()).toBe(100);
    const writer = kcat.write('orders', 'busy');
    await kcat.produce('clicks', numbered('click', 1000));
    await kcat.produce('orders', numbered('last', 1000));
    await bed.powerCut(...HOSTS);
    await Promise.all([writer.stop(), ...HOSTS.map((host) => bed.boot(host))]);
    await waitUntil('all replicas in sync', TIMEOUT_MS, async () => {
      const run = await fams.run('verify', '--only', 'kafka.isr,kafka.registered,host.service');
      return run.code === 0 || describeRun(run);
    });
    const found = await kcat.consume('orders');
    const kept = new Set(found);
    expect([...numbered('first', 100), ...numbered('last', 1000), ...writer.acknowledged].filter((one) => !kept.has(one))).toEqual([]);
    expect((await kcat.consume('clicks')).length).toBeLessThan(1000);
    if (generation === KAFKA_4) expect(await readAsGroup()).toBe(found.length - 100);
  });
});
