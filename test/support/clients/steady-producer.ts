// Kafka's Java producer, writing with acks=all on the operator side of a test bed while a test disturbs the cluster.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Bed } from '../bed/bed.js';
import { KAFKA_4_SOFTWARE, softwareJars } from './kafka-jars.js';
import { waitUntil } from '../runner/wait-until.js';

const PROGRAM = fileURLToPath(new URL('../java/SteadyProducer.java', import.meta.url));

export interface ProducerReport {
  /** The records are `steady 0`, `steady 1` and so on. */
  readonly sent: number;
  readonly failed: number;
  readonly longestMs: number;
  readonly stderr: string;
}

export const SMALL_JVM: readonly string[] = ['-Xmx128m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

/** @param properties the text of a client properties file */
export async function startSteadyProducer(bed: Bed, properties: string, topic: string): Promise<{ stop(): Promise<ProducerReport> }> {
  const file = join(bed.home, `steady-${randomUUID()}.properties`);
  await writeFile(file, properties);
  const child = bed.spawnOperator(['java', ...SMALL_JVM, '-cp', join(await softwareJars(KAFKA_4_SOFTWARE), '*'), PROGRAM, file, topic]);
  const output = { stdout: '', stderr: '' };
  child.stdout.on('data', (chunk: Buffer) => (output.stdout += chunk.toString()));
  child.stderr.on('data', (chunk: Buffer) => (output.stderr += chunk.toString()));
  const closed = once(child, 'close');
  await waitUntil('the producer to start', 180_000, () => Promise.resolve(output.stdout.includes('ready') || JSON.stringify(output)));
  return {
    stop: async () => {
      child.stdin.end();
      await closed;
      const report = /^\{.*\}$/m.exec(output.stdout)?.[0];
      if (report === undefined) throw new Error(`the producer did not finish: ${JSON.stringify(output)}`);
      return { ...(JSON.parse(report) as Omit<ProducerReport, 'stderr'>), stderr: output.stderr };
    },
  };
}

export const steadyRecords = ({ sent }: ProducerReport): readonly string[] =>
  Array.from({ length: sent }, (_, i) => `steady ${i}`).toSorted();
