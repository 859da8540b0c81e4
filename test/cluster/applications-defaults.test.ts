// Queries that name no durable checkpoint and no isolation level, from release 0.10.0 on. kcat and Kafka's console tools judge.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectExactTotals, TOTALS, TOTALS_INVENTORY, TOTALS_SCRIPT, writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { Fams } from '../support/bed/fams.js';
import { buildRelease, releaseAvailable } from '../support/bed/previous-release.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { adminFlags, clientCertificate } from '../support/clients/kafka-4-client.js';

const RELEASE = '239a4f7b';
const BASE = '/home/fams/.fams-ops/fams';
const SLOWLY = { timeout: 180_000, interval: 2000 };

/** It starts at the end of its topic, so that it would not get a lost state back. */
const IN_TMP = TOTALS_SCRIPT.replace('os.environ["FAMS_OPS_CHECKPOINT"]', '"/tmp/totals"').replace('"earliest"', '"latest"');

const scriptWith = (queries: string): string =>
  IN_TMP.replace(
    '\n(totals.writeStream',
    `
import tempfile
def copier(topic):
    rows = spark.readStream.format("kafka").options(**kafka).option("subscribe", "in").load().select("value")
    return rows.writeStream.foreachBatch(lambda batch, _: batch.write.format("kafka").options(**kafka).option("topic", topic).save())
${queries}
$&`,
  );
const UNNAMED = 'copier("a").start()';
const OTHERS = `${UNNAMED}\ncopier("b").queryName("b").option("checkpointLocation", tempfile.mkdtemp()).start()`;

const inventory = {
  ...TOTALS_INVENTORY,
  topics: [{ name: 'orders', partitions: 1 }, ...['totals', 'in', 'a', 'b'].map((name) => ({ name, partitions: 1 }))],
  users: [{ name: 'etl', read: ['orders', 'in'], write: ['totals', 'a', 'b'], groups: ['workers'] }],
};

describeCluster(
  'queries with default settings',
  { hosts: 1, rootfs: 'python', generation: KAFKA_4, inventory, deploy: 'nothing', needs: releaseAvailable(RELEASE), timeout: 900_000 },
  ({ bed, fams, kcat, faults }) => {
    const expectCopies = (records: readonly string[]): Promise<void> =>
      expect.poll(() => Promise.all(['a', 'b'].map((topic) => kcat.consume(topic))), SLOWLY).toEqual([records, records]);

    /** kcat aborts its transaction at SIGINT. It sends nothing before it has read a full block. */
    async function abortTransaction(): Promise<void> {
      const kcatIn = ['kcat', '-b', `${bed.address(1)}:9094`, ...adminFlags(bed), '-t', 'in'];
      const script = `{ seq -f aborted-%0200g 100; sleep 12; } | timeout -s INT 8 "$@" -P -X transactional.id=shop`;
      await bed.operator(['sh', '-c', script, 'sh', ...kcatIn]);
      const all = await bed.operator([...kcatIn, '-C', '-e', '-q', '-X', 'isolation.level=read_uncommitted']);
      expect(all.stdout).toContain('aborted-');
    }

    it('the upgrade moves a checkpoint out of /tmp, with its state', async () => {
      const release = new Fams(bed, 'fams', buildRelease(RELEASE, join(bed.dir, 'release')));
      writeBesideInventory(fams, TOTALS.file, IN_TMP);
      await release.bundle();
      await fams.bundle();
      await release.succeed('provision');
      await clientCertificate(bed);
      await release.succeedDespite(['application.progress'], 'launch');
      await expectExactTotals(kcat);
      await fams.succeedDespite(['application.progress'], 'provision', '--yes', '--allow', 'downtime');
      writeBesideInventory(fams, TOTALS.file, scriptWith(OTHERS));
      await fams.succeed('launch', '--yes');
      expect(
        (await fams.succeed('applications')).result.applications[0]?.queryCheckpoints.map(({ location }) => location).toSorted(),
      ).toEqual(['named/b', 'tmp/totals', 'unnamed/foreach-in'].map((place) => `${BASE}/checkpoints/totals/managed/${place}`));
      await expectExactTotals(kcat);
    });

    it('a restart with an empty /tmp skips no record, and no aborted one is copied', async () => {
      await kcat.produce('in', ['before']);
      await expectCopies(['before']);
      await fams.succeed('stop', 'totals');
      await faults.run(1, ['rm', '-rf', '/tmp/totals']);
      await abortTransaction();
      await kcat.produce('in', ['stopped']);
      await fams.succeed('start', 'totals');
      await expectCopies(['before', 'stopped']);
      await expectExactTotals(kcat);
    });

    it("Kafka's console consumers skip aborted records", async () => {
      const firstTwo = ['--topic', 'in', '--max-messages', '2', '--timeout-ms', '50000'];
      expect(await faults.adminTool(1, 'kafka-console-consumer.sh', ...firstTwo, '--from-beginning')).toContain('before\nstopped');
      const file = join(bed.home, 'share.properties');
      await fams.succeed('client-config', '--user', 'etl', '--format', 'java-share', '--output', file);
      await bed.user(1, ['tee', '/home/fams/share.properties'], { input: readFileSync(file, 'utf8') });
      await faults.adminTool(1, 'kafka-configs.sh', '--alter', '--group', 'workers', '--add-config', 'share.auto.offset.reset=earliest');
      const login = ['--bootstrap-server', `${bed.address(1)}:9093`, '--command-config', '/home/fams/share.properties'];
      expect(
        await faults.tool(1, 'kafka-run-class.sh', 'org.apache.kafka.tools.consumer.ConsoleShareConsumer', ...login, ...firstTwo),
      ).toContain('before\nstopped');
    });

    it('a query that could not be recognized again is refused, and the previous version goes on', async () => {
      writeBesideInventory(fams, TOTALS.file, scriptWith(`copier("b").start()\n${UNNAMED}`));
      expect(JSON.stringify((await fams.exitWith(1, 'launch', '--yes')).error)).toContain('Give it a queryName');
      await kcat.produce('in', ['after']);
      await expectCopies(['before', 'stopped', 'after']);
    });
  },
);
