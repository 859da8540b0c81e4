// The article's producer and calculator, built into one jar, as two applications on Kafka 0.8.2.1.
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { ARTICLE, compileApplication, unpackSpark } from '../support/clients/spark-applications.js';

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
  const ranks = (page: string) => expect.poll(log, { timeout: 180_000, interval: 2000 }).toMatch(new RegExp(`^\\(${page},\\d`, 'm'));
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
});
