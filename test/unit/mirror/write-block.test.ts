// Tests when the write block is set and lifted, on the clusters of test/mirror-model.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { boot } from '../../mirror-model/boot.js';
import { inventoriesMirroring } from '../../../src/features/mirror/flows/peer.js';
import { takeoverAclsIn } from '../../../src/features/mirror/model/fence.js';
import { AppError } from '../../../src/errors/app-error.js';
import { warningsOf } from '../../../src/run/reconcile/confirmations.js';
import { APPLICATION, grant } from '../../mirror-model/cluster.js';
import { expectRefusal, idleWorld } from '../../mirror-model/fixtures.js';
import { succeed, type World } from '../../mirror-model/world.js';

async function afterTakeover(): Promise<World> {
  const world = await idleWorld();
  world.east.isUp = false;
  await succeed(world.failover(world.west, 'source-lost'));
  world.isProducing = true;
  return world;
}

describe('the start of an old primary', () => {
  it('blocks writes between the controllers and the brokers, also to a topic that no record names', async () => {
    const world = await afterTakeover();
    world.east.createTopic('orders-eu', 1);
    world.east.createTopic('local', 1);
    const { stages, warnings } = await succeed(world.start(world.east));
    expect(stages.slice(0, 3).map(({ id }) => id)).toEqual(['start:controller', 'mirror-start-block', 'start:kafka']);
    expect(warnings?.join()).toContain('west has taken over');
    expect(world.east.stored?.denied).toEqual(['orders', 'orders-eu'].map((topic) => ({ topic, principals: [APPLICATION] })));
  });

  it('accepts no write wherever it is killed, and needs the peer only until it has recorded its role', async () => {
    for (let moment = 0; ; moment += 1) {
      const world = await afterTakeover();
      const { east, west } = world;
      const result = await world.start(east, moment);
      west.hasSsh = east.stored?.role !== 'standby';
      if (!east.isUp) await succeed(world.start(east));
      west.hasSsh = true;
      await succeed(world.provision(east));
      world.assertNothingLost(west);
      if (!(result instanceof Error)) break;
    }
  });

  it('leaves a topic that was on no readable disk to provision', async () => {
    const world = await afterTakeover();
    await succeed(world.start(world.east));
    world.east.createTopic('orders-eu', 1);
    await succeed(world.provision(world.east));
    expect(world.isWritable(world.east, 'orders-eu')).toBe(false);
  });

  it('does not adopt a DENY that someone else has created', async () => {
    const world = await afterTakeover();
    world.east.acls.push(grant('User:audit', 'Write'), { ...grant('User:audit', 'Write'), permission: 'Deny', patternType: 'Literal' });
    await succeed(world.start(world.east));
    expect(world.east.stored?.denied).toEqual([{ topic: 'orders', principals: [APPLICATION] }]);
  });
});

describe('an old primary that boots', () => {
  async function fencedWorld(): Promise<World> {
    const world = await afterTakeover();
    boot(world.east);
    return world;
  }
  const takeoverAcls = ({ east, west }: World) => [east, west].flatMap(({ acls }) => takeoverAclsIn(acls));

  it('accepts no write wherever provision is killed, and can be failed back to', async () => {
    for (let after = 1; ; after += 7) {
      const world = await fencedWorld();
      await world.provision(world.east, { kind: 'kill', after });
      expect([world.isWritable(world.east), world.isWritable(world.west)]).toEqual([false, true]);
      if (world.ticks === after) continue;
      expect(takeoverAcls(world)).toEqual([]);
      await succeed(world.failover(world.east));
      boot(world.east);
      world.assertNothingLost(world.east);
      break;
    }
  });

  it('stays blocked while the new primary cannot be read, until it takes over itself', async () => {
    const world = await fencedWorld();
    const { east, west } = world;
    west.isUp = false;
    await succeed(world.provision(east));
    expect(world.isWritable(east)).toBe(false);
    expect((await succeed(world.verify(east)))[0]?.message).toMatch(/^east denies writes because the other cluster has taken over/);
    expect(await world.failover(east, 'source-lost')).toMatchObject({ epoch: 3 });
    boot(west);
    boot(east);
    expect([world.isWritable(east), world.isWritable(west)]).toEqual([true, false]);
  });

  it('can fail over before provision has given the brokers of 0.10.0 their config', async () => {
    const world = await idleWorld();
    world.east.peerConfig = world.west.peerConfig = null;
    await succeed(world.failover(world.west));
    expect([await world.provision(world.west), await world.provision(world.west)]).toEqual([2, 0]);
  });
});

