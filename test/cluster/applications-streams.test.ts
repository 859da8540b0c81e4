// Applications whose state an update or a command could part from their offsets. kcat reads the counts.
import { copyFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { KAFKA_4_SOFTWARE, softwareJars, streamsJar } from '../support/clients/kafka-jars.js';

const POLL = { timeout: 120_000, interval: 1000 };

/** Its argument names the first store. Kafka Streams names those of the join. */
const COUNTER = `import java.time.Duration;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.state.*;

public class Counter {
  public static void main(String[] args) throws Exception {
    var config = new java.util.Properties();
    config.load(new java.io.FileReader(System.getenv("FAMS_OPS_KAFKA_PROPERTIES")));
    config.put("application.id", "counter");
    config.put("commit.interval.ms", 100);
    config.put("main.consumer.session.timeout.ms", 6000);
    config.put("default.key.serde", Serdes.StringSerde.class);
    config.put("default.value.serde", Serdes.StringSerde.class);
    config.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
    var builder = new StreamsBuilder();
    KStream<String, String> orders = builder.stream("orders");
    orders.groupByKey().count(Materialized.as(args[0])).toStream().mapValues(count -> Long.toString(count)).to("counts");
    orders.outerJoin(orders, (a, b) -> a, JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1)));
    new KafkaStreams(builder.build(), config).start();
  }
}
`;

const topics = ['orders', 'counts'].map((name) => ({ name, partitions: 1 }));
const options = { hosts: 1, generation: KAFKA_4, inventory: { streaming: false, topics }, timeout: 600_000 } as const;

describeCluster('a Kafka Streams application', options, ({ bed, fams, kcat }) => {
  let jars: readonly string[] = [];
  const stores = () => fams.run('verify', '--only', 'application.stores');
  const findings = async (): Promise<string> => (await stores()).result.checks.map(({ message }) => message).join('\n');

  async function launch(store: string): Promise<void> {
    const counter = { name: 'counter', type: 'java' as const, file: 'counter.jar', jars: [...jars], args: [store], memory: '128m' };
    await fams.writeInventory({ applications: [counter] });
    await fams.succeedDespite(['application.stores', 'kafka.lag'], 'launch', '--yes');
  }

  async function expectNextCount(count: string): Promise<void> {
    await kcat.produceKeyed('orders', ['tea:1']);
    await expect.poll(async () => (await kcat.consume('counts')).at(-1), POLL).toBe(count);
  }

  beforeAll(async () => {
    const [cwd, libs] = [dirname(fams.inventory), await softwareJars(KAFKA_4_SOFTWARE)];
    const { stdout } = await execa('find', [libs, '-regextype', 'egrep', '-regex', '.*/(jackson|kafka-clients|slf4j-api)-[^/]*']);
    const sources = [await streamsJar(bed.dir), ...stdout.split('\n')];
    jars = sources.map((_, i) => `lib-${i}.jar`);
    await Promise.all(sources.map((source, i) => copyFile(source, join(cwd, `lib-${i}.jar`))));
    writeBesideInventory(fams, 'Counter.java', COUNTER);
    await execa('javac', ['--release', '17', '-cp', `lib-0.jar:${libs}/*`, 'Counter.java'], { cwd });
    await execa('jar', ['cfe', 'counter.jar', 'Counter', 'Counter.class'], { cwd });
  });

  it('is reported while an update has renamed its store', async () => {
    await launch('totals');
    await expectNextCount('1');
    await expectNextCount('2');
    expect(await findings()).toContain('has a store for each of its changelogs');
    await launch('sums');
    await expect.poll(findings, POLL).toContain('no store uses the state in counter-totals-changelog any more');
    await launch('totals');
    await expectNextCount('3');
    await fams.run('topics', 'delete', 'counter-sums-changelog', '--confirm', 'counter-sums-changelog', '--allow', 'data-loss');
    expect((await stores()).code).toBe(0);
  });

  it('keeps its changelogs until its group is deleted, and then counts each record once', async () => {
    await fams.succeed('stop', 'counter');
    const changelogs = (await kcat.metadata()).topics.map(({ topic }) => topic).filter((topic) => topic.endsWith('-changelog'));
    const windowed = changelogs.find((topic) => topic.includes('OUTERTHIS')) ?? '';
    await fams.fail(5, 'RISK_REFUSED', 'topics', 'purge', windowed, '--confirm', windowed);
    await fams.fail(5, 'RISK_REFUSED', 'topics', 'delete', 'counter-totals-changelog', '--confirm', 'counter-totals-changelog');
    await expect.poll(async () => (await fams.run('groups', 'delete', 'counter', '--yes')).code, POLL).toBe(0);
    for (const topic of changelogs) await fams.succeed('topics', 'delete', topic, '--confirm', topic);
    await launch('totals');
    await expectNextCount('4');
  });

  it('a program with files keeps its group until they are reset, also once it is removed', async () => {
    writeBesideInventory(fams, 'ledger.sh', '#!/bin/sh\necho row >>"$FAMS_OPS_CHECKPOINT/rows"\nexec sleep 86400\n');
    await fams.writeInventory({ applications: [{ name: 'ledger', type: 'command', file: 'ledger.sh' }] });
    await fams.succeedDespite(['kafka.lag'], 'launch', '--yes');
    await bed.operator(['kcat', '-b', `${bed.address(1)}:9092`, '-G', 'ledger', '-o', 'beginning', '-e', '-q', 'orders']);
    await fams.succeed('stop', 'ledger');
    expect((await fams.fail(5, 'RISK_REFUSED', 'groups', 'delete', 'ledger', '--yes')).todo.join()).toContain('applications reset ledger');
    await fams.writeInventory({ applications: [] });
    await fams.succeedDespite(['kafka.lag'], 'launch', 'ledger', '--yes');
    expect((await fams.fail(5, 'RISK_REFUSED', 'groups', 'delete', 'ledger', '--yes')).what).toContain('has left its state');
    await fams.writeInventory({ applications: [{ name: 'ledger', type: 'command', file: 'ledger.sh' }] });
    await fams.succeedDespite(['kafka.lag'], 'launch', '--yes');
    await fams.succeed('stop', 'ledger');
    await fams.succeed('applications', 'reset', 'ledger', '--yes');
    await fams.succeed('groups', 'delete', 'ledger', '--yes');
  });
});
