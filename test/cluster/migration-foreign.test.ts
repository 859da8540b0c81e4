// Follows docs/upgrade.md from real brokers of Kafka 2.8 and 3.9. Kafka's own tools compare the two clusters.
// @module-tag mvn
// @module-tag openssl
// @module-tag linux
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AclOperationTypes as Op, AclPermissionTypes, AclResourceTypes as On, ResourcePatternTypes, type AclEntry } from 'kafkajs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseDocument, stringify } from 'yaml';
import { LocalCluster } from '../support/bed/local-cluster.js';
import { startOldKafka, type OldKafka } from '../support/bed/old-kafka.js';
import { KAFKA_4_SOFTWARE, softwareJars } from '../support/clients/kafka-jars.js';
import { CompanyCa } from '../support/fixtures/company-ca.js';

const TOPICS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  orders: { 'retention.ms': '1209600000', 'max.message.bytes': '5242880' },
  prices: { 'cleanup.policy': 'compact,delete', 'message.downconversion.enable': 'false' },
  'totals-store-changelog': { 'cleanup.policy': 'compact' },
};
const RECORDS = Array.from({ length: 300 }, (_, i) => ({ key: `key ${i}`, value: `order ${i}` }));

function allow(
  user: string,
  resourceType: On,
  name: string,
  operations: readonly Op[],
  changes: Partial<AclEntry> = {},
): readonly AclEntry[] {
  const isPrefix = name.endsWith('-');
  const resourcePatternType = isPrefix ? ResourcePatternTypes.PREFIXED : ResourcePatternTypes.LITERAL;
  const entry = {
    principal: `User:${user}`,
    host: '*',
    permissionType: AclPermissionTypes.ALLOW,
    resourceType,
    resourceName: name,
    resourcePatternType,
  };
  return operations.map((operation) => ({ ...entry, operation, ...changes }));
}

const ACLS = [
  ...allow('reader', On.TOPIC, '*', [Op.READ, Op.DESCRIBE, Op.DESCRIBE_CONFIGS]),
  ...allow('reader', On.GROUP, '*', [Op.DESCRIBE, Op.DESCRIBE_CONFIGS]),
  ...allow('reader', On.CLUSTER, 'kafka-cluster', [Op.DESCRIBE, Op.DESCRIBE_CONFIGS]),
  ...allow('limited', On.TOPIC, 'orders', [Op.DESCRIBE, Op.DESCRIBE_CONFIGS]),
  ...allow('shop', On.TOPIC, 'orders', [Op.WRITE, Op.DESCRIBE, Op.CREATE]),
  ...allow('shop', On.TOPIC, 'prices', [Op.READ], { host: '127.0.0.9' }),
  ...allow('report', On.TOPIC, 'orders', [Op.READ, Op.DESCRIBE]),
  ...allow('report', On.GROUP, 'report-', [Op.READ]),
  ...allow('audit', On.TOPIC, '*', [Op.READ, Op.DESCRIBE, Op.DESCRIBE_CONFIGS]),
  ...allow('audit', On.TOPIC, 'prices', [Op.READ], { permissionType: AclPermissionTypes.DENY }),
  ...allow('admin', On.CLUSTER, 'kafka-cluster', [Op.ALTER]),
];

/** One line for each ACL in the output of kafka-acls.sh, without the markers of fams-ops. */
const aclLines = (output: string): readonly string[] =>
  output
    .split('Current ACLs')
    .flatMap((block) => [...block.matchAll(/\(principal=.*\)/g)].map(([entry]) => `${/name=[^)]*/.exec(block)?.[0] ?? ''} ${entry}`))
    .filter((line) => !line.includes('fams-ops'))
    .toSorted();

