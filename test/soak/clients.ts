// Kafka's Java producer and group consumer, which run throughout the soak, and the reader of the final log.
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { Bed } from '../support/bed.js';
import { KAFKA_4_SOFTWARE, softwareJars } from '../support/kafka-jars.js';
import { SMALL_JVM } from '../support/steady-producer.js';
import { waitUntil } from '../support/wait-until.js';
import type { ClientEvent, NumberedRecord } from './checker.js';
import { TOPIC } from './inventory.js';

const PROGRAM = fileURLToPath(new URL('SoakClients.java', import.meta.url));
const DEADLINE_MS = 180_000;
const EVENT_KINDS: readonly ClientEvent['kind'][] = ['acknowledged', 'failed', 'consumed', 'committed'];

export class Clients {
  readonly events: ClientEvent[] = [];
  private readonly bed: Bed;
  private readonly command: readonly string[];
  private readonly child: ChildProcessWithoutNullStreams;
  private isFlushed = false;

  /** @param properties the file that `client-config` wrote. @param reportDir receives the clients' output */
  static async start(bed: Bed, properties: string, reportDir: string): Promise<Clients> {
    const classPath = join(await softwareJars(KAFKA_4_SOFTWARE), '*');
    return new Clients(bed, ['java', ...SMALL_JVM, '-cp', classPath, PROGRAM, properties], reportDir);
  }

  private constructor(bed: Bed, command: readonly string[], reportDir: string) {
    this.bed = bed;
    this.command = command;
    this.child = bed.spawnOperator([...command, TOPIC, 'run']);
    this.child.stdout.pipe(createWriteStream(join(reportDir, 'client-events.log')));
    this.child.stderr.pipe(createWriteStream(join(reportDir, 'client-errors.log')));
    createInterface({ input: this.child.stdout }).on('line', (line) => {
      const kind = EVENT_KINDS.find((name) => line.startsWith(`${name} `));
      if (kind !== undefined) this.events.push({ kind, ...parseRecord(line) });
      this.isFlushed ||= line.startsWith('flushed ');
    });
  }

  count(kind: ClientEvent['kind']): number {
    return this.events.filter((event) => event.kind === kind).length;
  }

  /** Waits until the producer has written to every partition, and the group has committed an offset of each. */
  async expectProgress(partitions: number): Promise<void> {
    const from = this.events.length;
    await this.waitFor('the clients to write and read every partition', () => {
      const recent = this.events.slice(from);
      const seen = (kind: ClientEvent['kind']): number => new Set(recent.filter((e) => e.kind === kind).map((e) => e.partition)).size;
      const [written, read] = [seen('acknowledged'), seen('committed')];
      return (written === partitions && read === partitions) || `${written} written and ${read} read, of ${partitions}`;
    });
  }

  /** Stops the producer, and then the consumer once it has reached the last acknowledged record of each partition. */
  async stop(): Promise<void> {
    this.child.stdin.end();
    await this.waitFor('the producer to flush', () => this.isFlushed || 'sends are pending');
    const lastOffsets = (kind: ClientEvent['kind']): ReadonlyMap<number, number> =>
      new Map(this.events.filter((event) => event.kind === kind).map(({ partition, offset }) => [partition, offset]));
    await this.waitFor('the consumer to catch up', () => {
      const committed = lastOffsets('committed');
      const lagging = [...lastOffsets('acknowledged')].filter(([partition, offset]) => (committed.get(partition) ?? 0) <= offset);
      return lagging.length === 0 || `${lagging.length} partitions have consumer lag`;
    });
    this.child.kill('SIGKILL');
  }

  async readLog(topic: string): Promise<readonly NumberedRecord[]> {
    const { code, stdout, stderr } = await this.bed.operator([...this.command, topic, 'read'], { timeoutMs: DEADLINE_MS });
    if (code !== 0) throw new Error(`reading ${topic}: exit ${code}: ${stderr}`);
    const lines = stdout.split('\n');
    return lines.filter((line) => line.startsWith('stored ')).map(parseRecord);
  }

  private async waitFor(awaited: string, observe: () => true | string): Promise<void> {
    await waitUntil(awaited, DEADLINE_MS, () => Promise.resolve(this.child.exitCode !== null || observe()));
    if (this.child.exitCode !== null) throw new Error('the Java clients crashed; see client-errors.log');
  }
}

function parseRecord(line: string): NumberedRecord {
  const [partition = NaN, offset = NaN, number = NaN] = line.split(' ').slice(1).map(Number);
  return { partition, offset, number };
}
