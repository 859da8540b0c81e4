// Rows in which hosts join, leave and lose their disks, and rows that tear down the cluster.
import { expect } from 'vitest';
import { Faults } from '../../support/faults/faults.js';
import type { Kcat } from '../../support/clients/kcat.js';
import { OffsetSamplers } from '../../support/bed/offset-samplers.js';
import { HOSTS } from './generations.js';
import { FIRST_RECORD } from './provision-rows.js';
import type { Row } from './row.js';
import { DEADLINE_MS, EXTRA_HOST, ORDERS, type SharedCluster } from './shared-cluster.js';

/** Keeps high latency on a busy test machine from pausing a reassignment. */
const NO_PAUSE = ['--pause-above', '60000'];

const sortedRecords = async (kcat: Kcat): Promise<readonly string[]> => (await kcat.consume(ORDERS)).toSorted();

/** Lists the partitions that have a replica on the host, according to kcat. */
async function replicasOn({ bed, kcat }: SharedCluster, host: number): Promise<readonly string[]> {
  const { brokers, topics } = await kcat.metadata();
  const broker = brokers.find(({ name }) => name.startsWith(`${bed.address(host)}:`));
  if (broker === undefined) throw new Error(`kcat sees no broker on host ${host}`);
  const names = topics.flatMap(({ topic, partitions }) =>
    partitions.filter(({ replicas }) => replicas.some(({ id }) => id === broker.id)).map(({ partition }) => `${topic}/${partition}`),
  );
  return names.toSorted();
}

export const HOST_ROWS: readonly Row[] = [
  {
    command: 'rebalance',
    title: 'moves replicas to a new broker',
    test: async (cluster) => {
      const records = await sortedRecords(cluster.kcat);
      await cluster.bed.boot(EXTRA_HOST);
      await cluster.writeInventory({ hosts: [...HOSTS, EXTRA_HOST] });
      await cluster.fams.succeed('provision');
      const before = await replicasOn(cluster, EXTRA_HOST);
      const { moves } = (await cluster.fams.succeed('rebalance', ...NO_PAUSE, ...cluster.generation.reassignmentFlags)).result;
      const gained = (await replicasOn(cluster, EXTRA_HOST)).filter((name) => !before.includes(name));
      expect(gained).not.toEqual([]);
      expect(moves.map(({ topic, partition }) => `${topic}/${partition}`)).toEqual(expect.arrayContaining(gained));
      expect(await sortedRecords(cluster.kcat)).toEqual(records);
    },
  },
  {
    command: 'drain',
    title: 'moves all replicas off a host and removes the throttle',
    test: async (cluster) => {
      const { bed, kcat, tools, generation } = cluster;
      const records = await sortedRecords(kcat);
      await cluster.fams.succeed('drain', bed.address(EXTRA_HOST), ...NO_PAUSE, ...generation.reassignmentFlags);
      expect(await replicasOn(cluster, EXTRA_HOST)).toEqual([]);
      expect(await cluster.underReplicated()).toEqual([]);
      expect(await sortedRecords(kcat)).toEqual(records);
      if (generation.id === 'kraft')
        for (const type of ['brokers', 'topics'])
          expect(await tools.run('kafka-configs.sh', '--describe', '--entity-type', type)).not.toContain('throttled');
    },
  },
  {
    command: 'destroy',
    title: 'removes the drained host from the running cluster',
    essential: true,
    test: async (cluster) => {
      const { bed, kcat } = cluster;
      await cluster.fams.succeed('destroy', '--confirm', 'fams', '--data', '--limit', bed.address(EXTRA_HOST));
      await cluster.writeInventory();
      // A Kafka 0.8 broker keeps former brokers in its metadata responses.
      if (cluster.generation.id === 'kraft')
        await expect.poll(async () => (await kcat.metadata()).brokers, { timeout: DEADLINE_MS }).toHaveLength(3);
      expect((await new Faults(bed).commands(EXTRA_HOST)).filter((line) => line.includes('kafka'))).toEqual([]);
      expect((await cluster.shell(EXTRA_HOST, 'ls -A')).join()).not.toMatch(/kafka|\.fams-ops/);
      await bed.kill(EXTRA_HOST);
    },
  },
  {
    command: 'replace',
    title: 'restores the replicas and the quorum membership of a host that lost its disk',
    essential: true,
    test: async (cluster) => {
      const { bed, generation } = cluster;
      const [records, replicas] = [await sortedRecords(cluster.kcat), await replicasOn(cluster, 3)];
      await bed.reinstall(3);
      // If the host led the quorum, nothing can be read until another leader is elected.
      await expect.poll(async () => (await cluster.fams.run('provision')).code, { timeout: DEADLINE_MS }).toBe(5);
      await cluster.fams.fail(5, 'IDENTITY_REFUSED', 'provision');
      const { verify } = (await cluster.fams.succeed('replace', bed.address(3))).result;
      await cluster.connect();
      const quorum = verify?.checks.find(({ id, target }) => id === `${generation.software.voter}.quorum` && target === 'cluster');
      expect(quorum).toMatchObject({ status: 'ok', value: '3/3' });
      expect(await replicasOn(cluster, 3)).toEqual(replicas);
      expect(await cluster.underReplicated()).toEqual([]);
      expect(await sortedRecords(cluster.kcat)).toEqual(records);
    },
  },
];

export const TEARDOWN_ROWS: readonly Row[] = [
  {
    command: 'destroy',
    title: 'keeps the data, which is available again after the next provision',
    test: async (cluster) => {
      expect((await cluster.fams.run('destroy')).code).toBe(2);
      await cluster.fams.succeed('destroy', '--confirm', 'fams');
      expect(await cluster.shell(2, 'ls')).toEqual(cluster.generation.dataDirs);
      await cluster.fams.succeed('provision');
      await cluster.connect();
      expect(await cluster.kcat.consume(ORDERS)).toContain(FIRST_RECORD);
      expect(await new OffsetSamplers(cluster.bed, HOSTS).running()).toHaveLength(3);
    },
  },
  {
    command: 'destroy',
    title: 'with --data removes everything',
    test: async (cluster) => {
      await cluster.fams.succeed('destroy', '--confirm', 'fams', '--data');
      expect(await new OffsetSamplers(cluster.bed, HOSTS).running()).toEqual([]);
      for (const host of HOSTS) expect((await cluster.shell(host, 'ls -A')).join()).not.toMatch(/kafka|spark|zk_data|\.fams-ops/);
    },
  },
];
