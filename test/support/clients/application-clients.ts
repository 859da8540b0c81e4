// Java, kcat, Python and kafkajs on the operator side of a test bed, each configured only by a file from client-config.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ClientFormat } from '../../../src/flows/client-config/formats.js';
import type { Bed, Exit } from '../bed/bed.js';
import { KAFKA_4_SOFTWARE, softwareJars } from './kafka-jars.js';
import { SMALL_JVM } from './steady-producer.js';

/** Spark has its own suite, client-config-spark. */
export type ProducerFormat = Exclude<ClientFormat, 'spark' | 'java-share'>;

const MODULES = fileURLToPath(new URL('../../../node_modules', import.meta.url));

const JAVA = `import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
class Send {
  public static void main(String[] args) throws Exception {
    var config = new java.util.Properties();
    config.load(new java.io.FileInputStream(args[0]));
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(args[1], args[2])).get();
    }
  }
}`;

const KAFKAJS = `const [file, topic, value] = process.argv.slice(1);
const producer = new (require('kafkajs').Kafka)({ ...require(file), connectionTimeout: 30000, logLevel: 0 }).producer();
producer.connect().then(() => producer.send({ topic, messages: [{ value }] })).then(() => producer.disconnect());`;

const PYTHON = `import json, runpy, sys
from confluent_kafka import Producer
_, file, topic, value = sys.argv
errors = []
settings = json.load(open(file)) if file.endswith('.json') else runpy.run_path(file)['settings']
producer = Producer({**settings, 'message.timeout.ms': 60000})
producer.produce(topic, value, callback=lambda error, _: errors.append(error))
producer.flush()
sys.exit(None if errors == [None] else str(errors))`;

/** Sends one record. Python and kcat need `installLibrdkafka`. */
export async function sendWith(bed: Bed, format: ProducerFormat, file: string, topic: string, value: string): Promise<Exit> {
  const java = join(bed.home, 'java', 'Send.java');
  await mkdir(join(bed.home, 'java'), { recursive: true });
  await writeFile(java, JAVA);
  const argv = {
    java: ['java', ...SMALL_JVM, '-cp', join(await softwareJars(KAFKA_4_SOFTWARE), '*'), java, file, topic, value],
    kafkajs: [process.execPath, '-e', KAFKAJS, file, topic, value],
    python: ['python3', '-c', PYTHON, file, topic, value],
    librdkafka: ['python3', '-c', PYTHON, file, topic, value],
    kcat: ['kcat', '-F', file, '-X', 'message.timeout.ms=60000', '-P', '-t', topic],
  }[format];
  const env = { NODE_PATH: MODULES, PYTHONPATH: join(bed.home, 'python'), LD_LIBRARY_PATH: bed.home };
  return bed.operator(argv, { input: `${value}\n`, timeoutMs: 180_000, env });
}
