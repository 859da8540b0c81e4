// A complete cluster that fams-ops provisions on the local machine, in a temporary directory and on free ports.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { freePort } from '../../test/support/runner/ports.js';

const PROGRAM = fileURLToPath(new URL('../../bin/run.js', import.meta.url));
const ADDRESS = '127.0.0.1';
const CLUSTER = 'bench';
const COMMAND_MS = 600_000;

export interface Job {
  readonly topic: string;
  /** Topic for the hot list. */
  readonly output: string;
  readonly partitions: number;
  /** Total over all executors. */
  readonly cores: number;
  /** For example `500ms`. */
  readonly interval: string;
  /** Records per second. */
  readonly maxRatePerPartition: number;
  /** Number of pages in the hot list. */
  readonly top: number;
  readonly formats?: readonly string[];
  readonly count?: string;
  readonly logFormat?: string;
}

/** The benchmark settings that depend on the Kafka generation. */
export interface Generation {
  /** Directory of the unpacked software. */
  readonly software: string;
  readonly voter: 'zookeeper' | 'controller';
  /** Port names of the quorum member; the first is the client port. */
  readonly voterPorts: readonly string[];
  /** Additional inventory keys, under `kafka:` and at the top level. */
  readonly kafka: object;
  readonly cluster: object;
  /** Options for kcat. */
  readonly kcat: readonly string[];
  /** Discards the totals and offsets. Unlike `hot reset`, it does not start the calculator. */
  readonly beginAnew: (machine: Machine) => Promise<void>;
}

export class Machine {
  readonly broker: string;
  readonly voter: string;
  readonly generation: Generation;
  private readonly dir: string;

  private constructor(generation: Generation, dir: string, voter: string, broker: string) {
    this.generation = generation;
    this.dir = dir;
    this.voter = voter;
    this.broker = broker;
  }

  /** Provisions one quorum member, one broker and the topics. The streaming tier is not launched. */
  static async provision(job: Job, generation: Generation): Promise<Machine> {
    const dir = await mkdtemp(join(tmpdir(), 'fams-ops-bench-'));
    const port = (): Promise<number> => freePort(ADDRESS);
    const voterPorts: Record<string, number> = {};
    for (const name of generation.voterPorts) voterPorts[name] = await port();
    const [broker, internal] = [await port(), await port()];
    const spark = { master: await port(), masterWeb: await port(), worker: await port(), workerWeb: await port(), driverWeb: await port() };
    const roles = [generation.voter, 'kafka', 'spark-master', 'spark-worker', 'calculator'];
    const inventory = {
      cluster: CLUSTER,
      connection: 'local',
      hosts: [{ name: 'n1', address: ADDRESS, roles, paths: { home: join(dir, 'home') } }],
      ...generation.cluster,
      [generation.voter]: { ports: voterPorts },
      kafka: { ports: { broker, ...(generation.voter === 'controller' && { internal }) }, ...generation.kafka },
      spark: { ports: spark, workerCores: job.cores },
      topics: [{ name: job.topic, partitions: job.partitions, replicationFactor: 1 }],
      streaming: { calculator: { ...calculatorOf(job), zone: zoneOfNoon() } },
    };
    // JSON is YAML.
    await writeFile(join(dir, 'inventory.yaml'), JSON.stringify(inventory, null, 2));
    const machine = new Machine(generation, dir, `${ADDRESS}:${Object.values(voterPorts)[0]}`, `${ADDRESS}:${broker}`);
    try {
      await machine.fams('provision');
    } catch (error) {
      await machine.stop();
      throw error;
    }
    return machine;
  }

  /** Runs a fams-ops command. Warnings count as success, because a calculator with millions of records to process has consumer lag. */
  async fams(...args: readonly string[]): Promise<void> {
    await run(process.execPath, [PROGRAM, ...args, '-i', join(this.dir, 'inventory.yaml'), '--quiet', '--yes'], { good: [0, 3] });
  }

  /** Runs a class of the installed Kafka. */
  async kafka(heap: string, ...args: readonly string[]): Promise<string> {
    return (await run(this.bin('kafka-run-class.sh'), args, { env: { KAFKA_HEAP_OPTS: `-Xmx${heap}` } })).stdout;
  }

  /** Empties a topic with one partition. */
  async deleteRecords(topic: string): Promise<void> {
    const file = join(this.dir, 'delete.json');
    await writeFile(file, JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, offset: -1 }] }));
    await run(this.bin('kafka-delete-records.sh'), ['--bootstrap-server', this.broker, '--offset-json-file', file]);
  }

  /** Runs one ZooKeeper shell command. The shell reports the result on standard error, not through its exit code. */
  async zooKeeperShell(...args: readonly string[]): Promise<string> {
    const { stdout, stderr } = await run(this.bin('zookeeper-shell.sh'), [this.voter, ...args]);
    return stdout + stderr;
  }

  async stop(): Promise<void> {
    await this.fams('destroy', '--confirm', CLUSTER, '--data');
    await rm(this.dir, { recursive: true, force: true });
  }

  private bin(script: string): string {
    return join(this.dir, 'home', this.generation.software, 'bin', script);
  }
}

const calculatorOf = ({ topic, output, cores, interval, maxRatePerPartition, top, formats, count, logFormat }: Job): Partial<Job> => ({
  topic,
  output,
  cores,
  interval,
  maxRatePerPartition,
  top,
  ...(formats && { formats }),
  ...(count !== undefined && { count }),
  ...(logFormat !== undefined && { logFormat }),
});

/** Returns a time zone in which it is about noon, because the hot list resets at midnight. */
function zoneOfNoon(): string {
  const hours = 12 - new Date().getUTCHours();
  return `${hours < 0 ? '-' : '+'}${String(Math.abs(hours)).padStart(2, '0')}:00`;
}

interface Output {
  readonly stdout: string;
  readonly stderr: string;
}

interface RunOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** Exit codes that count as success. */
  readonly good?: readonly number[];
  readonly input?: string;
}

async function run(command: string, args: readonly string[], { env = {}, good = [0], input = '' }: RunOptions = {}): Promise<Output> {
  const timeout = { timeout: COMMAND_MS, killSignal: 'SIGKILL' } as const;
  const child = spawn(command, args, { stdio: ['pipe', 'pipe', 'pipe'], env: { ...process.env, ...env }, ...timeout });
  const ended = once(child, 'close');
  child.stdin.end(input);
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
  await ended;
  if (!good.includes(child.exitCode ?? -1))
    throw new Error(`${command} ${args.join(' ')}: exit ${child.exitCode ?? child.signalCode ?? ''}\n${stdout}${stderr}`);
  return { stdout, stderr };
}
