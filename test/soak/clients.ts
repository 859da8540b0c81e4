// Kafka's Java producer and group consumer, which run throughout the soak, and the reader of the final log.
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { KAFKA_4_SOFTWARE, softwareJars } from '../support/clients/kafka-jars.js';
import { SMALL_JVM } from '../support/clients/steady-producer.js';
import { waitUntil } from '../support/runner/wait-until.js';
import type { ClientEvent, NumberedRecord } from './checker.js';
import { TOPIC, USER } from './inventory.js';
import type { Site } from './site.js';

const PROGRAM = fileURLToPath(new URL('SoakClients.java', import.meta.url));
const DEADLINE_MS = 180_000;
/** As in SoakClients.java. */
const READER_MS = 300_000;
const EVENT_KINDS: readonly ClientEvent['kind'][] = ['acknowledged', 'failed', 'blocked', 'consumed', 'committed'];

interface Workload {
  readonly firstNumber: number;
  /** Between two records. */
  readonly pauseMs: number;
}

async function javaCommand(site: Site, ...args: readonly string[]): Promise<readonly string[]> {
  const classPath = join(await softwareJars(KAFKA_4_SOFTWARE), '*');
  return ['java', ...SMALL_JVM, '-cp', classPath, PROGRAM, site.clientProperties(USER), ...args];
}

export class Clients {
  readonly events: ClientEvent[] = [];
  private readonly child: ChildProcessWithoutNullStreams;
  private isFlushed = false;
  private hasLeftGroup = false;

  /** The clients use the file that `client-config` wrote for the site, and append their output to the report. */
  static async start(site: Site, { firstNumber, pauseMs }: Workload = { firstNumber: 0, pauseMs: 100 }): Promise<Clients> {
    return new Clients(site, await javaCommand(site, TOPIC, 'run', String(firstNumber), String(pauseMs)));
  }

  private constructor({ bed, reportDir }: Site, command: readonly string[]) {
    this.child = bed.spawnOperator(command);
    this.child.stdout.pipe(createWriteStream(join(reportDir, 'client-events.log'), { flags: 'a' }));
    this.child.stderr.pipe(createWriteStream(join(reportDir, 'client-errors.log'), { flags: 'a' }));
    createInterface({ input: this.child.stdout }).on('line', (line) => {
      const kind = EVENT_KINDS.find((name) => line.startsWith(`${name} `));
      if (kind !== undefined) this.events.push({ kind, ...parseRecord(line) });
      this.isFlushed ||= line.startsWith('flushed ');
      this.hasLeftGroup ||= line.startsWith('left ');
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
    await this.stopProducer();
    const lastOffsets = (kind: ClientEvent['kind']): ReadonlyMap<number, number> =>
      new Map(this.events.filter((event) => event.kind === kind).map(({ partition, offset }) => [partition, offset]));
    await this.waitFor('the consumer to catch up', () => {
      const committed = lastOffsets('committed');
      const lagging = [...lastOffsets('acknowledged')].filter(([partition, offset]) => (committed.get(partition) ?? 0) <= offset);
      return lagging.length === 0 || `${lagging.length} partitions have consumer lag`;
    });
    this.child.kill('SIGKILL');
  }

  /** The consumer commits and leaves its group. The producer goes on until writes are blocked. */
  async prepareForFailover(): Promise<void> {
    this.child.stdin.write('leave\n');
    await this.waitFor('the consumer to leave its group', () => this.hasLeftGroup || 'it is a member');
  }

  /** Stops both clients, and leaves the records that the group has not read to the next ones. */
  async handOver(): Promise<void> {
    if (!this.hasLeftGroup) await this.prepareForFailover();
    await this.stopProducer();
    this.child.kill('SIGKILL');
  }

  get isRunning(): boolean {
    return !this.child.killed;
  }

  get isConsuming(): boolean {
    return !this.hasLeftGroup;
  }

  private async stopProducer(): Promise<void> {
    this.child.stdin.end();
    await this.waitFor('the producer to flush', () => this.isFlushed || 'sends are pending');
  }

  private async waitFor(awaited: string, observe: () => true | string): Promise<void> {
    await waitUntil(awaited, DEADLINE_MS, () => Promise.resolve(this.child.exitCode !== null || observe()));
    if (this.child.exitCode !== null) throw new Error('the Java clients crashed; see client-errors.log');
  }
}

async function runReader(site: Site, topic: string, mode: 'read' | 'tail'): Promise<readonly NumberedRecord[]> {
  const { code, stdout, stderr } = await site.bed.operator(await javaCommand(site, topic, mode), { timeoutMs: 2 * READER_MS });
  if (code !== 0) throw new Error(`reading ${topic} on ${site.name}: exit ${code}: ${stderr}`);
  const lines = stdout.split('\n');
  return lines.filter((line) => line.startsWith('stored ')).map(parseRecord);
}

export const readLog = (site: Site, topic: string): Promise<readonly NumberedRecord[]> => runReader(site, topic, 'read');

/** @throws unless every partition of the clients' topic gets a new committed record within five minutes */
export async function expectNewRecords(site: Site): Promise<void> {
  await runReader(site, TOPIC, 'tail');
}

function parseRecord(line: string): NumberedRecord {
  const [partition = NaN, offset = NaN, number = NaN] = line.split(' ').slice(1).map(Number);
  return { partition, offset, number };
}
