// A cluster of either Kafka generation that was built by fams-ops 0.4.0 keeps its brokers, records and calculator totals after an upgrade.
import { beforeAll, expect, it } from 'vitest';
import { describeGenerations, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES } from '../support/bed/inventory.js';
import { releaseAvailable, deployWithRelease } from '../support/bed/previous-release.js';
import { listed, recount } from '../support/clients/recount.js';
import { TOPIC, type StreamingGeneration } from '../support/bed/streaming-generations.js';

const RELEASE = 'ffba68f3b8dcd6055c48c757f65b8bff68d3276d';
const HOSTS = [1, 2, 3];
const RECORDS = Array.from({ length: 1000 }, (_, i) => `record ${i}`);

const options = ({ voter }: StreamingGeneration): ClusterOptions => ({
  hosts: 3,
  inventory: {
    hosts: hostsWith([voter, 'kafka'], [STREAMING_ROLES, [], []]),
    spark: { workerCores: 2 },
    topics: [
      { name: TOPIC, partitions: 3 },
      { name: 'orders', partitions: 2 },
    ],
    streaming: { producer: { every: '200ms', messages: [20, 40] }, calculator: { top: 200, interval: '2s', cores: 1 } },
  },
  deploy: 'nothing',
  needs: releaseAvailable(RELEASE),
});

describeGenerations('upgrade from 0.4.0', options, ({ bed, generation, fams, stream }) => {
  beforeAll(async () => {
    await deployWithRelease(RELEASE, bed, fams);
    await stream.kcat.produce('orders', RECORDS);
  });

  it('provision restarts only the nodes of Kafka 4, as planned, and keeps all records', async () => {
    const pids = async (): Promise<readonly unknown[]> =>
      (await fams.run('status')).result.services
        .filter(({ component }) => ['zookeeper', 'kafka'].includes(component))
        .map(({ host, component, pid }) => [host, component, pid]);
    const isKraft = generation.voter === 'controller';
    const before = await pids();
    const restarts = (await fams.run('plan')).result.actions.filter(({ kind }) => kind === 'service-restart');
    expect(restarts.map(({ component }) => component)).toEqual(
      isKraft ? ['controller', 'kafka'].flatMap((component) => HOSTS.map(() => component)) : [],
    );
    await fams.succeed('provision');
    expect((await fams.run('provision')).result.changes).toBe(0);
    if (!isKraft) expect(await pids()).toEqual(before);
    expect((await stream.kcat.consume('orders')).toSorted()).toEqual(RECORDS.toSorted());
  });

  it('launch restarts the calculator, which keeps its totals', async () => {
    const { epoch } = await stream.newest();
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    await fams.succeed('launch', '--stop', 'producer');
    const document = await stream.caughtUp();
    const lines = await stream.kcat.consume(TOPIC);
    expect(document.epoch).toBeGreaterThan(epoch);
    expect([document.records, document.malformed, listed(document)]).toEqual([lines.length, 0, recount(lines)]);
  });
});
