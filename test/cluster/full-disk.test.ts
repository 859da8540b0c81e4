// Fills the disk of each host in turn and then frees it. All services and the hot list must recover.
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { hostsWith } from '../support/bed/inventory.js';
import { waitUntil } from '../support/runner/wait-until.js';

const hosts = hostsWith(['zookeeper', 'kafka'], [['spark-master', 'calculator'], ['spark-worker'], ['producer']]);
const inventory = { hosts, zookeeper: { heap: '128m' }, kafka: { heap: '256m' } };
const FULL_MS = 45_000;
const RECOVERY_MS = 240_000;

describeCluster('a full disk', { hosts: 3, disk: 'loop:1400m', inventory, deploy: 'streaming' }, ({ bed, fams, stream }) => {
  const running = async (): Promise<true | string> => {
    const { result } = await fams.run('status');
    const off = result.services.filter(({ state }) => state !== 'running');
    return off.length === 0 || off.map(({ host, component, state }) => `${component} on ${host}: ${state}`).join(', ');
  };

  it.each([
    [2, 'the worker and its executor'],
    [1, 'the master and the driver'],
    [3, 'the producer'],
  ])('recovers host %i, which runs %s', async (host) => {
    await bed.fill(host);
    await sleep(FULL_MS);
    const run = await fams.run('verify', '--fast');
    const critical = run.result.checks.filter(({ status }) => status === 'crit').map(({ id }) => id);
    expect(critical).toContain('host.disk');
    expect(critical).not.toContain('host.ports');
    await bed.drain(host);
    const drained = Date.now();
    await waitUntil('all services to run', RECOVERY_MS, running);
    // A Kafka 0.8 broker may lose a replica fetcher to a full disk. The restart is the remedy, and waits until all replicas are in sync.
    await fams.succeed('restart', 'kafka', '--limit', bed.address(host));
    await fams.succeed('verify', '--only', 'kafka.isr');
    await stream.listOf(
      'a hot list after the disk was freed',
      ({ batchTime }) => Date.parse(batchTime) > drained + 10_000 || batchTime,
      RECOVERY_MS,
    );
    await stream.caughtUp();
  });
});
