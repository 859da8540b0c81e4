// Tests what provision and failover refuse, and what they leave alone, on the clusters of test/mirror-model.
import { describe, expect, it } from 'vitest';
import { planMirrorRemoval } from '../../../src/features/mirror/plan/steps.js';
import { formatMirrorRecord, parseMirrorRecord } from '../../../src/features/mirror/model/record.js';
import { applyMirrorStep } from '../../../src/features/mirror/live/steps.js';
import { failoverLines } from '../../../src/features/mirror/views/failover.js';
import { APPLICATION, grant } from '../../mirror-model/cluster.js';
import { expectRefusal, idleWorld, ORDERS, RECORD } from '../../mirror-model/fixtures.js';
import { mirroredWorld, succeed, World } from '../../mirror-model/world.js';

type Case = readonly [title: string, change: (world: World) => unknown, message: RegExp];

describe('a new mirror', () => {
  it.each<Case>([
    ['a wildcard writer', ({ east }) => east.acls.push(grant('User:*', 'Write', 'ord')), /on east: an ACL lets User:\* write to orders/],
    ['a loop', ({ east }) => (east.mirror = { from: 'west.yaml', topics: ['*'] }), /loop/],
    [
      'LogAppendTime',
      ({ east }) => east.createTopic('orders', 1, { 'message.timestamp.type': 'LogAppendTime' }),
      /cannot keep its timestamps/,
    ],
    ['a topic that would be renamed', ({ east }) => east.createTopic('orders-heartbeats', 1), /renames/],
    ['more partitions on the standby', ({ west }) => west.createTopic('orders', 3), /3 partitions instead of 2 on west/],
    [
      'records on the standby',
      ({ west }) => {
        west.createTopic('orders', 2);
        west.log(ORDERS).push({ ...RECORD });
      },
      /that the mirror has not written/,
    ],
  ])('is refused with %s', async (_title, change, message) => {
    const world = new World(1);
    world.isProducing = false;
    world.hasDeclaredLoss = true;
    change(world);
    await expectRefusal(world, () => world.provision(world.west), message);
  });

  it('names a pattern without a topic, unless the inventory declares one', async () => {
    const world = new World(1);
    world.west.mirror = { from: 'east.yaml', topics: ['orders*', 'pay*'] };
    expect((await succeed(world.plan(world.west))).notes).toContain('No topic of east matches pay* in mirror.topics.');
    world.east.declared = [{ name: 'payments', partitions: 1, replicationFactor: 1, config: {}, internal: false }];
    expect((await succeed(world.plan(world.west))).notes.join()).not.toContain('No topic');
  });

  it('leaves out internal topics', async () => {
    const world = new World(1);
    world.west.mirror = { from: 'east.yaml', topics: ['*'] };
    for (const name of ['__consumer_offsets', 'fams-ops-probe', 'mm2-offset-syncs.a.internal', 'a.checkpoints.internal'])
      world.east.createTopic(name, 1);
    await succeed(world.provision(world.west));
    expect(world.west.stored?.topics.map(({ name }) => name)).toEqual(['orders']);
  });
});

