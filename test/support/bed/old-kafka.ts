// One broker of Kafka 2.8 or 3.9 on 127.0.0.1, as a team might run it: with an authorizer, SASL/PLAIN and client certificates.
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Kafka, logLevel } from 'kafkajs';
import { readBundleLockFile } from '../../../src/bundle/lock.js';
import { kafkaProduct } from '../../../src/bundle/products/kafka.js';
import { KAFKA_4_SOFTWARE } from '../clients/kafka-jars.js';
import type { CompanyCa } from '../fixtures/company-ca.js';
import { freePort } from '../runner/ports.js';
import { waitUntil } from '../runner/wait-until.js';
import { Jvm, runJava } from './jvm.js';

const HOST = '127.0.0.1';
/** The password of each is its name. */
const LOGINS = ['reader', 'limited'];

export interface OldKafka {
  /** Without authentication; its clients are super users. */
  readonly open: string;
  readonly secure: string;
  readonly kafka: Kafka;
  stop(): Promise<unknown>;
}

async function resolveJars(version: string, dir: string): Promise<string> {
  const dependency = (group: string, artifact: string, release: string): string =>
    `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${release}</version></dependency>`;
  const dependencies = dependency('org.apache.kafka', 'kafka_2.13', version) + dependency('org.slf4j', 'slf4j-reload4j', '1.7.36');
  const project = '<modelVersion>4.0.0</modelVersion><groupId>test</groupId><artifactId>old</artifactId><version>1</version>';
  writeFileSync(join(dir, 'pom.xml'), `<project>${project}<dependencies>${dependencies}</dependencies></project>`);
  const plugin = (await readBundleLockFile(kafkaProduct, { ...KAFKA_4_SOFTWARE, sha256: null }))?.plugin ?? '';
  await promisify(execFile)('mvn', ['-B', '-q', `${plugin}:copy-dependencies`, '-DoutputDirectory=libs'], { cwd: dir, timeout: 600_000 });
  return join(dir, 'libs', '*');
}

export async function startOldKafka(version: string, quorum: 'ZooKeeper' | 'KRaft', dir: string, ca: CompanyCa): Promise<OldKafka> {
  mkdirSync(dir);
  const java = [
    '-Xmx256m',
    '-XX:TieredStopAtLevel=1',
    '-cp',
    await resolveJars(version, dir),
    `-Dlog4j.configuration=file:${dir}/log4j.properties`,
  ];
  const [open, secure, voter] = [`${HOST}:${await freePort(HOST)}`, `${HOST}:${await freePort(HOST)}`, await freePort(HOST)];
  ca.issue('old', `IP:${HOST}`, 90, 'rsa');
  ca.write('old.pem', ca.read('old.key') + ca.read('old.crt'));
  const write = (name: string, text: string): string => {
    writeFileSync(join(dir, name), text);
    return join(dir, name);
  };
  write(
    'log4j.properties',
    'log4j.rootLogger=WARN,out\nlog4j.appender.out=org.apache.log4j.ConsoleAppender\nlog4j.appender.out.layout=org.apache.log4j.SimpleLayout',
  );
  const mode =
    quorum === 'KRaft'
      ? `process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@${HOST}:${voter}\ncontroller.listener.names=CONTROLLER
         authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer`
      : `zookeeper.connect=${HOST}:${voter}\nzookeeper.connection.timeout.ms=120000\nauthorizer.class.name=kafka.security.authorizer.AclAuthorizer`;
  const config = write(
    'server.properties',
    `${mode}
    log.dirs=${dir}/data
    listeners=OPEN://${open},SECURE://${secure}${quorum === 'KRaft' ? `,CONTROLLER://${HOST}:${voter}` : ''}
    listener.security.protocol.map=OPEN:PLAINTEXT,SECURE:SASL_SSL,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=OPEN
    super.users=User:ANONYMOUS
    sasl.enabled.mechanisms=PLAIN
    listener.name.secure.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required ${LOGINS.map((name) => `user_${name}="${name}"`).join(' ')};
    listener.name.secure.ssl.client.auth=required
    ssl.keystore.type=PKCS12
    ssl.keystore.location=${ca.dir}/old.p12
    ssl.keystore.password=broker
    ssl.truststore.type=PEM
    ssl.truststore.location=${ca.dir}/root.crt
    offsets.topic.replication.factor=1
    offsets.topic.num.partitions=1
    log.retention.hours=720`,
  );
  ca.openssl('pkcs12', '-export', '-in', 'old.pem', '-out', 'old.p12', '-passout', 'pass:broker');
  const zookeeperConfig = write(
    'zoo.cfg',
    `dataDir=${dir}/zookeeper\nclientPortAddress=${HOST}\nclientPort=${voter}\nadmin.enableServer=false`,
  );
  const zookeeper = new Jvm(join(dir, 'zookeeper.out'), [...java, 'org.apache.zookeeper.server.ZooKeeperServerMain', zookeeperConfig]);
  if (quorum === 'KRaft') await runJava([...java, 'kafka.tools.StorageTool', 'format', '-t', 'b2xkLWthZmthLWNsdXN0ZQ', '-c', config]);
  else zookeeper.start();
  const broker = new Jvm(join(dir, 'kafka.out'), [...java, 'kafka.Kafka', config]);
  broker.start();
  const kafka = new Kafka({ brokers: [open], logLevel: logLevel.NOTHING, connectionTimeout: 20_000 });
  await waitUntil(`Kafka ${version}`, 120_000, async () => {
    const admin = kafka.admin({ retry: { retries: 0 } });
    const { brokers } = await admin
      .describeCluster()
      .catch(() => ({ brokers: [] }))
      .finally(() => admin.disconnect());
    return brokers.length === 1 || broker.tail();
  });
  return { open, secure, kafka, stop: () => Promise.all([broker.kill(), zookeeper.kill()]) };
}
