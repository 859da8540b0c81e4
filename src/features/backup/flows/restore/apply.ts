// Carries out a restore under the cluster lock: stage the topics, record the restore, write, read back, and finish.
import { randomUUID } from 'node:crypto';
import { restoreIdOf, type RecordedPartition, type RestoreRecord } from '../../model/restore-record.js';
import { isStaging } from '../../../../model/queries/topics.js';
import { AppError } from '../../../../errors/app-error.js';
import type { ClusterIds } from '../../../../model/record-log.js';
import { forEachInParallel, PARALLEL_WRITES, progressReporter } from '../../../../run/transfer.js';
import { withProgressMessage } from '../../../../run/phase.js';
import { maxBatchBytesOf } from './final-config.js';
import { recordsToWrite, type PartitionRestore, type TopicRestore } from './plan-topic.js';
import { formatCrc, verifyPartition } from './verify-partition.js';
import type { RestoreTarget } from './target.js';
import { stageTopics } from './topic-setup.js';
import { writePartition } from './write-partition.js';
import { sumOf } from '../../../../util/collections.js';

export interface RestoredPartition {
  readonly partition: number;
  /** The records that have been restored and read back so far, and their CRC-32. */
  readonly records: number;
  readonly checksum: string;
}

/** The records of all restores into the cluster, as this run changes them. */
export class RestoreLedger {
  private readonly target: RestoreTarget;
  private readonly records: Map<string, RestoreRecord>;
  private version: number;

  constructor(target: RestoreTarget) {
    this.target = target;
    this.records = new Map([...target.records].filter(([name]) => target.ids.topics.has(name)));
    this.version = [...target.records.values()].reduce((max, { version }) => Math.max(max, version), 0);
  }

  get(topic: string): RestoreRecord | undefined {
    return this.records.get(topic);
  }

  /** Changes the records of these topics, and saves all. */
  update(
    topics: readonly TopicRestore[],
    change: (topic: TopicRestore, record: RestoreRecord | undefined) => RestoreRecord | undefined,
  ): Promise<void> {
    this.version += 1;
    for (const topic of topics) {
      const record = change(topic, this.records.get(topic.name));
      if (record !== undefined) this.records.set(topic.name, { ...record, version: this.version });
    }
    return this.target.saveRecords(this.records);
  }
}

export async function restoreRecords(
  topics: readonly TopicRestore[],
  ledger: RestoreLedger,
  target: RestoreTarget,
  isLastRound: boolean,
): Promise<void> {
  const { sink } = target;
  const open = topics.filter(({ isFinished }) => !isFinished);
  const producerId = await target.retrier.run(() => target.admin.log.newProducerId());
  // Staging overwrites the configs of an existing topic, so they are recorded first. A new topic has no id until it is created.
  await ledger.update(open, (topic) => recordOf(topic, producerId, target.ids));
  await stageTopics(open, target, isLastRound);
  const ids = await awaitTopicIds(open, target);
  await ledger.update(open, ({ name }, record) => record && { ...record, isPending: undefined, topicId: ids.topics.get(name) ?? null });
  const items = topics.flatMap((topic) => topic.partitions.filter(({ from, to }) => from <= to).map((partition) => ({ topic, partition })));
  const written = progressReporter(sink, sumOf(topics, recordsToWrite));
  const write = ({ topic, partition }: (typeof items)[number]): Promise<void> =>
    writePartition(partition, {
      target,
      producerId: topic.record?.producerId ?? producerId,
      maxBytes: maxBatchBytesOf(topic, target),
      isResumed: topic.record !== undefined && !topic.isFinished,
      isStaged: topic.state === undefined || isStaging(topic.state) || topic.record === undefined,
      progress: written,
    });
  await withProgressMessage(sink, 'Restoring', () => forEachInParallel(items, write, PARALLEL_WRITES));
  sink({ kind: 'note', text: 'All records are written. Reading them back to compare the checksums.' });
  const partitions = open.flatMap((topic) => topic.partitions);
  const read = progressReporter(
    sink,
    sumOf(partitions, ({ to, verified }) => to - verified.verifiedTo),
  );
  const verified = new Map<PartitionRestore, RecordedPartition>();
  await withProgressMessage(sink, 'Reading the records back', () =>
    forEachInParallel(partitions, async (partition) => {
      verified.set(partition, await verifyPartition(partition, target, read));
    }),
  );
  await ledger.update(open, (topic, record) => record && { ...record, partitions: recordedPartitionsOf(topic, verified) });
}

export const restoredPartitionsOf = (record: RestoreRecord | undefined): readonly RestoredPartition[] =>
  record?.partitions.map(({ records, crc }, partition) => ({ partition, records, checksum: formatCrc(crc) })) ?? [];

const recordedPartitionsOf = (
  { copy, partitions }: TopicRestore,
  verified: ReadonlyMap<PartitionRestore, RecordedPartition> = new Map(),
): RecordedPartition[] =>
  partitions.map((one) => ({
    ...(verified.get(one) ?? one.verified),
    to: one.to,
    gapRecords: copy.partitions[one.partition]?.gaps?.records,
  }));

function recordOf(topic: TopicRestore, producerId: number, ids: ClusterIds): RestoreRecord {
  const { name, backup, copy, record, finalConfig } = topic;
  return {
    id: record === undefined ? randomUUID() : restoreIdOf(record),
    isPending: record === undefined,
    backup: backup.identity.id,
    copy: copy.directory,
    topicId: ids.topics.get(name) ?? null,
    producerId: record?.producerId ?? producerId,
    finalConfig,
    partitions: recordedPartitionsOf(topic),
    commits: record === undefined ? [] : record.commits,
    version: 0,
  };
}

/** The broker that responds may not have heard of a new topic yet. */
const awaitTopicIds = (topics: readonly TopicRestore[], { admin, retrier }: RestoreTarget): Promise<ClusterIds> =>
  retrier.run(async () => {
    const ids = await admin.log.ids();
    const missing = topics.find(({ name }) => !ids.topics.has(name));
    if (missing !== undefined)
      throw new AppError('WIRE_FAILED', `Topic ${missing.name} has disappeared.`, { todo: ['Run the same command again.'] });
    return ids;
  });