describe('a planned failover', () => {
  it.each<Case>([
    ['members on the primary', ({ east }) => east.activeGroups.add('slow'), /active members on east: slow/],
    [
      'members on the standby',
      ({ west }) => {
        west.commit('fast', ORDERS, 0);
        west.activeGroups.add('fast');
      },
      /active members on west: fast/,
    ],
    [
      'a user that the standby lacks',
      ({ east }) => east.acls.push(grant('User:audit', 'Read')),
      /User:audit lacks Read on topic orders on west/,
    ],
    ['a new topic', ({ east }) => east.createTopic('orders-eu', 1), /west lacks topics, partitions or configs: orders-eu/],
    ['a wildcard writer', ({ east }) => east.acls.push(grant('User:*', 'Write')), /cannot be blocked on east/],
    ['a stopped mirror', ({ west }) => west.workers.connectors.clear(), /The mirror is not running on west/],
    [
      'a stalled mirror',
      ({ east, west }) => {
        west.isCutOff = true;
        east.log(ORDERS).push({ ...RECORD });
      },
      /stalled: west is 1 record behind/,
    ],
    ['a topic that was created again', ({ east }) => east.createTopic('orders', 2), /deleted and created again on east/],
    [
      'an open transaction',
      ({ east }) => east.log(ORDERS).push({ ...RECORD, state: 'open' }),
      /transaction stays open in orders\/0 on east \(batch\)/,
    ],
    ['records that only the primary has', ({ west }) => west.log(ORDERS).deleteRecords(5), /west lacks \d+ records of orders\/0/],
    ['a truncated topic', ({ east }) => east.log(ORDERS).truncate(0), /orders\/0 was truncated on east/],
  ])('is refused with %s', async (_title, change, message) => {
    const world = await mirroredWorld(1);
    world.isProducing = false;
    world.advance(200);
    change(world);
    await expectRefusal(world, () => world.failover(world.west), message);
  });

  it('is taken back if a topic is created while it runs, and the mirror copies the other topics again', async () => {
    const world = await idleWorld();
    const { west, east } = world;
    let { acls } = east;
    Object.defineProperty(east, 'acls', {
      get: () => acls,
      set: (value: typeof acls) => {
        acls = value;
        if (!world.isWritable(east) && !east.topics.has('orders-eu')) east.createTopic('orders-eu', 1);
      },
    });
    expect(await world.failover(west)).toMatchObject({ code: 'RISK_REFUSED' });
    east.log(ORDERS).push(world.newRecord(east, ORDERS));
    world.drain();
    expect(west.readable(ORDERS).length).toBe(east.readable(ORDERS).length);
    await succeed(world.provision(west));
    await succeed(world.failover(west));
  });

  it('is taken back if the standby loses records while it runs', async () => {
    const world = await idleWorld();
    const { west, east } = world;
    let { acls } = east;
    Object.defineProperty(east, 'acls', {
      get: () => acls,
      set: (value: typeof acls) => {
        acls = value;
        if (!world.isWritable(east)) west.log(ORDERS).deleteRecords(5);
      },
    });
    expect(await world.failover(west)).toMatchObject({ code: 'DATA_REFUSED' });
    expect([world.isWritable(east), world.isWritable(west), east.stored?.phase, west.stored?.phase]).toEqual([true, false, null, null]);
  });

  it('leaves the offsets of a sink that the standby runs itself', async () => {
    const world = await idleWorld();
    world.west.sinkGroups = ['connect-copy'];
    await succeed(world.provision(world.west));
    world.west.commit('connect-copy', ORDERS, 1);
    world.consume('connect-copy', Infinity);
    world.advance(200);
    await succeed(world.failover(world.west));
    expect([...(world.west.groups.get('connect-copy') ?? [])]).toEqual([['orders/0', 1]]);
  });

  it('gets past workers that cannot set the offsets of a connector that has never had a task', async () => {
    const world = await idleWorld();
    world.east.workers.lacksTaskGeneration = true;
    await succeed(world.failover(world.west));
    world.assertNothingLost(world.west);
  });

  it('shows its groups again when it is repeated', async () => {
    const world = await idleWorld();
    const { groups } = await succeed(world.failover(world.west));
    expect(groups).toHaveLength(2);
    expect(failoverLines({ ...(await succeed(world.failover(world.west))), outcome: 'unchanged' }).join()).toMatch(/slow +\d+ +exact/);
  });

  it('names the groups with offsets that only the standby has, and keeps those offsets', async () => {
    const world = await mirroredWorld(1);
    world.advance(200);
    world.consume('slow', 2);
    world.advance(200);
    const offsets = new Map(world.west.groups.get('fast'));
    expect(offsets.size).toBeGreaterThan(0);
    world.east.groups.delete('fast');
    world.west.commit('console-consumer-1', ORDERS, 0);
    const report = await succeed(world.failover(world.west));
    expect(failoverLines({ ...report, outcome: 'changed' }).join()).toContain(
      'on west that east lacks, and continue from them: console-consumer-1, fast.',
    );
    expect(world.west.groups.get('fast')).toEqual(offsets);
    world.west.isUp = false;
    expect((await succeed(world.failover(world.east, 'source-lost'))).keptGroups).toBeNull();
  });

  it('keeps a DENY that someone else has created', async () => {
    const world = new World(1);
    const denial = { ...grant('User:audit', 'Write'), permission: 'Deny', patternType: 'Literal' };
    world.west.acls.push(grant('User:audit', 'Write'), denial);
    await succeed(world.provision(world.west));
    await succeed(world.failover(world.west));
    expect(world.west.acls.filter(({ permission }) => permission === 'Deny')).toEqual([denial]);
  });

  it('takes over although the last records have timestamps in nanoseconds', async () => {
    const world = await idleWorld();
    for (const { entries } of [world.east.log(ORDERS), world.west.log(ORDERS)])
      for (const entry of entries) Object.assign(entry, { time: 1.8e18 });
    world.east.isUp = false;
    expect(failoverLines({ ...(await succeed(world.failover(world.west, 'source-lost'))), outcome: 'changed' }).join()).toContain('275760');
    expect(world.isWritable(world.west)).toBe(true);
  });

  it('is refused while the brokers of the primary hang, until they are stopped', async () => {
    const world = await idleWorld();
    [world.east.isUp, world.east.isFrozen] = [false, true];
    await expectRefusal(world, () => world.failover(world.west, 'source-lost'), /its broker still runs on east/);
    world.east.isFrozen = false;
    await succeed(world.failover(world.west, 'source-lost'));
  });

  it('is the only way while the primary responds', async () => {
    const world = await mirroredWorld(1);
    await expectRefusal(world, () => world.failover(world.west, 'source-lost'), /east responds/);
    world.east.hasSsh = false;
    await expectRefusal(world, () => world.failover(world.west, 'source-lost'), /reaches its brokers at east.*--allow split-brain/);
    await succeed(world.failover(world.west, 'source-lost', null, ['split-brain']));
  });
});

