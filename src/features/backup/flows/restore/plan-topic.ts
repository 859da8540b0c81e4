// Plans the restore of one topic: which copy it uses, and the offset at which each partition resumes.
import type { Backup } from '../../live/directory.js';
import type { PartitionCopy, TopicCopy } from '../../model/manifest.js';
import { inspectPartition, withGaps } from '../../live/partition-files.js';
import { hasSameRecordIndexes, type BackupPartition } from '../../live/partition-reader.js';
import { openForRestore } from '../../live/restored-partition.js';
import { isVerified, startOffsetOf, type RecordedPartition, type RestoreRecord } from '../../model/restore-record.js';
import { partitionDirOf } from '../../live/segments.js';
import { isStaging, isRepartitionTopic } from '../../../../model/queries/topics.js';
import { AppError } from '../../../../errors/app-error.js';
import { pluralize } from '../../../../util/text.js';
import type { Topic } from '../../../../model/cluster.js';
import type { TopicState } from '../../../../model/observed.js';
import { partitionName, type PartitionId } from '../../../../model/plan/replicas.js';
import { copyChoiceNotes, type RestoreSelection, type TopicCopies } from './choose.js';
import { finalConfigOf, type RestoredTopicName } from './final-config.js';
import type { RestoreTarget } from './target.js';
import { formatLocalTime } from '../../../../util/local-time.js';
import { sumOf } from '../../../../util/collections.js';

export interface RestoreRequest extends RestoreSelection {
  /** Restore what is left if files of the backup are missing. */
  readonly allowDataLoss: boolean;
  /** Leave retention and compaction off, and skip the group offsets and the hot list. */
  readonly staging: boolean;
  /** Also restore the ACLs and quotas that the inventory does not manage. */
  readonly acls: boolean;
}

export interface PartitionRestore extends PartitionId {
  readonly reader: BackupPartition;
  /** The target offset of the reader's first record. */
  readonly base: number;
  /** The target's log start offset and end offset now. `from` is beyond `to` if producers have resumed. */
  readonly first: number;
  readonly from: number;
  /** The offset after the last restored record. */
  readonly to: number;
  /** The offset range and checksum that earlier runs have verified. */
  readonly verified: RecordedPartition;
}

export interface TopicRestore extends RestoredTopicName {
  /** The backup that has the copy. */
  readonly backup: Backup;
  /** Undefined if this restore has not begun. */
  readonly record: RestoreRecord | undefined;
  /** The offsets that this or an earlier restore has committed for the topic. */
  readonly ownCommits: RestoreRecord['commits'];
  readonly partitions: readonly PartitionRestore[];
  readonly finalConfig: Topic['config'];
  /** True if an earlier run has written every record and applied the configs. The topic is then not staged again. */
  readonly isFinished: boolean;
}

export const foreignDataError = (name: string, problem: string, ...remedies: readonly string[]): AppError =>
  new AppError('DATA_REFUSED', `Cannot restore into ${name}: ${problem}.`, {
    todo: [
      ...remedies,
      'Restore under another name with --topics TOPIC --as NAME.',
      `Or stop its producers, run "fams-ops backup" if you need its latest records, and delete it with "fams-ops topics delete ${name}". After such a backup, select the earlier copy with --copy.`,
    ],
  });

interface PlanContext {
  readonly backup: Backup;
  readonly request: RestoreRequest;
  readonly target: RestoreTarget;
}

interface LogBounds {
  readonly first: number;
  readonly end: number;
}

type ExistingTopic = Omit<RestoredTopicName, 'copy'> & {
  readonly bounds: readonly LogBounds[];
  readonly stored: RestoreRecord | undefined;
};

