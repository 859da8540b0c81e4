// Two one-host clusters on one test bed, and kcat as the user `shop` of each.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import type { Bed, Exit } from '../bed/bed.js';
import { Fams } from '../bed/fams.js';
import type { TestInventory } from '../bed/inventory.js';
import { KAFKA_4 } from '../bed/streaming-generations.js';

const run = promisify(execFile);

/** Debian 12's librdkafka fails SCRAM authentication on Kafka 4, so kcat uses the one from the Python client. */
export async function installLibrdkafka(bed: Bed): Promise<void> {
  const target = join(bed.home, 'python');
  await run('python3', ['-m', 'pip', 'install', '--quiet', '--target', target, 'confluent-kafka==2.16.2']);
  const libraries = join(target, 'confluent_kafka.libs');
  const library = (await readdir(libraries)).find((name) => name.startsWith('librdkafka')) ?? '';
  await symlink(join(libraries, library), join(bed.home, 'librdkafka.so.1'));
}

const CONFIG = `
import sys
config = dict(line.strip().split('=', 1) for line in open(sys.argv.pop(1)) if '=' in line and not line.startswith('#'))
`;

/** kcat with -c commits records that it has fetched but not printed. Arguments: group, topic, count (0 reads to the end), partitions. */
const CONSUME = `
from confluent_kafka import Consumer, KafkaError, TopicPartition
group, topic, count, *partitions = sys.argv[1:]
consumer = Consumer({**config, 'group.id': group, 'auto.offset.reset': 'earliest', 'enable.auto.commit': False, 'enable.partition.eof': True})
if partitions: consumer.assign([TopicPartition(topic, int(one)) for one in partitions])
else: consumer.subscribe([topic])
read, ended = 0, set()
while (count == '0' or read < int(count)) and not (ended and len(ended) == len(consumer.assignment())):
    record = consumer.poll(1)
    if record is None: continue
    if record.error() is None:
        print(record.value().decode())
        read += 1
    elif record.error().code() == KafkaError._PARTITION_EOF: ended.add(record.partition())
    else: sys.exit(str(record.error()))
if read > 0: consumer.commit(asynchronous=False)
consumer.close()
`;

/** Prints the topic and the outcome of each attempt. A new client has no backoff and no cached error. Arguments: the topics. */
const KEEP_PRODUCING = `
import select
from confluent_kafka import Producer
def report(error, record): print(record.topic(), 'accepted' if error is None else error.name(), flush=True)
while not select.select([sys.stdin], [], [], 0.2)[0]:
    producer = Producer({**config, 'message.timeout.ms': 3000, 'reconnect.backoff.max.ms': 100, 'log_level': 0})
    for topic in sys.argv[1:]: producer.produce(topic, 'stray', on_delivery=report)
    producer.flush()
`;

export class Site {
  readonly fams: Fams;
  readonly name: string;
  readonly host: number;
  private readonly bed: Bed;

  constructor(bed: Bed, name: string, host: number, ...inventory: readonly TestInventory[]) {
    [this.bed, this.name, this.host, this.fams] = [bed, name, host, new Fams(bed, name)];
    const users = [{ name: 'shop', read: ['orders*'], write: ['orders*', 'local*'], transactions: ['shop-*'] }];
    const hosts = [{ address: host, roles: ['controller', 'kafka', 'connect'] }];
    this.fams.baseInventory = [KAFKA_4.settings, { cluster: name, hosts, access: 'closed', streaming: false, users }, ...inventory];
  }

  get clientConfig(): string {
    return join(this.bed.home, `${this.name}.kcat`);
  }

  /** The bed has no route to a Maven repository, so the downloads run outside it. */
  async downloadSoftware(): Promise<void> {
    const [node = '', ...args] = this.fams.argv('bundle');
    await run(node, args);
  }

  async issuePassword(): Promise<void> {
    await this.fams.succeed('client-config', '--user', 'shop', '--format', 'kcat', '--output', this.clientConfig);
  }

  tryKcat(args: readonly string[], input = ''): Promise<Exit> {
    const options = { input, timeoutMs: 120_000, env: { LD_LIBRARY_PATH: this.bed.home } };
    return this.bed.operator(['kcat', '-F', this.clientConfig, '-X', 'message.timeout.ms=20000', ...args], options);
  }

