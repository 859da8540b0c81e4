// What a backup says of an application, whether its state is that of queries or of a plain program.
import type { CheckpointBackup } from '../../../backup/flows/participants.js';
import type { TopicCopy } from '../../../backup/model/manifest.js';
import { AppError } from '../../../../errors/app-error.js';
import { formatList } from '../../../../util/text.js';
import type { SourceOffset } from '../../model/queries.js';

export const skipped = (...notes: readonly string[]): CheckpointBackup => ({ read: null, notes, uncoveredBy: () => null });

/** The newest saved checkpoint is then the best one, and must stay the newest. */
export const lostCheckpointError = (location: string, host: string): AppError =>
  new AppError('NOT_READY', `${location} on ${host} is missing or outdated; see "fams-ops verify".`, { todo: [] });

/** An application that reads uncommitted records can be ahead of the backup, which stops at an open transaction. */
export function describeUncovered(
  name: string,
  offsets: readonly (SourceOffset & { readonly topicId: string | undefined })[],
  copies: readonly TopicCopy[],
): string | null {
  const topics = offsets.flatMap(({ topic, topicId, partition, offset }) => {
    const copy = copies.findLast((one) => one.topic === topic && one.topicId === topicId);
    return copy !== undefined && offset > (copy.partitions[partition]?.position ?? 0) ? [topic] : [];
  });
  if (topics.length === 0) return null;
  return `Application ${name} has read records of ${formatList([...new Set(topics)])} that this run has not saved. A restore of them prefers an earlier checkpoint, so none is pruned.`;
}
