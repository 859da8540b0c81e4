// Consumers that do not advance, and transactions that block them. They connect to the plaintext listener.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Bed } from '../bed/bed.js';
import { KAFKA_4, type StreamingGeneration } from '../bed/streaming-generations.js';
import { softwareJars } from '../clients/kafka-jars.js';
import { SMALL_JVM } from '../clients/steady-producer.js';

export interface TroubledConsumers {
  /** From now on, all consumers read and commit. */
  repair(): void;
  stderr(): string;
}

/** The consumers run until the bed stops. @param groups see TroubledConsumers.java and TroubledZkConsumers.java */
export async function startTroubledConsumers(
  bed: Bed,
  host: number,
  generation: StreamingGeneration,
  groups: readonly string[],
): Promise<TroubledConsumers> {
  const source = new URL(`../java/Troubled${generation === KAFKA_4 ? '' : 'Zk'}Consumers.java`, import.meta.url);
  const classPath = join(await softwareJars(generation.kafka), '*');
  const server = generation.entry(bed.address(host)).slice(1);
  const child = bed.spawnOperator(['java', ...SMALL_JVM, '-cp', classPath, fileURLToPath(source), ...server, ...groups]);
  let stderr = '';
  child.stdout.resume();
  child.stderr.on('data', (chunk: Buffer) => (stderr += chunk.toString()));
  return { repair: () => void child.stdin.write('\n'), stderr: () => stderr.slice(-3000) };
}

/** A transaction hangs if its coordinator never learns of the partition. */
const ABANDON = `
const [broker, topic, kind] = process.argv.slice(1);
const { Kafka } = require('kafkajs');
if (kind === 'hanging') require('kafkajs/src/broker').prototype.addPartitionsToTxn = async () => {};
const producer = new Kafka({ brokers: [broker] }).producer({ transactionalId: kind, transactionTimeout: 900000, idempotent: true });
producer.connect()
  .then(() => producer.transaction())
  .then((transaction) => transaction.send({ topic, messages: [{ partition: 0, value: 'never committed' }] }))
  .then(() => process.exit(0));
`;

/** Leaves a transaction in partition 0. Brokers accept a hanging one only with transaction.partition.verification.enable=false. */
export async function abandonTransaction(bed: Bed, host: number, topic: string, kind: 'hanging' | 'open'): Promise<void> {
  const env = { NODE_PATH: fileURLToPath(new URL('../../../node_modules', import.meta.url)) };
  const argv = [process.execPath, '-e', ABANDON, `${bed.address(host)}:9092`, topic, kind];
  const { code, stdout, stderr } = await bed.operator(argv, { env, timeoutMs: 120_000 });
  if (code !== 0) throw new Error(`could not leave a transaction ${kind}: ${stdout}${stderr}`);
}
