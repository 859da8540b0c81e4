// Rows for the `groups` commands. The groups are created by Kafka's console consumer.
import { expect } from 'vitest';
import { isConsoleGroup } from './generations.js';
import { nonEmptyLines } from './kafka-tools.js';
import type { Row } from './row.js';
import { DEADLINE_MS, ORDERS, sum, type SharedCluster } from './shared-cluster.js';

const BILLING = { group: 'billing', topic: ORDERS, kind: 'legacy' } as const;
const AUDIT = { group: 'audit', topic: ORDERS, kind: 'current' } as const;

const recordCount = async ({ kcat }: SharedCluster): Promise<number> => sum(await kcat.ends(ORDERS, 3));

async function listed(cluster: SharedCluster): Promise<readonly string[]> {
  const { groups } = (await cluster.fams.run('groups')).result;
  return groups.map(({ name, members, lag, state }) => `${name} ${String(members)} ${String(lag)} ${state}`);
}

export const GROUP_ROWS: readonly Row[] = [
  {
    command: 'groups',
    title: 'lists groups of both kinds with their lag',
    test: async (cluster) => {
      const { generation, tools, kcat } = cluster;
      await kcat.produce(
        ORDERS,
        Array.from({ length: 30 }, (_, i) => `page${i}|1|0.5|1`),
      );
      const total = await recordCount(cluster);
      await generation.consume(tools, { ...BILLING, count: 10, fromBeginning: true });
      await generation.consume(tools, { ...AUDIT, count: total, fromBeginning: true });
      // Kafka 4's console consumer can exit before it has a position in every partition; such partitions have no lag.
      const offsets = generation.id === 'kraft' ? await generation.groupOffsets(tools, BILLING.group, ORDERS) : null;
      const lag = offsets?.reduce((all, one) => all + (Number.isFinite(one.lag) ? (one.lag ?? 0) : 0), 0) ?? total - 10;
      // That leaves no lag at all if the ten records were a whole partition. Groups with a problem come first.
      const audit = 'audit 0 0 not-running';
      expect(await listed(cluster)).toEqual(lag > 0 ? [`billing 0 ${lag} stopped`, audit] : [audit, 'billing 0 0 not-running']);
    },
  },
  {
    command: 'groups show',
    title: "reports the same offsets and lag as Kafka's tool",
    test: async (cluster) => {
      const { places } = (await cluster.fams.succeed('groups', 'show', BILLING.group)).result;
      const expected = await cluster.generation.groupOffsets(cluster.tools, BILLING.group, ORDERS);
      expect(expected).not.toEqual([]);
      expect(places.filter(({ committed }) => committed !== null)).toMatchObject(expected);
    },
  },
  {
    command: 'groups reset',
    title: 'is refused while a consumer is running; after the reset the group reads all records again',
    test: async (cluster) => {
      const { generation, tools, kcat } = cluster;
      const reset = ['groups', 'reset', AUDIT.group, '--topic', ORDERS, '--to', 'earliest'];
      await cluster.fams.fail(2, 'QUESTION_UNANSWERED', ...reset);
      const running = generation.consume(tools, { ...AUDIT, count: 1 });
      try {
        await expect.poll(() => listed(cluster), { timeout: DEADLINE_MS, interval: 1000 }).toContain('audit 1 0 keeps-up');
        await cluster.fams.fail(5, 'RISK_REFUSED', ...reset, '--yes');
      } finally {
        await kcat.produce(ORDERS, ['the record that ends the consumer']);
        await running;
      }
      await cluster.fams.succeed(...reset, '--yes');
      const again = await generation.consume(tools, { ...AUDIT, count: await recordCount(cluster) });
      expect(nonEmptyLines(again).toSorted()).toEqual((await kcat.consume(ORDERS)).toSorted());
    },
  },
  {
    command: 'groups delete',
    title: "deletes the offsets, as confirmed by Kafka's tool",
    test: async (cluster) => {
      for (const { group } of [BILLING, AUDIT]) await cluster.fams.succeed('groups', 'delete', group, '--yes');
      expect(await listed(cluster)).toEqual([]);
      expect((await cluster.generation.groupNames(cluster.tools)).filter((name) => !isConsoleGroup(name))).toEqual([]);
    },
  },
];
