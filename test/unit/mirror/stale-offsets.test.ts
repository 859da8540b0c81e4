// MirrorMaker 2 translates no offset before the first record that it has copied, so a group can fall behind on the standby for good.
import { expect, it } from 'vitest';
import { idleWorld, ORDERS } from '../../mirror-model/fixtures.js';
import { succeed } from '../../mirror-model/world.js';

it.each([
  { backlog: 30_000, unread: 0, limits: {}, isStale: true },
  { backlog: 30_000, unread: 5000, limits: {}, isStale: true },
  { backlog: 30_000, unread: 16_000, limits: {}, isStale: false },
  { backlog: 500, unread: 0, limits: {}, isStale: false },
  { backlog: 500, unread: 0, limits: { warnRecords: 100, warnSeconds: 30 }, isStale: true },
])('provision moves a group forward exactly if verify warns: %j', async ({ backlog, unread, limits, isStale }) => {
  const world = await idleWorld();
  const { east, west } = world;
  east.thresholds = { 'mirror.groups': limits };
  east.commit('late', ORDERS, 0);
  await succeed(world.provision(west));
  for (let i = 0; i < backlog; i++) {
    world.time += 100;
    const record = world.newRecord(east, ORDERS);
    for (const cluster of [east, west]) cluster.log(ORDERS).push({ ...record });
  }
  west.workers.offsets.set('orders/0', { ...west.workers.offsets.get('orders/0'), offset: east.readable(ORDERS).at(-1)?.offset ?? 0 });
  // Without a connection, the simulated mirror translates no offset.
  west.isCutOff = true;
  east.commit('late', ORDERS, east.readable(ORDERS).at(-unread - 1)?.offset ?? 0);
  const finding = async (): Promise<string> => {
    const report = (await succeed(world.verify(east))).find(({ target }) => target === 'group late');
    return `${report?.status ?? 'missing'} ${report?.fix ?? ''}`;
  };
  const unreadOn = (cluster: typeof east): number => cluster.readable(ORDERS, cluster.groups.get('late')?.get('orders/0')).length;
  const before = unreadOn(west);
  expect(await finding()).toMatch(isStale ? /^warn Run "fams-ops provision"/ : /^ok/);
  await succeed(world.provision(east));
  expect(unreadOn(west)).toBe(isStale ? unreadOn(east) : before);
  expect(await finding()).toMatch(/^ok/);
});
