// The article's producer and calculator, built into one jar, as two applications on Kafka 0.8.2.1; and secrets on Spark 1.3.1.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { crawlSparkUis, expectMasked, expectOnlyExecutorLogs, SECRET, SECRET_WORD } from '../support/applications/spark-uis.js';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { ARTICLE, compileApplication, unpackSpark } from '../support/clients/spark-applications.js';
import { updateJava } from '../support/faults/java-update.js';

const TOPIC = 'user-behavior-topic';
const CALCULATOR = 'com.ibm.spark.exercise.streaming.WebPagePopularityValueCalculator';

/** Uses the Scala producer, as the article does. Each view is worth 1.6. */
const PRODUCER = `
import java.io.FileInputStream;
import java.util.Properties;
import kafka.javaapi.producer.Producer;
import kafka.producer.KeyedMessage;
import kafka.producer.ProducerConfig;

public class ViewProducer {
  public static void main(String[] args) throws Exception {
    Properties settings = new Properties();
    settings.load(new FileInputStream(System.getenv("FAMS_OPS_KAFKA_PROPERTIES")));
    settings.put("serializer.class", "kafka.serializer.StringEncoder");
    Producer<String, String> producer = new Producer<>(new ProducerConfig(settings));
    for (; ; Thread.sleep(500)) producer.send(new KeyedMessage<>("${TOPIC}", args[0] + "|1|1|0"));
  }
}
`;

const inventory: TestInventory = { streaming: false, topics: [{ name: TOPIC, partitions: 3 }] };

describeCluster("the article's applications on Kafka 0.8.2.1", { hosts: 1, inventory, timeout: 600_000 }, ({ bed, fams, faults }) => {
  let file = '';
  const declare = (page: string, seconds = '2'): Promise<void> =>
    fams.writeInventory({
      applications: [
        { name: 'views', type: 'java', file, class: 'ViewProducer', args: [page], memory: '64m' },
        { name: 'popularity', file, class: CALCULATOR, args: [`${bed.address(1)}:2181`, seconds] },
      ],
    });
  const log = async (): Promise<string> => (await fams.succeed('logs', 'popularity')).result.lines.map(({ line }) => line).join('\n');
  const ranks = (page: string) => expect.poll(log, { timeout: 180_000, interval: 2000 }).toMatch(new RegExp(`^\\S+Z \\(${page},\\d`, 'm'));
  const pidOf = async (component: string) => (await fams.succeed('status')).result.services.find((one) => one.component === component)?.pid;

  it('run in one JVM each, without a Spark master', async () => {
    const root = mkdtempSync(join(bed.dir, 'applications-'));
    file = compileApplication(root, await unpackSpark(root), { WebPagePopularityValueCalculator: ARTICLE, ViewProducer: PRODUCER });
    await declare('home');
    await fams.succeed('launch');
    await ranks('home');
  });

  it('an update restarts only its application', async () => {
    const before = await pidOf('app-popularity');
    await declare('news');
    await fams.succeed('launch');
    await ranks('news');
    expect(await pidOf('app-popularity')).toBe(before);
  });

  it('a bad update is rolled back, and a killed application comes back', async () => {
    await declare('shop', 'often');
    expect((await fams.fail(1, 'SERVICE_FAILED', 'launch')).what).toContain('NumberFormatException');
    await ranks('shop');
    await faults.signal(1, 'app-popularity', 'KILL');
    await declare('help');
    await fams.succeedDespite(['host.service'], 'launch');
    await ranks('help');
  });

  it('"memory" still ends a program after an update of Java', async () => {
    const script = 'until [ -e /tmp/grow ]; do sleep 1; done; rm /tmp/grow; head -c 200000000 /dev/zero | (tail; sleep 600) | sleep 600';
    writeBesideInventory(fams, 'hog.sh', `#!/bin/sh\n${script}\n`);
    await fams.writeInventory({ applications: [{ name: 'hog', type: 'command', file: 'hog.sh', memory: '64m' }] });
    await fams.succeed('launch', '--yes');
    await updateJava(faults, 1, 90, 'with-links');
    await faults.run(1, ['touch', '/tmp/grow']);
    await expect.poll(async () => (await fams.run('verify', '--fast')).stdout, { timeout: 60_000 }).toContain('allows 64 MiB');
  });
});

/** Puts its secret into a job description, a thread's name, a task's output and its exception. */
const CARELESS = `
import org.apache.spark.api.java.*;

public class Careless implements org.apache.spark.api.java.function.VoidFunction<Integer> {
  public void call(Integer number) {
    System.out.println("printed=" + System.getenv("API_KEY"));
    throw new IllegalStateException("thrown=" + System.getenv("API_KEY"));
  }

  public static void main(String[] args) throws Exception {
    JavaSparkContext spark = new JavaSparkContext(new org.apache.spark.SparkConf());
    spark.setJobGroup("group", "described=" + System.getenv("API_KEY"));
    Thread.currentThread().setName("named=" + System.getenv("API_KEY"));
    JavaRDD<Integer> numbers = spark.parallelize(java.util.Arrays.asList(1), 1);
    try {
      numbers.foreach(new Careless());
    } catch (Exception expected) {
      numbers.saveAsTextFile("numbers");
    }
    Thread.currentThread().join();
  }
}
`;

const twoMasters: ClusterOptions = {
  hosts: 2,
  env: { SHARED: '1' },
  timeout: 600_000,
  inventory: {
    streaming: {},
    hosts: hostsWith(['spark-master'], [['zookeeper', 'kafka'], ['spark-worker']]),
    spark: { workerCores: 1, storage: '/mnt/shared' },
  },
};

describeCluster('the secret of an application on Spark 1.3.1', twoMasters, ({ bed, fams }) => {
  it('is on no web page and in no served log', async () => {
    const root = mkdtempSync(join(bed.dir, 'applications-'));
    const file = compileApplication(root, await unpackSpark(root), { Careless: CARELESS });
    fams.env = { SHOP_KEY: SECRET };
    await fams.writeInventory({
      applications: [{ name: 'careless', file, class: 'Careless', cores: 1, secretsEnv: { API_KEY: 'SHOP_KEY' } }],
    });
    await fams.succeed('launch');
    const driver = (await fams.run('status')).result.applications[0]?.webUrl ?? '';
    const worker = `http://${bed.address(2)}:8081`;
    const pages = await crawlSparkUis(bed, [...[1, 2].map((host) => `http://${bed.address(host)}:8080`), worker, driver]);
    expectMasked(pages, [SECRET_WORD], { printed: '/logPage', described: '/stages', thrown: '/stages/stage', named: '/threadDump' });
    await expectOnlyExecutorLogs(bed, worker);
  });

  it("is not in ZooKeeper, which has the executors' other variables", async () => {
    const search = 'find ~ -path "*/version-2/log.*" -exec grep -l "$1" {} +';
    const logsWith = async (text: string): Promise<string> => (await bed.user(1, ['sh', '-c', search, 'sh', text])).stdout;
    expect(await logsWith('FAMS_OPS_CHECKPOINT')).not.toBe('');
    expect(await logsWith(SECRET_WORD)).toBe('');
  });
});
