// A launched cluster goes through all releases of Spark 4, with the calculator and a stateful application on its workers.
import { expect, it } from 'vitest';
import { spark4Generation } from '../../src/features/streaming/spark/4/generation.js';
import { CARELESS_TOTALS_FILES, LEAKS } from '../support/applications/careless.js';
import { crawlSparkUis, expectMasked, expectOnlyExecutorLogs, SECRET, SECRET_WORD } from '../support/applications/spark-uis.js';
import { expectExactTotals, sendOrders, TOTALS, TOTALS_INVENTORY, writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import { hostsWith } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';

const [OLDEST = '', ...LATER] = spark4Generation.releases;

const options: ClusterOptions = {
  hosts: 2,
  rootfs: 'python',
  env: { SHARED: '1' },
  generation: KAFKA_4,
  timeout: 900_000,
  inventory: {
    ...TOTALS_INVENTORY,
    streaming: { calculator: { cores: 1 } },
    topics: [...(TOTALS_INVENTORY.topics ?? []), { name: 'user-behavior-topic', partitions: 1 }],
    hosts: hostsWith(
      ['spark-worker'],
      [
        ['controller', 'kafka', 'spark-master'],
        ['calculator', 'producer'],
      ],
    ),
    spark: { workerCores: 1, storage: '/mnt/shared' },
    applications: [{ ...TOTALS, cores: 1, secretsEnv: { API_KEY: 'SHOP_KEY' } }],
  },
};

describeCluster('a change of spark.version', options, ({ bed, fams, kcatOn, faults }) => {
  const kcat = kcatOn(1);

  async function select(version: string): Promise<void> {
    await fams.writeInventory({ spark: { version } });
    await fams.bundle();
  }

  async function expectWorksOn(version: string): Promise<void> {
    await expectExactTotals(kcat);
    const commands = [...(await faults.commands(1)), ...(await faults.commands(2))].join(' ');
    expect(new Set(commands.match(/(?<=\/spark-)[\d.]+(?=\/jars)/g))).toEqual(new Set([version]));
    const driver = (await fams.run('status')).result.applications[0]?.webUrl ?? '';
    const workers = [1, 2].map((host) => `http://${bed.address(host)}:8081`);
    expectMasked(await crawlSparkUis(bed, [`http://${bed.address(1)}:8080`, ...workers, driver]), [SECRET_WORD], LEAKS);
    for (const worker of workers) await expectOnlyExecutorLogs(bed, worker);
  }

  it('is left to launch by provision and verify', async () => {
    fams.env = { SHOP_KEY: SECRET };
    for (const [path, text] of Object.entries(CARELESS_TOTALS_FILES)) writeBesideInventory(fams, path, text);
    await fams.bundle();
    await sendOrders(kcat);
    await fams.succeedDespite(LATE_BATCHES, 'launch');
    const before = await fams.processes();
    await select(OLDEST);
    expect((await fams.succeed('provision')).result.notes).toContainEqual(expect.stringContaining(`changes it to ${OLDEST}`));
    const { checks } = (await fams.exitWith(3, 'verify', '--fast')).result;
    expect(checks.map(({ message }) => message)).toContain(`runs Spark ${KAFKA_4.spark}, but the inventory selects ${OLDEST}`);
    expect(await fams.processes()).toEqual(before);
  });

  it(`asks before a downgrade to ${OLDEST}, which keeps the state`, async () => {
    await fams.fail(2, 'QUESTION_UNANSWERED', 'launch');
    await fams.succeedDespite(LATE_BATCHES, 'launch', '--yes');
    await expectWorksOn(OLDEST);
  });

  it.each(LATER)('upgrades to %s', async (version) => {
    await select(version);
    // The first inventory has been superseded, and applying it again needs a confirmation.
    await fams.succeedDespite(LATE_BATCHES, 'launch', ...(version === KAFKA_4.spark ? ['--yes'] : []));
    await expectWorksOn(version);
  });

  it('leaves no release behind after destroy', async () => {
    await fams.succeed('destroy', '--data', '--confirm', 'fams');
    expect(await faults.run(1, ['ls', '/home/fams'])).not.toContain('spark');
  });
});
