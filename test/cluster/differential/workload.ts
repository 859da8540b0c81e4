// Runs test/support/java/UsedCluster.java against a cluster.
import { once } from 'node:events';
import { mkdtemp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { Bed } from '../../support/bed/bed.js';
import { clientCertificate } from '../../support/clients/kafka-4-client.js';
import { KAFKA_4_SOFTWARE, softwareJars, streamsJar } from '../../support/clients/kafka-jars.js';

const PROGRAM = fileURLToPath(new URL('../../support/java/UsedCluster.java', import.meta.url));
const JVM_FLAGS = ['-Xmx384m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];

export interface Workload {
  /** Stops the consumers. The open transaction stays open. */
  stop(): Promise<void>;
}

/** Resolves when the workload is complete and the offsets are stable. The Java program has its own timeouts. */
export async function startWorkload(bed: Bed): Promise<Workload> {
  const dir = await mkdtemp(join(bed.home, 'workload-'));
  const { ca, own } = await clientCertificate(bed);
  const properties = join(dir, 'client.properties');
  await writeFile(
    properties,
    `bootstrap.servers=${bed.address(1)}:9094
security.protocol=SSL
ssl.keystore.type=PEM
ssl.keystore.location=${own}
ssl.truststore.type=PEM
ssl.truststore.location=${ca}
`,
  );
  const classPath = `${await softwareJars(KAFKA_4_SOFTWARE)}/*:${await streamsJar(dir)}`;
  const java = bed.spawnOperator(['java', ...JVM_FLAGS, '-cp', classPath, PROGRAM, properties, join(dir, 'state')]);
  const closed = once(java, 'close');
  let output = '';
  java.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()));
  for await (const line of createInterface({ input: java.stdout })) {
    output += `${line}\n`;
    if (line !== 'ready') continue;
    java.stdout.resume();
    return {
      stop: async () => {
        java.stdin.end();
        await closed;
      },
    };
  }
  await closed;
  throw new Error(`UsedCluster.java exited with ${String(java.exitCode)}:\n${output.slice(-5000)}`);
}
