// Tests a pair whose network is slow, and topics that are created again, on the clusters of test/mirror-model.
import { describe, expect, it } from 'vitest';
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
    expect(lag?.fix).toMatch(/^(?!.*restart).*too slow/);
  });

  it('a failover is refused if a few records would block writes for minutes', async () => {
    const world = await withBacklog();
    await expectRefusal(world, () => world.failover(world.west, 'planned'), /^(?!.*stalled).*100 records behind.*5 Mbit.*--allow downtime/);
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