/** @throws AppError DATA_REFUSED if the topic has other records, BACKUP_INVALID if a file is missing */
export async function planTopicRestore(copies: TopicCopies, chosen: TopicCopy, context: PlanContext): Promise<TopicRestore> {
  const { backup, request, target } = context;
  const name = request.as ?? chosen.topic;
  const state = target.metadata.topics.find((topic) => topic.name === name);
  const [topicId = null, found] = [target.ids.topics.get(name), target.records.get(name)];
  const stored = state !== undefined && found?.topicId === topicId ? found : undefined;
  const existing = { name, state, stored, bounds: await boundsOf(state, target) };
  const isEmpty = existing.bounds.every(({ first, end }) => first === end);
  const begun =
    stored?.backup === backup.identity.id && stored.isPending !== true
      ? copies.find(({ directory }) => directory === stored.copy)
      : undefined;
  // A newer copy of the target itself holds only what this restore wrote, and what followed it.
  const isCopyOfTarget = chosen.topicId === topicId && name === chosen.topic;
  const begunCopyReachesUntil = begun !== undefined && request.until !== null && request.until <= begun.lastBackup;
  const mayKeepBegunCopy = request.copy === null && (isCopyOfTarget || begunCopyReachesUntil);
  const isContinued = begun === chosen || mayKeepBegunCopy;
  if (begun !== undefined && stored !== undefined && isContinued) {
    const continued = await planFrom(begun, stored, existing, context).catch((error: unknown) => {
      if (isEmpty && error instanceof AppError && error.code === 'DATA_REFUSED') return null;
      throw error;
    });
    if (continued !== null && !(isEmpty && mustStartOver(continued, chosen))) return continued;
  } else if (!isEmpty)
    throw begun === undefined
      ? foreignDataError(name, 'it has records that no restore from this backup has written', ...copyChoiceNotes(copies, chosen))
      : foreignDataError(name, `it has records from copy ${begun.directory}, but this restore would use copy ${chosen.directory}`).withTodo(
          `--copy ${begun.directory} continues with the first copy, which has nothing from after ${formatLocalTime(begun.lastBackup)}.`,
        );
  return planFrom(chosen, undefined, existing, context);
}

/** Kafka has deleted all restored records. They are written again, unless newer records exist. */
function mustStartOver(topic: TopicRestore, chosen: TopicCopy): boolean {
  const { copy, partitions, state } = topic;
  if (partitions.every(({ first, verified }) => first <= startOffsetOf(verified))) return false;
  if (state !== undefined && isStaging(state)) return true;
  // Kafka Streams purges a repartition topic by itself, and would process its records again.
  if (isRepartitionTopic(topic.name)) return false;
  return recordsToWrite(topic) === 0 || chosen.directory !== copy.directory;
}

async function planFrom(
  listed: TopicCopy,
  record: RestoreRecord | undefined,
  existing: ExistingTopic,
  context: PlanContext,
): Promise<TopicRestore> {
  const { backup, request, target } = context;
  const { name, state, stored, bounds } = existing;
  const copy = request.allowDataLoss ? await withMissingFilesAsGaps(backup.dir, listed) : listed;
  const isStaged = state !== undefined && isStaging(state);
  // fams-ops 0.5.0 did not record how far a run was going to write.
  const wasVerified = record !== undefined && isVerified(record) && (!isStaged || record.id !== undefined);
  const partitions: PartitionRestore[] = [];
  for (const [partition, saved] of copy.partitions.entries()) {
    const reader = await openForRestore(partitionDirOf(backup.dir, copy, partition), saved, name);
    const { first = 0, end = 0 } = bounds[partition] ?? {};
    const place = { topic: name, partition, reader, first, from: end };
    partitions.push(await planPartition(place, saved, record?.partitions[partition], { until: request.until, wasVerified }));
  }
  const topic = { name, backup, copy, state, record, ownCommits: stored?.commits, partitions };
  const resumed = partitions.find(({ from, to }) => from > to);
  if (resumed !== undefined && (recordsToWrite(topic) > 0 || (request.staging && !isStaged))) throw foreignRecordsError(resumed);
  return {
    ...topic,
    finalConfig: finalConfigOf(topic, isStaged ? stored?.finalConfig : undefined, target),
    isFinished: wasVerified && !isStaged && !request.staging && partitions.every(({ to, verified }) => to === verified.verifiedTo),
  };
}

export const foreignRecordsError = ({ topic, partition, from, verified }: PartitionRestore): AppError =>
  foreignDataError(
    topic,
    `another producer has added ${pluralize(from - verified.verifiedTo, 'record')} to partition ${partition} since it was restored`,
  );

