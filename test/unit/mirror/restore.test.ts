// Which of the standby's copies are in the way of a restore on the primary, on the clusters of test/mirror-model.
import { expect, it } from 'vitest';
import { copiesOfDeletedTopics } from '../../../src/features/mirror/flows/restore.js';
import { mirroredWorld, succeed, type World } from '../../mirror-model/world.js';

const copiesIn = ({ east, west }: World): Promise<readonly string[]> =>
  copiesOfDeletedTopics(
    west.member(() => undefined),
    new Map([['orders', east.topics.get('orders')?.id]]),
  );

it('finds the copy of a topic that was deleted or created again, until it is deleted too', async () => {
  const world = await mirroredWorld(1);
  expect(await copiesIn(world)).toEqual([]);
  world.east.deleteTopic('orders');
  expect(await copiesIn(world)).toEqual(['orders']);
  world.east.createTopic('orders', 2);
  expect(await copiesIn(world)).toEqual(['orders']);
  world.west.deleteTopic('orders');
  expect(await copiesIn(world)).toEqual([]);
});

it('ignores a copy without records', async () => {
  const world = await mirroredWorld(1);
  world.east.deleteTopic('orders');
  for (const log of world.west.topics.get('orders')?.logs ?? []) log.deleteRecords(log.end);
  expect(await copiesIn(world)).toEqual([]);
});

it('leads from a topic that was created again to a restore of its earlier records, and not to a takeover', async () => {
  const world = await mirroredWorld(1);
  world.isProducing = false;
  world.advance(60);
  world.east.createTopic('orders', 2);
  const { notes } = await succeed(world.plan(world.west));
  expect(notes.join()).toMatch(/created again.*backup DIR.*topics delete orders -i west.yaml.*restore DIR --topics orders -i east.yaml/);
  expect(notes.join()).not.toContain('--source-lost');
});
