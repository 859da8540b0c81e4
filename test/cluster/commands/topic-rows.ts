// Rows for the `topics` commands.
import { expect } from 'vitest';
import { TOPIC } from '../../support/bed/streaming-generations.js';
import { HOSTS } from './generations.js';
import type { Row } from './row.js';
import { DEADLINE_MS, ORDERS, PARTITIONS, sum, type SharedCluster } from './shared-cluster.js';

/** Returns the total size of the segment files on each host, across all log directories. */
const bytesOnDisk = (cluster: SharedCluster, partition: string): Promise<readonly number[]> =>
  Promise.all(HOSTS.map(async (host) => Number(await cluster.shell(host, `cat kafka-logs*/${ORDERS}-${partition}/*.log | wc -c`))));

export const TOPIC_ROWS: readonly Row[] = [
  {
    command: 'topics',
    title: 'reports the record count that kcat sees and the bytes on disk',
    test: async (cluster) => {
      const { kcat } = cluster;
      const records = Array.from({ length: 40 }, (_, i) => `page${i % 8}|${i}`);
      await kcat.produce(ORDERS, records, 'snappy');
      const { topics } = (await cluster.fams.succeed('topics')).result;
      expect(topics.map(({ name }) => name).toSorted()).toEqual((await kcat.metadata()).topics.map(({ topic }) => topic).toSorted());
      expect(topics.find(({ name }) => name === ORDERS)).toMatchObject({
        records: sum(await kcat.ends(ORDERS, 3)) - sum(await kcat.begins(ORDERS, 3)),
        bytes: sum(await bytesOnDisk(cluster, '*')),
      });
    },
  },
  {
    command: 'topics show',
    title: 'reports the leaders, replicas and offsets that kcat sees',
    test: async (cluster) => {
      const { result } = await cluster.fams.succeed('topics', 'show', ORDERS);
      const [begins, ends] = [await cluster.kcat.begins(ORDERS, 3), await cluster.kcat.ends(ORDERS, 3)];
      expect(result.partitions).toMatchObject(
        (await cluster.partitions(ORDERS)).map(({ partition, leader, replicas }) => ({
          partition,
          leader,
          firstOffset: begins[partition],
          endOffset: ends[partition],
          copies: replicas.map(({ id }) => ({ broker: id, inSync: true })),
        })),
      );
      const bytes = await Promise.all(PARTITIONS.map(async (partition) => sum(await bytesOnDisk(cluster, String(partition)))));
      expect(result.partitions.map(({ copies }) => sum(copies.map((replica) => replica.bytes ?? NaN)))).toEqual(bytes);
    },
  },
  {
    command: 'topics tail',
    title: 'prints the records that kcat reads',
    test: async (cluster) => {
      const all = await cluster.tail(ORDERS, '--from', 'earliest');
      expect(all.map(({ value }) => value).toSorted()).toEqual((await cluster.kcat.consume(ORDERS)).toSorted());
      const matches = await cluster.tail(ORDERS, '--grep', 'page3|', '-n', '4');
      expect(matches.map(({ value }) => value?.split('|')[0])).toEqual(['page3', 'page3', 'page3', 'page3']);
    },
  },
  {
    command: 'topics trim',
    title: 'deletes nothing while no disk is full',
    test: async ({ fams }) => {
      expect((await fams.succeed('topics', 'trim', TOPIC, '--allow', 'data-loss')).result).toMatchObject({ deleted: [], actions: [] });
    },
  },
  {
    command: 'topics delete',
    title: 'removes a topic from all hosts after confirmation, and refuses to delete one that the cluster needs',
    test: async (cluster) => {
      await cluster.tools.run('kafka-topics.sh', '--create', '--topic', 'by-hand', '--partitions', '2', '--replication-factor', '3');
      await expect.poll(() => cluster.partitions('by-hand'), { timeout: DEADLINE_MS }).toHaveLength(2);
      expect((await cluster.fams.succeed('plan')).result.notes.join()).toContain('"fams-ops topics delete by-hand"');
      await cluster.fams.fail(2, 'QUESTION_UNANSWERED', 'topics', 'delete', 'by-hand');
      expect((await cluster.fams.succeed('topics', 'delete', 'by-hand', '--confirm', 'by-hand')).result.changes).toBe(1);
      expect(await cluster.partitions('by-hand')).toEqual([]);
      // Kafka 4 renames the directories to *-delete and removes them a minute later.
      const left = await Promise.all(HOSTS.map((host) => cluster.shell(host, 'ls kafka-logs*')));
      expect(left.flat().filter((name) => name.startsWith('by-hand') && !name.endsWith('-delete'))).toEqual([]);
      await cluster.fams.fail(5, 'DATA_REFUSED', 'topics', 'delete', TOPIC, '--confirm', TOPIC);
    },
  },
];

export const PURGE_ROW: Row = {
  command: 'topics purge',
  title: 'deletes the records before a time after confirmation, and then all; Kafka 0.8 cannot',
  test: async (cluster) => {
    const { fams, kcat, tools, generation } = cluster;
    const purge = ['topics', 'purge', 'purged', '--confirm', 'purged'] as const;
    if (generation.id === 'zookeeper') {
      expect((await fams.fail(2, 'USAGE', 'topics', 'purge', ORDERS, '--confirm', ORDERS)).what).toContain('needs Kafka 4');
      return;
    }
    await tools.run('kafka-topics.sh', '--create', '--topic', 'purged', '--partitions', '2', '--replication-factor', '3');
    await expect.poll(() => cluster.partitions('purged'), { timeout: DEADLINE_MS }).toHaveLength(2);
    await kcat.produce('purged', ['a', 'b', 'c']);
    const time = new Date().toISOString();
    await kcat.produce('purged', ['d']);
    await fams.fail(2, 'QUESTION_UNANSWERED', 'topics', 'purge', 'purged');
    await fams.succeed(...purge, '--before', time);
    expect(await kcat.consume('purged')).toEqual(['d']);
    await fams.succeed(...purge);
    expect(await kcat.begins('purged', 2)).toEqual(await kcat.ends('purged', 2));
    await fams.succeed('topics', 'delete', 'purged', '--confirm', 'purged');
  },
};
