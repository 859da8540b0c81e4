// Class data sharing on Java 17, 21 and 25, with the JMX exporter. The JVMs' own logs of loaded classes show whether they use an archive.
import { beforeAll, expect, it } from 'vitest';
import { expectExactTotals, TOTALS, TOTALS_INVENTORY, TOTALS_SCRIPT, writeBesideInventory } from '../support/applications/totals.js';
import { waitForCdsDumps } from '../support/bed/cds.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { condaForgeAvailable } from '../support/bed/conda-forge.js';
import { LATE_BATCHES } from '../support/bed/fams.js';
import { hostsWith, STREAMING_ROLES } from '../support/bed/inventory.js';
import { KAFKA_4, TOPIC } from '../support/bed/streaming-generations.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { BASE, type Component } from '../support/faults/faults.js';

const LOGGED = { jvmOptions: ['-XX:TieredStopAtLevel=1', '-Xlog:class+load:file=/tmp/classes-%p'] };
const ARCHIVES = `${BASE}/tmp/cds/*/*/archive.jsa`;

const CLASSES: readonly (readonly [Component, string])[] = [
  ['controller', 'kafka.server.ControllerServer'],
  ['kafka', 'kafka.server.BrokerServer'],
  ['connect', 'org.apache.kafka.connect.runtime.Worker'],
  ['spark-master', 'org.apache.spark.deploy.master.Master$'],
  ['spark-worker', 'org.apache.spark.deploy.worker.Worker$'],
  ['app-totals', 'org.apache.spark.SparkContext'],
];

const optionsFor = (java: number): ClusterOptions => ({
  hosts: 1,
  rootfs: 'python',
  jvm: 'untuned',
  ...(java !== 17 && { jdk: java, needs: condaForgeAvailable() }),
  generation: KAFKA_4,
  inventory: {
    ...TOTALS_INVENTORY,
    hosts: hostsWith(['controller', 'kafka', 'connect'], [STREAMING_ROLES]),
    topics: [...(TOTALS_INVENTORY.topics ?? []), { name: TOPIC, partitions: 1 }],
    streaming: { calculator: { interval: '10s', cores: 1 } },
    metrics: true,
    controller: LOGGED,
    kafka: LOGGED,
    connect: { ...LOGGED, heap: '300m' },
    spark: LOGGED,
    applications: [{ ...TOTALS, ...LOGGED, cores: 1 }],
  },
  deploy: 'nothing',
  timeout: 1_200_000,
});

for (const java of [17, 21, 25])
  describeCluster(`class data sharing on Java ${java}`, optionsFor(java), ({ bed, fams, faults, kcat }) => {
    const onHost = (script: string): Promise<string> => faults.run(1, ['sh', '-c', script]);

    /** @returns the components that have loaded their class from an archive */
    async function restartAround(script: string): Promise<readonly Component[]> {
      await fams.succeed('stop', '--yes');
      await onHost(script);
      await fams.succeedDespite(LATE_BATCHES, 'start');
      await expectExactTotals(kcat);
      const sharing: Component[] = [];
      for (const [component, name] of CLASSES) {
        const line = await faults.run(1, ['grep', '-F', ` ${name} source:`, `/tmp/classes-${await faults.pidOf(1, component)}`]);
        if (line.includes('shared objects file')) sharing.push(component);
      }
      return sharing;
    }

    beforeAll(async () => {
      writeBesideInventory(fams, TOTALS.file, TOTALS_SCRIPT);
      await fams.bundle();
      await fams.succeed('provision');
      await Promise.all([fams.succeedDespite(LATE_BATCHES, 'launch'), clientCertificate(bed)]);
      await expectExactTotals(kcat);
    }, 1_800_000);

    it('writes three archives while the services keep running', async () => {
      const before = await fams.processes();
      await waitForCdsDumps(bed, [1]);
      const log = await onHost(`tail -n 5 ${BASE}/tmp/cds/*/*/dump.log`);
      expect((await onHost(`ls ${ARCHIVES}`)).match(/(?<=cds\/)\w+/g), log).toEqual(['connect', 'kafka', 'spark']);
      expect(await fams.processes()).toEqual(before);
    });

    it('starts from them, and the Java agents still work', async () => {
      expect(await restartAround('true')).toEqual(CLASSES.map(([component]) => component));
      await fams.succeedDespite(LATE_BATCHES, 'verify', '--fast');
      expect(await onHost(`cat ${BASE}/log/*.out`)).not.toMatch(/\]\[(cds|aot)|fams-ops: ended/);
    });

    if (java === 17)
      it('starts without them if they are damaged', async () => {
        const damage = `for file in ${ARCHIVES}; do chmod u+w $file; dd if=/dev/zero of=$file bs=1M seek=1 count=20 conv=notrunc; done`;
        expect(await restartAround(damage)).toEqual([]);
      });

    it('leaves no file or process after destroy', async () => {
      await fams.succeed('destroy', '--data', '--confirm', 'fams');
      expect([await onHost('find ~ -name "*.jsa"'), (await faults.commands(1)).filter((line) => /java|cds/.test(line))]).toEqual(['', []]);
    });
  });
