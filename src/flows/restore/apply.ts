// Carries out a restore under the cluster lock: stage the topics, record the restore, write, read back, and finish.
import type { RecordChecksum } from '../../backup/checksum.js';
import type { Backup } from '../../backup/directory.js';
import type { RestoreRecord } from '../../backup/restore-record.js';
import { effectiveTopicSetting } from '../../cluster/topic-settings.js';
import { AppError } from '../../errors/app-error.js';
import type { ClusterIds } from '../../model/record-log.js';
import { forEachInParallel, PARALLEL_WRITES, progressReporter } from '../backup/transfer.js';
import { withProgressMessage } from '../run/phase.js';
import { finalSettingsOf, recordsToWrite, type TopicRestore } from './plan-topic.js';
import { formatCrc, readBack } from './read-back.js';
import type { RestoreTarget } from './target.js';
import { stageTopics } from './topic-setup.js';
import { writePartition } from './write-partition.js';

export interface RestoredPartition {
  readonly partition: number;
  /** The records that have been restored and read back so far, and their CRC-32. */
  readonly records: number;
  readonly checksum: string;
}

/** @returns the verified partitions by topic */
export async function restoreRecords(
  topics: readonly TopicRestore[],
  backup: Backup,
  target: RestoreTarget,
): Promise<ReadonlyMap<string, readonly RestoredPartition[]>> {
  const { sink } = target;
  const records = new Map([...target.records].filter(([name]) => target.ids.topics.has(name)));
  const version = Math.max(0, ...[...target.records.values()].map((record) => record.version));
  const producerId = await target.retrier.run(() => target.admin.log.newProducerId());
  const record = async (ids: ClusterIds, step: number): Promise<void> => {
    for (const topic of topics)
      records.set(topic.name, {
        ...recordOf(topic, backup, producerId),
        topicId: ids.topics.get(topic.name) ?? null,
        version: version + step,
      });
    await target.saveRecords(records);
  };
  // Staging overwrites the configs of an existing topic, so they are recorded first. A new topic has no id until it is created.
  await record(target.ids, 1);
  await stageTopics(topics, target);
  await record(await awaitTopicIds(topics, target), 2);
  const items = topics.flatMap((topic) => topic.partitions.map((partition) => ({ topic, partition, saved: records.get(topic.name) })));
  const written = progressReporter(
    sink,
    topics.reduce((sum, topic) => sum + recordsToWrite(topic), 0),
  );
  await withProgressMessage(sink, 'Restoring', () =>
    forEachInParallel(
      items,
      ({ topic, partition, saved }) => {
        const maxBytes = maxBatchBytesOf(topic, target);
        return writePartition(partition, {
          target,
          producerId: saved?.producerId ?? producerId,
          maxBytes,
          isResumed: topic.record !== undefined,
          progress: written,
        });
      },
      PARALLEL_WRITES,
    ),
  );
  sink({ kind: 'note', text: 'All records are written. Reading them back to compare the checksums.' });
  const unverified = items.reduce(
    (sum, { partition: one, saved }) => sum + one.to - (saved?.partitions[one.partition]?.verifiedTo ?? 0),
    0,
  );
  const read = progressReporter(sink, unverified);
  await withProgressMessage(sink, 'Reading the records back', () =>
    forEachInParallel(items, async ({ partition, saved }) => {
      const earlier = saved?.partitions[partition.partition];
      if (saved !== undefined && earlier !== undefined)
        saved.partitions[partition.partition] = await readBack(partition, earlier, target, read);
    }),
  );
  await target.saveRecords(new Map([...records].map(([name, saved]) => [name, { ...saved, version: version + 3 }])));
  return new Map(topics.map(({ name }) => [name, records.get(name)?.partitions.map(toRestoredPartition) ?? []]));
}

const toRestoredPartition = ({ records, crc }: RecordChecksum, partition: number): RestoredPartition => ({
  partition,
  records,
  checksum: formatCrc(crc),
});

function maxBatchBytesOf(topic: TopicRestore, target: RestoreTarget): number {
  const config = { ...topic.finalConfig, ...topic.state?.config };
  return Number(effectiveTopicSetting({ ...finalSettingsOf(topic, target), config }, 'max.message.bytes'));
}

const recordOf = (
  { copy, record, partitions, finalConfig }: TopicRestore,
  { identity }: Backup,
  producerId: number,
): Omit<RestoreRecord, 'topicId' | 'version'> => ({
  backup: identity.id,
  copy: copy.directory,
  producerId: record?.producerId ?? producerId,
  finalConfig,
  partitions: partitions.map(
    ({ partition, base }) =>
      record?.partitions[partition] ?? { base: base - (copy.partitions[partition]?.pruned ?? 0), verifiedTo: base, records: 0, crc: 0 },
  ),
});

/** The broker that responds may not have heard of a new topic yet. */
const awaitTopicIds = (topics: readonly TopicRestore[], { admin, retrier }: RestoreTarget): Promise<ClusterIds> =>
  retrier.run(async () => {
    const ids = await admin.log.ids();
    const missing = topics.find(({ name }) => !ids.topics.has(name));
    if (missing !== undefined)
      throw new AppError('WIRE_FAILED', `Topic ${missing.name} has disappeared.`, { todo: ['Run the same command again.'] });
    return ids;
  });