  /** @returns the lines of its output */
  async kcat(args: readonly string[], input = ''): Promise<readonly string[]> {
    const { code, stdout, stderr } = await this.tryKcat(args, input);
    if (code !== 0) throw new Error(`kcat ${args.join(' ')} on ${this.name}: exit ${code}: ${stderr}`);
    return stdout.split('\n').filter((line) => line !== '');
  }

  /** Reads as a member of the group, and commits exactly what it returns. */
  async consume(group: string, topic: string, count: number, partitions: readonly number[] = []): Promise<readonly string[]> {
    return (await this.python(CONSUME, group, topic, ...[count, ...partitions].map(String))).split('\n').filter((line) => line !== '');
  }

  /** Runs one of Kafka's own tools on the host, as the cluster's administrator. @param name as in kafka-NAME.sh, or a class */
  async tool(name: string, args: readonly string[], input = ''): Promise<string> {
    const script = `. ~/.fams-ops/$1/conf/tools.env; cd ~/kafka_2.13-4.*/ && conf=~/.fams-ops/$1/conf/tools.properties server=$2 tool=$3 && shift 3 &&
      exec bin/kafka-$tool --bootstrap-server $server --command-config $conf "$@"`;
    const tool = name.includes('.') ? `run-class.sh ${name}` : `${name}.sh`;
    const argv = ['bash', '-c', script, 'bash', this.name, `${this.bed.address(this.host)}:9094`, tool, ...args];
    const { code, stdout, stderr } = await this.bed.user(this.host, argv, { input, timeoutMs: 180_000 });
    if (code !== 0) throw new Error(`kafka-${tool} on ${this.name}: exit ${code}: ${stderr}${stdout}`);
    return stdout;
  }

  /** Runs a script with confluent-kafka, in which `config` has the client config. @returns its output */
  async python(script: string, ...args: readonly string[]): Promise<string> {
    const options = { timeoutMs: 120_000, env: { PYTHONPATH: join(this.bed.home, 'python') } };
    const { code, stdout, stderr } = await this.bed.operator(['python3', '-c', CONFIG + script, this.clientConfig, ...args], options);
    if (code !== 0) throw new Error(`python on ${this.name}: exit ${code}: ${stderr}`);
    return stdout;
  }

  /** Tries to write to the topics until the test ends. @returns the outcomes so far, such as `orders accepted` */
  keepProducing(...topics: readonly string[]): ReadonlySet<string> {
    const env = { PYTHONPATH: join(this.bed.home, 'python') };
    const child = this.bed.spawnOperator(['python3', '-c', CONFIG + KEEP_PRODUCING, this.clientConfig, ...topics], { env });
    const outcomes = new Set<string>();
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', (line) => outcomes.add(line));
    const closed = once(child, 'close');
    onTestFinished(async () => {
      child.stdin.end();
      await closed;
    });
    return outcomes;
  }

  /** The findings of the mirror checks that are not ok, one per line. */
  async problems(...flags: readonly string[]): Promise<string> {
    const { checks } = (await this.fams.run('verify', '--only', 'mirror', ...flags)).result;
    const found = checks.filter(({ status }) => status !== 'ok' && status !== 'skip');
    return found.map(({ id, status, target, message }) => `${id} ${status} ${target}: ${message}`).join('\n');
  }

  /** The committed records without their offsets, in order within each partition. */
  async dump(topic: string): Promise<readonly string[]> {
    const lines = await this.kcat(['-C', '-t', topic, '-o', 'beginning', '-e', '-q', '-f', '%p %T %K:%k %S:%s [%h]\n']);
    return lines.toSorted((a, b) => parseInt(a) - parseInt(b));
  }
}

/** Provisions both clusters from their base inventories, and gives kcat its passwords. */
export async function provisionPair(bed: Bed, primary: Site, standby: Site): Promise<void> {
  await Promise.all([installLibrdkafka(bed), primary.fams.writeInventory(), standby.fams.writeInventory()]);
  await primary.downloadSoftware();
  for (const site of [primary, standby]) {
    await site.fams.succeed('provision');
    await site.issuePassword();
  }
}
