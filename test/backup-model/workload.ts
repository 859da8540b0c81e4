// Applies what clients and brokers do to the in-memory cluster.
import { encodeContent } from '../../src/wire/kafka-4/batch-builder.js';
import { DAY, HOUR, MemoryCluster, type MemoryTopic } from './memory-cluster.js';
import type { PartitionLog } from './partition-log.js';
import { COMPACTED_TOPIC, REPARTITION_TOPIC, type ClusterStep, type History, type TopicName } from './steps.js';

const LARGE_VALUE_BYTES = 900_000;
const MAX_PARTITIONS = 3;

/** Also true for the topic that --as creates from it. */
export const isCompactedName = (name: string): boolean => name.startsWith(COMPACTED_TOPIC);

type Produce = Omit<Extract<ClusterStep, { do: 'produce' }>, 'do' | 'topic'>;

export class Workload {
  readonly cluster: MemoryCluster;
  /** The number of values produced so far. */
  records = 0;
  private readonly history: History;

  constructor(history: History) {
    this.history = history;
    const defaults = { 'retention.ms': String(4 * DAY), 'delete.retention.ms': String(HOUR) };
    this.cluster = new MemoryCluster(history.cluster === 'kafka-0.8', history.inherits ? defaults : {});
    for (const name of history.topics) this.produce(this.create(name), { keys: 'a b' });
  }

  apply(step: ClusterStep): void {
    const { cluster } = this;
    cluster.now += 1;
    if (step.do === 'wait') cluster.now += Math.round(step.hours * HOUR);
    else if (step.do === 'restart') {
      cluster.restarts += 1;
      for (const { partitions } of cluster.topics.values()) for (const log of partitions) log.epoch += 1;
    } else if (step.do === 'recreate') {
      cluster.deleteTopic(step.topic);
      this.create(step.topic);
    } else {
      const topic = cluster.topics.get(step.topic) ?? (step.do === 'produce' ? this.create(step.topic) : undefined);
      if (topic !== undefined) this.applyTo(topic, step);
    }
  }

  private applyTo(topic: MemoryTopic, step: Exclude<ClusterStep, { do: 'wait' | 'restart' }>): void {
    const { cluster } = this;
    const { partition, log } = this.partitionOf(topic, 'partition' in step ? step.partition : 0);
    const offsetAt = (percent: number, end: number): number => log.start + Math.round(((end - log.start) * percent) / 100);
    switch (step.do) {
      case 'produce':
        this.produce(topic, step);
        break;
      case 'end-transactions':
        for (const one of topic.partitions) one.endTransaction(step.as, cluster.now);
        break;
      case 'delete-records':
        // Kafka refuses this for a compacted topic.
        if (!isCompactedName(topic.name)) log.deleteBefore(offsetAt(step.percent, log.lastStable));
        break;
      case 'commit':
        this.commit('billing', topic, partition, offsetAt(step.percent, log.lastStable));
        break;
      case 'purge':
        if (topic.name !== REPARTITION_TOPIC) break;
        this.commit('counter', topic, partition, log.lastStable);
        log.deleteBefore(log.lastStable);
        break;
      case 'unclean-election':
      case 'cold-copy':
        log.truncate(step.batches);
        if (step.do === 'cold-copy') cluster.restarts += 1;
        else log.epoch += 1;
        this.resetGroups(topic, partition, log.end);
        this.produce(topic, step);
        break;
      case 'clean-twice':
        this.produce(topic, step);
        cluster.clean(topic);
        cluster.now += 1.5 * Number(cluster.setting(topic, 'delete.retention.ms'));
        cluster.clean(topic);
        break;
      case 'clean':
        cluster.clean(topic);
        break;
      case 'add-partition':
        cluster.growTopic(topic, Math.min(MAX_PARTITIONS, topic.partitions.length + 1));
        break;
      case 'move-leaders':
        for (const one of topic.partitions) one.epoch += 1;
        break;
      default:
        cluster.deleteTopic(topic.name);
    }
  }

  private partitionOf(topic: MemoryTopic, wanted = 0): { readonly partition: number; readonly log: PartitionLog } {
    const partition = wanted % topic.partitions.length;
    return { partition, log: this.cluster.find({ topic: topic.name, partition }).log };
  }

  private create(name: TopicName): MemoryTopic {
    const { inherits, partitions } = this.history;
    const configs = {
      orders: inherits ? {} : { 'retention.ms': String(6 * DAY) },
      [COMPACTED_TOPIC]: { 'cleanup.policy': 'compact', ...(!inherits && { 'delete.retention.ms': String(DAY / 2) }) },
      // A restore that fills its batches to this limit exceeds it once the broker has compressed them.
      [REPARTITION_TOPIC]: {
        'retention.ms': '-1',
        'max.message.bytes': '200',
        ...(!this.cluster.isLegacy && { 'compression.type': 'snappy' }),
      },
    };
    return this.cluster.createTopic(name, partitions, configs[name]);
  }

  private produce(topic: MemoryTopic, { partition: wanted, keys, transaction, oddity }: Produce): void {
    const { cluster } = this;
    const { partition, log } = this.partitionOf(topic, wanted);
    const isTransactional = transaction !== undefined && !cluster.isLegacy;
    let ahead = oddity === 'future' ? HOUR / 2 : 0;
    const append = (letters: string, valueBytes: number): void => {
      const records = Array.from(letters, (letter) => {
        const isTombstone = isCompactedName(topic.name) && letter !== letter.toLowerCase();
        const value = isTombstone ? null : Buffer.from(`r${(this.records += 1)}`.padEnd(valueBytes));
        const time = (cluster.now += 1) + ahead;
        ahead = 0;
        return { time, content: encodeContent({ key: Buffer.from(`${letter.toLowerCase()}${partition}`), value }) };
      });
      if (records.length > 0) log.append(records, isTransactional ? 'transactional' : 'plain');
    };
    if (oddity === 'large' && topic.name !== REPARTITION_TOPIC) for (const letter of 'wxyz') append(letter, LARGE_VALUE_BYTES);
    for (const letters of keys.split(' ')) append(letters, 0);
    if (isTransactional && transaction !== 'open') log.endTransaction(transaction, cluster.now);
  }

  private commit(group: string, { name }: MemoryTopic, partition: number, offset: number): void {
    // Offsets in ZooKeeper have no metadata.
    const metadata = this.cluster.isLegacy ? '' : `${group} at ${offset}`;
    this.cluster.commit(group, [{ topic: name, partition, offset, metadata }], 'member');
  }

  /** A consumer that finds the log truncated continues at its end. */
  private resetGroups(topic: MemoryTopic, partition: number, end: number): void {
    for (const [group, { offsets }] of this.cluster.groups)
      for (const committed of offsets.values())
        if (committed.topic === topic.name && committed.partition === partition && committed.offset > end)
          this.commit(group, topic, partition, end);
  }
}
