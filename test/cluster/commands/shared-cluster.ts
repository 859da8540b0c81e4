// The three-host cluster that all rows of the command table share, with the independent clients that check them.
import type { Bed } from '../../support/bed/bed.js';
import { Fams } from '../../support/bed/fams.js';
import type { Kcat, KcatTopic } from '../../support/clients/kcat.js';
import { TOPIC } from '../../support/bed/streaming-generations.js';
import { HOSTS, type Generation } from './generations.js';
import { KafkaTools, nonEmptyLines, stdoutOf } from './kafka-tools.js';

/** A declared topic with three partitions that the streaming tier does not use. */
export const ORDERS = 'orders';
export const PARTITIONS = [0, 1, 2];
/** A broker-only host that joins for the reassignments and is then removed. */
export const EXTRA_HOST = 4;
/** Timeout for waits that normally take seconds. */
export const DEADLINE_MS = 180_000;

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

interface InventoryOptions {
  readonly hosts?: readonly number[];
  readonly brokerConfig?: Readonly<Record<string, string | number>>;
  /** Check limits by check id. */
  readonly verify?: Readonly<Record<string, Readonly<Record<string, number>>>>;
}

/** Applied by a rolling restart early in the table, and kept from then on. */
export const RETENTION = { 'log.retention.hours': 48 };

/** Records its command lines, so that the suite can assert that each row runs its command. */
class RecordingFams extends Fams {
  readonly commandLines: (readonly string[])[] = [];

  override argv(...args: readonly string[]): readonly string[] {
    this.commandLines.push(args);
    return super.argv(...args);
  }
}

export class SharedCluster {
  readonly bed: Bed;
  readonly generation: Generation;
  readonly fams: RecordingFams;
  readonly tools: KafkaTools;
  #kcat: Kcat | undefined;

  constructor(bed: Bed, generation: Generation) {
    const { scala, version } = generation.software.kafka;
    this.bed = bed;
    this.generation = generation;
    this.fams = new RecordingFams(bed);
    this.tools = new KafkaTools(bed, `/home/fams/kafka_${scala}-${version}`, generation.connect);
  }

  get kcat(): Kcat {
    if (this.#kcat === undefined) throw new Error('The cluster is not provisioned.');
    return this.#kcat;
  }

  /** Call this after every command that may create a CA. */
  async connect(): Promise<void> {
    this.#kcat = await this.generation.kcat(this.bed);
  }

  writeInventory({ hosts = HOSTS, brokerConfig = RETENTION, verify = {} }: InventoryOptions = {}): Promise<void> {
    const { software, streamingRoles, inventory } = this.generation;
    const rolesOf = (host: number): string[] =>
      host === EXTRA_HOST ? ['kafka'] : [software.voter, 'kafka', ...(streamingRoles[host - 1] ?? [])];
    return this.fams.writeInventory(inventory, {
      hosts: hosts.map((host) => ({ address: host, roles: rolesOf(host) })),
      kafka: { version: software.kafka.version, heap: '256m', config: brokerConfig },
      topics: [TOPIC, ORDERS].map((name) => ({ name, partitions: 3 })),
      // Two clusters share the test machine, so latency is not meaningful here.
      verify: { 'kafka.round-trip': { warnMs: 60_000 }, ...verify },
      spark: { workerCores: 1 },
      streaming: {
        producer: { every: '100ms', messages: [80, 120], seed: 7 },
        // A frozen driver keeps its cores, so the standby needs a free one.
        calculator: { top: 200, interval: '1s', cores: 1 },
      },
    });
  }

  /** Runs `topics tail`, which prints one JSON object per record. */
  async tail(topic: string, ...flags: readonly string[]): Promise<readonly TailedRecord[]> {
    const argv = this.fams.argv('topics', 'tail', topic, ...flags);
    const output = stdoutOf(argv, await this.bed.operator(argv, { timeoutMs: DEADLINE_MS }));
    return nonEmptyLines(output).map((line) => JSON.parse(line) as TailedRecord);
  }

  /** Runs a shell script as the cluster user and returns its non-empty output lines. */
  async shell(host: number, script: string): Promise<readonly string[]> {
    return nonEmptyLines(stdoutOf([script], await this.bed.user(host, ['sh', '-c', script], { timeoutMs: DEADLINE_MS })));
  }

  /** Returns the partitions according to kcat, or none if the topic does not exist. */
  async partitions(topic: string): Promise<KcatTopic['partitions']> {
    const { topics } = await this.kcat.metadata();
    return topics.find((one) => one.topic === topic)?.partitions.toSorted((a, b) => a.partition - b.partition) ?? [];
  }

  /** Does not use kcat, because a Kafka 0.8 broker does not update the ISR in its metadata responses. */
  async underReplicated(): Promise<readonly string[]> {
    return nonEmptyLines(await this.tools.run('kafka-topics.sh', '--describe', '--under-replicated-partitions'));
  }
}

export interface TailedRecord {
  readonly partition: number;
  readonly offset: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly time?: string;
  readonly headers?: readonly { readonly key: string; readonly value: string | null }[];
}
