// Consumers in three languages, written as their libraries' users write them. Each copies `orders` to `copies`, with its name before the value.
import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import type { Fams } from '../bed/fams.js';
import type { TestInventory } from '../bed/inventory.js';
import { KAFKA_4_SOFTWARE, softwareJars } from '../clients/kafka-jars.js';
import { writeBesideInventory } from './totals.js';

const BUILD_MS = 600_000;

export const PROGRAMS_USER = { name: 'etl', read: ['orders'], write: ['copies'] };

export const PROGRAMS_INVENTORY: TestInventory = {
  access: 'closed',
  streaming: false,
  topics: [
    { name: 'orders', partitions: 1 },
    { name: 'copies', partitions: 1 },
  ],
  users: [PROGRAMS_USER],
};

/** With a second argument, it ends once the topic is idle. */
export const PYTHON_CONSUMER = `import json, os, sys
from confluent_kafka import Consumer, Producer

kafka = json.load(open(os.environ["FAMS_OPS_KAFKA_CONFIG"]))
name = os.environ["FAMS_OPS_APPLICATION"]
print("password:", os.environ.get("PASSWORD"))
consumer = Consumer({**kafka, "group.id": sys.argv[1], "group.instance.id": name, "auto.offset.reset": "earliest", "enable.auto.commit": False})
producer = Producer(kafka)
consumer.subscribe(["orders"])
try:
    while True:
        record = consumer.poll(2)
        if record is None and sys.argv[2:] and consumer.assignment():
            break
        if record is not None and not record.error():
            producer.produce("copies", f"{name} {record.value().decode()}")
            producer.flush()
            consumer.commit(record, asynchronous=False)
except KeyboardInterrupt:
    pass
finally:
    consumer.close()
    print("closed")
`;

export const MAILER = {
  name: 'mailer',
  type: 'python' as const,
  file: 'consumer.py',
  args: ['${FAMS_OPS_APPLICATION}'],
  user: 'etl',
  requirements: 'requirements.txt',
};

/** The test bed reaches no index. */
export async function writePythonConsumer(fams: Fams): Promise<void> {
  writeBesideInventory(fams, MAILER.file, PYTHON_CONSUMER);
  writeBesideInventory(fams, MAILER.requirements, '--no-index\n--find-links wheels\nconfluent-kafka\n');
  const download = [
    'download',
    '--quiet',
    '--only-binary',
    ':all:',
    '--python-version',
    '3.11',
    '--dest',
    'wheels',
    'confluent-kafka==2.16.2',
  ];
  await execa('python3', ['-m', 'pip', ...download], { cwd: dirname(fams.inventory), timeout: BUILD_MS });
  await fams.writeInventory({ applications: [{ name: MAILER.name, type: MAILER.type, file: MAILER.file, user: MAILER.user }] });
  await fams.bundle();
}

const NODE_CONSUMER = `const { Kafka } = require('kafkajs');
const pem = (name) => require('node:fs').readFileSync(process.env['FAMS_OPS_KAFKA_' + name + '_FILE']);
const kafka = new Kafka({ brokers: process.env.BROKERS.split(','), ssl: { ca: pem('CA'), cert: pem('CERT'), key: pem('KEY') } });
const consumer = kafka.consumer({ groupId: 'push', sessionTimeout: 10000, maxWaitTimeInMs: 1000 });
const producer = kafka.producer();
(async () => {
  await producer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: ({ message }) => producer.send({ topic: 'copies', messages: [{ value: 'push ' + message.value }] }) });
})();
`;

export function writeNodeConsumer(fams: Fams): void {
  writeBesideInventory(fams, 'push/index.js', NODE_CONSUMER);
  cpSync(new URL('../../../node_modules/kafkajs', import.meta.url), join(dirname(fams.inventory), 'push/node_modules/kafkajs'), {
    recursive: true,
  });
}

const SPRING_CONSUMER = `package shop;

@org.springframework.boot.autoconfigure.SpringBootApplication
public class Billing {
  @org.springframework.beans.factory.annotation.Autowired org.springframework.kafka.core.KafkaTemplate<String, String> kafka;

  @org.springframework.kafka.annotation.KafkaListener(topics = "orders", groupId = "invoices")
  void copy(String value) throws Exception {
    kafka.send("copies", "billing " + value).get();
  }

  public static void main(String[] args) {
    org.springframework.boot.SpringApplication.run(Billing.class, args);
  }
}
`;

const SPRING_PROPERTIES = `spring.kafka.consumer.bootstrap-servers=localhost:9092
spring.kafka.consumer.auto-offset-reset=earliest
spring.kafka.consumer.properties.session.timeout.ms=10000
`;

const BOOT = '<groupId>org.springframework.boot</groupId>';
const SPRING_POM = `<project><modelVersion>4.0.0</modelVersion>
<parent>${BOOT}<artifactId>spring-boot-starter-parent</artifactId><version>4.0.0</version></parent><artifactId>billing</artifactId>
<dependencies><dependency>${BOOT}<artifactId>spring-boot-starter-kafka</artifactId></dependency></dependencies>
<build><finalName>billing</finalName><plugins><plugin>${BOOT}<artifactId>spring-boot-maven-plugin</artifactId></plugin></plugins></build>
</project>`;

export async function buildSpringConsumer(fams: Fams): Promise<void> {
  writeBesideInventory(fams, 'billing/pom.xml', SPRING_POM);
  writeBesideInventory(fams, 'billing/src/main/java/shop/Billing.java', SPRING_CONSUMER);
  writeBesideInventory(fams, 'billing/src/main/resources/application.properties', SPRING_PROPERTIES);
  const options = { cwd: join(dirname(fams.inventory), 'billing'), env: { MAVEN_OPTS: '-XX:TieredStopAtLevel=1' }, timeout: BUILD_MS };
  await execa('mvn', ['-q', '-B', '-Dmaven.test.skip', 'package'], options);
}

const OLD_PRODUCER = `public class Old {
  public static void main(String[] args) throws Exception {
    var config = new java.util.Properties();
    config.load(new java.io.FileReader(System.getenv("FAMS_OPS_KAFKA_PROPERTIES")));
    var text = new org.apache.kafka.common.serialization.StringSerializer();
    try (var producer = new org.apache.kafka.clients.producer.KafkaProducer<String, String>(config, text, text)) {
      producer.send(new org.apache.kafka.clients.producer.ProducerRecord<>("copies", "inline " + config.containsKey("ssl.keystore.key"))).get();
    }
  }
}
`;

/** An empty nested jar makes it look like a Spring Boot jar with kafka-clients 3.1. It runs with the cluster's client. */
export async function buildOldProducer(fams: Fams): Promise<void> {
  writeBesideInventory(fams, 'old/Old.java', OLD_PRODUCER);
  writeBesideInventory(fams, 'old/lib/kafka-clients-3.1.2.jar', '');
  const options = { cwd: join(dirname(fams.inventory), 'old'), timeout: BUILD_MS };
  await execa('javac', ['--release', '17', '-cp', `${await softwareJars(KAFKA_4_SOFTWARE)}/*`, 'Old.java'], options);
  await execa('jar', ['cfe', '../old.jar', 'Old', 'Old.class', 'lib'], options);
}
