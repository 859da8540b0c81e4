// What the checkpoints of applications need to know of a restore: where the records of the backup are, or will be, in the cluster.
import { partitionName } from '../../../../model/plan/replicas.js';
import type { Backup } from '../../live/directory.js';
import { orIfDamaged } from '../../live/files.js';
import { hasSameRecordIndexes } from '../../live/partition-reader.js';
import { openForRestore } from '../../live/restored-partition.js';
import { partitionDirOf } from '../../live/segments.js';
import { isVerified } from '../../model/restore-record.js';
import type { CheckpointRestoreContext, RestoredLog } from '../participants.js';
import { offsetInCopyOf } from './copied-offsets.js';
import { commitGroup, readTargetGroups } from './groups.js';
import type { CombinedBackup } from './pair.js';
import type { RestoreRequest, TopicRestore } from './plan-topic.js';
import type { RestoreTarget } from './target.js';

export type LimitedRequest = RestoreRequest & Pick<CheckpointRestoreContext, 'limit'>;

export function checkpointRestoreContextOf(
  backup: CombinedBackup,
  request: LimitedRequest,
  topics: readonly TopicRestore[],
  target: RestoreTarget,
): CheckpointRestoreContext {
  const logs = new Map(topics.filter(({ name, copy }) => name === copy.topic).map((topic) => [topic.name, topic]));
  return {
    backups: backup.all,
    named: request.applications,
    limit: request.limit,
    until: request.until,
    isWholeBackup: request.applications.length + request.topics.length === 0 && request.copy === null && request.as === null,
    allowDataLoss: request.allowDataLoss,
    topics: [...logs.keys()],
    topicIds: target.ids.topics,
    logOf: async (topic) => logs.get(topic) ?? earlierRestoreOf(topic, backup.backupOf(topic), target).catch(orIfDamaged(null)),
    logStartsOf: async (partitions) => {
      // A broker rejects a partition that a request has twice.
      const distinct = [...new Map(partitions.map((one) => [partitionName(one), one])).values()];
      const starts = await target.admin.listOffsets(distinct, 'first');
      return partitions.map((one) => starts.get(partitionName(one))).map((start) => (start?.ok === true ? start.value : null));
    },
    offsetInCopyOf: async (saved) =>
      target.hasHeadersAndTimes && target.ids.topics.has(saved.topic)
        ? offsetInCopyOf(saved, backup.all, target).catch(orIfDamaged(null))
        : null,
    readIds: () => target.retrier.run(() => target.admin.log.ids()),
    readGroups: () => readTargetGroups(target),
    commit: (group, offsets) => commitGroup(group, offsets, target),
    sleep: async (ms) => {
      await target.clock.sleep(ms, target.live.signal);
      target.live.signal.throwIfAborted();
    },
  };
}

async function earlierRestoreOf(
  topic: string,
  { dir, identity, manifest }: Backup,
  { records, ids }: RestoreTarget,
): Promise<RestoredLog | null> {
  const record = records.get(topic);
  const copy = manifest.copies.find((one) => one.directory === record?.copy && one.topic === topic);
  if (record?.backup !== identity.id || record.topicId !== ids.topics.get(topic) || copy === undefined || !isVerified(record)) return null;
  const partitions: RestoredLog['partitions'][number][] = [];
  for (const [partition, restored] of record.partitions.entries()) {
    const saved = copy.partitions[partition];
    const reader = saved && (await openForRestore(partitionDirOf(dir, copy, partition), saved, topic));
    if (saved === undefined || reader === undefined || !(await hasSameRecordIndexes(restored, saved, reader))) return null;
    partitions.push({ reader, base: restored.base + saved.pruned, to: restored.verifiedTo });
  }
  return { copy, partitions, isFinished: true };
}
