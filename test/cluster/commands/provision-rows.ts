// Rows that build the cluster and change its configuration.
import { expect } from 'vitest';
import { describeRun } from '../../support/bed/fams.js';
import { BASE } from '../../support/faults/faults.js';
import { unauthenticatedAccess } from '../../support/clients/kafka-4-client.js';
import { HOSTS } from './generations.js';
import type { Row } from './row.js';
import { ORDERS, RETENTION } from './shared-cluster.js';

export const FIRST_RECORD = 'page1|1|0.5|1';

export const BUILD_ROWS: readonly Row[] = [
  {
    command: 'plan',
    title: 'changes no host, and nothing can be started before provision',
    test: async (cluster) => {
      await cluster.writeInventory({ brokerConfig: {} });
      const plan = await cluster.fams.run('plan', '--exit-code');
      expect(plan.code, describeRun(plan)).toBe(10);
      expect(plan.result.changes).toBeGreaterThan(20);
      await cluster.fams.fail(1, 'NOT_READY', 'start');
      await cluster.fams.fail(1, 'NOT_READY', 'launch');
      expect(await cluster.shell(1, 'ls -A')).not.toContain('.fams-ops');
    },
  },
  {
    command: 'provision',
    title: 'installs three brokers that kcat can use, and passes the console round trip',
    essential: true,
    test: async (cluster) => {
      const { result } = await cluster.fams.succeed('provision');
      expect(result.notes.join()).not.toContain('will be compared');
      await cluster.connect();
      const { bed, kcat, generation } = cluster;
      expect(result.verify?.status).toBe('ok');
      expect(result.verify?.checks.find(({ id }) => id === 'kafka.console')?.status).toBe('ok');
      const { brokers } = await kcat.metadata();
      expect(brokers.map(({ name }) => name).toSorted()).toEqual(HOSTS.map((host) => `${bed.address(host)}:${generation.kcatPort}`));
      const partitions = await cluster.partitions(ORDERS);
      expect(partitions.map(({ replicas, isrs }) => `${isrs.length}/${replicas.length}`)).toEqual(['3/3', '3/3', '3/3']);
      await kcat.produce(ORDERS, [FIRST_RECORD]);
      expect(await kcat.consume(ORDERS)).toEqual([FIRST_RECORD]);
    },
  },
  {
    command: 'provision',
    title: 'changes nothing the second time, and no port accepts an unauthenticated client',
    only: 'kraft',
    test: async (cluster) => {
      expect((await cluster.fams.succeed('provision')).result.changes).toBe(0);
      expect(await unauthenticatedAccess(cluster.bed, 1, [9092, 9093, 9094, 9095])).toEqual([]);
    },
  },
];

export const CHANGE_ROWS: readonly Row[] = [
  {
    command: 'provision',
    title: 'leaves a used cluster unchanged: no restart and no lock',
    test: async (cluster) => {
      const state = async (): Promise<unknown> => [await cluster.fams.processes(), await cluster.shell(1, `ls -a ${BASE}`)];
      const before = await state();
      expect((await cluster.fams.succeed('provision')).result.changes).toBe(0);
      expect(await state()).toEqual(before);
      await cluster.fams.succeed('plan', '--exit-code');
    },
  },
  {
    command: 'verify',
    title: 'and provision cause no warnings in the service logs',
    only: 'zookeeper',
    test: async (cluster) => {
      // fams-ops does not wait for its session to close, so a busy ZooKeeper may see the disconnect first.
      const script = `grep -hE ' (WARN|ERROR|FATAL) ' ${BASE}/log/zookeeper.log ${BASE}/log/kafka.log | grep -v 'caught end of stream' || :`;
      const warnings = async (): Promise<readonly string[]> => (await Promise.all(HOSTS.map((host) => cluster.shell(host, script)))).flat();
      const before = await warnings();
      await cluster.fams.succeed('provision');
      await cluster.fams.succeed('verify', '--fast');
      expect((await warnings()).filter((line) => !before.includes(line))).toEqual([]);
    },
  },
  {
    command: 'plan',
    title: 'shows a changed broker config as a rolling restart, with the diff',
    test: async (cluster) => {
      await cluster.writeInventory();
      const { actions } = (await cluster.fams.succeed('plan')).result;
      const kinds = actions.map(({ kind }) => kind).toSorted();
      expect(kinds).toEqual(['elect', 'file', 'file', 'file', 'service-restart', 'service-restart', 'service-restart']);
      expect(actions.find(({ kind }) => kind === 'file')?.diff).toMatch(/^\+log\.retention\.hours=48$/m);
    },
  },
  {
    command: 'provision',
    title: 'performs a rolling restart under load without losing acknowledged records',
    test: async (cluster) => {
      const { kcat, generation } = cluster;
      const before = await cluster.fams.processes();
      const brokers = kcat.watchBrokers();
      const writing = kcat.write(ORDERS, 'roll');
      const run = await cluster.fams.run('provision').finally(() => writing.stop());
      expect(await brokers.stop()).toBeGreaterThanOrEqual(2);
      expect(run.code, describeRun(run)).toBe(0);
      const restarts = run.result.actions.filter(({ kind }) => kind === 'service-restart');
      expect(restarts.map(({ component }) => component)).toEqual(['kafka', 'kafka', 'kafka']);
      const stored = new Set(await kcat.consume(ORDERS));
      expect(writing.acknowledged.length).toBeGreaterThan(0);
      expect(writing.acknowledged.filter((line) => !stored.has(line))).toEqual([]);
      const unchanged = (await cluster.fams.processes()).filter((service) => before.includes(service) && service.includes(' running '));
      expect(unchanged.map((service) => service.split(' ')[1])).toEqual(HOSTS.map(() => generation.software.voter));
    },
  },
  {
    command: 'provision',
    title: 'refuses an inventory with different data directories',
    test: async (cluster) => {
      const before = await cluster.fams.processes();
      await cluster.writeInventory({ brokerConfig: { ...RETENTION, 'log.dirs': '/home/fams/elsewhere' } });
      try {
        for (const command of ['plan', 'provision']) await cluster.fams.fail(5, 'DATA_REFUSED', command);
      } finally {
        await cluster.writeInventory();
      }
      expect(await cluster.fams.processes()).toEqual(before);
    },
  },
];
