// Tests which changelogs and repartition topics follow the input of their group, on the clusters of test/mirror-model.
import { describe, expect, it } from 'vitest';
import { digestOf } from '../../../src/features/mirror/flows/member/digest.js';
import { RECORDS_CONNECTOR } from '../../../src/features/mirror/model/names.js';
import { formatMirrorRecord, parseMirrorRecord } from '../../../src/features/mirror/model/record.js';
import { isRepartitionTopic } from '../../../src/model/queries/topics.js';
import { PROCESSORS } from '../../mirror-model/processors.js';
import { applyEvent } from '../../mirror-model/events.js';
import { expectRefusal, idleWorld, intercept, ORDERS } from '../../mirror-model/fixtures.js';
import { succeed, type World } from '../../mirror-model/world.js';

const [SUMS, QUIX] = PROCESSORS;

const mirroredIn = ({ west }: World): readonly string[] => west.stored?.topics.map(({ name }) => name) ?? [];

const problemsIn = async (world: World): Promise<readonly string[]> =>
  (await succeed(world.verify(world.east))).flatMap(({ status, target, message }) =>
    status === 'ok' ? [] : `${status} ${target} ${message}`,
  );

async function mirroredProcessor(processor: (typeof PROCESSORS)[number]): Promise<World> {
  const world = await idleWorld();
  applyEvent({ kind: 'process', processor }, world, world.east);
  await succeed(world.provision(world.west));
  world.drain();
  return world;
}

/** @param reads the inputs of each group, apart from `job`, which reads `orders` */
async function worldWith(topics: readonly string[], reads: Readonly<Record<string, readonly string[]>> = {}): Promise<World> {
  const world = await idleWorld();
  for (const topic of ['local', ...topics]) world.east.createTopic(topic, 1);
  world.east.commit('job', ORDERS, 0);
  for (const [group, inputs] of Object.entries(reads)) for (const topic of inputs) world.east.commit(group, { topic, partition: 0 }, 0);
  return world;
}

it.each([
  ['job-counts-changelog', true, {}],
  ['job-KSTREAM-AGGREGATE-STATE-STORE-0000000002-repartition', true, {}],
  ['job-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic', true, {}],
  ['changelog__job--orders--default', true, {}],
  ['repartition__job--orders--by_user', true, {}],
  ['shop.agents.count-orders-Order.user-repartition', true, { job: ['shop.agents.count-orders-Order.user-repartition'] }],
  ['job-changelog', false, {}],
  ['jobs-counts-changelog', false, {}],
  ['job-results', false, {}],
  ['changelog__job-eu--orders--default', false, {}],
  ['other-counts-changelog', false, { other: ['local'] }],
  ['job-eu-counts-changelog', false, { 'job-eu': ['local'] }],
])('mirrors %s with the input of group job: %s', async (topic, isMirrored, reads) => {
  const world = await worldWith([topic], reads);
  await succeed(world.provision(world.west));
  expect([world.west.topics.has(topic), await world.provision(world.east)]).toEqual([isMirrored, 0]);
});

it('does not take a plain consumer with a longer name for the owner of a changelog', async () => {
  const world = await worldWith(['job-audit-counts-changelog'], { 'job-audit': ['local'] });
  intercept(world.east, (real) => ({
    groups: async () =>
      (await real.groups()).map((group) => ({
        ...group,
        partitions: group.partitions.map((one) => ({ ...one, ...(group.name === 'job' && { metadata: 'AgAAAZQ=' }) })),
      })),
  }));
  await succeed(world.provision(world.west));
  expect(mirroredIn(world)).toContain('job-audit-counts-changelog');
});

it('mirrors the state of a group that reads a mirrored changelog', async () => {
  const world = await worldWith(['job-counts-changelog', 'top-ten-changelog'], { top: ['job-counts-changelog'] });
  await succeed(world.provision(world.west));
  expect(mirroredIn(world)).toEqual(['job-counts-changelog', 'orders', 'top-ten-changelog']);
});

