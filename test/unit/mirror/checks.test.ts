// Tests what verify reports of a pair, and that its remedies help, on the clusters of test/mirror-model.
import { describe, expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import { PartitionFaults, type PartitionFault } from '../../../src/features/mirror/model/member.js';
import { APPLICATION, grant } from '../../mirror-model/cluster.js';
import { expectRefusal, idleWorld, intercept, ORDERS, RECORD } from '../../mirror-model/fixtures.js';
import { clusterWith } from '../../support/applications/fixtures.js';
import { mirroredWorld, succeed, World } from '../../mirror-model/world.js';

describe('verify', () => {
  const findings = async (world: World, id: string, comparesWhole = false): Promise<string> =>
    (await succeed(world.verify(world.west, comparesWhole)))
      .filter((one) => one.id === id && one.status !== 'ok')
      .map(({ target, status, message, fix }) => `${status} ${target} ${message}. ${fix}`)
      .join('\n');

  it('names a topic that was deleted only on the primary, until it is deleted on the standby too', async () => {
    const world = await idleWorld();
    world.east.topics.delete('orders');
    await succeed(world.provision(world.west));
    expect(await findings(world, 'mirror.topics')).toMatch(
      /^warn topic orders was deleted on the primary.*backup DIR.*topics delete orders.*restore them/,
    );
    world.west.topics.delete('orders');
    await succeed(world.provision(world.west));
    expect(await findings(world, 'mirror.topics')).toBe('');
  });

  it("names a quota of the mirror's user when the mirror stalls", async () => {
    const world = await idleWorld();
    [world.west.isCutOff, world.east.fetchQuota] = [true, 2048];
    world.east.log(ORDERS).push(world.newRecord(world.east, ORDERS));
    expect(await findings(world, 'mirror.lag')).toMatch(/stalled.* limits user fams-ops-mirror to 2.* kB\/s.*connectors restart/);
  });

  const failWith = (fault: PartitionFault): Promise<never> =>
    Promise.reject(new AppError('WIRE_FAILED', fault.reason, { todo: [], cause: new PartitionFaults([fault]) }));

  it.each(['east', 'west'] as const)('judges the other topics while a partition is offline on %s', async (name) => {
    const world = await idleWorld();
    const other = { topic: 'orders-eu', partition: 0 };
    world.east.createTopic(other.topic, 1);
    await succeed(world.provision(world.west));
    const fault = { ...ORDERS, reason: 'offline', file: `${name}.yaml` };
    intercept(world[name], (real) => ({
      offsets: (all, at) => (all.some(({ topic }) => topic === 'orders') ? failWith(fault) : real.offsets(all, at)),
    }));
    expect(await world.failover(world.west)).toMatchObject({ message: 'offline' });
    world.west.isCutOff = true;
    world.east.log(other).push(world.newRecord(world.east, other));
    expect(await findings(world, 'mirror.lag')).toMatch(/^crit topic orders-eu the mirror is stalled.*\nunknown topic orders offline.*$/);
    expect(await findings(world, 'mirror.records')).toMatch(/^unknown topic orders offline.*$/);
    expect(await findings(world, 'mirror.groups')).toMatch(/^unknown group fast/);
    expect(await findings(world, 'mirror.topics')).not.toMatch(/needs changes/);
    expect(await findings(world, 'mirror.roles')).toBe('');
  });

  it('names the replica that has a corrupt batch', async () => {
    const world = await idleWorld();
    intercept(world.east, () => ({
      fetch: () => failWith({ ...ORDERS, reason: 'CRC mismatch', file: 'east.yaml', corrupt: { host: 'b2' } }),
    }));
    expect(await findings(world, 'mirror.records')).toMatch(
      /^crit topic orders .*"fams-ops replace b2 --replica orders-0 -i east.yaml"\.$/,
    );
    expect(await world.failover(world.west)).toMatchObject({ message: 'CRC mismatch' });
  });

  it.each(['hangs', 'fails'])('judges the lag if a fetch from the standby %s', async (kind) => {
    const world = await idleWorld();
    await succeed(world.provision(world.west));
    const deadline = new AbortController();
    intercept(world.west, () => ({
      fetch: () =>
        new Promise((_resolve, reject) => {
          if (kind === 'hangs') deadline.abort();
          else reject(new Error('timed out'));
        }),
    }));
    const reports = await succeed(world.verify(world.west, false, deadline.signal));
    expect(Object.fromEntries(reports.map(({ id, status }) => [id, status]))).toMatchObject({
      'mirror.lag': 'ok',
      'mirror.topics': 'ok',
      'mirror.records': 'unknown',
      'mirror.groups': 'unknown',
    });
  });

  it('advises provision for the lag of a copy that was created again', async () => {
    const world = await idleWorld();
    world.west.deleteTopic('orders');
    world.west.createTopic('orders', 2);
    world.time += 100_000;
    expect(await findings(world, 'mirror.lag')).toMatch(/^warn topic orders (?!.*restart).*fams-ops provision/);
  });

  it('names the groups of console consumers, whose offsets are not copied', async () => {
    const world = await idleWorld();
    await world.east.member(() => undefined).commit({ name: 'console-consumer-7' }, [{ ...ORDERS, offset: 1 }]);
    const reports = await succeed(world.verify(world.west, false));
    expect(reports.map(({ message }) => message).join()).toMatch(/console-consumer-7 are not copied/);
  });

  it('advises removing a DENY ACL that only the standby has', async () => {
    const world = await idleWorld();
    world.west.acls.push({ ...grant(APPLICATION, 'Read', 'ord'), permission: 'Deny' });
    expect(await findings(world, 'mirror.users')).toMatch(/lacks Read on topic orders .* Remove the DENY ACL/);
    world.west.acls.pop();
    expect(await findings(world, 'mirror.users')).toBe('');
  });

  it('suggests a takeover only to the standby of a lost primary', async () => {
    const world = await mirroredWorld(1);
    world.east.isUp = false;
    expect(await findings(world, 'mirror.roles')).toMatch(/^unknown .*"fams-ops failover --source-lost --allow data-loss -i \S*west/);
    await succeed(world.failover(world.west, 'source-lost'));
    expect(await findings(world, 'mirror.roles')).not.toContain('--source-lost');
  });

  it('names an application that a failover has left behind, until the new primary declares it', async () => {
    const world = await idleWorld();
    world.east.applications = clusterWith({}).applications ?? [];
    expect(await findings(world, 'mirror.users')).toBe('');
    await succeed(world.failover(world.west));
    expect(await findings(world, 'mirror.users')).toMatch(/^warn application totals runs nowhere.*Add it to west.yaml/);
    world.west.applications = world.east.applications;
    expect(await findings(world, 'mirror.users')).toBe('');
  });

  it('has no lag while both clusters are primaries', async () => {
    const world = await mirroredWorld(1);
    world.east.isUp = false;
    await succeed(world.failover(world.west, 'source-lost'));
    world.east.isUp = true;
    expect(await findings(world, 'mirror.lag')).toMatch(/^unknown/);
  });

  it('blocks and lists a topic that was created on the primary just before it was lost', async () => {
    const world = await idleWorld();
    world.east.createTopic('orders-eu', 1);
    world.east.log({ topic: 'orders-eu', partition: 0 }).push({ ...RECORD });
    world.east.isUp = false;
    await succeed(world.failover(world.west, 'source-lost'));
    world.east.isUp = true;
    await succeed(world.provision(world.west));
    expect(await findings(world, 'mirror.topics')).toMatch(/orders-eu exists only on the standby, with up to 1 record/);
    expect(world.isWritable(world.east, 'orders-eu')).toBe(false);
  });

  it('names records that expired before any was copied, until the topic is compared', async () => {
    const world = await idleWorld();
    const partition = { topic: 'orders-eu', partition: 0 };
    world.east.createTopic(partition.topic, 1);
    await succeed(world.provision(world.west));
    world.west.isCutOff = true;
    world.east.log(partition).push(...Array.from({ length: 8 }, () => world.newRecord(world.east, partition)));
    world.east.log(partition).deleteRecords(5);
    expect(await findings(world, 'mirror.lag')).toMatch(/^crit topic orders-eu the primary has deleted up to 5 records/);
    world.west.isCutOff = false;
    world.drain();
    expect(await findings(world, 'mirror.lag', true)).toMatch(/^warn topic orders-eu the standby lacks about 5 records/);
    expect(await findings(world, 'mirror.lag')).toBe('');
  });

  it('names the topic and the config that stop the mirror, which copies the other topics', async () => {
    const world = await idleWorld();
    const other = { topic: 'orders', partition: 1 };
    world.west.alterTopic({ name: 'orders', change: { partitions: null, set: { 'max.message.bytes': '1000' }, unset: [] } });
    world.east.log(ORDERS).push({ ...world.newRecord(world.east, ORDERS), bytes: 2000 });
    world.east.log(other).push(world.newRecord(world.east, other));
    expect(await findings(world, 'mirror.lag')).toMatch(/^crit topic orders .* in orders\/0, .* max.message.bytes=1000/);
    expect(world.west.readable(other).length).toBe(world.east.readable(other).length);
    await succeed(world.provision(world.west));
    world.drain();
    expect(await findings(world, 'mirror.lag')).toBe('');
  });

  it('remembers a difference in the middle of a large topic, which only --compare finds', async () => {
    const world = new World(1);
    world.isProducing = false;
    world.recordBytes = 1_000_000;
    world.east.log(ORDERS).push(...Array.from({ length: 200 }, () => world.newRecord(world.east, ORDERS)));
    await succeed(world.provision(world.west));
    world.drain();
    const lost = world.west.log(ORDERS).entries[world.west.readable(ORDERS)[100]?.offset ?? 0];
    if (lost !== undefined) lost.state = 'gone';
    expect(await findings(world, 'mirror.records')).toBe('');
    expect(await findings(world, 'mirror.records', true)).toMatch(/^crit topic orders west lacks 1 record of orders\/0/);
    expect(await findings(world, 'mirror.records')).toMatch(/^warn .*west lacks 1 record/);
    await expectRefusal(world, () => world.failover(world.west), /west lacks 1 record/);
    const { differences } = await succeed(world.failover(world.west, 'planned', null, ['data-loss']));
    expect(differences).toMatchObject([{ topic: 'orders' }]);
  });

  it('counts the records that a share group has acknowledged after an unacknowledged one', async () => {
    const world = await idleWorld();
    const { east } = world;
    east.groupTypes.set('workers', 'share');
    east.commit('workers', ORDERS, 0);
    east.acknowledged = 3;
    await succeed(world.provision(world.west));
    const report = (await succeed(world.verify(east))).find(({ target }) => target === 'group workers');
    expect(report?.message).toMatch(/read about 3 records again/);
    expect((await succeed(world.failover(world.west))).groups).toContainEqual(expect.objectContaining({ name: 'workers', reread: 3 }));
  });

  it('does not advise deleting a copy that has newer records than the primary', async () => {
    const world = await idleWorld();
    world.east.log(ORDERS).truncate(1);
    world.east.log({ topic: 'orders', partition: 1 }).truncate(1);
    expect(await findings(world, 'mirror.topics')).toMatch(/west has newer records than east/);
    expect(await findings(world, 'mirror.topics')).not.toMatch(/topics delete/);
  });
});

describe('the comparison under the write block', () => {
  /** @param change runs after the first comparison @returns also the fetches from the standby while writes are blocked */
  async function failOver(change: (world: World) => void) {
    const world = new World(1);
    [world.isProducing, world.recordBytes] = [false, 1_000_000];
    for (const one of world.east.partitions())
      world.east.log(one).push(...Array.from({ length: 100 }, () => world.newRecord(world.east, one)));
    await succeed(world.provision(world.west));
    world.drain();
    const fetches: { readonly partition: number; readonly from: number }[] = [];
    intercept(world.west, (real) => ({
      save(record) {
        if (record.phase === 'handover' && real.record()?.phase === null) change(world);
        return real.save(record);
      },
      fetch(one, from, maxBytes) {
        if (!world.isWritable(world.east)) fetches.push({ partition: one.partition, from });
        return real.fetch(one, from, maxBytes);
      },
    }));
    return { result: await world.failover(world.west), fetches };
  }

  it('reads only the ends that have moved', async () => {
    const { result, fetches } = await failOver((world) => {
      world.east.log(ORDERS).push(world.newRecord(world.east, ORDERS));
    });
    expect(result).toMatchObject({ primary: 'west' });
    expect(fetches).not.toEqual([]);
    expect(fetches.filter(({ partition, from }) => partition === 1 || from === 0)).toEqual([]);
  });

  it.each([
    ['east', 'deleteRecords'],
    ['west', 'deleteRecords'],
    ['east', 'truncate'],
    ['west', 'truncate'],
  ] as const)('refuses after a late change on %s: %s', async (name, change) => {
    const { result } = await failOver((world) => {
      world[name].log(ORDERS)[change](50);
    });
    expect(result).toMatchObject({ code: 'DATA_REFUSED' });
  });
});
