// Tests the copies of Kafka Streams' repartition topics, on the clusters of test/mirror-model.
import { expect, it } from 'vitest';
import { warningsOf } from '../../../src/run/reconcile/confirmations.js';
import { DAY_MS } from '../../../src/util/units.js';
import { applyEvent, STREAMS } from '../../mirror-model/events.js';
import { expectRefusal, idleWorld } from '../../mirror-model/fixtures.js';
import { succeed, type World } from '../../mirror-model/world.js';

const WEEK = String(7 * DAY_MS);

/** The topic is too large for `verify` to read. */
async function streamsWorld(): Promise<World> {
  const world = await idleWorld();
  applyEvent({ kind: 'streams' }, world, world.east);
  await succeed(world.provision(world.west));
  for (let i = 0; i < 200; i++)
    world.east.log(STREAMS).push({ ...world.newRecord(world.east, STREAMS), time: world.time++, bytes: 300_000 });
  world.drain();
  return world;
}

const retentionsIn = ({ east, west }: World): readonly (string | undefined)[] =>
  [east, west].map((cluster) => cluster.effectiveConfigOf(STREAMS.topic)['retention.ms']);

const problemsIn = async (world: World): Promise<readonly string[]> =>
  (await succeed(world.verify(world.east))).filter(({ status }) => status !== 'ok').map(({ message }) => message);

it('has a retention only on the standby, and is healthy after a purge and after a failover', async () => {
  const world = await streamsWorld();
  applyEvent({ kind: 'streams' }, world, world.east);
  world.drain();
  expect([retentionsIn(world), await problemsIn(world), await world.provision(world.west)]).toEqual([['-1', WEEK], [], 0]);
  await succeed(world.failover(world.west));
  expect([retentionsIn(world), await problemsIn(world), await world.provision(world.west)]).toEqual([[WEEK, '-1'], [], 0]);
  world.west.isUp = false;
  await succeed(world.failover(world.east, 'source-lost'));
  expect(retentionsIn(world)).toEqual(['-1', '-1']);
});

it('loses that retention when the mirror is removed', async () => {
  const world = await streamsWorld();
  world.west.mirror = undefined;
  await succeed(world.provision(world.west, null, ['unblock-writes']));
  expect(retentionsIn(world)).toEqual(['-1', '-1']);
});

it("keeps the retention of the standby's inventory", async () => {
  const world = await streamsWorld();
  world.west.declared = [{ name: STREAMS.topic, partitions: 1, replicationFactor: 1, config: { 'retention.ms': '-1' }, internal: false }];
  await succeed(world.provision(world.west));
  expect([retentionsIn(world), await world.provision(world.west)]).toEqual([['-1', '-1'], 0]);
});

it('asks before it shortens a copy of 0.7.0, which can fail over as it is', async () => {
  const world = await streamsWorld();
  world.west.alterTopic({ name: STREAMS.topic, change: { partitions: null, set: { 'retention.ms': '-1' }, unset: [] } });
  world.time += 8 * DAY_MS;
  expect(warningsOf(await succeed(world.plan(world.west)))).toMatchObject([{ kind: 'deletes-data', needsConfirmation: true }]);
  await succeed(world.failover(world.west));
});

it('leaves a retention that deletes records of the old primary to provision', async () => {
  const world = await streamsWorld();
  world.time += 8 * DAY_MS;
  const { problems } = await succeed(world.failover(world.west));
  expect(retentionsIn(world)).toEqual(['-1', '-1']);
  expect(problems).toEqual([expect.stringMatching(/orders-by-user-repartition.*fams-ops provision/)]);
  expect(warningsOf(await succeed(world.plan(world.west)))).toMatchObject([{ kind: 'deletes-data', needsConfirmation: true }]);
});

it.each([0, 1])('reports no loss for a purge ahead of the mirror that leaves %i records', async (left) => {
  const world = await streamsWorld();
  const log = world.east.log(STREAMS);
  world.west.workers.saturatedRate = 625_000;
  log.push(...Array.from({ length: 8 }, () => world.newRecord(world.east, STREAMS)));
  world.east.commit(STREAMS.group, STREAMS, log.end - left);
  log.deleteRecords(log.end - left);
  expect((await problemsIn(world)).join()).not.toContain('deleted');
});

it('reports unprocessed records that have expired on the standby', async () => {
  const world = await streamsWorld();
  world.time += 8 * DAY_MS;
  world.west.clean(1);
  expect((await problemsIn(world)).join()).toContain('deleted only on the standby');
  await expectRefusal(world, () => world.failover(world.west), /west lacks 200 records/);
});
