// The state of the in-memory cluster: topics, configs, consumer groups, the record of restores, and the brokers' clock.
import { isCompacted } from '../../src/model/queries/topics.js';
import type { ClusterMetadata, GroupWithOffsets, OffsetToCommit } from '../../src/model/observed.js';
import { partitionName, type PartitionId } from '../../src/model/plan/replicas.js';
import { BatchRejectedError, BatchTooLargeError } from '../../src/model/record-log.js';
import { AT, hasValidCrc, rawRecordsOf } from '../../src/wire/kafka-4/raw-batch.js';
import { PartitionLog } from './partition-log.js';

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;

type Config = Readonly<Record<string, string>>;

export interface MemoryTopic {
  readonly name: string;
  readonly id: string;
  readonly createdAt: number;
  deletedAt: number;
  config: Config;
  readonly partitions: PartitionLog[];
}

interface Group {
  /** The commits since the last member left, newest first. */
  standaloneTimes: readonly number[];
  hadMembers: boolean;
  readonly offsets: Map<string, OffsetToCommit & { readonly at: number }>;
}

const KAFKA_DEFAULTS: Config = {
  'cleanup.policy': 'delete',
  'compression.type': 'producer',
  'delete.retention.ms': String(DAY),
  'max.message.bytes': '1048588',
  'message.timestamp.type': 'CreateTime',
  'min.insync.replicas': '1',
  'retention.bytes': '-1',
  'retention.ms': String(7 * DAY),
};
/** A codec adds its framing to records that do not compress. */
const RECOMPRESSION_BYTES = 40;
const BROKERS = [1, 2, 3];

export class MemoryCluster {
  now = Date.UTC(2026, 0, 1);
  restarts = 0;
  batchesPerFetch = 2;
  restoreRecordsFile = '';
  readonly isLegacy: boolean;
  readonly defaults: Config;
  readonly topics = new Map<string, MemoryTopic>();
  /** Including the deleted ones. */
  readonly allTopics: MemoryTopic[] = [];
  readonly groups = new Map<string, Group>();
  private lastProducerId = 0;

  constructor(isLegacy: boolean, defaults: Config = {}) {
    this.isLegacy = isLegacy;
    this.defaults = { ...KAFKA_DEFAULTS, ...defaults };
  }

  createTopic(name: string, partitions: number, config: Config): MemoryTopic {
    const topic = { name, id: `id-${this.allTopics.length}`, createdAt: this.now, deletedAt: Infinity, config, partitions: [] };
    this.topics.set(name, topic);
    this.allTopics.push(topic);
    this.growTopic(topic, partitions);
    return topic;
  }

  growTopic({ partitions }: MemoryTopic, count: number): void {
    while (partitions.length < count) partitions.push(new PartitionLog());
  }

  deleteTopic(name: string): void {
    const topic = this.topics.get(name);
    if (topic !== undefined) topic.deletedAt = this.now;
    this.topics.delete(name);
    for (const [group, { offsets }] of this.groups) {
      for (const [partition, offset] of offsets) if (offset.topic === name) offsets.delete(partition);
      if (offsets.size === 0) this.groups.delete(group);
    }
  }

  setting({ config }: MemoryTopic, key: string): string {
    return config[key] ?? this.defaults[key] ?? '';
  }

  isCompacted(topic: MemoryTopic): boolean {
    return isCompacted({ ...this.defaults, ...topic.config });
  }

  /** Runs the log cleaner or retention, whichever the topic's current configs ask for. */
  clean(topic: MemoryTopic): void {
    const retentionMs = Number(this.setting(topic, 'retention.ms'));
    for (const log of topic.partitions)
      if (this.isCompacted(topic)) log.compact(this.now, Number(this.setting(topic, 'delete.retention.ms')));
      else if (retentionMs >= 0) log.expireBefore(this.now - retentionMs);
  }

  find({ topic: name, partition }: PartitionId): { readonly topic: MemoryTopic; readonly log: PartitionLog } {
    const topic = this.topics.get(name);
    const log = topic?.partitions[partition];
    if (topic === undefined || log === undefined) throw new Error('its leader returned UNKNOWN_TOPIC_OR_PARTITION');
    return { topic, log };
  }

  newProducerId(): number {
    return this.isLegacy ? -1 : (this.lastProducerId += 1);
  }

  produceBatch(partition: PartitionId, batch: Buffer): number {
    const { topic, log } = this.find(partition);
    const size = batch.length + (this.setting(topic, 'compression.type') === 'producer' ? 0 : RECOMPRESSION_BYTES);
    if (size > Number(this.setting(topic, 'max.message.bytes'))) throw new BatchTooLargeError('its leader returned MESSAGE_TOO_LARGE');
    if (!hasValidCrc(batch)) throw new BatchRejectedError('its leader returned CORRUPT_MESSAGE');
    // The caller may reuse its buffer.
    const records = rawRecordsOf(Buffer.from(batch));
    if (records.some(({ offset }, i) => offset !== i)) throw new BatchRejectedError('its leader returned INVALID_RECORD');
    const producerId = Number(batch.readBigInt64BE(AT.producer));
    if (this.isLegacy)
      return log.append(
        records.map(({ content }) => ({ content, time: this.now })),
        'restore',
      );
    return producerId < 0 ? log.append(records, 'restore') : log.appendIdempotent(records, producerId, batch.readInt32BE(AT.count - 4));
  }

  /** A member leaves its group after the commit. */
  commit(name: string, offsets: readonly OffsetToCommit[], by: 'member' | 'admin'): void {
    const group: Group = this.groups.get(name) ?? { standaloneTimes: [], hadMembers: false, offsets: new Map() };
    this.groups.set(name, group);
    group.hadMembers ||= by === 'member';
    group.standaloneTimes = by === 'member' ? [] : [this.now, ...group.standaloneTimes];
    for (const offset of offsets) group.offsets.set(partitionName(offset), { ...offset, at: this.now });
  }

  listGroups(): readonly GroupWithOffsets[] {
    return [...this.groups].map(([name, { hadMembers, standaloneTimes, offsets }]) => ({
      name,
      members: hadMembers ? [] : null,
      partitions: [...offsets.values()].map(({ topic, partition, offset, metadata = '', at }) => ({
        topic,
        partition,
        owner: null,
        committed: offset,
        ...(metadata !== '' && { metadata }),
        committedAt: at,
        storage: 'kafka',
        reason: '',
      })),
      ...(!this.isLegacy && { type: 'classic', standalone: { times: standaloneTimes, searchedFrom: 0 } }),
    }));
  }

  metadata(): ClusterMetadata {
    return {
      brokers: BROKERS.map((id) => ({ id, host: `n${id}`, port: 9092 })),
      controller: 1,
      controllerEpoch: 1,
      topics: [...this.topics.values()].map(({ name, config, partitions }) => ({
        name,
        config,
        partitions: partitions.map((_, partition) => ({ partition, leader: 1, replicas: BROKERS, isr: BROKERS })),
      })),
      deleting: [],
      reassigning: [],
      electing: [],
    };
  }
}
