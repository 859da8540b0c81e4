// Fills the disk of each host in turn and then frees it. All services and the hot list must recover.
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { CheckReport } from '../../src/model/check.js';
import { describeCluster } from '../support/cluster-fixture.js';
import { hostsWith } from '../support/inventory.js';
import { waitUntil } from '../support/wait-until.js';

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

  /** Uses `verify`, which reads ZooKeeper, because Kafka 0.8.2.1 brokers report a stale ISR. */
  const isrProblem = async (): Promise<CheckReport | undefined> =>
    (await fams.run('verify', '--only', 'kafka.isr')).result.checks.find(({ status }) => status === 'warn' || status === 'crit');
  const inSync = async (): Promise<true | string> => (await isrProblem())?.message ?? true;

  it.each([
    [2, 'the worker and its executor'],
    [1, 'the master and the driver'],
    [3, 'the producer'],
  ])('recovers host %i, which runs %s', async (host) => {
    await bed.fill(host);
    await sleep(FULL_MS);
    const run = await fams.run('verify', '--fast');
    expect(run.result.checks.filter(({ id, status }) => id === 'host.ports' && status === 'crit')).toEqual([]);
    await bed.drain(host);
    const drained = Date.now();
    await waitUntil('all services to run', RECOVERY_MS, running);
    // The broker either catches up on its own or needs the restart that verify suggests.
    await waitUntil('all replicas to be in sync', RECOVERY_MS, inSync).catch(async () => {
      const [, command = ''] = /"fams-ops ([^"]*)"/.exec((await isrProblem())?.fix ?? '') ?? [];
      expect(command).toMatch(/^restart kafka --limit /);
      await stream.done(...command.split(' '));
      await waitUntil('all replicas to be in sync', RECOVERY_MS, inSync);
    });
    await stream.listOf(
      'a hot list after the disk was freed',
      ({ batchTime }) => Date.parse(batchTime) > drained + 10_000 || batchTime,
      RECOVERY_MS,
    );
    await stream.caughtUp();
  });
});
