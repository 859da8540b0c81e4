// Says what backup --forget destroys, and asks for the topic's name.
import { AppError } from '../../../../errors/app-error.js';
import { confirmTopicName } from '../../../../run/confirm.js';
import type { FlowOptions } from '../../../../run/options.js';
import { partitionName } from '../../../../model/plan/replicas.js';
import { sumOf } from '../../../../util/collections.js';
import { pluralize } from '../../../../util/text.js';
import { openBackup } from '../../live/directory.js';
import { listDirectory } from '../../live/files.js';
import { compactionOf } from '../../model/copies.js';
import { sumOver, type TopicCopy } from '../../model/manifest.js';
import { storedTopicsOf, type ForgetRequest } from './forget.js';
import type { BackupSource } from './source.js';

/**
 * Runs before the directory is claimed, because a misspelt one would get a new backup while the records stay in the real one.
 * It asks whatever the counts are: compaction and the backup of a standby are not in them, and retention goes on during the run.
 * @throws AppError USAGE, QUESTION_UNANSWERED
 */
export async function confirmForget(source: BackupSource, options: ForgetRequest & FlowOptions): Promise<void> {
  const { dir, forget = [] } = options;
  if (forget.length === 0) return;
  if (!(await listDirectory(dir)).some((name) => ['backup.json', 'topics'].includes(name)))
    throw new AppError('USAGE', 'There is no backup to remove records from. Nothing was changed.', {
      where: { file: dir },
      todo: ['Name the directory of the backup.'],
    });
  const stored = await storedTopicsOf(dir);
  if (!forget.some((topic) => stored.includes(topic))) return;
  // The run reports a damaged manifest or an unreadable cluster.
  const impact = await describeLosses(source, dir, forget).catch(() => ['The records that only the backup has could not be counted.']);
  const name = forget.join();
  await confirmTopicName(
    { command: 'backup --forget', name, lost: `the saved records of ${name} that Kafka no longer has`, impact },
    options,
  );
}

async function describeLosses(source: BackupSource, dir: string, topics: readonly string[]): Promise<readonly string[]> {
  const [{ manifest }, ids] = await Promise.all([openBackup(dir), source.log.ids()]);
  const lines = [];
  for (const topic of topics) {
    const copies = manifest.copies.filter((copy) => copy.topic === topic);
    const current = copies.find((copy) => copy.closedAt === null && ids.topics.has(topic) && copy.topicId === ids.topics.get(topic));
    const saved = sumOf(copies, (copy) => sumOver(copy, 'records'));
    const lost = saved - (current === undefined ? 0 : await countStillInKafka(source, current));
    const compacted = current !== undefined && compactionOf(current) !== false ? ', besides those that compaction has removed' : '';
    lines.push(
      `The backup has ${pluralize(saved, 'record')} of ${topic}. It is the only copy of ${lost === 0 ? 'none' : `up to ${lost}`}${compacted}.`,
    );
  }
  return lines;
}

/** A lower bound, unless the topic is compacted. */
async function countStillInKafka(source: BackupSource, { topic, partitions }: TopicCopy): Promise<number> {
  const saved = partitions.map(({ first, records }, partition) => ({ topic, partition, first, records }));
  const starts = await source.listOffsets(saved, 'first');
  return sumOf(saved, (one) => {
    const start = starts.get(partitionName(one));
    return start?.ok === true ? Math.max(0, one.records - Math.max(0, start.value - one.first)) : 0;
  });
}
