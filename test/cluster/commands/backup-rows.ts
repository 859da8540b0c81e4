// Rows for `topics produce`, `backup` and `restore`. test/cluster/backup.test.ts covers interruptions and faults.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Row } from './row.js';
import { ORDERS, type SharedCluster } from './shared-cluster.js';

const COPY = 'orders-restored';
export const backupDir = ({ bed }: SharedCluster): string => join(bed.home, 'backup');

export const BACKUP_ROWS: readonly Row[] = [
  {
    command: 'backup',
    title: 'saves the records that kcat reads',
    test: async (cluster) => {
      const { topics } = (await cluster.fams.succeed('backup', backupDir(cluster), '--topics', 'ord*')).result;
      expect(topics).toMatchObject([{ name: ORDERS, records: (await cluster.kcat.consume(ORDERS)).length }]);
    },
  },
  {
    command: 'restore',
    title: 'writes a copy that kcat cannot tell from the original',
    test: async (cluster) => {
      await cluster.fams.succeed('restore', backupDir(cluster), '--as', COPY, '--staging', '--yes');
      await cluster.fams.succeed('restore', backupDir(cluster), '--as', COPY, '--yes');
      expect(await cluster.kcat.dump(COPY)).toEqual(await cluster.kcat.dump(ORDERS));
    },
  },
  {
    command: 'topics produce',
    title: "sends each key to the partition that librdkafka's Java-compatible partitioner chooses",
    test: async (cluster) => {
      const keys = Array.from({ length: 20 }, (_, i) => `key-ü${i}`);
      const file = join(cluster.bed.home, 'lines.txt');
      await writeFile(file, keys.map((key) => `${key}:ours\r\n`).join(''));
      expect((await cluster.fams.succeed('topics', 'produce', COPY, file, '--key-separator', ':')).result).toMatchObject({
        acknowledged: 20,
      });
      await cluster.kcat.produceKeyed(
        COPY,
        keys.map((key) => `${key}:theirs`),
      );
      const records = await cluster.kcat.records(COPY);
      const placed = (value: string): readonly string[] =>
        records
          .filter(({ payload }) => payload === value)
          .map(({ key, partition }) => `${key ?? ''} ${partition}`)
          .toSorted();
      expect(placed('ours')).toHaveLength(20);
      expect(placed('ours')).toEqual(placed('theirs'));
      await cluster.fams.succeed('topics', 'delete', COPY, '--confirm', COPY);
    },
  },
];
