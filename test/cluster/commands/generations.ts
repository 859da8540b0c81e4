// Everything that differs between the two shared clusters: the inventory, and how kcat and Kafka's own tools are invoked.
import type { Bed } from '../../support/bed/bed.js';
import { BASE } from '../../support/faults/faults.js';
import type { TestInventory } from '../../support/bed/inventory.js';
import { adminKcatFlags } from '../../support/clients/kafka-4-client.js';
import { Kcat } from '../../support/clients/kcat.js';
import { DEFAULT_GENERATION, KAFKA_4, type StreamingGeneration } from '../../support/bed/streaming-generations.js';
import { GROUP_TOOL_TIMEOUT, nonEmptyLines, parseTable, type KafkaTools } from './kafka-tools.js';

export const HOSTS = [1, 2, 3];

/** The console round trip of `verify` leaves these groups behind, and `groups` only counts them. */
export const isConsoleGroup = (name: string): boolean => name.startsWith('console-consumer-');

export interface GroupOffset {
  readonly partition: number;
  readonly committed: number | null;
  readonly end: number | null;
  readonly lag: number | null;
}

export interface Consumer {
  readonly group: string;
  readonly topic: string;
  /** The consumer commits and exits after this many records. */
  readonly count: number;
  /** Set for a new group; without committed offsets it would start at the log end. */
  readonly fromBeginning?: true;
  /** Kafka 0.8: offsets in ZooKeeper or in Kafka. Kafka 4: the classic or the consumer protocol. */
  readonly kind: 'legacy' | 'current';
}

export interface Generation {
  readonly id: 'zookeeper' | 'kraft';
  readonly software: StreamingGeneration;
  /** The streaming roles of each host. */
  readonly streamingRoles: readonly (readonly string[])[];
  readonly inventory: TestInventory;
  /** Directories in the home that `destroy` keeps. */
  readonly dataDirs: readonly string[];
  /** Flags of `drain` and `rebalance`. */
  readonly reassignmentFlags: readonly string[];
  /** Connection arguments for Kafka's tools on a host. */
  readonly connect: (address: string) => readonly string[];
  /** Creates a kcat client with the cluster's current credentials. */
  readonly kcat: (bed: Bed) => Promise<Kcat>;
  readonly kcatPort: number;
  /** Runs Kafka's console consumer. @returns the records */
  readonly consume: (tools: KafkaTools, consumer: Consumer) => Promise<string>;
  readonly groupOffsets: (tools: KafkaTools, group: string, topic: string) => Promise<readonly GroupOffset[]>;
  readonly groupNames: (tools: KafkaTools) => Promise<readonly string[]>;
}

const consumerFlags = ({ topic, count, fromBeginning }: Consumer): readonly string[] => [
  '--topic',
  topic,
  '--max-messages',
  String(count),
  ...(fromBeginning ? ['--from-beginning'] : []),
];

export const ZOOKEEPER: Generation = {
  id: 'zookeeper',
  software: DEFAULT_GENERATION,
  streamingRoles: [['spark-master', 'spark-worker', 'calculator'], ['spark-worker', 'calculator'], ['producer']],
  inventory: { kafka: { config: { 'offsets.topic.num.partitions': 3 } } },
  dataDirs: ['kafka-logs', 'zk_data'],
  reassignmentFlags: [],
  connect: (address) => ['--zookeeper', `${address}:2181`],
  kcat: (bed) => Promise.resolve(new Kcat(bed, HOSTS)),
  kcatPort: 9092,
  consume: async (tools, consumer) => {
    const { group, kind } = consumer;
    const storage = kind === 'legacy' ? [] : ['offsets.storage=kafka', 'dual.commit.enabled=false'];
    const file = await tools.file(`${group}.properties`, [`group.id=${group}`, ...storage].join('\n'));
    return tools.run('kafka-console-consumer.sh', '--consumer.config', file, ...consumerFlags(consumer));
  },
  groupOffsets: async (tools, group, topic) => {
    const output = await tools.runClass('kafka.tools.ConsumerOffsetChecker', '--group', group, '--topic', topic);
    return parseTable(output, 'Group').map((row) => ({
      partition: Number(row['Pid']),
      committed: Number(row['Offset']),
      end: Number(row['logSize']),
      lag: Number(row['Lag']),
    }));
  },
  groupNames: async (tools) => {
    const output = await tools.command(['bin/zookeeper-shell.sh', `${tools.address}:2181`, 'ls', '/consumers']);
    const [, names] = /^\[(.*)\]$/m.exec(output) ?? [];
    if (names === undefined) throw new Error(`zookeeper-shell.sh printed no list: ${output}`);
    return names.split(', ').filter((name) => name !== '');
  },
};

export const KRAFT: Generation = {
  id: 'kraft',
  software: KAFKA_4,
  // On one host only: Spark 4 is 280 MB to upload and unpack.
  streamingRoles: [['spark-master', 'spark-worker', 'calculator', 'producer'], [], []],
  inventory: {
    controller: { heap: '128m' },
    users: [{ name: 'shop', read: ['orders'] }],
    kafka: {
      config: {
        'log.dirs': '/home/fams/kafka-logs,/home/fams/kafka-logs-2',
        'log.cleaner.backoff.ms': 1000,
        // A dynamic change of the cleaner's configs allocates a second buffer, and two of the default size exceed this heap.
        'log.cleaner.dedupe.buffer.size': 8_000_000,
        'log.segment.bytes': 100_000_000,
        'message.max.bytes': 2_000_000,
        'group.initial.rebalance.delay.ms': 0,
        'offsets.topic.num.partitions': 3,
        'transaction.state.log.num.partitions': 3,
        'share.coordinator.state.topic.num.partitions': 3,
      },
    },
  },
  dataDirs: ['kafka-controller', 'kafka-logs', 'kafka-logs-2'],
  reassignmentFlags: ['--throttle', '20MB'],
  connect: (address) => ['--bootstrap-server', `${address}:9094`, '--command-config', `${BASE}/conf/tools.properties`],
  kcat: async (bed) => new Kcat(bed, HOSTS, 9094, await adminKcatFlags(bed)),
  kcatPort: 9094,
  consume: (tools, consumer) => {
    const { group, kind } = consumer;
    const protocol = ['--command-property', `group.protocol=${kind === 'legacy' ? 'classic' : 'consumer'}`];
    return tools.run('kafka-console-consumer.sh', '--group', group, ...protocol, ...consumerFlags(consumer));
  },
  groupOffsets: async (tools, group, topic) => {
    const rows = parseTable(await tools.run('kafka-consumer-groups.sh', '--describe', '--group', group, ...GROUP_TOOL_TIMEOUT), 'GROUP');
    return rows
      .filter((row) => row['TOPIC'] === topic)
      .map((row) => ({
        partition: Number(row['PARTITION']),
        committed: Number(row['CURRENT-OFFSET']),
        end: Number(row['LOG-END-OFFSET']),
        lag: Number(row['LAG']),
      }))
      .toSorted((a, b) => a.partition - b.partition);
  },
  groupNames: async (tools) => nonEmptyLines(await tools.run('kafka-consumer-groups.sh', '--list', ...GROUP_TOOL_TIMEOUT)),
};

export const GENERATIONS = [ZOOKEEPER, KRAFT];