describe('--source-lost without a worker', () => {
  it('needs --allow split-brain, and leaves the connectors fenced', async () => {
    const world = await idleWorld();
    const { east, west } = world;
    east.isUp = west.hasWorkers = false;
    await expectRefusal(world, () => world.failover(west, 'source-lost'), /No Connect worker.*--allow split-brain/);
    await succeed(world.failover(west, 'source-lost', null, ['split-brain']));
    const before = west.readable(ORDERS);
    east.isUp = west.hasWorkers = true;
    east.log(ORDERS).push({ ...RECORD });
    world.drain();
    expect([world.isWritable(west), west.readable(ORDERS)]).toEqual([true, before]);
    await succeed(world.provision(west));
    expect([world.isWritable(east), west.workers.connectors.size]).toEqual([false, 0]);
  });
});

describe('provision of a pair', () => {
  it('keeps the role and blocks a new writer while the peer is down', async () => {
    const world = await mirroredWorld(1);
    world.east.isUp = false;
    world.west.acls.push(grant('User:new', 'Write'));
    await succeed(world.provision(world.west));
    expect([world.west.stored?.role, world.west.may('User:new', 'Write', 'orders')]).toEqual(['standby', false]);
  });

  it('needs --allow unblock-writes to lift the block of a topic that has left mirror.topics', async () => {
    const world = await mirroredWorld(1);
    world.west.mirror = { from: 'east.yaml', topics: ['payments'] };
    await expectRefusal(world, () => world.provision(world.west), /unblock-writes/);
  });

  it('leaves only the records when the mirror is removed', async () => {
    const { east, west } = await mirroredWorld(1);
    for (const { step, member } of planMirrorRemoval([east, west].map((one) => one.member(() => undefined))))
      await applyMirrorStep(step, member, null, () => Promise.resolve());
    for (const { acls, workers, topics, stored } of [east, west])
      expect([acls.map(({ principal }) => principal), workers.connectors.size, [...topics.keys()], stored?.role]).toEqual([
        [APPLICATION, APPLICATION],
        0,
        ['orders'],
        'none',
      ]);
    expect(west.effectiveConfigOf('orders')).toEqual(east.effectiveConfigOf('orders'));
  });
});

describe('the mirror record', () => {
  it('is read back, and a later format is not taken for a damaged file', async () => {
    const { stored } = (await mirroredWorld(1)).west;
    const text = stored === null ? '' : formatMirrorRecord(stored, 7);
    expect([text, text.replace('"format":1', '"format":2'), text.slice(0, -9)].map(parseMirrorRecord)).toEqual([
      { record: stored, revision: 7 },
      { record: null, revision: 7 },
      null,
    ]);
  });
});