describe.each([
  ['2.8.2', 'ZooKeeper', 'JKS'],
  ['3.9.1', 'ZooKeeper', 'PKCS12'],
  ['3.9.1', 'KRaft', 'JKS'],
] as const)('a migration from Kafka %s with %s and %s stores', { timeout: 600_000 }, (version, quorum, storeType) => {
  let cluster: LocalCluster;
  let old: OldKafka;
  let oldTool: (name: string, ...args: readonly string[]) => Promise<string>;
  const source = (config: string): readonly string[] => ['--bootstrap-server', old.secure, '--command-config', config];
  const inventory = (): string => readFileSync(join(cluster.sandbox.dir, cluster.inventory), 'utf8');
  const config = (user: string, truststore: string, keystore: string): string =>
    cluster.sandbox.write(
      `${user}.properties`,
      `security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nssl.truststore.location=${truststore}\nssl.keystore.location=${keystore}
      sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="${user}";`,
    );

  async function seed(): Promise<void> {
    const [admin, producer] = [old.kafka.admin(), old.kafka.producer()];
    const entriesOf = (configs: object) => Object.entries(configs).map(([name, value]) => ({ name, value: String(value) }));
    await Promise.all([admin.connect(), producer.connect()]);
    const topics = Object.entries(TOPICS).map(([topic, own]) => ({
      topic,
      numPartitions: 2,
      replicationFactor: 1,
      configEntries: entriesOf(own),
    }));
    await admin.createTopics({ topics, waitForLeaders: false });
    await admin.createAcls({ acl: ACLS });
    await oldTool('configs', '--alter', '--user', 'shop', '--add-config', 'producer_byte_rate=5000000');
    await oldTool('configs', '--alter', '--client', 'batch', '--add-config', 'consumer_byte_rate=1000000');
    await producer.send({ topic: 'orders', messages: RECORDS.map((record, i) => ({ ...record, partition: i % 2 })) });
    await oldTool('consumer-groups', '--group', 'report-1', '--topic', 'orders', '--reset-offsets', '--to-offset', '40', '--execute');
    await Promise.all([admin.disconnect(), producer.disconnect()]);
  }

  beforeAll(async () => {
    cluster = new LocalCluster();
    const bin = join(await softwareJars(KAFKA_4_SOFTWARE), '../bin');
    oldTool = (name, ...args) => cluster.command([`${bin}/kafka-${name}.sh`, '--bootstrap-server', old.open, ...args]);
    const ca = new CompanyCa(join(cluster.sandbox.dir, 'pki'));
    old = await startOldKafka(version, quorum, join(cluster.sandbox.dir, 'old'), ca);
    ca.issueClient('client', '/CN=client');
    ca.openssl('pkcs12', '-export', '-in', 'client.pem', '-name', 'client', '-out', 'client.p12', '-passout', 'pass:secret');
    const stores = `keytool -importcert -noprompt -file pki/root.crt -keystore trust.store -storetype $1 -storepass secret
      keytool -importkeystore -srckeystore pki/client.p12 -srcstorepass secret -destkeystore key.store -deststoretype $1 -deststorepass secret`;
    await cluster.command(['sh', '-ec', stores, 'sh', storeType]);
    await seed();
  }, 900_000);
  afterAll(() => old.stop().finally(() => cluster.remove()));

  it("prints conversions that work for Java's stores", async () => {
    const { error } = await cluster.exitWith(2, 'init', ...source(config('reader', 'trust.store', 'key.store')), cluster.address);
    const commands = error?.todo.flatMap((line) => /^Convert the \w+: (.*)/.exec(line)?.[1] ?? []) ?? [];
    expect(commands).toHaveLength(2);
    for (const command of commands) await cluster.command(['sh', '-c', `echo secret | ${command}`]);
  });

  it('says what a login may not read', async () => {
    const run = await cluster.sandbox.run(
      'init',
      '-i',
      'partial.yaml',
      ...source(config('limited', 'truststore.pem', 'keystore.pem')),
      cluster.address,
    );
    expect(run.code, run.stderr).toBe(3);
    for (const text of [run.stdout, readFileSync(join(cluster.sandbox.dir, 'partial.yaml'), 'utf8')])
      expect(text).toMatch(/ACLs could not be read[^]*quotas could not be read[^]*Topics may be missing/);
  });

  it('declares the topics and users', async () => {
    await cluster.exitWith(0, 'init', ...source(config('reader', 'truststore.pem', 'keystore.pem')), cluster.address);
    expect(parseDocument(inventory()).toJS()).toMatchObject({
      kafka: { config: { 'log.retention.ms': '30d' } },
      topics: [
        { name: 'orders', partitions: 2, replicationFactor: 1, config: { 'retention.ms': '14d', 'max.message.bytes': '5MiB' } },
        { name: 'prices', config: { 'cleanup.policy': 'compact,delete' } },
      ],
      users: [
        { name: 'limited', describe: { topics: ['orders'] } },
        { name: 'reader', read: ['*'], groups: [], describe: { groups: ['*'], cluster: true } },
        { name: 'report', read: ['orders'], groups: ['report-*'] },
        { name: 'shop', write: ['orders'], quota: { produce: '5MB' } },
      ],
    });
  });

  it('copies the records, offsets, ACLs and quotas', async () => {
    const indented = stringify(cluster.broker).replace(/^(?=.)/gm, '  ');
    const local = stringify({ ...cluster.settings, streaming: undefined });
    cluster.sandbox.write(cluster.inventory, inventory().replace(/^kafka:\n/m, `${local}kafka:\n${indented}`));
    await cluster.exitWith(0, 'provision');
    await cluster.exitWith(0, 'backup', 'move', ...source('reader.properties'));
    await cluster.exitWith(0, 'restore', 'move', '--staging', '--yes');
    expect(aclLines(await cluster.tool('acls', '--list'))).toContainEqual(expect.stringMatching(/prices.*User:audit.*READ.*DENY/));
    await cluster.exitWith(0, 'restore', 'move', '--staging', '--acls', '--yes');
    cluster.sandbox.write(cluster.inventory, inventory().replace(/^ {2}# (- \{ name)/gm, '  $1'));
    await cluster.run('provision');
    await cluster.exitWith(0, 'backup', 'move', ...source('reader.properties'));
    await cluster.exitWith(0, 'restore', 'move', '--yes');

    const [before, after] = [aclLines(await oldTool('acls', '--list')), aclLines(await cluster.tool('acls', '--list'))];
    expect(before).toHaveLength(ACLS.length);
    expect(before.filter((line) => !after.includes(line))).toEqual([expect.stringMatching(/orders.*User:shop.*CREATE/)]);
    expect(after.filter((line) => !before.includes(line))).toEqual([expect.stringMatching(/orders.*User:report.*DESCRIBE_CONFIGS/)]);
    expect(await cluster.tool('configs', '--describe', '--entity-type', 'users')).toContain("'shop' are producer_byte_rate=5000000");
    expect(await cluster.tool('configs', '--describe', '--entity-type', 'clients')).toContain("'batch' are consumer_byte_rate=1000000");
    expect(await cluster.tool('get-offsets', '--topic', 'orders')).toBe('orders:0:150\norders:1:150\n');
    expect(await cluster.tool('consumer-groups', '--describe', '--group', 'report-1')).toMatch(/orders +0 +40 +150/);
    const topics = await cluster.tool('topics', '--describe');
    expect(topics).toMatch(/Topic: orders\t.*PartitionCount: 2.*retention\.ms=1209600000/);
    expect(topics).toMatch(/Topic: totals-store-changelog\t.*cleanup\.policy=compact/);
  });
});
