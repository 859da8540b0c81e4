// Tests a pair whose network is slow, and topics that are created again, on the clusters of test/mirror-model.
import { describe, expect, it, vi } from 'vitest';
import { expectRefusal, idleWorld, ORDERS, RECORD } from '../../mirror-model/fixtures.js';
import { succeed, type World } from '../../mirror-model/world.js';

describe('on a saturated network', () => {
  async function withBacklog(): Promise<World> {
    const world = await idleWorld();
    world.west.workers.saturatedRate = 625_000;
    world.east.log(ORDERS).push(...Array.from({ length: 100 }, () => ({ ...RECORD, bytes: 1_000_000 })));
    return world;
  }

  it('verify names the rate, and advises no restart', async () => {
    const world = await withBacklog();
    const lag = (await succeed(world.verify(world.west, false))).find(({ id }) => id === 'mirror.lag');
    expect(lag?.status).toBe('warn');
    expect(lag?.message).toContain('limits the mirror to 5 Mbit/s');
    expect(lag?.fix).toMatch(/^(?!.*restart).*too slow.*can hide a stalled partition/);
  });

  it('a failover is refused if a few records would block writes for minutes', async () => {
    const world = await withBacklog();
    await expectRefusal(world, () => world.failover(world.west, 'planned'), /^(?!.*stalled).*100 records behind.*5 Mbit.*--allow downtime/);
  });

  it('a record that the standby rejects is still a stall', async () => {
    const world = await withBacklog();
    world.east.log({ ...ORDERS, partition: 1 }).push({ ...RECORD, bytes: 40_000_000 });
    const lag = (await succeed(world.verify(world.west, false))).find(({ id }) => id === 'mirror.lag');
    expect(lag?.status).toBe('crit');
    expect(lag?.message).toMatch(/stalled.* in orders\/1, .* has 40000000 bytes/);
    await expectRefusal(
      world,
      () => world.failover(world.west, 'planned', null, ['downtime']),
      /stalled: west is 1 record behind in orders\/1 and/,
    );
  });

  it('a failover stops waiting for records that retention has deleted', async () => {
    const world = await withBacklog();
    const log = world.east.log(ORDERS);
    const readable = log.readable.bind(log);
    vi.spyOn(log, 'readable').mockImplementation((...range) => {
      const records = readable(...range);
      if (!world.isWritable(world.east, 'orders')) log.deleteRecords(log.end);
      return records;
    });
    await succeed(world.failover(world.west, 'planned', null, ['downtime', 'data-loss']));
    expect(world.isWritable(world.west, 'orders')).toBe(true);
  });
});

it.each(['east', 'west'] as const)('copies nothing once %s has created the topic again', async (name) => {
  const world = await idleWorld();
  world[name].createTopic('orders', 2);
  const before = world.west.readable(ORDERS);
  world.east.log(ORDERS).push({ ...RECORD });
  world.advance(200);
  expect(world.west.readable(ORDERS)).toEqual(before);
});

describe('a new primary that is truncated, and grows past the same offset again', () => {
  async function afterTakeover(): Promise<World> {
    const world = await idleWorld();
    world.east.isUp = false;
    await succeed(world.failover(world.west, 'source-lost'));
    world.east.isUp = true;
    return world;
  }

  function truncate(world: World): void {
    const log = world.west.log(ORDERS);
    log.truncate(log.end - 4);
    for (let i = 0; i < 10; i++) log.push(world.newRecord(world.west, ORDERS));
  }

  it('is noticed by the mirror before its first copy after a planned failover', async () => {
    const world = await idleWorld();
    await succeed(world.failover(world.west, 'planned'));
    truncate(world);
    world.drain();
    expect(world.east.workers.offsets.get('orders/0')).toHaveProperty('truncatedAt');
    expect(world.east.workers.offsets.get('orders/1')).not.toHaveProperty('truncatedAt');
  });

  it('is noticed by the mirror before its first copy to the returned old primary', async () => {
    const world = await afterTakeover();
    await succeed(world.provision(world.west));
    truncate(world);
    world.drain();
    expect(world.east.workers.offsets.get('orders/0')).toHaveProperty('truncatedAt');
  });

  it('is not appended to the old primary that returns afterwards', async () => {
    const world = await afterTakeover();
    const before = world.east.readable(ORDERS);
    truncate(world);
    await world.provision(world.west);
    world.drain();
    expect(world.east.readable(ORDERS)).toEqual(before);
    const topics = (await succeed(world.verify(world.west, false))).filter(({ id }) => id === 'mirror.topics');
    expect(topics.map(({ message }) => message).join()).toContain('orders/0 was truncated on west, so east has records that it lacks');
  });
});
