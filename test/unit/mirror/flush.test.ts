// Each cluster of a pair has its own kafka.durability.
import { expect, it } from 'vitest';
import { applyEvent, STREAMS } from '../../mirror-model/events.js';
import { idleWorld } from '../../mirror-model/fixtures.js';
import { succeed } from '../../mirror-model/world.js';

it("a copy flushes as the standby's brokers do, although the primary's do not", async () => {
  const world = await idleWorld();
  world.east.defaults = { ...world.east.defaults, 'flush.messages': '9223372036854775807' };
  world.west.defaults = { ...world.west.defaults, 'flush.messages': '1' };
  applyEvent({ kind: 'streams' }, world, world.east);
  await succeed(world.provision(world.west));
  expect(world.west.topics.has(STREAMS.topic)).toBe(true);
  expect(world.west.effectiveConfigOf(STREAMS.topic)['flush.messages']).toBe('1');
});
