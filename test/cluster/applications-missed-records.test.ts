// A consumer whose topic does not exist, whose records are deleted or that misses a partition, and a producer whose writes fail.
import { expect, it, onTestFinished } from 'vitest';
import { MAILER, PROGRAMS_INVENTORY, PROGRAMS_USER, writePythonConsumer } from '../support/applications/programs.js';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { adminFlags } from '../support/clients/kafka-4-client.js';
import { BASE } from '../support/faults/faults.js';

const POLL = { timeout: 180_000, interval: 2000 };

/** It leaves auto.offset.reset at its default, and logs what it is told. */
const REFUNDS_CONSUMER = `import json, os
from confluent_kafka import Consumer

consumer = Consumer({**json.load(open(os.environ["FAMS_OPS_KAFKA_CONFIG"])), "group.id": "refunder", "enable.auto.commit": False})
consumer.subscribe(["refunds"])
try:
    while True:
        record = consumer.poll(1)
        if record is not None:
            print(record.error() or f"read {record.value().decode()}")
            record.error() or consumer.commit(record, asynchronous=False)
finally:
    consumer.close()
`;

const JAVA_CONSUMER = `#!/bin/sh
KAFKA_HEAP_OPTS=-Xmx64m exec /home/fams/kafka_2.13-*/bin/kafka-console-consumer.sh --bootstrap-server "$FAMS_OPS_KAFKA_BROKERS" \\
  --command-config "$FAMS_OPS_KAFKA_PROPERTIES" --topic refunds --group etl-java
`;

/** It reads the partitions that it finds at its start, and writes a record without a key ten times a second. */
const PINNED_PROGRAM = `import json, os
from confluent_kafka import Consumer, Producer, TopicPartition

kafka = json.load(open(os.environ["FAMS_OPS_KAFKA_CONFIG"]))
producer = Producer(kafka)
consumer = Consumer({**kafka, "group.id": "pinned", "auto.offset.reset": "earliest", "auto.commit.interval.ms": 1000})
consumer.assign([TopicPartition("orders", number) for number in consumer.list_topics("orders").topics["orders"].partitions])
while True:
    consumer.poll(0.1)
    producer.produce("copies", "x" * 200, on_delivery=lambda error, _: error and print(error))
    producer.flush()
`;

/** It logs every error, and tries again with the same producer. */
const TRANSACTIONAL_PROGRAM = `import json, os, time
from confluent_kafka import Producer

producer = Producer({**json.load(open(os.environ["FAMS_OPS_KAFKA_CONFIG"])), "transactional.id": "billing"})
producer.init_transactions()
while True:
    try:
        producer.begin_transaction()
        producer.produce("copies", "x")
        producer.commit_transaction()
    except Exception as error:
        print(error)
    time.sleep(1)
`;

