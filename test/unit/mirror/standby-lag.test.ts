// The lag that `status` and the dashboard show, on the clusters of test/mirror-model.
import { expect, it } from 'vitest';
import { readStandbyLag } from '../../../src/features/mirror/live/standby-lag.js';
import type { SimulatedCluster } from '../../mirror-model/cluster.js';
import { idleWorld } from '../../mirror-model/fixtures.js';
import { succeed, type World } from '../../mirror-model/world.js';

const NOW = 100_000;

const lagOn = (world: World, cluster: SimulatedCluster): ReturnType<typeof readStandbyLag> =>
  readStandbyLag(
    cluster.member(() => undefined),
    world.peerOf(cluster).member(() => undefined),
    () => NOW,
  );

function append(cluster: SimulatedCluster, topic: string, partition: number, ...ages: readonly number[]): void {
  for (const age of ages) cluster.log({ topic, partition }).push({ id: 0, value: 0, time: NOW - age, state: 'committed' });
}

it('is the same with either inventory, and has the age of the oldest record of all partitions', async () => {
  const world = await idleWorld();
  expect(await lagOn(world, world.east)).toEqual({ records: 0, seconds: 0 });
  append(world.east, 'orders', 0, 3000, 1000);
  append(world.east, 'orders', 1, 7000);
  for (const cluster of [world.east, world.west]) expect(await lagOn(world, cluster)).toEqual({ records: 3, seconds: 7 });
});

it('follows a failover', async () => {
  const world = await idleWorld();
  await succeed(world.failover(world.west));
  append(world.west, 'orders', 0, 2000);
  expect(await lagOn(world, world.east)).toEqual({ records: 1, seconds: 2 });
});

it('counts every record of a selected topic that is new or was created again, and none of other topics', async () => {
  const world = await idleWorld();
  for (const topic of ['orders', 'orders-new', 'local']) {
    world.east.createTopic(topic, 2);
    append(world.east, topic, 0, 5000);
  }
  expect(await lagOn(world, world.west)).toEqual({ records: 2, seconds: 5 });
});

it('is unknown while both clusters are primaries', async () => {
  const world = await idleWorld();
  world.east.isUp = false;
  await succeed(world.failover(world.west, 'source-lost'));
  world.east.isUp = true;
  expect(await lagOn(world, world.east)).toBe('west is a primary too, of epoch 2');
});

it('is unknown during a failover', async () => {
  const world = await idleWorld();
  const { stored } = world.west;
  world.west.stored = stored && { ...stored, phase: 'handover' };
  expect(await lagOn(world, world.east)).toBe('a failover is running or was interrupted');
});