async function planPartition(
  place: Omit<PartitionRestore, 'base' | 'to' | 'verified'>,
  saved: PartitionCopy,
  recorded: RecordedPartition | undefined,
  { until, wasVerified }: { readonly until: number | null; readonly wasVerified: boolean },
): Promise<PartitionRestore> {
  const { topic, partition, reader, first, from } = place;
  const refuse = (problem: string): AppError => foreignDataError(topic, `partition ${partition} ${problem}`);
  const hasBegun = recorded !== undefined && from > startOffsetOf(recorded);
  if (!hasBegun && from > first) throw refuse('has records that this restore has not written');
  const base = hasBegun ? recorded.base + saved.pruned : first;
  const unverified = { base: base - saved.pruned, verifiedTo: Math.max(base, first), records: 0, crc: 0 };
  // After a truncation of the target, the records are written and read back again.
  const verified = hasBegun && from >= recorded.verifiedTo ? recorded : unverified;
  const to = base + (until === null ? reader.records : await reader.indexAfter(until));
  const planned = { ...place, base, to, verified };
  if (from < base) throw refuse('still lacks records that --keep has since pruned');
  if (!(await hasSameRecordIndexes(verified, saved, reader)))
    throw refuse('was restored from files that have since been lost, or without files that are now there');
  requireResumable(planned, { wasVerified, hasVerifiedRecords: verified === recorded }, refuse);
  return planned;
}

/**
 * Compares the log's end, `from`, with what earlier runs have read back. Example: they have verified up to 100, and this run writes up to
 * 150. If the last run was interrupted, it goes on from an end of 120, and refuses one of 170. If that run had finished, it refuses both.
 * @param wasVerified whether the last run has finished. @param hasVerifiedRecords whether the log still ends no earlier than it then did
 */
function requireResumable(
  planned: PartitionRestore,
  { wasVerified, hasVerifiedRecords }: { readonly wasVerified: boolean; readonly hasVerifiedRecords: boolean },
  refuse: (problem: string) => AppError,
): void {
  const { first, from, base, to } = planned;
  const { verifiedTo } = planned.verified;
  // Nothing is left to do, so producers may have resumed and retention may have begun.
  if (to === verifiedTo) return;
  const hasVerifiedTooMany = verifiedTo > to;
  const mayHaveWrittenTooMany = !wasVerified && from > to;
  if (hasVerifiedTooMany || mayHaveWrittenTooMany) throw refuse(`has ${pluralize(from - to, 'record')} more than this restore would write`);
  const hasGrownSinceLastRun = wasVerified && hasVerifiedRecords && from > verifiedTo;
  if (hasGrownSinceLastRun) throw foreignRecordsError(planned);
  const hasLostUnverifiedRecords = first > Math.max(base, verifiedTo);
  if (hasLostUnverifiedRecords) throw refuse('has lost restored records before they were read back');
}

async function withMissingFilesAsGaps(dir: string, copy: TopicCopy): Promise<TopicCopy> {
  const partitions: PartitionCopy[] = [];
  for (const [i, saved] of copy.partitions.entries())
    partitions.push(withGaps(saved, await inspectPartition(partitionDirOf(dir, copy, i), saved)));
  return { ...copy, partitions };
}

async function boundsOf(state: TopicState | undefined, { admin }: RestoreTarget): Promise<readonly LogBounds[]> {
  const ids = state?.partitions.map(({ partition }) => ({ topic: state.name, partition })) ?? [];
  if (ids.length === 0) return [];
  const [firsts, ends] = [await admin.listOffsets(ids, 'first'), await admin.listOffsets(ids, 'end')];
  return ids.map(partitionName).map((partition) => {
    const [first, end] = [firsts.get(partition), ends.get(partition)];
    if (first?.ok === true && end?.ok === true) return { first: first.value, end: end.value };
    const [reason] = [first, end].flatMap((result) => (result?.ok === false ? [result.reason] : []));
    throw new AppError('NOT_READY', `Cannot restore into ${partition}: ${reason ?? 'no result'}.`, {
      todo: ['Run "fams-ops verify" to find the cause.'],
    });
  });
}

export const recordsToWrite = ({ partitions }: Pick<TopicRestore, 'partitions'>): number =>
  sumOf(partitions, ({ from, to }) => Math.max(0, to - from));

/** Maps each source offset to the target offset of the first record at or after it. */
export async function translateOffsets(
  { reader, base, to }: PartitionRestore,
  offsets: readonly number[],
): Promise<ReadonlyMap<number, number>> {
  return new Map([...(await reader.indexesOf(offsets))].map(([offset, index]) => [offset, Math.min(to, base + index)]));
}