it('finds the inventory that mirrors a cluster, among the other files of its directory', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'pair-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  const west = await readFile('inventory/west.yaml', 'utf8');
  const files = { 'west.yaml': west, 'north.yaml': west.replaceAll('east.yaml', 'far-east.yaml'), 'notes.yml': 'east.yaml: [' };
  for (const [name, text] of Object.entries(files)) await writeFile(join(dir, name), text);
  expect(await inventoriesMirroring({ file: join(dir, 'east.yaml') })).toEqual([join(dir, 'west.yaml')]);
});

it.each([
  [true, /^$/],
  [false, /west cannot be read .* so east starts as the primary/],
])('starts the current primary without a block (standby reachable: %s)', async (isReachable, warning) => {
  const world = await idleWorld();
  world.east.isUp = false;
  world.west.hasSsh = isReachable;
  expect((await succeed(world.start(world.east))).warnings?.join()).toMatch(warning);
  expect(world.isWritable(world.east)).toBe(true);
});

describe('an offline partition', () => {
  function takeOffline(cluster: World['east']): void {
    const member = cluster.member.bind(cluster);
    const offsets = () => Promise.reject(new AppError('WIRE_FAILED', 'orders/0 has no leader', { todo: [] }));
    vi.spyOn(cluster, 'member').mockImplementation((tick) => ({ ...member(tick), offsets }));
  }

  it.each(['east', 'west'] as const)('defers only the mirror in the plan of %s', async (name) => {
    const world = await idleWorld();
    world[name].declared = [{ name: 'local', partitions: 1, replicationFactor: 1, config: {}, internal: false }];
    takeOffline(world.east);
    const { stages, warnings } = await succeed(world.plan(world[name]));
    expect(stages.map(({ id, late }) => [id, late])).toEqual([
      ['topics', undefined],
      ['mirror', 'orders/0 has no leader'],
    ]);
    expect(warnings?.join()).toContain('orders/0 has no leader');
  });

  it('does not keep an old primary from being blocked', async () => {
    const world = await afterTakeover();
    world.isProducing = false;
    world.east.isUp = true;
    takeOffline(world.east);
    await world.provision(world.east);
    expect(world.isWritable(world.east, 'orders')).toBe(false);
  });
});

describe('a topic that is gone from both clusters', () => {
  const declared = [{ name: 'orders', partitions: 2, replicationFactor: 1, config: {}, internal: false }];
  async function withoutOrders(): Promise<World> {
    const world = await idleWorld();
    for (const cluster of [world.east, world.west]) cluster.deleteTopic('orders');
    return world;
  }

  it('loses its write block with a warning', async () => {
    const world = await withoutOrders();
    expect(warningsOf(await succeed(world.plan(world.east)))[0]?.text).toMatch(/^orders no longer exists on west .* write block is lifted/);
    await succeed(world.provision(world.east));
    expect(world.west.stored?.denied).toEqual([]);
  });

  it("stays blocked while the standby's inventory declares it", async () => {
    const world = await withoutOrders();
    world.west.declared = declared;
    for (const cluster of [world.east, world.west]) await succeed(world.provision(cluster));
    expect([world.west.topics.has('orders'), world.isWritable(world.west)]).toEqual([true, false]);
    expect(await world.provision(world.east)).toBe(0);
  });

  it('needs --allow unblock-writes if it is declared and leaves mirror.topics', async () => {
    const world = await withoutOrders();
    world.west.declared = declared;
    world.west.mirror = { from: 'east.yaml', topics: ['payments'] };
    await expectRefusal(world, () => world.provision(world.east), /unblock-writes/);
  });
});
