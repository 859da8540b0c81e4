// A backup fetches many small partitions at once, so that a slow link does not cost it a round trip for each.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sumOf } from '../../src/util/collections.js';
import { World } from './world.js';

const PARTITIONS = 60;

function worldWithSmallPartitions(): World {
  const root = mkdtempSync(join(tmpdir(), 'fams-ops-round-trips-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const world = new World(
    { cluster: 'kafka-4', topics: ['orders'], partitions: PARTITIONS, inherits: false, steps: [] },
    join(root, 'backup'),
  );
  world.cluster.batchesPerFetch = Infinity;
  for (let partition = 0; partition < PARTITIONS; partition++)
    world.workload.apply({ do: 'produce', topic: 'orders', partition, keys: 'a' });
  return world;
}

/** @returns the number of fetches in all, and of those that were sent before the backup had to wait for anything */
async function fetchesOfBackup(world: World): Promise<{ readonly total: number; readonly together: number }> {
  const logs = world.cluster.topics.get('orders')?.partitions ?? [];
  const written = sumOf(logs, ({ end }) => end);
  let total = 0;
  let together = 0;
  for (const log of logs) {
    const fetch = log.fetch.bind(log);
    vi.spyOn(log, 'fetch').mockImplementation((...args) => {
      // Runs once the promises that are ready have settled, and before any file operation completes.
      if (total === 0) process.nextTick(() => (together = total));
      total += 1;
      return fetch(...args);
    });
  }
  const flags = { topics: [], exclude: [], keepMs: null, checkEveryMs: null, allowDataLoss: false };
  const { status, result } = await world.commands.backup(flags, {}, undefined);
  expect([status, result?.topics[0]?.records]).toEqual([0, written]);
  return { total, together };
}

it('sends one fetch for each small partition, 48 at once', async () => {
  expect(await fetchesOfBackup(worldWithSmallPartitions())).toEqual({ total: PARTITIONS, together: 48 });
});

it('fetches at most three at once from topics that allow large records', async () => {
  const world = worldWithSmallPartitions();
  for (const topic of world.cluster.topics.values()) topic.config = { 'max.message.bytes': '20000000' };
  const { total, together } = await fetchesOfBackup(world);
  expect(total).toBe(PARTITIONS);
  expect(together).toBeLessThanOrEqual(3);
});
