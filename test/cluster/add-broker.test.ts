// Adds a fourth host to a running cluster: the calculator keeps running, and the new broker gets its share of the replicas.
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun, LATE_BATCHES } from '../support/bed/fams.js';
import type { TestInventory } from '../support/bed/inventory.js';

const HOSTS = [1, 2, 3];
const inventory: TestInventory = {
  hosts: HOSTS,
  spark: { workerCores: 1 },
  streaming: { producer: { every: '200ms', messages: [20, 30], seed: 7 }, calculator: { interval: '2s', cores: 1 } },
};

describeCluster('adding a broker', { hosts: 4, inventory, deploy: 'streaming' }, ({ bed, fams, stream }) => {
  const servicePids = async (): Promise<readonly string[]> => (await fams.processes()).filter((line) => !line.startsWith(bed.address(4)));

  it('is refused as an implicit quorum member; with the suggested roles it joins without a restart and gets replicas', async () => {
    const before = await servicePids();
    const { epoch, records } = await stream.newest();
    await fams.writeInventory({ hosts: [...HOSTS, 4] });
    for (const command of ['plan', 'provision', 'launch'])
      expect((await fams.exitWith(5, command)).error.todo[0]).toContain(`- { address: ${bed.address(4)}, roles: [kafka] }`);
    await fams.writeInventory({ hosts: [...HOSTS, { address: 4, roles: ['kafka'] }] });

    const plan = await fams.run('plan');
    expect([plan.code, plan.result.notes.filter((note) => /lose|lost|stop/.test(note))], describeRun(plan)).toEqual([0, []]);
    expect(plan.result.actions.filter(({ host, kind }) => host !== bed.address(4) && kind.startsWith('service-'))).toEqual([]);
    const joined = await fams.succeed('provision');
    expect(joined.result.verify?.checks.map(({ fix }) => fix).join()).not.toMatch(/fams-ops stop/);
    expect(await servicePids()).toEqual(before);

    await fams.succeed('rebalance');
    const { topics, brokers } = await stream.kcat.metadata();
    const id = brokers.find(({ name }) => name.startsWith(bed.address(4)))?.id;
    const replicasOnNewBroker = topics.flatMap(({ partitions }) =>
      partitions.flatMap(({ replicas }) => replicas.filter((one) => one.id === id)),
    );
    expect(replicasOnNewBroker.length).toBeGreaterThan(0);
    expect(await servicePids()).toEqual(before);
    const after = await stream.newest();
    expect([after.epoch, after.records > records]).toEqual([epoch, true]);
  });

  it('updates the streaming tier on the next launch without losing counts', async () => {
    const { records } = await stream.newest();
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    expect((await stream.newest()).records).toBeGreaterThan(records);
    const again = await fams.run('provision');
    expect([again.result.changes, again.result.notes], describeRun(again)).toEqual([0, []]);
  });
});
