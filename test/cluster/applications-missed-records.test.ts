// A running consumer whose topic does not exist, and a stopped one whose records are deleted. Their own logs judge.
import { expect, it } from 'vitest';
import { MAILER, PROGRAMS_INVENTORY, PROGRAMS_USER, writePythonConsumer } from '../support/applications/programs.js';
import { writeBesideInventory } from '../support/applications/totals.js';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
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

describeCluster(
  'a consumer that misses records',
  { hosts: 1, rootfs: 'python', generation: KAFKA_4, inventory: PROGRAMS_INVENTORY, timeout: 900_000 },
  ({ fams, kcat, faults }) => {
    const users = [{ ...PROGRAMS_USER, read: ['refunds'] }];
    const refunder = { ...MAILER, name: 'refunder' };
    const log = (): Promise<string> => faults.run(1, ['cat', `${BASE}/log/app-refunder.log`]);
    const verify = async (...args: readonly string[]) => (await fams.run('verify', ...args)).result;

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
  },
);