it('reports a new changelog, and refuses a failover until provision has added it', async () => {
  const world = await idleWorld();
  applyEvent({ kind: 'process', processor: SUMS }, world, world.east);
  expect(await problemsIn(world)).toContain(
    `warn topic ${SUMS.changelog} is not mirrored yet, so group sums would lose its state in a takeover`,
  );
  expect(await world.failover(world.west)).toMatchObject({
    message: `west lacks topics, partitions or configs: ${SUMS.changelog}. Nothing was changed.`,
  });
  expect((await succeed(world.plan(world.west))).notes.join()).toContain('it has state of group sums, which reads orders');
  await succeed(world.provision(world.west));
  await succeed(world.failover(world.west));
  expect([world.isWritable(world.east, SUMS.changelog), world.isWritable(world.west, SUMS.changelog)]).toEqual([false, true]);
});

it('keeps a changelog whose group has lost its offsets, until its input leaves mirror.topics', async () => {
  const world = await mirroredProcessor(SUMS);
  world.east.groups.delete(SUMS.group);
  expect([await world.provision(world.west), mirroredIn(world)]).toEqual([0, ['orders', SUMS.changelog]]);
  world.west.mirror = { from: 'east.yaml', topics: ['payments'] };
  await succeed(world.provision(world.west, null, ['unblock-writes']));
  expect([mirroredIn(world), world.west.stored?.stateTopics]).toEqual([[], []]);
});

it('refuses a failover to the state of an application that was reset', async () => {
  const world = await mirroredProcessor(SUMS);
  world.east.deleteTopic(SUMS.changelog);
  await expectRefusal(world, () => world.failover(world.west), /topics delete sums-by-user-changelog -i west.yaml/);
  world.west.deleteTopic(SUMS.changelog);
  await succeed(world.provision(world.west));
  await succeed(world.failover(world.west));
});

it.each([
  'j-fk-subscription-registration-topic',
  'j-fk-subscription-response-topic',
  'j-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic',
])('treats %s of a foreign-key join as a repartition topic', (name) => {
  expect([isRepartitionTopic(name), isRepartitionTopic(name.replace(/-topic$/, ''))]).toEqual([true, false]);
});

describe('a changelog of Quix Streams', () => {
  it('loses the header with input offsets in both directions', async () => {
    const world = await mirroredProcessor(QUIX);
    const dropped = async (name: 'east' | 'west') =>
      (await world[name].member(() => undefined).connect.config(RECORDS_CONNECTOR))?.['transforms.quix.headers'];
    expect(await dropped('west')).toContain('__processed_tp_offsets__');
    await succeed(world.failover(world.west));
    expect(await dropped('east')).toContain('__processed_tp_offsets__');
    expect(await world.provision(world.west)).toBe(0);
    const { stored } = world.east;
    expect(stored && parseMirrorRecord(formatMirrorRecord(stored, 1))?.record).toEqual(stored);
  });

  it('is compared without that header', () => {
    const digestWith = (...keys: readonly string[]): number =>
      digestOf({ offset: 0, key: null, value: null, time: 1, headers: keys.map((key) => ({ key, value: Buffer.from('1') })) }).digest;
    expect(digestWith('__column_family__', '__processed_tp_offsets__')).toBe(digestWith('__column_family__'));
    expect(digestWith('__column_family__')).not.toBe(digestWith());
  });

  it('is copied anew if 0.10.0 has copied it with the header', async () => {
    const world = await mirroredProcessor(QUIX);
    const { stored } = world.west;
    world.west.stored = stored && {
      ...stored,
      topics: stored.topics.map(({ name, link }) => ({
        name,
        link: link && { id: link.id, peerId: link.peerId, logStarts: link.logStarts ?? '' },
      })),
    };
    await expectRefusal(world, () => world.failover(world.west), /would skip those records.*topics delete changelog__quix\S+ -i west.yaml/);
    world.west.deleteTopic(QUIX.changelog);
    await succeed(world.provision(world.west));
    await succeed(world.failover(world.west));
  });
});
