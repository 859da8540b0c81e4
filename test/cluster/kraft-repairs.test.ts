// A single-host Kafka 4 cluster keeps its records through damaged files, a restore from a cold backup, and a change from an IP address to a
// DNS name.
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { describeRun } from '../support/bed/fams.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';

const RECORDS = Array.from({ length: 200 }, (_, i) => `record ${i}`);
const inventory: TestInventory = {
  access: 'closed',
  kafka: { config: { 'log.dirs': '/home/fams/kafka-logs,/home/fams/more-logs' } },
  topics: [{ name: 'user-behavior-topic', partitions: 1 }],
};
const DIRS = 'kafka-logs more-logs kafka-controller';
const TOOLS =
  '. .fams-ops/fams/conf/tools.env; tool() { name=$1; shift; kafka_2.13-4.4.0/bin/$name "$@" --command-config .fams-ops/fams/conf/tools.properties; }';

describeCluster('a single-host Kafka 4 cluster', { hosts: 1, generation: KAFKA_4, inventory }, ({ bed, fams, kcat }) => {
  const onHost = async (script: string): Promise<string> => {
    const { code, stdout, stderr } = await bed.user(1, ['sh', '-ec', `cd /home/fams; ${script}`], { timeoutMs: 180_000 });
    expect(code, stderr).toBe(0);
    return stdout;
  };
  const topicTool = (args: string): Promise<string> =>
    onHost(`${TOOLS}; tool kafka-topics.sh --bootstrap-server ${bed.address(1)}:9094 ${args}`);
  const expectRecords = async (): Promise<void> => expect((await kcat.consume('orders')).toSorted()).toEqual(RECORDS.toSorted());

  beforeAll(async () => {
    await topicTool('--create --topic orders --partitions 4');
    await kcat.produce('orders', RECORDS);
  });

  it("starts on the test bed's AppCDS archive, which a JVM would ignore silently", async () => {
    expect(await onHost('read -r pid _ <.fams-ops/fams/run/kafka.child; cat /proc/$pid/maps')).toContain('/etc/jvm-classes.jsa');
  });

  it('reports and repairs damaged meta.properties and quorum-state files after a power loss', async () => {
    const directoryId = (): Promise<string> => onHost('grep ^directory.id= kafka-controller/meta.properties');
    const before = await directoryId();
    const states = ['kafka-controller', 'kafka-logs'].map((dir) => `${dir}/__cluster_metadata-0/quorum-state`);
    const damaged = [...states, 'kafka-controller/meta.properties', 'more-logs/meta.properties'];
    await bed.kill(1);
    await bed.boot(1);
    await onHost(`truncate -s 0 ${damaged.slice(1).join(' ')}; truncate -s 30 ${damaged[0] ?? ''}`);
    const { checks } = (await fams.run('verify', '--fast')).result;
    const reported = checks.filter(({ id, status }) => id === 'host.identity' && status === 'crit').map(({ value }) => value);
    expect(reported.toSorted()).toEqual(damaged.map((path) => `/home/fams/${path}`).toSorted());
    const refused = await fams.run('start');
    expect([refused.code, refused.error.causes?.length], describeRun(refused)).toEqual([5, damaged.length]);
    await fams.succeed('provision');
    expect(await directoryId()).toBe(before);
    await expectRecords();
  });

  it('restores a deleted topic from a cold backup', async () => {
    await fams.succeed('stop');
    await onHost(`tar czf backup.tgz --exclude '.reserve.*' ${DIRS}`);
    await fams.succeed('start');
    await topicTool('--delete --topic orders');
    expect((await kcat.metadata()).topics.map(({ topic }) => topic)).not.toContain('orders');
    await fams.succeed('stop');
    await onHost(`mkdir aside; mv ${DIRS} aside; tar xzf backup.tgz`);
    await fams.succeed('start');
    await expectRecords();
  });

  it('changes its address to a DNS name', async () => {
    await fams.writeInventory({ hosts: [{ address: 'h1', ssh: { host: bed.address(1) } }] });
    const refused = await fams.fail(5, 'DATA_REFUSED', 'provision');
    expect(refused.todo[0]).toContain('"fams-ops stop kafka controller"');
    await fams.succeed('stop', 'kafka', 'controller');
    // The operator's side of the test bed cannot resolve the name, which causes a warning.
    await fams.succeedDespite(['kafka.advertised'], 'provision');
    const quorum = await onHost(
      `${TOOLS}; kafka_2.13-4.4.0/bin/kafka-metadata-quorum.sh --bootstrap-server h1:9094 --command-config .fams-ops/fams/conf/tools.properties describe --status`,
    );
    expect(quorum).toContain('CONTROLLER://h1:9095');
    expect((await fams.run('topics')).result.topics.find(({ name }) => name === 'orders')?.records).toBe(RECORDS.length);
  });
});