describeCluster(
  'a consumer that misses records',
  { hosts: 1, rootfs: 'python', generation: KAFKA_4, inventory: PROGRAMS_INVENTORY, timeout: 900_000 },
  ({ bed, fams, kcat, faults }) => {
    const users = [{ ...PROGRAMS_USER, read: ['refunds'] }];
    const refunder = { ...MAILER, name: 'refunder' };
    const log = (): Promise<string> => faults.run(1, ['cat', `${BASE}/log/app-refunder.log`]);
    const verify = async (...args: readonly string[]) => (await fams.run('verify', ...args)).result;
    const headline = async (): Promise<string> => (await verify('--fast')).impact.headline;

    it('is reported while its topic does not exist', async () => {
      await writePythonConsumer(fams);
      writeBesideInventory(fams, MAILER.file, REFUNDS_CONSUMER);
      writeBesideInventory(fams, 'consume.sh', JAVA_CONSUMER);
      const applications = [refunder, { name: 'console', type: 'command' as const, file: 'consume.sh', user: 'etl' }];
      await fams.writeInventory({ users, applications });
      await fams.succeed('provision');
      await fams.succeedDespite(['application.access'], 'launch');
      await expect
        .poll(async () => (await verify()).impact.headline, POLL)
        .toMatch(/^applications (refunder and console|console and refunder) use topics that do not exist\. Kafka is healthy\.$/);
      const topics = [...(PROGRAMS_INVENTORY.topics ?? []), { name: 'refunds', partitions: 1 }];
      await fams.writeInventory({ users, applications, topics });
      await fams.succeed('provision');
      await fams.exitWith(0, 'verify', '--only', 'application.access');
      await fams.writeInventory({ users, applications: [refunder], topics });
      await fams.succeed('launch', '--yes');
    });

    it('skips no record that Kafka still has without a confirmation, after it was stopped for too long', async () => {
      await expect.poll(() => kcat.produce('refunds', ['first']).then(log), POLL).toContain('read first');
      await fams.succeed('stop', 'refunder');
      await fams.succeed('groups', 'delete', 'etl-java', '--yes');
      await kcat.produce('refunds', ['expired']);
      await fams.succeed('topics', 'purge', 'refunds', '--confirm', 'refunds');
      await kcat.produce('refunds', ['kept']);
      const { impact, checks } = await verify();
      expect(impact.headline).toContain('group refunder has lost unread records');
      expect(impact.isUrgent).toBe(true);
      const reset = 'fams-ops groups reset --topic refunds --to +0 refunder';
      expect(checks.find(({ target }) => target === 'refunder/refunds')?.fix).toContain(reset);
      for (const command of ['start', 'launch']) {
        const { warnings = [] } = await fams.fail(2, 'QUESTION_UNANSWERED', command, 'refunder');
        expect(warnings.map(({ text }) => text)).toEqual([
          expect.stringContaining(`the 1 record that Kafka still has. To avoid that, first run "${reset}`),
        ]);
      }
      await fams.succeed('groups', 'reset', '--topic', 'refunds', '--to', '+0', 'refunder', '--yes');
      await fams.succeed('start', 'refunder');
      await expect.poll(log, POLL).toContain('read kept');
    });

    it('is reported while a consumer on another machine takes its partition', async () => {
      const outsider = bed.spawnOperator([
        'kcat',
        '-b',
        `${bed.address(1)}:9094`,
        ...adminFlags(bed),
        '-X',
        'client.id=a-laptop',
        '-G',
        'refunder',
        'refunds',
      ]);
      onTestFinished(() => void outsider.kill());
      await expect.poll(headline, POLL).toMatch(/^consumer group refunder loses records to a consumer outside its application/);
      outsider.kill();
      await expect.poll(headline, POLL).not.toContain('outside');
    });

    const declarePinned = (partitions: number, config = {}): Promise<void> =>
      fams.writeInventory({
        topics: [
          { name: 'orders', partitions },
          { name: 'copies', partitions: 1, config },
        ],
        applications: [{ ...MAILER, name: 'pinned' }],
        verify: {
          'kafka.lag': { stalledSeconds: 10 },
          'kafka.records': { rejectedSeconds: 10 },
          'application.access': { recentSeconds: 10 },
        },
      });

    it('is reported while it does not read a partition that was added', async () => {
      await fams.succeed('stop', 'refunder');
      await fams.succeed('groups', 'delete', 'refunder', '--yes');
      writeBesideInventory(fams, MAILER.file, PINNED_PROGRAM);
      await declarePinned(1);
      await fams.succeedDespite(['host.deployments'], 'provision', '--yes');
      await fams.succeed('launch', '--yes');
      await declarePinned(2);
      await fams.succeed('provision', '--yes');
      const headlineUnderTraffic = async (): Promise<string> => {
        for (const partition of ['0', '1']) await kcat.produceKeyed('orders', ['a:b'], '-p', partition);
        return headline();
      };
      await expect.poll(headlineUnderTraffic, POLL).toMatch(/^consumer group pinned lags behind/);
      await fams.succeed('restart', 'pinned');
      await expect.poll(headlineUnderTraffic, POLL).toBe('the cluster is healthy.');
    });

    it.each([
      [{ 'cleanup.policy': 'compact' }, "a producer's writes to copies are rejected"],
      [{ 'max.message.bytes': 100 }, 'application pinned fails to write records'],
    ])('is reported while %j makes its writes fail', async (config, impact) => {
      await declarePinned(2, config);
      await fams.succeed('provision', '--yes');
      await expect.poll(headline, POLL).toContain(impact);
      await declarePinned(2);
      await fams.succeed('provision', '--yes');
      await fams.healthy();
    });

    it('is reported while another producer has fenced it', async () => {
      writeBesideInventory(fams, MAILER.file, TRANSACTIONAL_PROGRAM);
      const topics = ['orders', 'copies'].map((name, i) => ({ name, partitions: 2 - i }));
      await fams.writeInventory({
        topics,
        users: [{ ...PROGRAMS_USER, transactions: ['billing'] }],
        applications: [{ ...MAILER, name: 'pinned' }],
      });
      await fams.succeed('provision', '--yes');
      await fams.succeed('launch', '--yes');
      await kcat.produceKeyed('copies', ['a:b'], '-X', 'transactional.id=billing');
      await expect.poll(headline, POLL).toContain('application pinned fails to write records');
      await fams.succeed('restart', 'pinned');
      await fams.succeed('verify', '--only', 'application');
    });
  },
);
