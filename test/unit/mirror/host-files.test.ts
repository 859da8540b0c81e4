// Tests the mirror's part of `replace`, on the clusters of test/mirror-model.
import { describe, expect, it } from 'vitest';
import { AppError } from '../../../src/errors/app-error.js';
import type { SimulatedCluster } from '../../mirror-model/cluster.js';
import { idleWorld, intercept } from '../../mirror-model/fixtures.js';
import { succeed } from '../../mirror-model/world.js';

interface NewMachine {
  hasRecord: boolean;
}

function replaceWorkerHost(cluster: SimulatedCluster): NewMachine {
  const machine: NewMachine = { hasRecord: false };
  cluster.peerPassword = null;
  intercept(cluster, (real) => ({
    isRecordComplete: () => machine.hasRecord,
    save: (record) => real.save(record).then(() => void (machine.hasRecord = true)),
    credentials: async () => ({ ...(await real.credentials()), isComplete: cluster.peerPassword !== null }),
  }));
  return machine;
}

const unreadable = (): Promise<never> => Promise.reject(new AppError('WIRE_FAILED', 'orders/0 has no leader', { todo: [] }));

describe.each(['east', 'west'] as const)('a new host of %s', (name) => {
  it.each([true, false])("gets the record and the credentials (the primary's logs are readable: %s)", async (isReadable) => {
    const world = await idleWorld();
    const [cluster, peer] = [world[name], world.peerOf(world[name])];
    const records = structuredClone([cluster.stored, peer.stored]);
    const machine = replaceWorkerHost(cluster);
    if (!isReadable) intercept(world.east, () => ({ offsets: unreadable }));

    expect(await succeed(world.restoreHostFiles(cluster))).toEqual([]);
    expect([machine.hasRecord, cluster.peerPassword]).toEqual([true, peer.password]);
    expect([cluster.stored, peer.stored]).toEqual(records);
  });

  it('gets the record while the other cluster is down, and its credentials from the advised command', async () => {
    const world = await idleWorld();
    const [cluster, peer] = [world[name], world.peerOf(world[name])];
    const machine = replaceWorkerHost(cluster);
    peer.isUp = false;

    expect(await succeed(world.restoreHostFiles(cluster))).toEqual([
      expect.stringContaining('Run "fams-ops provision" once the other cluster responds (it is down)'),
    ]);
    expect([machine.hasRecord, cluster.peerPassword]).toEqual([true, null]);
    peer.isUp = true;
    await succeed(world.provision(cluster));
    expect(cluster.peerPassword).toBe(peer.password);
  });

  it('is replaced with a note if its own cluster cannot be read', async () => {
    const world = await idleWorld();
    replaceWorkerHost(world[name]);
    intercept(world[name], () => ({ observe: unreadable }));
    expect(await succeed(world.restoreHostFiles(world[name]))).toEqual([expect.stringMatching(/could not be read.*fams-ops provision/)]);
  });
});
